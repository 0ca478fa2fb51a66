/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when failed connectors and tasks are restarted. The delay doubles with each restart, and it never gives up.
 * After a time without a failure, the delay is the first one again. It has no clock. Not thread-safe.
 */
final class RestartSchedule {
    static final long MAX_DELAY_MS = 600_000;
    static final long HEALTHY_MS = 600_000;

    private static final long NOT_FAILED = Long.MAX_VALUE;

    /** @param task {@link #CONNECTOR} for the connector itself */
    record Job(String connector, int task) {
        static final int CONNECTOR = -1;
    }

    private record History(long delayMs, long dueAtMs, long lastFailedMs) {}

    private final long firstDelayMs;
    private final Map<Job, History> histories = new HashMap<>();

    RestartSchedule(long firstDelayMs) {
        this.firstDelayMs = firstDelayMs;
    }

    /** Takes all that are failed now, and returns those to restart. */
    List<Job> due(Set<Job> failed, long nowMs) {
        histories.values().removeIf(history -> nowMs - history.lastFailedMs() >= HEALTHY_MS);
        histories.replaceAll((job, history) ->
                failed.contains(job) ? history : new History(history.delayMs(), NOT_FAILED, history.lastFailedMs()));
        List<Job> due = new ArrayList<>();
        for (Job job : failed) {
            History history = histories.getOrDefault(job, new History(firstDelayMs, NOT_FAILED, nowMs));
            long dueAtMs = history.dueAtMs() == NOT_FAILED ? nowMs + history.delayMs() : history.dueAtMs();
            if (nowMs >= dueAtMs) {
                due.add(job);
                long nextDelayMs = Math.max(firstDelayMs, Math.min(2 * history.delayMs(), MAX_DELAY_MS));
                histories.put(job, new History(nextDelayMs, NOT_FAILED, nowMs));
            } else {
                histories.put(job, new History(history.delayMs(), dueAtMs, nowMs));
            }
        }
        return due;
    }

    /** These wait for a change of their target, which only a restart notices. Their delay does not grow. */
    void keepFirstDelay(Set<Job> waiting) {
        for (Job job : waiting) {
            histories.computeIfPresent(job, (same, history) -> history.delayMs() > firstDelayMs ? null : history);
        }
    }

    /** A new connector that gets the name of a deleted one begins with the first delay. */
    void retain(Set<String> connectors) {
        histories.keySet().removeIf(job -> !connectors.contains(job.connector()));
    }
}
