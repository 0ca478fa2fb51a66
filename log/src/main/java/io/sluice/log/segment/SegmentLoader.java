/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import java.io.IOException;
import java.time.InstantSource;

/** Brings what a read of a segment needs into memory, and tells without I/O whether it is there. Thread-safe. */
final class SegmentLoader {
    /** A reader that continues gets this many further reads loaded, so that most of its reads need no other thread. */
    private static final int READS_AHEAD = 3;

    /** A fast reader gets a quarter of what it has read lately, because a load costs more than a few cached megabytes. */
    private static final int PACE_DIVISOR = 4;

    private static final int AHEAD_BYTES_MAX = 16 << 20;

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
            if (cached.contains(start, end(index, start, maxBytes, size), nowMs)) {
                return true;
            }
        }
        // After a failed load, the read itself must meet the failure, so that its client is told.
        return cached.hasFailed(nowMs);
    }

    /** Waits for the disk. */
    void load(long offset, int maxBytes, int size, InstantSource clock) {
        try {
            SegmentIndex.Snapshot index = segment.index();
            int start = segment.reader().approximatePosition(index, offset, size);
            boolean continues = cached.contains(start, start + 1, clock.millis());
            long wanted = Math.max((long) READS_AHEAD * maxBytes, cached.loadedBytes(clock.millis()) / PACE_DIVISOR);
            long ahead = continues ? Math.min(wanted, AHEAD_BYTES_MAX) : 0;
            int from = blockStart(start);
            int last = blockStart(end(index, start, maxBytes + ahead, size) - 1);
            int to = (int) Math.min(size, (long) last + CachedBytes.BLOCK_BYTES);
            SegmentHandle.OpenFile open = handle.acquire(false);
            try {
                open.file().load(from, to - from);
            } finally {
                open.release();
            }
            cached.loaded(from, to, clock.millis());
        } catch (IOException | RuntimeException failure) {
            cached.failed(clock.millis());
        }
    }

    /** How far a read may look. Its first batch ends at the next entry of the index at the latest. */
    private static int end(SegmentIndex.Snapshot index, int start, long maxBytes, int size) {
        int next = index.floorByPosition(start) + 1;
        return next < index.count()
                ? (int) Math.min(size, index.position(next) + Math.max(FileWindow.PAGE_BYTES, maxBytes))
                : size;
    }

    private static int blockStart(int position) {
        return position - position % CachedBytes.BLOCK_BYTES;
    }
}
