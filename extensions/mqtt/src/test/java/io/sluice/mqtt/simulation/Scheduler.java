/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;

/** The virtual clock and the only source of chance. */
final class Scheduler {
    static final int SLOW_MS = 2_500;

    private record Task(long atMs, long number, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return atMs == other.atMs ? Long.compare(number, other.number) : Long.compare(atMs, other.atMs);
        }
    }

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private final SplittableRandom random;
    private final int slowPercent;
    private final List<String> trace;
    private long scheduled;
    long nowMs;
    boolean faulty = true;

    /** @param trace null for none */
    Scheduler(long seed, List<String> trace) {
        this.random = new SplittableRandom(seed);
        this.slowPercent = below(5);
        this.trace = trace;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    boolean fault(int percent) {
        return faulty && below(100) < percent;
    }

    int latencyMs() {
        return below(fault(slowPercent) ? SLOW_MS : 20);
    }

    void after(long delayMs, Runnable action) {
        tasks.add(new Task(nowMs + delayMs, scheduled++, action));
    }

    /** Runs tasks in order, each after some latency. */
    Executor link() {
        long[] lastMs = {0};
        return action -> {
            lastMs[0] = Math.max(lastMs[0], nowMs + latencyMs());
            after(lastMs[0] - nowMs, action);
        };
    }

    void runFor(long durationMs) {
        long endMs = nowMs + durationMs;
        for (int steps = 0; !tasks.isEmpty() && tasks.peek().atMs() <= endMs; steps++) {
            Violation.unless(steps < 1_000_000, "time stands still", "too many steps");
            Task next = tasks.remove();
            nowMs = next.atMs();
            next.action().run();
        }
        nowMs = endMs;
    }

    void note(Object who, String what, Object detail) {
        if (trace != null) {
            trace.add(nowMs + " " + who + " " + what + " " + detail);
        }
    }
}
