/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.dispatch;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the mailbox of a partition whose next message is {@link DiskWork}. */
final class DiskThread extends Thread {
    private static final int THREADS = 8;
    private static final long IDLE_SECONDS = 10;

    private DiskThread(Runnable task, int number) {
        super(task, "sluice-partition-disk-" + number);
        setDaemon(true);
    }

    /** The queue needs no limit, because it has each mailbox at most once. */
    static ExecutorService newPool() {
        AtomicInteger count = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> new DiskThread(task, count.incrementAndGet()));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
