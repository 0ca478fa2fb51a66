/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.child;

/** Counts offsets as the broker's {@code OffsetJumps} does, which is not on the class path of a child. */
public final class OffsetRanges {
    /** Each restore adds this to the offsets of new records. */
    public static final long JUMP = 100_000_000_000_000L;

    private OffsetRanges() {}

    /** How many offsets of a range no restore has jumped over. It is never negative. */
    public static long between(long from, long to) {
        long all = Math.max(0, to - from);
        return Math.max(0, all - Math.round((double) all / JUMP) * JUMP);
    }
}
