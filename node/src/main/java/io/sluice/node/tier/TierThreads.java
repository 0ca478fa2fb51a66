/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import io.sluice.actors.dispatch.ThreadPools;
import io.sluice.log.tier.Tier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that wait for the store. They exist only while they have work. */
final class TierThreads {
    private static final int UPLOAD_THREADS = 4;
    private static final int DOWNLOAD_THREADS = 12;
    private static final long IDLE_THREAD_SECONDS = 30;
    private static final long RETRY_MIN_MS = 500;
    private static final long RETRY_MAX_MS = 1_500;

    private final ThreadPoolExecutor uploads = pool("sluice-tier-upload", UPLOAD_THREADS);
    private final ThreadPoolExecutor downloads = pool("sluice-tier-download", DOWNLOAD_THREADS);

    Tier.Threads executors() {
        return new Tier.Threads(uploads, downloads, TierThreads::afterPause);
    }

    /** Drops the tasks that wait. The uploads that are under way get so long to end, and then the downloads. */
    void stop(Duration limit) {
        ThreadPools.stop(uploads, limit);
        ThreadPools.stop(downloads, limit);
    }

    private static void afterPause(Runnable task) {
        long pauseMs = ThreadLocalRandom.current().nextLong(RETRY_MIN_MS, RETRY_MAX_MS);
        CompletableFuture.delayedExecutor(pauseMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    private static ThreadPoolExecutor pool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, IDLE_THREAD_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
