/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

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
@FunctionalInterface
public interface RemoteAppends {
    /** Of a node that has no others. */
    RemoteAppends NONE = (broker, key, append) -> CompletableFuture.completedFuture(new AppendResult.Rejected(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, "This node has no link to node " + broker + "."));

    /**
     * Tries once.
     *
     * @param broker who is believed to lead the partition
     * @return never fails. {@code REQUEST_TIMED_OUT} means that the batches may have been written
     */
    CompletionStage<AppendResult> append(int broker, ReplicaKey key, Append append);

    /**
     * A client's batches for one partition.
     *
     * @param batches may be changed, and are kept until the result
     * @param enrolment their transaction; null if they belong to none
     * @param acks 0, 1 or -1
     */
    record Append(ByteBuffer batches, Enrolment enrolment, short acks, int timeoutMs) {
        /** Hands them to a leader on this node. */
        public CompletionStage<AppendResult> to(PartitionHandle leader) {
            CompletableFuture<AppendResult> result = new CompletableFuture<>();
            if (enrolment == null) {
                leader.append(batches, AppendOrigin.CLIENT, acks, timeoutMs, result::complete);
            } else {
                leader.append(batches, enrolment, acks, timeoutMs, result::complete);
            }
            return result;
        }
    }
}
