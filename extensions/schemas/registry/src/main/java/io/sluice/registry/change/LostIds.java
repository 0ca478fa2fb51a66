/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

/** The schema ids that a lost cluster may have given out after its last backup. Records and clients may still have them. */
final class LostIds {
    /** A store may have no schemas at all, so this is far above the ids that registries count up to. */
    private static final long FIRST_RANGE = 1_000_000_000;

    private static final long RANGE_PER_RESTORE = 10_000_000;
    private static final long UNSAVED_PER_RESTORE = 100_000;

    private LostIds() {}

    /** The highest of them, whatever was saved. */
    static int highest(int restores) {
        return restores == 0 ? 0 : capped(FIRST_RANGE + restores * RANGE_PER_RESTORE);
    }

    /** An import may have led beyond the ranges. Two restores from one backup get different results. */
    static int highestAfter(int savedId, int restores) {
        return capped(savedId + restores * UNSAVED_PER_RESTORE);
    }

    private static int capped(long id) {
        return (int) Math.min(Integer.MAX_VALUE, id);
    }
}
