/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.actors.subscription.snapshot.SnapshotMeters;

/** Binds what subscriptions count to metrics; the names are in {@code docs/reference/metrics.md}. */
public final class SubscriptionMetrics {
    private SubscriptionMetrics() {}

    private static void bindSnapshots(SnapshotMeters meters, Meters metrics) {
        metrics.gauge("snapshot.bytes", "memory used by the tables and readers of snapshots", meters.bytes::get);
        metrics.gauge("snapshot.tables", "tables that hold the latest records of a topic", meters.tables::get);
        metrics.counter("snapshot.records.read", "records that tables have read from the log", meters.recordsRead);
        metrics.counter("snapshot.evicted", "unused tables dropped to make room", meters.evicted);
        metrics.counter("snapshot.refused", "snapshots that ended because they were too large", meters.refused);
        metrics.counter("snapshot.expired", "readers that had to take a new snapshot", meters.expired);
    }

    private static void bindMemory(SubscriptionMeters meters, Meters metrics) {
        metrics.gauge(
                "subscription.memory.bytes",
                "memory of the readers, and of the batches, jobs and answers that they hold",
                () -> ReaderMemory.used(meters));
        metrics.counter(
                "subscription.memory.shed",
                "times that a stalled subscription gave back what it had read",
                meters.shed);
        metrics.counter(
                "subscription.memory.evicted",
                "stalled readers that were disconnected because others needed their memory",
                meters.evicted);
        metrics.gauge(
                "subscription.shared.bytes",
                "memory used by decoded batches that are kept for other subscriptions",
                meters.sharedBytes::get);
        metrics.gauge(
                "subscription.recent.bytes",
                "memory used by the batches that queues and subscribers with a schema have read last",
                meters.recentBytes::get);
        metrics.counter(
                "subscription.shared.evicted",
                "decoded batches removed to make room for others (sluice.subscription.shared.bytes)",
                meters.sharedEvictions);
    }

    public static void bind(SubscriptionMeters meters, SnapshotMeters snapshots, MeterRegistry registry, int nodeId) {
        Meters metrics = new Meters(registry, nodeId);
        bindSnapshots(snapshots, metrics);
        metrics.gauge("subscriptions", "active subscriptions", meters.active::get);
        metrics.counter(
                "subscriptions.refused",
                "subscriptions refused because too many were active (sluice.subscriptions.max)",
                meters.refused);
        metrics.counter("subscriptions.failed", "subscriptions that ended with an error", meters.failed);
        metrics.counter("subscription.records", "records delivered to subscribers", meters.records);
        metrics.gauge(
                "subscription.buffer.bytes",
                "memory used by records waiting for subscribers",
                meters.bufferedBytes::get);
        metrics.counter(
                "subscription.pauses",
                "times that reading paused because a buffer was full (sluice.subscription.buffer.bytes)",
                meters.pauses);
        metrics.counter("subscription.records.dropped", "records skipped for slow subscribers", meters.dropped);
        metrics.counter(
                "subscription.slow.closed",
                "subscriptions closed because the subscriber was too slow (sluice.subscription.slow.ms)",
                meters.slowClosed);
        metrics.counter(
                "subscription.gaps.deleted",
                "gaps reported because records were deleted before they were read",
                meters.deletedGaps);
        metrics.counter(
                "subscription.lookups",
                "times that a subscription had to find a partition again after it moved",
                meters.lookups);
        metrics.counter(
                "subscription.shared.hits",
                "reads served from records that another subscription had read or was reading",
                meters.sharedHits);
        metrics.counter("subscription.shared.misses", "reads from the log", meters.sharedMisses);
        bindMemory(meters, metrics);
        metrics.gauge(
                "subscription.index.partitions",
                "partitions of subscriptions that an index serves",
                meters.indexed::get);
        metrics.counter("subscription.index.records", "records looked up in an index", meters.indexRecords);
        metrics.gauge(
                "subscription.index.bytes",
                "memory used by the values, keys and queued records of indexes",
                meters.indexBytes::get);
        metrics.counter(
                "subscription.index.overflows",
                "times that a subscription had to read the log because an index had no room for it",
                meters.indexOverflows);
    }
}
