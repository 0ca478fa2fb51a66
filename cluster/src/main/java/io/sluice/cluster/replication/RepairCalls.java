/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.replication;

import akka.actor.typed.ActorRef;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.relay.RemoteCalls;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Carries the requests of repairs as calls on the broker link. Any thread; nothing blocks.
 */
public final class RepairCalls {
    /** The name that these calls are addressed to. */
    public static final String NAME = "repair";

    private static final long TIMEOUT_MS = 15_000;

    private RepairCalls() {}

    public static void ask(
            RemoteCalls link, int broker, ReplicaKey key, RepairRequest request, Consumer<RepairAnswer> reply) {
        CompletableFuture<Void> unused = link.call(broker, NAME, RepairCodec.encodeRequest(key, request))
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenApply(result -> result.error() == ErrorCode.NONE
                        ? RepairCodec.decodeAnswer(result.response())
                        : RepairAnswer.Unknown.BUSY)
                .exceptionally(failure -> RepairAnswer.Unknown.BUSY)
                .thenAccept(reply);
    }

    /** Passes another broker's call to the replica on this node. */
    public static void serve(LocalPartitions partitions, byte[] bytes, Consumer<RemoteCalls.Result> reply) {
        RepairCodec.Addressed call;
        try {
            call = RepairCodec.decodeRequest(bytes);
        } catch (RuntimeException unknown) {
            reply.accept(RemoteCalls.Result.failed(ErrorCode.UNSUPPORTED_VERSION));
            return;
        }
        PartitionCommand.ServeRepair command = new PartitionCommand.ServeRepair(
                call.request(), answer -> reply.accept(RemoteCalls.Result.of(RepairCodec.encodeAnswer(answer))));
        ActorRef<PartitionCommand> replica =
                partitions.replica(call.key().topicId(), call.key().partition());
        if (replica == null) {
            command.dismiss();
        } else {
            replica.tell(command);
        }
    }
}
