/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.actors.subscription.StartPosition;
import io.sluice.mqtt.PartitionId;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Decides when MQTT begins in a newly routed topic, and counts what it has missed at either end of a route. */
final class RoutedSpans {
    /** Other nodes may have seen a new route earlier. */
    static final long LOOKBACK_MS = 5_000;

    /** The node around it. */
    interface Ports {
        /** See {@link RouteHistory#routedAtMs}. */
        OptionalLong routedAtMs(String topic);

        Routing routing();

        CompletionStage<Map<PartitionId, Long>> offsets(String topic, StartPosition at);

        /** The last stable offset; 0 if the topic is deleted, and null if nobody can tell. */
        CompletionStage<Long> end(PartitionId partition);
    }

    private final Ports ports;
    private final FeedMeters meters;

    /** Of the latest checkpoint. Only the feed's actor uses it. */
    private Set<String> topics;

    RoutedSpans(Ports ports, FeedMeters meters) {
        this.ports = ports;
        this.meters = meters;
    }

    /** For the coordinator, which may get to a new route long after its node has seen it. */
    StartPosition start(String topic, long nowMs) {
        OptionalLong seenAtMs = ports.routedAtMs(topic);
        long fromMs = seenAtMs.orElse(nowMs) - LOOKBACK_MS;
        if (seenAtMs.isEmpty()) {
            meters.lateStarts.add(() -> "topic=" + topic + " from=" + Instant.ofEpochMilli(fromMs));
        }
        return new StartPosition.Timestamp(fromMs);
    }

    /** The coordinator's node may have heard of a route much later than this one. */
    void checkStarts(Checkpoint checkpoint) {
        Set<String> before = topics == null ? checkpoint.topics() : topics;
        topics = checkpoint.topics();
        for (String topic : topics) {
            if (!before.contains(topic)) {
                ports.routedAtMs(topic).ifPresent(atMs -> checkStart(checkpoint, topic, atMs));
            }
        }
    }

    private void checkStart(Checkpoint checkpoint, String topic, long routedAtMs) {
        if (ports.routing().partitionsOf(topic).stream().allMatch(each -> originOf(checkpoint, each) == 0)) {
            return;
        }
        var unused = ports.offsets(topic, new StartPosition.Timestamp(routedAtMs))
                .whenComplete((firsts, failure) -> {
                    if (failure != null
                            || firsts.entrySet().stream()
                                    .anyMatch(first -> first.getValue() < originOf(checkpoint, first.getKey()))) {
                        meters.lateStarts.add(() -> "topic=" + topic + " routed=" + Instant.ofEpochMilli(routedAtMs));
                    }
                });
    }

    private static long originOf(Checkpoint checkpoint, PartitionId partition) {
        Checkpoint.Progress progress = checkpoint.partitions().get(partition);
        return progress == null ? 0 : progress.origin();
    }

    /** The node has stopped reading a partition for good. */
    void checkEnd(PartitionId partition, String topic, long position) {
        var unused = ports.end(partition).thenAccept(end -> {
            if (end == null || end > position) {
                meters.abandoned.add(() -> "partition=" + topic + "-" + partition.partition() + " from=" + position
                        + " to=" + (end == null ? "unknown" : end));
            }
        });
    }
}
