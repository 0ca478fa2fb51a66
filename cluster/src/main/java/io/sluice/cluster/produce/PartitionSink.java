/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/** The leader of a partition, wherever it is. */
@FunctionalInterface
public interface PartitionSink {
    /**
     * Hands batches over; the stage never fails, and completes on any thread.
     *
     * @param enrolment their transaction; null if they belong to none
     */
    CompletionStage<AppendOutcome> append(ByteBuffer batches, Enrolment enrolment, Acks acks, int timeoutMs);

    /** A leader on this node. */
    static PartitionSink of(PartitionHandle leader) {
        return (batches, enrolment, acks, timeoutMs) -> IdempotentBatches.append(
                some -> new RemoteAppends.Append(some, enrolment, acks.number(), timeoutMs).to(leader), batches);
    }

    /** A leader on another node. */
    static PartitionSink of(RemoteAppends link, int broker, ReplicaKey key) {
        return (batches, enrolment, acks, timeoutMs) -> IdempotentBatches.append(
                some -> link.append(broker, key, new RemoteAppends.Append(some, enrolment, acks.number(), timeoutMs)),
                batches);
    }
}
