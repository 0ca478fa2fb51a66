/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.coordinator.CoordinatorKind;
import io.sluice.cluster.metrics.Meters;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What the feed of a node counts. The names of the metrics are in {@code docs/reference/metrics.md}. */
final class FeedMeters implements CoordinatorKind.Meters {
    final LongAdder unroutable = new LongAdder();
    final LongAdder gaps = new LongAdder();
    final LongAdder readerFailures = new LongAdder();
    final AtomicLong waitingBytes = new AtomicLong();
    final LongAdder waitingChanges = new LongAdder();
    final LongAdder catchUpTimeouts = new LongAdder();
    final LongAdder refusedReads = new LongAdder();
    final LongAdder retainedRefused = new LongAdder();
    final LongAdder retainedDropped = new LongAdder();
    private final LongAdder reloads = new LongAdder();

    /** The coordinator of retained messages takes no requests. */
    private final LongAdder noRequests = new LongAdder();

    void register(Meters meters, RetainedTable table, ChunkReader chunks) {
        meters.counter("mqtt.feed.unroutable", "records that were skipped because they do not route back", unroutable);
        meters.counter("mqtt.feed.gaps", "ranges of offsets that were deleted before this node read them", gaps);
        meters.counter("mqtt.feed.failures", "readers that failed and were started again", readerFailures);
        meters.gauge("mqtt.feed.waiting.bytes", "messages that wait for the event loops", waitingBytes::get);
        meters.gauge(
                "mqtt.feed.changes.waiting", "changes of subscriptions that wait for the reader", waitingChanges::sum);
        meters.counter(
                "mqtt.feed.changes.timeouts",
                "changes that were applied before the reader had caught up",
                catchUpTimeouts);
        meters.gauge(
                "mqtt.feed.cache.bytes", "messages that are kept for sessions that are behind", chunks::cachedBytes);
        meters.counter("mqtt.feed.reads.refused", "reads that were refused because too many waited", refusedReads);
        meters.gauge("mqtt.retained.messages", "retained messages", table::size);
        meters.gauge("mqtt.retained.bytes", "size of the retained messages", table::bytes);
        meters.counter("mqtt.retained.refused", "retained messages that were refused", retainedRefused);
        meters.counter("mqtt.retained.dropped", "stored records that could not be retained", retainedDropped);
        meters.counter("mqtt.retained.reloads", "failed writes of retained messages", reloads);
    }

    @Override
    public LongAdder waitingRequests() {
        return noRequests;
    }

    @Override
    public LongAdder refusedRequests() {
        return noRequests;
    }

    @Override
    public LongAdder reloads() {
        return reloads;
    }
}
