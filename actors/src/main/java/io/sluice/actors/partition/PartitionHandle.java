/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.RepairStatus;
import io.sluice.log.AppendOrigin;
import io.sluice.log.LogView;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.producer.BatchMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * The published face of a partition that is led, or followed, on this node: found by a map look-up, used from any thread. Once that
 * is over every call answers {@code NOT_LEADER_OR_FOLLOWER}; look it up again then.
 */
public interface PartitionHandle {
    TopicPartition partition();

    /** The epoch that is led, or followed. */
    int leaderEpoch();

    /** False for a follower's: it can be read up to the high watermark that its leader has told, and not be written. */
    default boolean leads() {
        return true;
    }

    /** Whether this replica has had all that was committed, at some moment since it was opened: volatile, no message. */
    default boolean hasCaughtUp() {
        return true;
    }

    /** The latest snapshot of the log: volatile, no message. */
    LogView view();

    /**
     * A new leader has all that was ever committed, but learns how much of its log that is only from its followers (KIP-207): until then its high
     * watermark may be behind what clients were told before.
     */
    default boolean knowsWhatIsCommitted(LogView view) {
        int epoch = leaderEpoch();
        boolean begun = view.endOfEpoch(epoch).leaderEpoch() == epoch;
        return !begun || view.highWatermark() >= view.endOfEpoch(epoch - 1).endOffset();
    }

    /** A read at this offset has met a bad batch or file. The replica checks that segment. Repeated calls are cheap. */
    default void suspect(long offset) {}

    /** The known damage of this replica: volatile, no message. */
    default RepairStatus repairStatus() {
        return RepairStatus.HEALTHY;
    }

    /** Counts records that go to a Kafka client. */
    default void sent(int bytes) {}

    /**
     * One message to the partition. The reply comes when the batches are written and, with {@code acks=-1}, committed; or at once with
     * {@code THROTTLING_QUOTA_EXCEEDED}'s retriable kin when the mailbox's byte budget is used up.
     *
     * @param batches changed in place and kept until the reply
     * @param acks 0, 1 or -1
     * @param timeoutMs how long to wait for the commit
     */
    void append(ByteBuffer batches, AppendOrigin origin, short acks, int timeoutMs, AppendReply reply);

    /**
     * Appends a client's transactional batch. If it is the transaction's first in this partition, it waits until the coordinator has
     * enrolled the partition. A refusal carries the coordinator's error, or {@code COORDINATOR_NOT_AVAILABLE} if there was no answer.
     *
     * @param enrolment has the producer id and epoch of the batch
     */
    default void append(ByteBuffer batch, Enrolment enrolment, short acks, int timeoutMs, AppendReply reply) {
        reply.onAppended(ReadablePartition.NOT_LEADER);
    }

    /**
     * Writes a commit or abort marker, in order with the caller's appends.
     *
     * @param reply called when the marker is committed; with {@code Duplicate} if the transaction had ended and nothing was written
     */
    default void endTransaction(TransactionMarker marker, AppendReply reply) {
        reply.onAppended(ReadablePartition.NOT_LEADER);
    }

    /** Tell {@code waiter} once when something beyond {@code offset} may be read within {@code bound}; at once if it may already. */
    void await(DataWaiter waiter, long offset, LogView.Bound bound);

    /** The leadership is gone for good. */
    default boolean isClosed() {
        return false;
    }

    /** Forget the waiter. */
    void cancel(DataWaiter waiter);

    /**
     * DeleteRecords.
     *
     * @param beforeOffset -1 for the high watermark
     */
    void deleteRecords(long beforeOffset, DeleteRecordsReply reply);

    /** Producers that the log knows (DescribeProducers). */
    void describeProducers(java.util.function.Consumer<java.util.List<ProducerInfo>> reply);

    /** What the leader knows of its replicas now: volatile, no message. */
    default InSync inSync() {
        return InSync.UNKNOWN;
    }

    /** Up to where the broker's replica had everything when it last fetched from this leader; -1 if it has not: volatile, no message. */
    default long fetchedBy(int broker) {
        return -1;
    }

    /** How far its replicas are; null if the replica here does not lead. Called on the partition's thread, or at once. */
    default void describeReplicas(java.util.function.Consumer<ReplicaStatus> reply) {
        reply.accept(null);
    }

    /**
     * Asks the other replicas whether the partition is still led here. A leader that is cut off from them does not know of the one after it: what its own
     * log lacks may be in the other's, so before it says that a client's position is wrong it makes sure of that.
     *
     * @param reply true if, when this was called, no later leader had committed anything; false if this one leads no more. Not called before a majority can be
     *     asked, or the term ends. On the partition's thread, or at once
     */
    void confirmLeads(java.util.function.Consumer<Boolean> reply);

    /**
     * Pins the leader's log for a backup, with all that has been written, committed or not.
     *
     * @param earlier an earlier result, whose files the new one takes over; or null
     * @param resume nothing more is appended until it completes
     * @return fails if this replica does not lead, or the files can't be pinned
     */
    default CompletableFuture<PinnedLog> pin(Path folder, PinnedLog earlier, CompletableFuture<?> resume) {
        return CompletableFuture.failedFuture(new IOException(partition() + " is not led here"));
    }

    /** Answers a DeleteRecords: the new log start offset, or the error and -1. Called on the partition's thread. */
    @FunctionalInterface
    interface DeleteRecordsReply {
        void onDeleted(io.sluice.log.ErrorCode error, long logStartOffset);
    }

    /**
     * One producer's state; offsets are -1 where unknown.
     *
     * @param lastBatch written, but perhaps not committed; null if it has none in this epoch
     */
    record ProducerInfo(
            long producerId,
            int producerEpoch,
            BatchMetadata lastBatch,
            long lastTimestampMs,
            int coordinatorEpoch,
            long currentTransactionStartOffset) {
        public int lastSequence() {
            return lastBatch == null ? -1 : lastBatch.lastSequence();
        }
    }
}
