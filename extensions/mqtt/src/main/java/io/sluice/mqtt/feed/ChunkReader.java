/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog.Chunk;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Serves {@link MessageLog#read}. After the loss of a node, thousands of sessions read the same recent offsets, so they
 * share reads and decoded messages. Thread-safe.
 */
final class ChunkReader {
    static final long CACHE_BYTES_MAX = 16 << 20;

    /** The cache does not hear of deleted records, so it forgets soon. */
    static final long CACHE_MS = 5_000;

    /** For each partition. A read that has to wait often finds its offset in the result of an earlier one. */
    static final int READS_MAX = 2;

    /** Different offsets of one partition; a further read fails. */
    static final int WAITING_MAX = 100_000;

    private static final int CHUNK_OVERHEAD_BYTES = 200;

    private record Cached(PartitionId partition, long offset, Chunk chunk, long bytes, long expiresAtMs) {}

    private static final class Partition {
        final NavigableMap<Long, Cached> cached = new TreeMap<>();
        final Map<Long, CompletableFuture<Chunk>> results = new HashMap<>();
        final Queue<Long> waiting = new ArrayDeque<>();
        int reading;
    }

    private final BiFunction<PartitionId, Long, CompletionStage<Chunk>> log;
    private final Supplier<Routing> routing;
    private final Executor executor;
    private final InstantSource clock;
    private final LongAdder refused;
    private final Map<PartitionId, Partition> partitions = new HashMap<>();
    private final Queue<Cached> byAge = new ArrayDeque<>();
    private Routing cachedFor;
    private long cachedBytes;

    /** @param executor starts the reads, so that no caller decodes on its event loop */
    ChunkReader(
            BiFunction<PartitionId, Long, CompletionStage<Chunk>> log,
            Supplier<Routing> routing,
            Executor executor,
            InstantSource clock,
            LongAdder refused) {
        this.log = log;
        this.routing = routing;
        this.executor = executor;
        this.clock = clock;
        this.refused = refused;
    }

    synchronized long cachedBytes() {
        return cachedBytes;
    }

    synchronized CompletionStage<Chunk> read(PartitionId id, long offset) {
        evict();
        Partition partition = partitions.computeIfAbsent(id, same -> new Partition());
        Chunk known = find(partition, offset);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        CompletableFuture<Chunk> result = partition.results.get(offset);
        if (result == null) {
            if (partition.waiting.size() >= WAITING_MAX) {
                refused.increment();
                return CompletableFuture.failedFuture(
                        new IllegalStateException(WAITING_MAX + " reads of this partition are waiting already"));
            }
            result = new CompletableFuture<>();
            partition.results.put(offset, result);
            partition.waiting.add(offset);
            if (partition.reading < READS_MAX) {
                partition.reading++;
                executor.execute(() -> serve(id, partition));
            }
        }
        return result.copy();
    }

    synchronized void tick() {
        evict();
        partitions.values().removeIf(partition -> partition.reading == 0 && partition.cached.isEmpty());
    }

    /** Answers the waiting reads until one needs the log. Callers are completed outside the lock. */
    private void serve(PartitionId id, Partition partition) {
        while (true) {
            Long offset;
            Chunk known;
            synchronized (this) {
                offset = partition.waiting.poll();
                if (offset == null) {
                    partition.reading--;
                    return;
                }
                known = find(partition, offset);
            }
            if (known == null) {
                readLog(id, partition, offset);
                return;
            }
            take(partition, offset).complete(known);
        }
    }

    private void readLog(PartitionId id, Partition partition, long offset) {
        Routing before = routing.get();
        CompletableFuture.completedStage(offset)
                .thenCompose(from -> log.apply(id, from))
                .whenComplete((chunk, failure) -> {
                    if (failure == null) {
                        keep(id, partition, offset, chunk, before);
                        take(partition, offset).complete(chunk);
                    } else {
                        take(partition, offset).completeExceptionally(failure);
                    }
                    executor.execute(() -> serve(id, partition));
                });
    }

    private synchronized CompletableFuture<Chunk> take(Partition partition, long offset) {
        return partition.results.remove(offset);
    }

    private synchronized void keep(PartitionId id, Partition partition, long offset, Chunk chunk, Routing readWith) {
        evict();
        if (readWith.equals(cachedFor)) {
            long bytes = CHUNK_OVERHEAD_BYTES
                    + chunk.messages().stream()
                            .mapToLong(each -> each.message().weight())
                            .sum();
            Cached cached = new Cached(id, offset, chunk, bytes, clock.millis() + CACHE_MS);
            partition.cached.put(offset, cached);
            byAge.add(cached);
            cachedBytes += bytes;
            evict();
        }
    }

    private void evict() {
        Routing current = routing.get();
        boolean stale = !current.equals(cachedFor);
        cachedFor = current;
        long nowMs = clock.millis();
        while (!byAge.isEmpty()
                && (stale || cachedBytes > CACHE_BYTES_MAX || byAge.peek().expiresAtMs() <= nowMs)) {
            Cached oldest = byAge.remove();
            cachedBytes -= oldest.bytes();
            Partition partition = partitions.get(oldest.partition());
            if (partition != null) {
                partition.cached.remove(oldest.offset());
            }
        }
    }

    private static Chunk find(Partition partition, long offset) {
        Map.Entry<Long, Cached> floor = partition.cached.floorEntry(offset);
        if (floor == null || floor.getValue().chunk().next() <= offset) {
            return null;
        }
        Chunk chunk = floor.getValue().chunk();
        List<StoredMessage> messages = chunk.messages();
        int first = 0;
        for (int end = messages.size(); first < end; ) {
            int middle = (first + end) >>> 1;
            if (messages.get(middle).offset() < offset) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return new Chunk(messages.subList(first, messages.size()), chunk.next(), chunk.deleted());
    }
}
