/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.partition.AppendRefusals;
import io.sluice.actors.partition.AppendReply;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Appends to partitions that other brokers lead. Appends to one broker arrive in the order of the calls. Any thread; nothing blocks. */
public interface RemoteAppends {
    /** Of a node that has no others. */
    RemoteAppends NONE = new RemoteAppends() {
        private static final String NO_LINK = "This node has no link to other nodes.";

        @Override
        public CompletionStage<AppendResult> append(int broker, ReplicaKey key, Append append) {
            return CompletableFuture.completedFuture(
                    new AppendResult.Rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LINK));
        }

        @Override
        public CompletionStage<ProducerLookup.Result> lookUp(int broker, ReplicaKey key, ProducerLookup lookup) {
            return CompletableFuture.completedFuture(
                    ProducerLookup.Result.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER, NO_LINK));
        }
    };

    /**
     * Tries once.
     *
     * @param broker who is believed to lead the partition
     * @return never fails. {@code REQUEST_TIMED_OUT} means that the batches may have been written
     */
    CompletionStage<AppendResult> append(int broker, ReplicaKey key, Append append);

    /** Asks once; the stage never fails. */
    CompletionStage<ProducerLookup.Result> lookUp(int broker, ReplicaKey key, ProducerLookup lookup);

    /** What one broker asks of a partition that another one leads. */
    sealed interface Call permits Append, ProducerLookup {}

    /**
     * A client's batches for one partition.
     *
     * @param batches may be changed, and are kept until the result
     * @param enrolment their transaction; null if they belong to none
     * @param acks 0, 1 or -1
     */
    record Append(ByteBuffer batches, Enrolment enrolment, short acks, int timeoutMs) implements Call {
        /** Hands them to a leader on this node. */
        public CompletionStage<AppendResult> to(PartitionHandle leader) {
            CompletableFuture<AppendResult> result = new CompletableFuture<>();
            AppendReply reply = answer -> result.complete(AppendRefusals.unambiguous(answer));
            if (enrolment == null) {
                leader.append(batches, AppendOrigin.CLIENT, acks, timeoutMs, reply);
            } else {
                leader.append(batches, enrolment, acks, timeoutMs, reply);
            }
            return result;
        }
    }
}
