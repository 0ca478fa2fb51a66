/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.append;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.CorruptBatchException;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.batch.Decompressors;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.batch.JumpBatch;
import io.sluice.log.batch.NativeLibraryException;
import io.sluice.log.producer.MarkerCheck;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.producer.Verdict;
import io.sluice.log.retention.Expiry;
import io.sluice.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Makes requests ready to be written: checks their batches, asks the producers' states, gives offsets and times, decides
 * where a new segment begins. Knows where the log will be once all that is prepared is written. Not thread-safe.
 *
 * <p>A request is prepared as a whole or not at all.
 */
public final class Preparation {
    /** Offsets of a segment relative to its base fit 31 bits, whatever a last batch adds. */
    private static final long MAX_RELATIVE_OFFSET = Integer.MAX_VALUE / 2;

    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Decompressors decompressors;
    private final AppendChecks checks;
    private final ProducerStates producers;
    private final PendingAppends pending = new PendingAppends();

    private final InstantSource clock;
    private final IntConsumer onExpired;

    private Segment active;
    private long nextOffset;
    private int lastEpoch;
    private long segmentBaseOffset;
    private long segmentBytes;

    /** When the segment got its first batch; {@link #UNKNOWN} until it is asked for, since it may have to be read. */
    private long segmentSinceMs;

    /** Time of the first batch, as its records say; {@link #UNKNOWN} until it is asked for. */
    private long segmentFirstMs;

    /** @param onExpired is told how many records of a client are accepted although the retention has expired them */
    public Preparation(
            Decompressors decompressors, ProducerStates producers, InstantSource clock, IntConsumer onExpired) {
        this.clock = clock;
        this.onExpired = onExpired;
        this.decompressors = decompressors;
        this.checks = new AppendChecks(decompressors);
        this.producers = producers;
    }

    /** Nothing is prepared: the next append goes to the log's end. */
    public void rewind(long logEndOffset, int lastEpoch, Segment active) {
        this.lastEpoch = lastEpoch;
        pending.clear();
        this.active = active;
        this.nextOffset = logEndOffset;
        this.segmentBaseOffset = active.baseOffset();
        this.segmentBytes = active.sizeBytes();
        this.segmentSinceMs = UNKNOWN;
        this.segmentFirstMs = UNKNOWN;
    }

    public PendingAppends pending() {
        return pending;
    }

    /** See {@link io.sluice.log.partition.PartitionLog#prepareMarker}. */
    public AppendResult prepareMarker(
            EndMarker marker, int transactionVersion, int leaderEpoch, LogConfig config, long logStartOffset)
            throws IOException {
        Verdict verdict = MarkerCheck.check(producers.get(marker.producerId()), marker, transactionVersion);
        if (verdict instanceof Verdict.Refuse refuse) {
            return new Rejected(refuse.error(), refuse.message(), List.of(), logStartOffset);
        }
        if (verdict instanceof Verdict.Duplicate again) {
            return new AppendResult.Duplicate(again.baseOffset(), again.lastOffset(), -1, logStartOffset);
        }
        long nowMs = clock.millis();
        producers.preparedMarker(marker, nextOffset, nowMs);
        long logAppendTimeMs = config.logAppendTime() ? nowMs : -1;
        return stamp(
                marker.toBatch(nowMs),
                AppendOrigin.COORDINATOR,
                leaderEpoch,
                config,
                logAppendTimeMs,
                logStartOffset,
                nowMs);
    }

