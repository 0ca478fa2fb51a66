/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import java.io.IOException;
import java.util.List;

/**
 * One moment of a partition's log, for readers on any thread: immutable, published by the log's only writer after each
 * change. A reader needs no lock and no message. (The files that it names may be deleted by retention while it reads:
 * {@link #read} answers {@code OFFSET_OUT_OF_RANGE} then, and slices already taken stay readable until released.)
 */
public interface LogView {
    long logStartOffset();

    /** The first offset on this disk. Whatever looks below it may throw {@link NotCachedException}. */
    default long localStartOffset() {
        return logStartOffset();
    }

    /** What is known to be in the object store. */
    default TierMark tier() {
        return TierMark.NONE;
    }

    /** Bytes of a tiered log that are not in the store yet. */
    default long pendingBytes() {
        return 0;
    }

    /** The local segments that the store has too, oldest first. Reads files. */
    default List<SegmentSummary> uploadedSegments() throws IOException {
        return List.of();
    }

    /** Roughly the time of a record below the local start. It downloads no records. */
    default long estimatedTimeAt(long offset) throws IOException {
        throw new OffsetOutOfRangeException("offset " + offset + " is not in an object store");
    }

    /** The first offset that is not committed: readers see what is below. */
    long highWatermark();

    /** The first offset of the oldest transaction that has no marker below the high watermark; at most the high watermark. */
    long lastStableOffset();

    /** The broker's time when the oldest open transaction first wrote to this log, or -1 if none is open. */
    long oldestTransactionStartMs();

    /** Every producer that can expire was last seen at or after this time; {@code Long.MAX_VALUE} without any. */
    default long producersSeenSinceMs() {
        return Long.MAX_VALUE;
    }

    /**
     * The aborted transactions that overlap a range, in the order of their markers.
     *
     * @param to exclusive; at most the last stable offset
     */
    List<AbortedTransaction> abortedTransactions(long from, long to) throws IOException;

    /** The same for a slice that this view has read at offset {@code from}. May include a few that start after the slice. */
    default List<AbortedTransaction> abortedTransactions(long from, LogSlice slice) throws IOException {
        return slice.length() == 0 ? List.of() : abortedTransactions(from, lastStableOffset());
    }

    /** The offset that the next record will get. */
    long logEndOffset();

    /** Leader epoch of the last batch, or -1 in an empty log. */
    int lastEpoch();

    /** Bytes of all segments on this disk. */
    long sizeBytes();

    /** The known damage from the local start on, ascending. A read that meets it throws {@link DamagedRangeException}. */
    default List<Damage> damage() {
        return List.of();
    }

    /** False if the segment that holds an offset is known to have a record for each offset from there on. Reads no file. */
    default boolean mayHaveGaps(long offset) {
        return true;
    }

    /**
     * Reads and checks the first batches of a range, for the repair of another replica. Not for an event loop.
     *
     * @throws LogCorruptException if nothing can be vouched for
     */
    default VerifiedBatches readVerified(long from, long to, int maxBytes) throws IOException {
        LogSlice slice = read(from, maxBytes, true, Bound.LOG_END);
        try {
            return VerifiedBatches.of(slice.copy(), from, Math.min(to, logEndOffset()));
        } finally {
            slice.release();
        }
    }

    /** How far a reader may look. */
    enum Bound {
        HIGH_WATERMARK,
        LAST_STABLE_OFFSET,
        LOG_END
    }

    /**
     * The batches from the one that holds {@code offset} on, at most {@code maxBytes}. The first batch is always whole: if it is larger than that it comes alone with
     * {@code atLeastOneBatch}, and the slice is empty without. A later one may be cut short, as the protocol allows. Never crosses a segment. An empty slice when
     * {@code offset} is at the bound.
     *
     * @throws OffsetOutOfRangeException if {@code offset} is below the log start offset or beyond the bound
     */
    LogSlice read(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) throws IOException;

    /**
     * The same for a client. The slice has only batches that were written or checked in the last seconds, so it may be
     * shorter. Unless its first batch {@link #isCached}, this call checks it and may wait for the disk.
     *
     * @throws LogCorruptException if already the first batch is damaged
     */
    default LogSlice readIntact(long offset, int maxBytes, boolean atLeastOneBatch, Bound bound) throws IOException {
        return read(offset, maxBytes, atLeastOneBatch, bound);
    }

    /**
     * Whether a read and its slice will probably not wait for the disk. It does no I/O. If not, a thread that
     * serves others too must have {@link #load} called on another thread first.
     */
    default boolean isCached(long offset, int maxBytes) {
        return true;
    }

    /**
     * Brings what a read needs into memory, checks it, and waits for the disk. For some seconds, {@link #isCached} is then true. That
     * also holds after a failure, which is left for the read to report.
     */
    default void load(long offset, int maxBytes, Bound bound) {}

    /** The same for a reader that asks in advance for each of its reads, so that nothing beyond this one is loaded. */
    default void loadAhead(long offset, int maxBytes, Bound bound) {
        load(offset, maxBytes, bound);
    }

    /** Estimates the bytes between {@code offset} and the bound. It does no I/O. */
    long bytesFrom(long offset, Bound bound);

    /**
     * The first record at or after a timestamp (milliseconds since the epoch), exact to the record. Reads files: not for
     * an event loop.
     *
     * @return null if there is none below the bound
     */
    TimestampedOffset offsetForTimestamp(long timestampMs, Bound bound) throws IOException;

    /** The record with the largest timestamp (first one of it) below the bound; null in an empty log. Reads files. */
    TimestampedOffset offsetOfMaxTimestamp(Bound bound) throws IOException;

    /** The end of the largest epoch that is not above {@code epoch} (OffsetForLeaderEpoch, KIP-320). */
    EpochEnd endOfEpoch(int epoch);

    /** Leader epoch that wrote {@code offset}; -1 if unknown. */
    int epochAt(long offset);

    /** A record's place in time and in the log. */
    record TimestampedOffset(long timestampMs, long offset, int leaderEpoch) {}

    /** An epoch and the offset just after its last record; (-1, -1) if unknown. */
    record EpochEnd(int leaderEpoch, long endOffset) {}

    /** The first offset that a reader with this bound may not see. */
    default long end(Bound bound) {
        return switch (bound) {
            case LOG_END -> logEndOffset();
            case HIGH_WATERMARK -> highWatermark();
            case LAST_STABLE_OFFSET -> lastStableOffset();
        };
    }
}
