/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.AppendResult;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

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
        return through(append -> append.to(leader));
    }

    /** A leader that takes appends in this way. */
    static PartitionSink through(Function<RemoteAppends.Append, CompletionStage<AppendResult>> appends) {
        return (batches, enrolment, acks, timeoutMs) -> IdempotentBatches.append(
                some -> appends.apply(new RemoteAppends.Append(some, enrolment, acks.number(), timeoutMs)), batches);
    }
}
