/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Decides when a pass begins, and keeps the current one. It has no thread and no file. Not thread-safe. */
final class Passes {
    /** A node that has just started is busy, and one in a test does not live that long. */
    static final long FIRST_DELAY_MS = 3_600_000;

    /** @param intervalMs 0 if passes start only on request */
    record Schedule(long intervalMs, long bytesPerSecond) {}

    /**
     * The passes at one moment, for other threads.
     *
     * @param ageFromMs the end of the last complete pass, or else the node's first start
     */
    record Status(
            boolean running,
            Long startedMs,
            long checkedBytes,
            long totalBytes,
            int replicas,
            Long completedMs,
            long ageFromMs,
            long intervalMs,
            Map<Remainder, String> deferred) {
        ScrubReport.Progress at(long nowMs) {
            long ageMs = Math.max(0, nowMs - ageFromMs);
            return new ScrubReport.Progress(
                    running,
                    startedMs,
                    checkedBytes,
                    totalBytes,
                    replicas,
                    completedMs,
                    TimeUnit.MILLISECONDS.toSeconds(ageMs),
                    intervalMs > 0 && ageMs / 2 > intervalMs);
        }
    }

    private final Logs logs;
    private final Schedule schedule;
    private final InstantSource clock;
    private final long firstMs;
    private Pass pass;
    private long completedMs;

    Passes(Logs logs, Schedule schedule, InstantSource clock, ScrubState saved) {
        this.logs = logs;
        this.schedule = schedule;
        this.clock = clock;
        this.firstMs = saved.firstMs();
        this.completedMs = saved.completedMs();
        this.pass = new Pass(saved);
    }

    Pass current() {
        return pass;
    }

    /** A start in the future counts too, so that a clock that was once wrong does not end all checks. */
    boolean isDue() {
        long intervalMs = schedule.intervalMs();
        return intervalMs > 0
                && !pass.isAdvancing()
                && (pass.startedMs == ScrubState.NEVER
                        ? Math.abs(clock.millis() - firstMs) >= Math.min(intervalMs, FIRST_DELAY_MS)
                        : Math.abs(clock.millis() - pass.startedMs) >= intervalMs);
    }

    boolean hasWork() {
        return !pass.isComplete() && (schedule.intervalMs() > 0 || pass.bytesPerSecond != ScrubState.SCHEDULED);
    }

    /** Replaces the current pass, whose results may be days old. */
    void begin(long bytesPerSecond) {
        pass = new Pass(
                new ScrubState(firstMs, clock.millis(), completedMs, bytesPerSecond, 0, logs.bytes(), logs.all()));
    }

    long bytesPerSecond() {
        return pass.bytesPerSecond == ScrubState.SCHEDULED ? schedule.bytesPerSecond() : pass.bytesPerSecond;
    }

    /** A segment is checked. */
    void advance(Remainder rest) {
        pass.advance(rest);
        if (pass.isComplete()) {
            completedMs = clock.millis();
        }
    }

    ScrubState state() {
        return new ScrubState(
                firstMs,
                pass.startedMs,
                completedMs,
                pass.bytesPerSecond,
                pass.checkedBytes,
                pass.totalBytes,
                pass.remaining());
    }

    Status status() {
        return new Status(
                hasWork() && pass.isAdvancing(),
                pass.startedMs == ScrubState.NEVER ? null : pass.startedMs,
                pass.checkedBytes,
                Math.max(pass.totalBytes, pass.checkedBytes),
                pass.size(),
                completedMs == ScrubState.NEVER ? null : completedMs,
                completedMs == ScrubState.NEVER ? firstMs : completedMs,
                schedule.intervalMs(),
                pass.deferred());
    }
}
