/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.metrics;

import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.security.audit.RefusalLog;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Logs what the subscribers of all protocols have lost. It reads counters, so delivering costs nothing more. One thread calls it. */
public final class SubscriptionLosses {
    private final Map<LongAdder, String> lines;
    private final Map<LongAdder, Long> logged = new HashMap<>();
    private final RefusalLog log = new RefusalLog();

    public SubscriptionLosses(SubscriptionMeters meters) {
        lines = Map.of(
                meters.dropped, "Records were dropped for slow subscribers with the policy drop",
                meters.deletedGaps, "Ranges of records were deleted before a subscriber read them",
                meters.evicted, "Stalled subscribers were disconnected, because others needed their memory");
    }

    public void check() {
        lines.forEach((counter, line) -> {
            long count = counter.sum();
            if (count > logged.getOrDefault(counter, 0L)) {
                log.warn(
                        line, () -> line + ": " + (count - Objects.requireNonNullElse(logged.put(counter, count), 0L)));
            }
        });
    }
}
