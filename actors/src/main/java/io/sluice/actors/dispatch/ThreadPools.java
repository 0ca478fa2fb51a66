/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.dispatch;

import java.time.Duration;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The end of thread pools whose tasks read logs. */
public final class ThreadPools {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadPools.class);

    private ThreadPools() {}

    /**
     * Drops the tasks that wait, and lets those that run end. None is interrupted: an interrupt closes the file that a thread reads, for the partition that writes
     * to it too, and its log could not be closed cleanly.
     *
     * @param limit for the tasks that run; the pool's threads end by themselves after it
     */
    public static void stop(ThreadPoolExecutor pool, Duration limit) {
        // A worker that sees the shutdown must find the queue empty. The second pass drops what was added in between.
        pool.getQueue().clear();
        pool.shutdown();
        pool.getQueue().clear();
        try {
            if (!pool.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn(
                        "{} tasks still run {} s after shutdown, and will end on their own. Check the disk and the object store",
                        pool.getActiveCount(),
                        limit.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
