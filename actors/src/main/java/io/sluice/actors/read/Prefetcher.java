/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.read;

import io.sluice.log.LogView;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs {@link LogView#load} for one connection. Its loads wait here and not in the node's pool, so connections take turns
 * there, however many partitions they read. Thread-safe.
 */
public final class Prefetcher {
    /** With two, one slow partition does not hold back the others. */
    static final int THREADS_MAX = 2;

    private final Executor pool;
    private final Map<Object, CompletableFuture<Void>> unfinished = new HashMap<>();
    private final Queue<Runnable> waiting = new ArrayDeque<>(0);
    private int running;
    private boolean cancelled;

    public Prefetcher(Executor pool) {
        this.pool = pool;
    }

    /**
     * Starts a load, unless the reader has an unfinished one. That may be for another offset, so check again afterwards.
     *
     * @param reader such as a partition
     * @return never fails. It completes on a thread of the pool, which must not be held up
     */
    public synchronized CompletableFuture<Void> load(
            Object reader, LogView view, long offset, int maxBytes, LogView.Bound bound) {
        CompletableFuture<Void> done = add(reader, () -> view.load(offset, maxBytes, bound));
        startNext(THREADS_MAX);
        return done;
    }

    /** Runs {@link LogView#loadAhead}. Nobody waits for such loads yet, so they share one thread. */
    public synchronized void loadAhead(Object reader, LogView view, long offset, int maxBytes, LogView.Bound bound) {
        if (!cancelled) {
            CompletableFuture<Void> unused = add(reader, () -> view.loadAhead(offset, maxBytes, bound));
            startNext(1);
        }
    }

    private CompletableFuture<Void> add(Object reader, Runnable load) {
        CompletableFuture<Void> earlier = unfinished.get(reader);
        if (earlier != null) {
            return earlier;
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        unfinished.put(reader, done);
        waiting.add(() -> {
            try {
                load.run();
            } finally {
                ended(reader);
                done.complete(null);
            }
        });
        return done;
    }

    /** Drops the loads that have not started, when the connection has ended. */
    public synchronized void cancel() {
        cancelled = true;
        waiting.clear();
        unfinished.clear();
    }

    private synchronized void ended(Object reader) {
        unfinished.remove(reader);
        running--;
        startNext(THREADS_MAX);
    }

    private void startNext(int threadsMax) {
        if (running < threadsMax && !waiting.isEmpty()) {
            running++;
            pool.execute(waiting.remove());
        }
    }
}
