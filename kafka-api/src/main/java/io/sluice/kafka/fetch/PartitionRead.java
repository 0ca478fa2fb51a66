/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.sluice.cluster.leadership.Leadership;
import io.sluice.log.AbortedTransaction;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.LogView.EpochEnd;
import java.util.List;

/**
 * What one partition answers to a fetch.
 *
 * @param slice the records; null if there are none. Whoever holds this read releases it once
 * @param aborted the aborted transactions in the slice. Null for {@code read_uncommitted}, because some clients apply any list they get
 * @param diverging where the log of the asker parts from this one; null if it does not
 * @param newLeader named in the response if not null
 * @param preferredReplica the broker that the client had better read from; -1 for this one
 */
record PartitionRead(
        FetchPartition partition,
        ErrorCode error,
        long highWatermark,
        long lastStableOffset,
        long logStartOffset,
        LogSlice slice,
        List<AbortedTransaction> aborted,
        EpochEnd diverging,
        Leadership newLeader,
        int preferredReplica) {

    private static final long UNKNOWN = -1;
    private static final int HERE = -1;

    static PartitionRead failed(FetchPartition partition, ErrorCode error, Leadership newLeader) {
        return new PartitionRead(partition, error, UNKNOWN, UNKNOWN, UNKNOWN, null, null, null, newLeader, HERE);
    }

    /** Nothing that the client would have to act on: it asks again, the new leader if there is one. */
    static PartitionRead notYetKnown(FetchPartition partition) {
        return failed(partition, ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
    }

    static PartitionRead of(FetchPartition partition, LogView view, LogSlice slice, List<AbortedTransaction> aborted) {
        return read(partition, view, slice, aborted, null, HERE);
    }

    static PartitionRead empty(FetchPartition partition, LogView view, boolean committedOnly) {
        return of(partition, view, null, noneAborted(committedOnly));
    }

    /** Nothing from here: the client reads from another replica. */
    static PartitionRead elsewhere(FetchPartition partition, LogView view, boolean committedOnly, int replica) {
        return read(partition, view, null, noneAborted(committedOnly), null, replica);
    }

    static PartitionRead diverged(FetchPartition partition, LogView view, boolean committedOnly, EpochEnd diverging) {
        return read(partition, view, null, noneAborted(committedOnly), diverging, HERE);
    }

    private static List<AbortedTransaction> noneAborted(boolean committedOnly) {
        return committedOnly ? List.of() : null;
    }

    private static PartitionRead read(
            FetchPartition partition,
            LogView view,
            LogSlice slice,
            List<AbortedTransaction> aborted,
            EpochEnd diverging,
            int preferredReplica) {
        return new PartitionRead(
                partition,
                ErrorCode.NONE,
                view.highWatermark(),
                view.lastStableOffset(),
                view.logStartOffset(),
                slice,
                aborted,
                diverging,
                null,
                preferredReplica);
    }

    PartitionRead withSlice(LogSlice other) {
        return new PartitionRead(
                partition,
                error,
                highWatermark,
                lastStableOffset,
                logStartOffset,
                other,
                aborted,
                diverging,
                newLeader,
                preferredReplica);
    }

    /** Whether there is no such partition, as far as this client may know. */
    boolean isOfUnknown() {
        return error == ErrorCode.UNKNOWN_TOPIC_ID
                || error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                || error == ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    int length() {
        return slice == null ? 0 : slice.length();
    }

    /** Whether the client should get this without waiting for other partitions. */
    boolean endsWait() {
        return length() > 0
                || (error != ErrorCode.NONE && !isOfUnknown())
                || diverging != null
                || preferredReplica != HERE;
    }

    /** Whether a client that knows what it was told last must be told this. */
    boolean isNews() {
        return length() > 0
                || error != ErrorCode.NONE
                || diverging != null
                || preferredReplica != HERE
                || highWatermark != partition.sentHighWatermark
                || logStartOffset != partition.sentLogStartOffset;
    }

    /** The client is told. */
    void noteSent() {
        partition.sentHighWatermark = highWatermark;
        partition.sentLogStartOffset = logStartOffset;
    }

    void release() {
        if (slice != null) {
            slice.release();
        }
    }
}
