/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.segment.LogContext;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** What the tiered logs of a node share: the store, the threads that wait for it, and the caches. Thread-safe. */
public final class Tier implements AutoCloseable {
    private static final long INDEXES_HEAP_BYTES = 32 << 20;

    /**
     * @param cacheFolder emptied before its first use
     * @param cacheBytes {@code sluice.tier.cache.bytes}
     * @param uploadBytesPerSecond {@code remote.log.manager.copy.max.bytes.per.second}
     * @param downloadBytesPerSecond {@code remote.log.manager.fetch.max.bytes.per.second}
     * @param chunkBytes a chunk ends with the batch that reaches this size
     * @param pageEntries segments in a page of a manifest
     */
    public record Settings(
            Path cacheFolder,
            long cacheBytes,
            LongSupplier uploadBytesPerSecond,
            LongSupplier downloadBytesPerSecond,
            int chunkBytes,
            int pageEntries) {
        public static final int CHUNK_BYTES = 4 << 20;
        public static final int PAGE_ENTRIES = 1_000;
    }

    /**
     * The queues need no limit of their own: a partition has one upload at a time, and the caches limit the downloads.
     *
     * @param afterPause runs a task when it is time to try a download again
     */
    public record Threads(Executor uploads, Executor downloads, Executor afterPause) {}

    private final ObjectStore store;
    private final LogContext logs;
    private final Settings settings;
    private final Threads threads;
    private final RateLimit uploadRate;
    private final RateLimit downloadRate;
    private final DownloadCache<Object> indexes;
    private final ChunkCache chunks;
    private final AtomicInteger stoppedPartitions;

    public Tier(ObjectStore store, LogContext logs, Settings settings, Threads threads) {
        this.store = store;
        this.logs = logs;
        this.settings = settings;
        this.threads = threads;
        this.uploadRate = new RateLimit(settings.uploadBytesPerSecond());
        this.downloadRate = new RateLimit(settings.downloadBytesPerSecond());
        this.indexes = new DownloadCache<>(INDEXES_HEAP_BYTES, threads, logs.clock(), index -> {});
        this.chunks = new ChunkCache(store, logs, settings, threads, downloadRate);
        this.stoppedPartitions = new AtomicInteger();
    }

    private Tier(Tier shared, ObjectStore store) {
        this.store = store;
        this.logs = shared.logs;
        this.settings = shared.settings;
        this.threads = shared.threads;
        this.uploadRate = shared.uploadRate;
        this.downloadRate = shared.downloadRate;
        this.indexes = shared.indexes;
        this.chunks = shared.chunks;
        this.stoppedPartitions = shared.stoppedPartitions;
    }

    /** The same limits and caches, with another way to reach the same store. Do not close the result. */
    public Tier through(ObjectStore sameStore) {
        return new Tier(this, sameStore);
    }

    public ObjectStore store() {
        return store;
    }

    public LogContext logs() {
        return logs;
    }

    public Settings settings() {
        return settings;
    }

    public Threads threads() {
        return threads;
    }

    public RateLimit uploadRate() {
        return uploadRate;
    }

    public RateLimit downloadRate() {
        return downloadRate;
    }

    public ChunkCache chunks() {
        return chunks;
    }

    /** Manifests, pages and trailers. */
    DownloadCache<Object> indexes() {
        return indexes;
    }

    /** Counts the leaders here that upload nothing, because of damage or a manifest that does not fit their log. */
    public AtomicInteger stoppedPartitions() {
        return stoppedPartitions;
    }

    /** Whoever has opened the store and started the threads ends them. */
    @Override
    public void close() {
        uploadRate.close();
        downloadRate.close();
        chunks.close();
    }
}
