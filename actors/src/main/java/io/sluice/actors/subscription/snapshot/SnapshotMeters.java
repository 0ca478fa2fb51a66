/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What the snapshots of a node count. The names of the metrics are in {@code docs/reference/metrics.md}. */
public final class SnapshotMeters {
    /** The memory that counts against {@code sluice.snapshot.max.bytes}. */
    public final AtomicLong bytes = new AtomicLong();

    public final AtomicInteger tables = new AtomicInteger();

    /** Records that tables have read from the log. */
    public final LongAdder recordsRead = new LongAdder();

    /** Unused tables that were dropped early to make room. */
    public final LongAdder evicted = new LongAdder();

    /** Subscriptions that ended with {@code SNAPSHOT_TOO_LARGE}. */
    public final LongAdder refused = new LongAdder();

    /** Subscriptions that ended with {@code SNAPSHOT_EXPIRED}. */
    public final LongAdder expired = new LongAdder();
}
