/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

/**
 * A restore never gives an offset twice, because sinks and clients remember positions among the lost records. After the
 * n-th restore of a cluster, a partition continues n times {@link #SIZE} above the offset that it would have had.
 * A partition that may have lost records jumps in the same way, and the next restore counts on from its highest jump.
 *
 * <p>Design note: every jump is a multiple of one size, so two offsets are enough to count the records between them.
 */
public final class OffsetJumps {
    /** No partition gets so many records. Stored offsets and the console depend on this value. */
    public static final long SIZE = 100_000_000_000_000L;

    /** After more restores, offsets may pass 2^53, where the numbers of JavaScript become inexact. */
    public static final int EXACT_RESTORES_MAX = 89;

    private OffsetJumps() {}

    /** Where a log with this end continues after so many restores. It stays if it has jumped already. */
    public static long target(long endOffset, int restores) {
        return Math.max(endOffset, restores * SIZE + endOffset % SIZE);
    }

    /** The number of the last jump below an offset. */
    public static int count(long offset) {
        return (int) (offset / SIZE);
    }

    /** Whether a range has a jump in it. */
    public static boolean within(long from, long to) {
        return to - from > SIZE / 2;
    }

    /** How many offsets of a range were not jumped over. It is never negative. */
    public static long between(long from, long to) {
        return to <= from ? 0 : Math.max(0, without(to - from));
    }

    /** Takes the jumps out of a difference of offsets. */
    public static long without(long difference) {
        return difference - Math.round((double) difference / SIZE) * SIZE;
    }
}