    /**
     * See {@link io.sluice.log.partition.PartitionLog#prepare}.
     *
     * @param enrolled whether a client's batches may open a transaction
     */
    public AppendResult prepare(
            ByteBuffer sent,
            AppendOrigin origin,
            boolean enrolled,
            int leaderEpoch,
            LogConfig config,
            long logStartOffset)
            throws IOException {
        long nowMs = clock.millis();
        Rejected fault = origin == AppendOrigin.VALIDATED_CLIENT ? null : checks.check(sent, origin, config, nowMs);
        if (fault != null) {
            return fault;
        }
        ByteBuffer batches = sent;
        if (config.compression() != null && origin != AppendOrigin.REPLICATION) {
            try {
                batches = recompressed(sent, config);
            } catch (NativeLibraryException e) {
                return new Rejected(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, "the broker " + e.getMessage());
            } catch (CorruptBatchException e) {
                return new Rejected(ErrorCode.CORRUPT_MESSAGE, e.getMessage());
            }
            fault = origin != AppendOrigin.COORDINATOR ? AppendChecks.checkSizes(batches, config) : null;
            if (fault != null) {
                return fault;
            }
        }
        // The leader may have written its batches before segment.bytes was lowered.
        if (origin != AppendOrigin.REPLICATION && batches.remaining() > config.segmentBytes()) {
            return new Rejected(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    batches.remaining() + " bytes of batches are larger than segment.bytes=" + config.segmentBytes());
        }
        long logAppendTimeMs = config.logAppendTime() && origin != AppendOrigin.REPLICATION ? nowMs : -1;
        AppendResult refused = origin == AppendOrigin.REPLICATION
                ? replicated(batches, nowMs)
                : sequenced(batches, origin, enrolled, logAppendTimeMs, logStartOffset, nowMs);
        return refused != null
                ? refused
                : stamp(batches, origin, leaderEpoch, config, logAppendTimeMs, logStartOffset, nowMs);
    }

    private ByteBuffer recompressed(ByteBuffer sent, LogConfig config) throws CorruptBatchException {
        Decompressor decompressor = decompressors.borrow();
        try {
            return Recompression.apply(sent, config.compression(), config.compressionLevel(), decompressor);
        } finally {
            decompressors.giveBack(decompressor);
        }
    }

