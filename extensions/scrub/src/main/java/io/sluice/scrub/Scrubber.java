/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the passes of one node at a limited rate. A pass blocks for days, so it has a thread of its own, which ends with
 * it. Thread-safe; the lock is never held while a file is used.
 */
final class Scrubber {
    /** A node that has just started is busy, and one in a test does not live that long. */
    static final long FIRST_DELAY_MS = 3_600_000;

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long SAVE_INTERVAL_MS = 60_000;
    /** Waking up costs more than checking a small buffer. */
    private static final long PAUSE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The replicas of a node. */
    interface Logs {
        List<Remainder> all();

        long bytes();

        /**
         * Checks the first segment, and returns the rest when the replica knows the result.
         *
         * @param read is told of all bytes that are read, and may block or throw
         */
        Remainder check(Remainder replica, LongConsumer read) throws IOException;
    }

    /** @param intervalMs 0 if passes start only on request */
    record Schedule(long intervalMs, long bytesPerSecond) {}

    final LongAdder readBytes = new LongAdder();

    private final Logs logs;
    private final Schedule schedule;
    private final InstantSource clock;
    private final Consumer<ScrubState> store;
    private final Executor threads;
    private final long firstMs;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private Pass pass;
    private long completedMs;
    private long freeAtNs = System.nanoTime();
    private boolean working;
    private boolean stopped;

    Scrubber(
            Logs logs,
            Schedule schedule,
            InstantSource clock,
            ScrubState saved,
            Consumer<ScrubState> store,
            Executor threads) {
        this.logs = logs;
        this.schedule = schedule;
        this.clock = clock;
        this.store = store;
        this.threads = threads;
        this.firstMs = saved.firstMs();
        this.completedMs = saved.completedMs();
        this.pass = new Pass(saved);
    }

    /** Starts a pass that is due, or continues one that a restart has interrupted. */
    synchronized void tick() {
        if (!pass.isAdvancing() && isDue()) {
            begin(ScrubState.SCHEDULED);
        } else {
            launch();
        }
    }

    /** A start in the future counts too, so that a clock that was once wrong does not end all checks. */
    private boolean isDue() {
        long intervalMs = schedule.intervalMs();
        return intervalMs > 0
                && (pass.startedMs == ScrubState.NEVER
                        ? Math.abs(clock.millis() - firstMs) >= Math.min(intervalMs, FIRST_DELAY_MS)
                        : Math.abs(clock.millis() - pass.startedMs) >= intervalMs);
    }

    private boolean hasWork() {
        return !stopped
                && !pass.isComplete()
                && (schedule.intervalMs() > 0 || pass.bytesPerSecond != ScrubState.SCHEDULED);
    }

    /** Replaces the current pass, whose results may be days old. Returns the time of the start. */
    synchronized long begin(long bytesPerSecond) {
        pass = new Pass(
                new ScrubState(firstMs, clock.millis(), completedMs, bytesPerSecond, 0, logs.bytes(), logs.all()));
        freeAtNs = System.nanoTime();
        notifyAll();
        launch();
        return pass.startedMs;
    }

    private synchronized void launch() {
        if (!working && hasWork()) {
            threads.execute(this::work);
            working = true;
        }
    }

    /** Completes when the position is saved. */
    synchronized CompletionStage<Void> stop() {
        stopped = true;
        notifyAll();
        if (!working) {
            ended.complete(null);
        }
        return ended;
    }

    private void work() {
        try {
            Pass saved = null;
            long savedMs = 0;
            for (Pass current = current(); current != null; current = current()) {
                if (current != saved || Math.abs(clock.millis() - savedMs) >= SAVE_INTERVAL_MS) {
                    store.accept(state());
                    saved = current;
                    savedMs = clock.millis();
                }
                step(current);
            }
            store.accept(state());
        } finally {
            rest();
        }
        // A pass may have begun while the state was saved.
        launch();
    }

    private synchronized Pass current() {
        return hasWork() ? pass : null;
    }

    private synchronized void rest() {
        working = false;
        if (stopped) {
            ended.complete(null);
        }
    }

    private void step(Pass current) {
        try {
            advance(current, logs.check(next(current), bytes -> pace(current, bytes)));
        } catch (CancellationException replaced) {
            LOG.debug("a check has ended early", replaced);
        } catch (IOException failure) {
            defer(current, String.valueOf(failure.getMessage()));
        } catch (RuntimeException bug) {
            LOG.error("the check of a segment has failed, and will be repeated", bug);
            defer(current, bug.toString());
        }
    }

    private synchronized Remainder next(Pass current) {
        if (!current.hasNext()) {
            pause(current, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(current.retryMs()));
            current.retry();
        }
        return current.next();
    }

    private synchronized void advance(Pass current, Remainder rest) {
        current.advance(rest);
        if (current.isComplete()) {
            completedMs = clock.millis();
            LOG.info("the scrubber has checked all replicas of this node ({} bytes)", current.checkedBytes);
        }
    }

    private synchronized void defer(Pass current, String reason) {
        current.defer(reason);
    }

    private synchronized void pace(Pass current, long bytes) {
        requireCurrent(current);
        readBytes.add(bytes);
        current.checkedBytes += bytes;
        long rate = current.bytesPerSecond == ScrubState.SCHEDULED ? schedule.bytesPerSecond() : current.bytesPerSecond;
        long nowNs = System.nanoTime();
        freeAtNs = Math.max(freeAtNs, nowNs) + (long) (bytes * 1e9 / rate);
        if (freeAtNs - nowNs >= PAUSE_MIN_NS) {
            pause(current, freeAtNs);
        }
    }

    private synchronized void pause(Pass current, long untilNs) {
        try {
            while (untilNs - System.nanoTime() > 0) {
                requireCurrent(current);
                TimeUnit.NANOSECONDS.timedWait(this, untilNs - System.nanoTime());
            }
        } catch (InterruptedException e) {
            // The flag stays cleared, because it would close a file that the log's readers share.
            stopped = true;
        }
        requireCurrent(current);
    }

    private void requireCurrent(Pass current) {
        if (stopped || current != pass) {
            throw new CancellationException();
        }
    }

    private synchronized ScrubState state() {
        return new ScrubState(
                firstMs,
                pass.startedMs,
                completedMs,
                pass.bytesPerSecond,
                pass.checkedBytes,
                pass.totalBytes,
                pass.remaining());
    }

    synchronized Map<Remainder, String> deferred() {
        return pass.deferred();
    }

    synchronized ScrubReport.Progress progress() {
        long ageMs = Math.max(0, clock.millis() - (completedMs == ScrubState.NEVER ? firstMs : completedMs));
        return new ScrubReport.Progress(
                hasWork() && pass.isAdvancing(),
                pass.startedMs == ScrubState.NEVER ? null : pass.startedMs,
                pass.checkedBytes,
                Math.max(pass.totalBytes, pass.checkedBytes),
                pass.size(),
                completedMs == ScrubState.NEVER ? null : completedMs,
                TimeUnit.MILLISECONDS.toSeconds(ageMs),
                schedule.intervalMs() > 0 && ageMs / 2 > schedule.intervalMs());
    }
}
