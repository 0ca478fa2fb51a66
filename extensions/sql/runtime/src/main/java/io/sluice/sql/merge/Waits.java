/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

/**
 * How long a row waits for older rows in partitions that are at their end. Producers write to the partitions one after
 * another, and one that loads history can be days apart in them for a moment.
 *
 * @param recentMs for a row whose time is about that of its arrival
 * @param forWriters whether it also waits until the queries that write the sources have caught up
 */
public record Waits(long recentMs, long oldMs, boolean forWriters) {
    /** The row relies on the last fetch, and the broker is not asked again. */
    public static final long NONE = -1;

    static final long RECENT_MS = 1_000;

    long of(long time, long arrival) {
        return Math.abs(arrival - time) < RECENT_MS ? recentMs : oldMs;
    }
}