    /** A leader's batches: their offsets are as they are, and must go on where the log ends. */
    private Rejected replicated(ByteBuffer batches, long nowMs) {
        long lowest = nextOffset;
        int epoch = lastEpoch;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeInBytes(batches, at)) {
            long base = BatchHeader.baseOffset(batches, at);
            if (base < lowest) {
                return new Rejected(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        "batch starts at offset " + base + ", but the log already ends at " + lowest);
            }
            if (BatchHeader.leaderEpoch(batches, at) < epoch) {
                return new Rejected(
                        ErrorCode.CORRUPT_MESSAGE,
                        "batch at offset " + base + " has leader epoch " + BatchHeader.leaderEpoch(batches, at)
                                + ", but follows epoch " + epoch);
            }
            epoch = BatchHeader.leaderEpoch(batches, at);
            lowest = BatchHeader.lastOffset(batches, at) + 1;
        }
        lastEpoch = epoch;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeInBytes(batches, at)) {
            producers.copied(batches, at, nowMs);
        }
        return null;
    }

    /** Null if every batch of an idempotent producer comes next in its sequence. */
    private AppendResult sequenced(
            ByteBuffer batches,
            AppendOrigin origin,
            boolean enrolled,
            long logAppendTimeMs,
            long logStartOffset,
            long nowMs) {
        int mark = producers.mark();
        long offset = nextOffset;
        int total = 0;
        int duplicates = 0;
        AppendResult.Duplicate duplicate = null;
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeInBytes(batches, at)) {
            long last = offset + BatchHeader.lastOffsetDelta(batches, at);
            Verdict verdict = producers.check(batches, at, origin, enrolled);
            if (verdict instanceof Verdict.Refuse refuse) {
                producers.rollbackTo(mark);
                return new Rejected(refuse.error(), refuse.message(), List.of(), logStartOffset);
            }
            if (verdict instanceof Verdict.Duplicate again) {
                duplicates++;
                long first = duplicate == null ? again.baseOffset() : duplicate.baseOffset();
                duplicate = new AppendResult.Duplicate(first, again.lastOffset(), again.timestampMs(), logStartOffset);
            } else {
                producers.prepared(batches, at, offset, logAppendTimeMs, nowMs);
            }
            total++;
            offset = last + 1;
        }
        if (duplicates == 0) {
            return null;
        }
        producers.rollbackTo(mark);
        return duplicates == total
                ? duplicate
                : new Rejected(
                        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                        duplicates + " of the request's " + total + " batches were already written");
    }

    private AppendResult stamp(
            ByteBuffer batches,
            AppendOrigin origin,
            int leaderEpoch,
            LogConfig config,
            long logAppendTimeMs,
            long logStartOffset,
            long nowMs)
            throws IOException {
        boolean keepOffsets = origin == AppendOrigin.REPLICATION;
        long baseOffset = keepOffsets ? BatchHeader.baseOffset(batches, batches.position()) : nextOffset;
        long newestMs = logAppendTimeMs >= 0 ? logAppendTimeMs : newest(batches);
        boolean roll = rollBefore(baseOffset, batches, newestMs, config, nowMs);
        if (roll) {
            segmentBaseOffset = baseOffset;
            segmentBytes = 0;
        }
        if (segmentBytes == 0) {
            segmentSinceMs = nowMs;
            segmentFirstMs =
                    logAppendTimeMs >= 0 ? logAppendTimeMs : BatchHeader.baseTimestamp(batches, batches.position());
        }
        pending.addBuffer(batches.duplicate(), roll);
        Expiry expiry = Expiry.of(config);
        for (int at = batches.position(); at < batches.limit(); ) {
            int size = (int) BatchHeader.sizeInBytes(batches, at);
            int lastDelta = BatchHeader.lastOffsetDelta(batches, at);
            if (keepOffsets) {
                nextOffset = BatchHeader.baseOffset(batches, at);
            } else {
                BatchHeader.stampPlace(batches, at, nextOffset, leaderEpoch);
                if (logAppendTimeMs >= 0) {
                    BatchHeader.stampLogAppendTime(batches, at, logAppendTimeMs);
                }
                if (origin != AppendOrigin.COORDINATOR && expiry.covers(BatchHeader.maxTimestamp(batches, at), nowMs)) {
                    onExpired.accept(lastDelta + 1);
                }
            }
            pending.addBatch(
                    nextOffset,
                    lastDelta,
                    size,
                    BatchHeader.maxTimestamp(batches, at),
                    BatchHeader.leaderEpoch(batches, at));
            nextOffset += lastDelta + 1L;
            at += size;
        }
        segmentBytes += batches.remaining();
        return new AppendResult.Appended(baseOffset, nextOffset - 1, logAppendTimeMs, logStartOffset);
    }

    private static long newest(ByteBuffer batches) {
        long newestMs = BatchHeader.NO_TIMESTAMP;
        for (int at = batches.position();
                batches.limit() - at >= BatchHeader.SIZE;
                at += (int) BatchHeader.sizeInBytes(batches, at)) {
            newestMs = Math.max(newestMs, BatchHeader.maxTimestamp(batches, at));
        }
        return newestMs;
    }

    /** See {@link io.sluice.log.partition.PartitionLog#beginsSegment}. */
    public boolean beginsSegment(ByteBuffer copies, LogConfig config) throws IOException {
        if (segmentBytes <= pending.bytes()) {
            return true;
        }
        return copies.remaining() >= BatchHeader.SIZE
                && rollBefore(
                        BatchHeader.baseOffset(copies, copies.position()),
                        copies,
                        newest(copies),
                        config,
                        clock.millis());
    }

    /** By size, and by time: that of the records, so that old ones that are copied in get segments as when they were new, or the broker's. */
    private boolean rollBefore(long baseOffset, ByteBuffer batches, long newestMs, LogConfig config, long nowMs)
            throws IOException {
        if (segmentBytes == 0) {
            // A follower that begins behind the leader's log start: the segment is named by its first offset.
            return baseOffset > segmentBaseOffset;
        }
        if (segmentSinceMs == UNKNOWN) {
            segmentSinceMs = active.sinceMs(clock);
            segmentFirstMs = active.firstTimestampMs();
        }
        return segmentBytes + batches.remaining() > config.segmentBytes()
                || JumpBatch.is(batches, batches.position())
                || baseOffset - segmentBaseOffset > MAX_RELATIVE_OFFSET
                || isAged(segmentSinceMs, config, nowMs)
                || (segmentFirstMs >= 0 && isAged(segmentFirstMs, config, newestMs));
    }

    /** Whether a segment that got its first batch at that time is to be complete now ({@code segment.ms}, {@code max.compaction.lag.ms}). */
    public static boolean isAged(long sinceMs, LogConfig config, long nowMs) {
        long limitMs =
                config.compact() ? Math.min(config.segmentMs(), config.maxCompactionLagMs()) : config.segmentMs();
        return nowMs - sinceMs > limitMs;
    }
}
