/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.system;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's timers on a thread that sleeps until one is due. Akka's own scheduler wakes up for every tick, which is a quarter of the CPU time of an idle
 * node. Deadlines are still rounded up to {@code akka.scheduler.tick-duration}, so that many timers need one wake-up.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {
    private final long startNanos = System.nanoTime();
    private final long tickNanos;
    private final ScheduledThreadPoolExecutor thread;
    /** Akka stops its dispatchers with such timers. */
    private final Set<Timer> runOnClose = ConcurrentHashMap.newKeySet();

    /** Called by Akka, which finds this class by its name in the configuration. */
    public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        tickNanos = config.getDuration("akka.scheduler.tick-duration", TimeUnit.NANOSECONDS);
        thread = new ScheduledThreadPoolExecutor(1, threads);
        thread.setRemoveOnCancelPolicy(true);
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return new Timer(task, executor, 0).start(delay.toNanos());
    }

    /** At a fixed rate. A run never overlaps the one before it, and one that throws is the last. */
    @Override
    @SuppressWarnings("deprecation") // Akka implements scheduleAtFixedRate with it
    public Cancellable schedule(
            FiniteDuration delay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        return new Timer(task, executor, Math.max(1, interval.toNanos())).start(delay.toNanos());
    }

    @Override
    public double maxFrequency() {
        return 1e9 / tickNanos;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        for (Timer timer : runOnClose) {
            if (timer.cancel()) {
                timer.task.run();
            }
        }
    }

    private enum State {
        WAITING,
        FIRED,
        CANCELLED
    }

    private final class Timer implements Cancellable {
        private final Runnable task;
        private final ExecutionContext executor;
        /** 0 for a timer that fires once. */
        private final long intervalNanos;

        private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
        private long dueNanos;
        private volatile Future<?> queued;

        Timer(Runnable task, ExecutionContext executor, long intervalNanos) {
            this.task = task;
            this.executor = executor;
            this.intervalNanos = intervalNanos;
        }

        Timer start(long delayNanos) {
            if (task instanceof Scheduler.TaskRunOnClose) {
                runOnClose.add(this);
            }
            // Half of the range is 146 years, and leaves room for the sums.
            dueNanos = System.nanoTime() - startNanos + Math.min(delayNanos, Long.MAX_VALUE / 2);
            if (delayNanos <= 0 && !thread.isShutdown()) {
                fire();
            } else if (!enqueue() && cancel()) {
                // Akka recognises a stopped scheduler by this cause.
                throw new IllegalStateException("the scheduler has stopped", new SchedulerException("stopped"));
            }
            return this;
        }

        private boolean enqueue() {
            long tickDueNanos = (dueNanos + tickNanos - 1) / tickNanos * tickNanos;
            try {
                queued = thread.schedule(
                        this::fire, tickDueNanos - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS);
                return true;
            } catch (RejectedExecutionException closed) {
                return false;
            }
        }

        private void fire() {
            try {
                if (intervalNanos > 0 && !isCancelled()) {
                    executor.execute(this::runAndRepeat);
                } else if (end(State.FIRED)) {
                    executor.execute(task);
                }
            } catch (RuntimeException failure) {
                executor.reportFailure(failure);
            }
        }

        private void runAndRepeat() {
            try {
                task.run();
            } catch (SchedulerException receiverStopped) {
                return;
            }
            dueNanos += intervalNanos;
            if (!isCancelled()) {
                enqueue();
            }
        }

        private boolean end(State how) {
            if (task instanceof Scheduler.TaskRunOnClose) {
                runOnClose.remove(this);
            }
            return state.compareAndSet(State.WAITING, how);
        }

        @Override
        public boolean cancel() {
            Future<?> next = queued;
            if (next != null) {
                next.cancel(false);
            }
            return end(State.CANCELLED);
        }

        @Override
        public boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }
    }
}
