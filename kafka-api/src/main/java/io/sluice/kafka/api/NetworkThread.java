/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.api;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.sluice.actors.dispatch.PartitionCaller;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

/** The thread of an event loop. It runs partitions for small work after reading it, so that no other thread has to wake up. */
public final class NetworkThread extends FastThreadLocalThread implements PartitionCaller {
    /** Makes them, named and numbered, as daemons. */
    public static final class Factory extends DefaultThreadFactory {
        public Factory(String name) {
            super(name, true);
        }

        @Override
        protected Thread newThread(Runnable task, String name) {
            return new NetworkThread(threadGroup, task, name);
        }
    }

    private Predicate<Runnable> runLater = mailbox -> false;
    private volatile Executor loop;
    private boolean lends;

    private NetworkThread(ThreadGroup group, Runnable task, String name) {
        super(group, task, name);
    }

    /**
     * Connects the current thread to its event loop.
     *
     * @param runLater queues a mailbox on that loop, or returns false if the loop has ended
     */
    public static void attach(Executor loop, Predicate<Runnable> runLater) {
        NetworkThread thread = (NetworkThread) Thread.currentThread();
        thread.loop = loop;
        thread.runLater = runLater;
    }

    @Override
    public boolean lends() {
        return lends;
    }

    @Override
    public void lend(boolean lendsNow) {
        lends = lendsNow;
    }

    @Override
    public boolean runHere(Runnable mailbox) {
        return runLater.test(mailbox);
    }

    @Override
    public boolean post(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException ended) {
            return false;
        }
    }
}
