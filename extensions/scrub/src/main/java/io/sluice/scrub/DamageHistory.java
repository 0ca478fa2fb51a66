/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.RepairEvent;
import io.sluice.scrub.ScrubReport.Range;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts what has happened to damaged ranges since the node started, and keeps the latest outcomes. Thread-safe. */
final class DamageHistory {
    private final InstantSource clock;
    private final Map<RepairEvent.Kind, LongAdder> counts = new EnumMap<>(RepairEvent.Kind.class);
    private final Deque<Range> resolved = new ArrayDeque<>();

    DamageHistory(InstantSource clock) {
        this.clock = clock;
        for (RepairEvent.Kind kind : RepairEvent.Kind.values()) {
            counts.put(kind, new LongAdder());
        }
    }

    synchronized void add(TopicPartition replica, RepairEvent event) {
        count(event.kind()).increment();
        if (event.kind() != RepairEvent.Kind.FOUND) {
            if (resolved.size() == ScrubReport.LISTED_MAX) {
                resolved.removeFirst();
            }
            resolved.addLast(Range.of(replica, event.damage(), event.kind(), List.of(), clock.millis()));
        }
    }

    LongAdder count(RepairEvent.Kind kind) {
        return counts.get(kind);
    }

    synchronized List<Range> resolved() {
        return List.copyOf(resolved);
    }
}
