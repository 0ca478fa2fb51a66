/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.LogCorruptException;
import io.sluice.log.SegmentSummary;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.file.LogFile;
import io.sluice.log.file.LogFiles;
import io.sluice.log.segment.Extent;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import io.sluice.log.segment.SegmentIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloaded chunks as files. Each is a small segment, so it is searched and sent like the local log. Thread-safe. */
public final class ChunkCache {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCache.class);
    private static final int INDEX_INTERVAL_BYTES = 4096;

    /** A cache for fewer chunks than this reads nothing ahead. */
    private static final int CHUNKS_TO_READ_AHEAD = 4;

    /** A chunk counts as at least this part of a full one, which limits the number of files. */
    private static final int SMALLEST_PART = 64;

    private final ObjectStore store;
    private final LogContext logs;
    private final Tier.Settings settings;
    private final Executor downloads;
    private final RateLimit rate;
    private final DownloadCache<Segment> cache;
    private final ThreadLocal<ByteBuffer> buffers;
    private long files;

    ChunkCache(ObjectStore store, LogContext logs, Tier.Settings settings, Tier.Threads threads, RateLimit rate) {
        this.store = store;
        this.logs = logs;
        this.settings = settings;
        this.downloads = threads.downloads();
        this.rate = rate;
        this.cache = new DownloadCache<>(settings.cacheBytes(), threads, logs.clock(), this::deleteLater);
        this.buffers = ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(settings.chunkBytes() / 4 * 5));
    }

    /** Bytes on disk, and of downloads that are under way. */
    public long bytes() {
        return cache.bytes();
    }

    /** How often a reader had to wait for room. */
    public long refusals() {
        return cache.refusals();
    }

    /** Frees disk space. What has just arrived stays until it is read. */
    public void shrinkTo(long bytes) {
        cache.evictTo(bytes);
    }

    Segment get(String key, Trailer.Chunk chunk, TierReader reader) throws IOException {
        return cache.get(key + "@" + chunk.position(), size(chunk), reader.listed(() -> download(key, chunk)));
    }

    void prefetch(String key, Trailer.Chunk chunk, TierReader reader) {
        // In a tiny cache, a small chunk further ahead would take the room of the large one that is needed next.
        if (settings.cacheBytes() >= (long) CHUNKS_TO_READ_AHEAD * settings.chunkBytes()) {
            cache.prefetch(key + "@" + chunk.position(), size(chunk), reader.listed(() -> download(key, chunk)));
        }
    }

    void discard(String key, Trailer.Chunk chunk, LogCorruptException damage) {
        LOG.warn("{}; the records are downloaded again. Check the disk", damage.getMessage());
        cache.forget(key + "@" + chunk.position());
    }

    private long size(Trailer.Chunk chunk) {
        return Math.max(chunk.bytes(), settings.chunkBytes() / SMALLEST_PART);
    }

    private DownloadCache.Sized<Segment> download(String key, Trailer.Chunk chunk) throws IOException {
        rate.pass(chunk.bytes());
        ByteBuffer bytes = chunk.bytes() <= buffers.get().capacity()
                ? buffers.get().clear().limit(chunk.bytes())
                : ByteBuffer.allocate(chunk.bytes());
        store.read(key, chunk.position(), bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes.flip().duplicate());
        if ((int) crc.getValue() != chunk.crc()) {
            throw new LogCorruptException("object " + key + " is damaged: the records from offset " + chunk.baseOffset()
                    + " to " + (chunk.endOffset() - 1) + " have a wrong CRC");
        }
        SegmentIndex index = index(bytes, chunk.baseOffset());
        long fingerprint = Batch.in(bytes.duplicate()).stream()
                .mapToLong(batch -> Extent.fingerprintOf(batch.baseOffset(), batch.lastOffset() + 1))
                .sum();
        Segment segment = Segment.ofFile(
                logs.files(),
                logs.openSegments(),
                write(bytes),
                new SegmentSummary(chunk.baseOffset(), chunk.endOffset(), chunk.bytes(), chunk.maxTimestampMs()),
                index,
                logs.clock().millis());
        segment.setFingerprint(fingerprint);
        return new DownloadCache.Sized<>(segment, size(chunk));
    }

    private static SegmentIndex index(ByteBuffer batches, long baseOffset) {
        SegmentIndex index = new SegmentIndex();
        long maxTimestampMs = BatchHeader.NO_TIMESTAMP;
        for (int at = 0; at < batches.limit(); ) {
            Batch batch = new Batch(batches, at);
            index.add(
                    (int) (batch.baseOffset() - baseOffset),
                    at,
                    batch.sizeInBytes(),
                    maxTimestampMs,
                    INDEX_INTERVAL_BYTES);
            maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestampMs());
            at += batch.sizeInBytes();
        }
        return index;
    }

    private Path write(ByteBuffer bytes) throws IOException {
        Path path = nextFile();
        try (LogFile file = logs.files().create(path)) {
            while (bytes.hasRemaining()) {
                file.append(bytes);
            }
            return path;
        } catch (IOException failure) {
            logs.files().delete(path);
            throw failure;
        }
    }

    /** The name for a new file in the folder of the cache. The caller deletes the file. */
    public synchronized Path nextFile() throws IOException {
        if (files == 0) {
            empty(logs.files(), settings.cacheFolder());
        }
        logs.files().makeDirectories(settings.cacheFolder());
        return settings.cacheFolder().resolve(++files + ".chunk");
    }

    /** Deletes what an earlier run has left in the folder of the cache. */
    public static void empty(LogFiles files, Path folder) throws IOException {
        for (LogFiles.Entry entry : files.list(folder)) {
            files.delete(folder.resolve(entry.name()));
        }
    }

    private void deleteLater(Segment segment) {
        try {
            downloads.execute(() -> {
                segment.close();
                try {
                    logs.files().delete(segment.path());
                } catch (IOException failure) {
                    LOG.warn("could not delete {}: {}", segment.path(), failure.toString());
                }
            });
        } catch (RejectedExecutionException stopping) {
            segment.close();
        }
    }

    void close() {
        cache.forEach(Segment::close);
    }
}
