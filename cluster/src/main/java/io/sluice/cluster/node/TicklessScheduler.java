/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.node;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.math.BigInteger;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongUnaryOperator;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Akka's timers on a thread that sleeps until one is due. Akka's own scheduler wakes up for every tick, which is a quarter of the CPU time of an idle
 * node. Deadlines are still rounded up to {@code akka.scheduler.tick-duration}, so that many timers need one wake-up.
 * For the same reason, timers with a fixed delay fall into step with each other.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {
    /** Half of the range is 146 years, and leaves room for the sums. */
    private static final long DELAY_MAX_NANOS = Long.MAX_VALUE / 2;

    private static final BigInteger SECOND_NANOS = BigInteger.valueOf(1_000_000_000);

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
        return new Timer(task, executor, null).start(delay.toNanos());
    }

    /** At a fixed rate. A run never overlaps the one before it, and one that throws is the last. */
    @Override
    @SuppressWarnings("deprecation") // Akka implements scheduleAtFixedRate with it
    public Cancellable schedule(
            FiniteDuration delay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        long intervalNanos = Math.max(1, interval.toNanos());
        return new Timer(task, executor, due -> due + intervalNanos).start(delay.toNanos());
    }

    /** Runs that were missed are not made up for. The delay is kept {@linkplain #inStep on average}. */
    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initialDelay, FiniteDuration delay, Runnable task, ExecutionContext executor) {
        long delayNanos = Math.min(Math.max(1, delay.toNanos()), DELAY_MAX_NANOS);
        long stepNanos = stepNanos(delayNanos);
        return new Timer(task, executor, due -> inStep(nowNanos() + delayNanos, stepNanos))
                .start(initialDelay.toNanos());
    }

    /** The longest part of a second of which the delay is a multiple. */
    static long stepNanos(long delayNanos) {
        return SECOND_NANOS.gcd(BigInteger.valueOf(delayNanos)).longValueExact();
    }

    /**
     * The nearest multiple of the step. Otherwise each timer would have its own phase, and wake the node by itself. Rounding up would
     * lengthen every delay by a step, because a run ends just after a multiple.
     */
    static long inStep(long dueNanos, long stepNanos) {
        return (dueNanos + stepNanos / 2) / stepNanos * stepNanos;
    }

    private long nowNanos() {
        return System.nanoTime() - startNanos;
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
        /** Gives the next deadline for the last one; null for a timer that fires once. */
        private final LongUnaryOperator next;

        private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);
        private long dueNanos;
        private volatile Future<?> queued;

        Timer(Runnable task, ExecutionContext executor, LongUnaryOperator next) {
            this.task = task;
            this.executor = executor;
            this.next = next;
        }

        Timer start(long delayNanos) {
            if (task instanceof Scheduler.TaskRunOnClose) {
                runOnClose.add(this);
            }
            dueNanos = nowNanos() + Math.min(delayNanos, DELAY_MAX_NANOS);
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
                queued = thread.schedule(this::fire, tickDueNanos - nowNanos(), TimeUnit.NANOSECONDS);
                return true;
            } catch (RejectedExecutionException closed) {
                return false;
            }
        }

        private void fire() {
            try {
                if (next != null && !isCancelled()) {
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
            dueNanos = next.applyAsLong(dueNanos);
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
            Future<?> waiting = queued;
            if (waiting != null) {
                waiting.cancel(false);
            }
            return end(State.CANCELLED);
        }

        @Override
        public boolean isCancelled() {
            return state.get() == State.CANCELLED;
        }
    }
}
