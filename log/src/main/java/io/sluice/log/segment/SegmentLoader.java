/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import java.io.IOException;
import java.util.function.LongToIntFunction;

/**
 * Brings what a read of a segment needs into memory, checks it on the way, and tells without I/O whether it is there.
 * Thread-safe. A segment takes a new loader when its holes change or it is truncated.
 */
final class SegmentLoader {
    /** A reader that continues gets this many further reads loaded, so that most of its reads need no other thread. */
    private static final int READS_AHEAD = 3;

    /** A fast reader gets a quarter of what it has read lately, because a load costs more than a few cached megabytes. */
    private static final int PACE_DIVISOR = 4;

    private static final int AHEAD_BYTES_MAX = 16 << 20;

    /** The most that a read checks by itself, if nobody has loaded its first batch. */
    private static final int UNLOADED_BYTES_MAX = 1 << 20;

    /**
     * What a reader knows.
     *
     * @param epochAt negative where the log's history says nothing
     */
    record Reader(Extent extent, LongToIntFunction epochAt, LogContext context) {
        private long nowMs() {
            return context.clock().millis();
        }
    }

    private final Segment segment;
    private final SegmentHandle handle;
    private final CachedBytes cached = new CachedBytes();

    SegmentLoader(Segment segment, SegmentHandle handle) {
        this.segment = segment;
        this.handle = handle;
    }

    void written(int position, long nowMs) {
        cached.written(position, nowMs);
    }

    /** @param size of the segment, as the reader knows it */
    boolean isCached(long offset, int maxBytes, int size, long nowMs) {
        SegmentIndex.Snapshot index = segment.indexInMemory();
        if (index != null) {
            int start = segment.reader().approximatePosition(index, offset, size);
            RangeCheck.Result known = cached.from(start, size, nowMs);
            if (known.end() >= end(index, start, maxBytes, size) || known.damage() != null) {
                return true;
            }
        }
        // After a failed load, the read itself must meet the failure, so that its client is told.
        return cached.hasFailed(nowMs);
    }

    /** Waits for the disk. */
    void load(long offset, int maxBytes, boolean mayLoadMore, Reader reader) {
        try {
            int size = reader.extent().sizeBytes();
            SegmentIndex.Snapshot index = segment.index();
            int start = segment.reader().approximatePosition(index, offset, size);
            RangeCheck.Result known = cached.from(start, size, reader.nowMs());
            if (known.end() < end(index, start, maxBytes, size) && known.damage() == null) {
                long lately = cached.checkedBytes(reader.nowMs());
                // A slow reader would come back only after the check has expired.
                boolean continues = mayLoadMore && known.end() > start && lately > 2L * maxBytes;
                long wanted = Math.max((long) READS_AHEAD * maxBytes, lately / PACE_DIVISOR);
                long ahead = continues ? Math.min(wanted, AHEAD_BYTES_MAX) : 0;
                check(known.end(), end(index, start, maxBytes + ahead, size), reader);
            }
        } catch (IOException | RuntimeException failure) {
            cached.failed(reader.nowMs());
        }
    }

    /**
     * The position up to which a read may take batches. Waits for the disk unless the first one is cached.
     *
     * @param first position of that batch; the segment's size if the read goes on in the next segment
     * @throws io.sluice.log.LogCorruptException if that batch is damaged, or one that has led to it
     */
    int intactEnd(long offset, int first, int maxBytes, Reader reader) throws IOException {
        int size = reader.extent().sizeBytes();
        SegmentIndex.Snapshot index = segment.index();
        int start = Math.min(first, segment.reader().approximatePosition(index, offset, size));
        int needed = (int) Math.min(size, first + 1L);
        RangeCheck.Result known = cached.from(start, size, reader.nowMs());
        if (known.end() < needed && known.damage() == null) {
            int wanted = end(index, start, Math.min(maxBytes, UNLOADED_BYTES_MAX), size);
            known = check(known.end(), Math.max(needed, wanted), reader);
        }
        if (known.end() < needed) {
            throw known.damage();
        }
        return known.end();
    }

    private RangeCheck.Result check(int from, int to, Reader reader) throws IOException {
        SegmentHandle.OpenFile open = handle.acquire(false);
        try {
            RangeCheck.Result found = new RangeCheck(segment, reader.extent(), reader.epochAt())
                    .run(open.file(), from, to, reader.context().checkBuffers());
            // A check begins at an entry of the index, so it can meet damage before the batches that were asked for.
            RangeCheck.Result result = new RangeCheck.Result(Math.max(from, found.end()), found.damage());
            cached.checked(from, result, reader.nowMs());
            return result;
        } finally {
            open.release();
        }
    }

    /** How far a read may look. Its first batch ends at the next entry of the index at the latest. */
    private static int end(SegmentIndex.Snapshot index, int start, long maxBytes, int size) {
        int next = index.floorByPosition(start) + 1;
        return next < index.count()
                ? (int) Math.min(size, index.position(next) + Math.max(FileWindow.PAGE_BYTES, maxBytes))
                : size;
    }
}
