/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import java.util.BitSet;

/**
 * Estimates which bytes of a segment are in the page cache: those that were written or loaded in this period or the one
 * before. Java cannot ask the kernel without mapping the file. Thread-safe.
 */
final class CachedBytes {
    /** So bytes count as cached for 5 to 10 seconds. */
    static final long PERIOD_MS = 5_000;

    static final int BLOCK_BYTES = 64 << 10;

    /** What has happened in one period. */
    private static final class Period {
        private final BitSet loadedBlocks = new BitSet(0);
        private int writtenFrom = Integer.MAX_VALUE;
        private boolean failed;
    }

    private long number = Long.MIN_VALUE;
    private Period current;
    private Period previous;

    synchronized void written(int position, long nowMs) {
        advance(nowMs);
        current.writtenFrom = Math.min(current.writtenFrom, position);
    }

    /** Both ends must lie at the border of a block, unless the segment ends there. */
    synchronized void loaded(int from, int to, long nowMs) {
        advance(nowMs);
        current.loadedBlocks.set(from / BLOCK_BYTES, (to - 1) / BLOCK_BYTES + 1);
    }

    /** What was loaded in both periods, which shows the pace of the readers. */
    synchronized long loadedBytes(long nowMs) {
        advance(nowMs);
        return (long) (current.loadedBlocks.cardinality() + previous.loadedBlocks.cardinality()) * BLOCK_BYTES;
    }

    synchronized void failed(long nowMs) {
        advance(nowMs);
        current.failed = true;
    }

    synchronized boolean hasFailed(long nowMs) {
        advance(nowMs);
        return current.failed || previous.failed;
    }

    synchronized boolean contains(int from, int to, long nowMs) {
        advance(nowMs);
        int end = Math.min(to, Math.min(current.writtenFrom, previous.writtenFrom));
        for (int block = from / BLOCK_BYTES; from < end && block <= (end - 1) / BLOCK_BYTES; block++) {
            if (!current.loadedBlocks.get(block) && !previous.loadedBlocks.get(block)) {
                return false;
            }
        }
        return true;
    }

    private void advance(long nowMs) {
        long now = nowMs / PERIOD_MS;
        // A thread may have read the clock just before another one began the next period.
        if (now != number && now + 1 != number) {
            previous = now == number + 1 ? current : new Period();
            current = new Period();
            number = now;
        }
    }
}
