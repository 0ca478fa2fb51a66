/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.coordinator.CoordinatorKind;
import io.sluice.mqtt.route.CountedWarning;
import io.sluice.node.metrics.Meters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What the feed of a node counts. The names of the metrics are in {@code docs/reference/metrics.md}. */
final class FeedMeters implements CoordinatorKind.Meters {
    private final List<CountedWarning> warnings = new ArrayList<>();

    final CountedWarning unroutable =
            warning("mqtt.feed.unroutable", "MQTT skipped records that do not route back to their topic");
    final CountedWarning skippedByReads = warning(
            "mqtt.feed.reads.skipped",
            "MQTT sessions skipped waiting records whose route has changed, or that never routed back");
    final CountedWarning lateStarts = warning(
            "mqtt.feed.late.starts", "MQTT began late in a newly routed topic, and may have missed its first records");
    final CountedWarning abandoned =
            warning("mqtt.feed.abandoned", "MQTT left records unread, because their topic is no longer routed");
    final CountedWarning catchUpTimeouts = warning(
            "mqtt.feed.changes.timeouts",
            "MQTT subscriptions changed without the latest messages, because a routed partition is not available or"
                    + " this node is behind");
    final CountedWarning retainedDropped = warning(
            "mqtt.retained.dropped",
            "MQTT messages were not retained, because they are too large or the table has reached twice"
                    + " sluice.mqtt.retained.bytes");
    final CountedWarning retainedUnrouted = warning(
            "mqtt.retained.unrouted",
            "Retained MQTT messages were removed, because their route has changed or their topic was deleted");
    final CountedWarning gaps =
            warning("mqtt.feed.gaps", "Ranges of records were deleted before MQTT could deliver them");
    final LongAdder readerFailures = new LongAdder();
    final AtomicLong waitingBytes = new AtomicLong();
    final LongAdder waitingChanges = new LongAdder();
    final LongAdder refusedReads = new LongAdder();
    final LongAdder retainedRefused = new LongAdder();
    private final LongAdder reloads = new LongAdder();

    /** The coordinator of retained messages takes no requests. */
    private final LongAdder noRequests = new LongAdder();

    /** @param others are registered with those of the feed */
    FeedMeters(CountedWarning... others) {
        warnings.addAll(List.of(others));
    }

    private CountedWarning warning(String metric, String text) {
        var warning = new CountedWarning(metric, text);
        warnings.add(warning);
        return warning;
    }

    void register(Meters meters, RetainedTable table, ChunkReader chunks) {
        warnings.forEach(each -> each.register(meters));
        meters.counter("mqtt.feed.failures", "readers that failed and were started again", readerFailures);
        meters.gauge("mqtt.feed.waiting.bytes", "messages that wait for the event loops", waitingBytes::get);
        meters.gauge(
                "mqtt.feed.changes.waiting", "changes of subscriptions that wait for the reader", waitingChanges::sum);
        meters.gauge(
                "mqtt.feed.cache.bytes", "messages that are kept for sessions that are behind", chunks::cachedBytes);
        meters.counter("mqtt.feed.reads.refused", "reads that were refused because too many waited", refusedReads);
        meters.gauge("mqtt.retained.messages", "retained messages", table::size);
        meters.gauge("mqtt.retained.bytes", "size of the retained messages", table::bytes);
        meters.counter("mqtt.retained.refused", "retained messages that were refused", retainedRefused);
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
