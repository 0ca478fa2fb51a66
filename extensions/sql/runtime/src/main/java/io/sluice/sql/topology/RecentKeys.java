/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import org.apache.kafka.common.utils.Utils;

/**
 * Tells that a key has no recent row, which saves a range scan of the store. It is a Bloom filter that holds times in place
 * of bits, so old keys need not be removed. It has 256 KiB, and helps up to some ten thousand recent keys.
 */
final class RecentKeys {
    private static final int SLOT_BITS = 16;
    private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

    /** With times in steps of two seconds, an int lasts until the year 2109. Later ones count as equal. */
    private static final int TIME_SHIFT = 11;

    private final int[] newest = new int[1 << SLOT_BITS];
    private final long unknownUntil;

    /** @param unknownUntil any key may have rows up to this time, because they were stored before */
    RecentKeys(long unknownUntil) {
        this.unknownUntil = unknownUntil;
    }

    void add(byte[] key, long time) {
        int hash = Utils.murmur2(key);
        newest[hash & SLOT_MASK] = Math.max(newest[hash & SLOT_MASK], coarse(time));
        newest[hash >>> SLOT_BITS] = Math.max(newest[hash >>> SLOT_BITS], coarse(time));
    }

    /** False only if the key has no row at this time or later. */
    boolean mayHaveSince(byte[] key, long time) {
        int hash = Utils.murmur2(key);
        return time <= unknownUntil || coarse(time) <= Math.min(newest[hash & SLOT_MASK], newest[hash >>> SLOT_BITS]);
    }

    private static int coarse(long time) {
        return (int) Math.min(time >> TIME_SHIFT, Integer.MAX_VALUE);
    }
}
