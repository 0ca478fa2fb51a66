/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.log.journal.Journal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The threads that wait for forces. They are the journal's own, because a compaction on a shared one would delay every write. */
final class JournalThreads {
    /** A disk serves several forces at once, and a file system joins them into one commit. */
    private static final int FORCE_THREADS = 8;

    private static final long MARK_DELAY_MS = 100;
    private static final long IDLE_SECONDS = 60;

    private final ScheduledThreadPoolExecutor commits = new ScheduledThreadPoolExecutor(1, named("sluice-journal-"));
    private final ThreadPoolExecutor forces = new ThreadPoolExecutor(
            FORCE_THREADS,
            FORCE_THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("sluice-force-"));

    JournalThreads() {
        commits.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        commits.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        commits.allowCoreThreadTimeOut(true);
        forces.allowCoreThreadTimeOut(true);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The journal handles the failures of its tasks.
    Journal.Threads executors() {
        return new Journal.Threads(
                commits, forces, task -> commits.schedule(task, MARK_DELAY_MS, TimeUnit.MILLISECONDS));
    }

    /** Waits for the tasks that have begun. An interrupt would close the files that they use. */
    void stop(Duration limit) {
        try {
            for (ExecutorService pool : List.of(forces, commits)) {
                pool.shutdown();
                pool.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ThreadFactory named(String prefix) {
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
