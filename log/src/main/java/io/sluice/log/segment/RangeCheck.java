/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * Reads the batches between two entries of a segment's index, and tells how far clients may get them. It checks their
 * CRCs, and what these leave out: length, format version, offset and epoch. It passes over known holes.
 *
 * <p>An {@link Inspection} must find whatever this check refuses. Otherwise nobody would repair it.
 */
final class RangeCheck {
    /**
     * @param end the position up to which the batches are intact
     * @param damage what follows there; null if the whole range is intact
     */
    record Result(int end, LogCorruptException damage) {}

    private final Segment segment;
    private final Extent extent;
    private final LongToIntFunction epochAt;
    private final boolean dense;
    private final List<Hole> holes;
    private int position;
    private long nextOffset;

    /** Where the batch before begins if it follows a gap, so that its offset may be the wrong one. Else the position. */
    private int unconfirmed;

    /**
     * @param extent as the reader knows it
     * @param epochAt negative where the log's history says nothing
     */
    RangeCheck(Segment segment, Extent extent, LongToIntFunction epochAt) {
        this.segment = segment;
        this.extent = extent;
        this.epochAt = epochAt;
        this.dense = extent.isDense();
        this.holes = segment.holes();
    }

    /** Covers at least the bytes between two positions, unless it meets damage. Call it once. */
    Result run(LogFile file, int from, int to, CheckBuffers buffers) throws IOException {
        SegmentIndex.Snapshot index = segment.index();
        int first = index.floorByPosition(from);
        int last = index.floorByPosition(to - 1) + 1;
        boolean endsAtEntry = last < index.count() && index.position(last) < extent.sizeBytes();
        int end = endsAtEntry ? index.position(last) : extent.sizeBytes();
        long endOffset = endsAtEntry ? extent.baseOffset() + index.relativeOffset(last) : extent.endOffset();
        int start = index.position(first);
        long startOffset = extent.baseOffset() + index.relativeOffset(first);
        continueAt(start, startOffset);
        ByteBuffer buffer = buffers.borrow(end - start);
        LogCorruptException damage;
        try {
            damage = walk(new FileWindow(file, end, buffer), endOffset);
        } finally {
            buffers.giveBack(buffer);
        }
        // Only the fingerprint shows a batch that has moved within a gap, and it does not tell which.
        if (position > start && !dense && extent.hasFingerprint() && holes.isEmpty()) {
            try {
                segment.offsetCheck().verify(extent, startOffset, position);
            } catch (LogCorruptException moved) {
                return new Result(start, moved);
            }
        }
        return new Result(position, damage);
    }

    private void continueAt(int nextPosition, long offset) {
        position = nextPosition;
        unconfirmed = nextPosition;
        nextOffset = offset;
    }

    /** Returns the first damage, or null. */
    private LogCorruptException walk(FileWindow window, long endOffset) throws IOException {
        for (Hole hole : holes) {
            if (hole.end() > position && hole.start() < window.size()) {
                LogCorruptException damage = walkTo(window, hole.start(), hole.from());
                if (damage != null) {
                    return damage;
                }
                continueAt(hole.end(), hole.to());
            }
        }
        return walkTo(window, window.size(), endOffset);
    }

    private LogCorruptException walkTo(FileWindow window, int end, long endOffset) throws IOException {
        while (position < end) {
            String fault = take(window, end, endOffset);
            if (fault != null) {
                return new LogCorruptException(
                        segment.path() + ": the batch at position " + position + " has " + fault,
                        Math.max(extent.baseOffset(), Math.min(nextOffset, extent.endOffset() - 1)));
            }
        }
        return null;
    }

    /** Passes the next batch, or tells what is wrong with it. */
    private String take(FileWindow window, int end, long endOffset) throws IOException {
        Batch header = window.header(position, true);
        long size = header == null ? 0 : BatchHeader.sizeInBytes(header.buffer(), header.at());
        if (size < BatchHeader.SIZE || size > end - position || header.magic() != BatchHeader.MAGIC_V2) {
            return "an invalid header";
        }
        long baseOffset = header.baseOffset();
        long lastOffset = header.lastOffset();
        int epoch = header.leaderEpoch();
        if (!window.isCrcValid(position, (int) size)) {
            return "a wrong CRC";
        }
        if (baseOffset < nextOffset) {
            position = unconfirmed;
            return "a wrong offset";
        }
        if ((dense && baseOffset > nextOffset) || baseOffset >= endOffset || lastOffset >= endOffset) {
            return "a wrong offset";
        }
        int expected = extent.hasKnownEpochs() ? epochAt.applyAsInt(lastOffset) : -1;
        if (expected >= 0 && epoch != expected) {
            return "a wrong leader epoch";
        }
        unconfirmed = baseOffset > nextOffset ? position : position + (int) size;
        position += (int) size;
        nextOffset = lastOffset + 1;
        return null;
    }
}
