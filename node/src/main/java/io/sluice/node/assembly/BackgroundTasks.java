/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.sluice.actors.DispatcherNames;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the unfinished tasks of a dispatcher, because an actor system that ends waits only for its actors. Thread-safe. */
final class BackgroundTasks implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTasks.class);

    private final Executor dispatcher;
    private int unfinished;

    BackgroundTasks(Executor dispatcher) {
        this.dispatcher = dispatcher;
    }

    static BackgroundTasks of(ActorSystem<?> system) {
        return new BackgroundTasks(
                system.dispatchers().lookup(DispatcherSelector.fromConfig(DispatcherNames.BACKGROUND)));
    }

    @Override
    public void execute(Runnable task) {
        count(1);
        try {
            dispatcher.execute(() -> {
                try {
                    task.run();
                } finally {
                    count(-1);
                }
            });
        } catch (RejectedExecutionException stopping) {
            count(-1);
            throw stopping;
        }
    }

    private synchronized void count(int change) {
        unfinished += change;
        if (unfinished == 0) {
            notifyAll();
        }
    }

    /** Blocks until no task runs or waits, or until the limit is over. */
    synchronized void awaitIdle(Duration limit) {
        long endNanos = System.nanoTime() + limit.toNanos();
        try {
            while (unfinished > 0 && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (unfinished > 0) {
            LOG.warn(
                    "{} tasks still run {} s after shutdown, and will end on their own. Check the disk",
                    unfinished,
                    limit.toSeconds());
        }
    }
}
