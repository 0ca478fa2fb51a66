/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.LogCorruptException;
import io.sluice.log.NotCachedException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what was downloaded, up to a number of bytes, and evicts what was used least recently. No call waits for the
 * store, and readers of one key share one download. Thread-safe.
 */
final class DownloadCache<V> {
    private static final Logger LOG = LoggerFactory.getLogger(DownloadCache.class);

    /** For so long nothing is evicted before its first read. Otherwise many readers could keep each other from ever reading. */
    private static final long UNREAD_MS = 30_000;

    /** For so long readers are told of damage without a new download. */
    private static final long DAMAGE_MS = 5_000;

    /** The result of a download, and the room that it takes. */
    record Sized<V>(V value, long bytes) {}

    /** Blocks. A {@link LogCorruptException} reaches the readers; after any other failure they try again. */
    @FunctionalInterface
    interface Download<V> {
        Sized<V> run() throws IOException;
    }

    private static final class Slot<V> {
        final CompletableFuture<Void> ready = new CompletableFuture<>();
        long bytes;
        V value;
        String damage;
        boolean wasRead;
        long arrivedMs;

        boolean hasArrived() {
            return value != null || damage != null;
        }
    }

    private final long maxBytes;
    private final Tier.Threads threads;
    private final InstantSource clock;
    private final Consumer<V> onEvicted;
    private final Map<String, Slot<V>> slots = new LinkedHashMap<>(16, 0.75f, true);
    private final LongAdder refusals = new LongAdder();
    private long bytes;

    /** Completes when there may be room again; null while nobody waits for that. */
    private CompletableFuture<Void> room;

    /** @param onEvicted is called with the lock held, so it must not block */
    DownloadCache(long maxBytes, Tier.Threads threads, InstantSource clock, Consumer<V> onEvicted) {
        this.maxBytes = maxBytes;
        this.threads = threads;
        this.clock = clock;
        this.onEvicted = onEvicted;
    }

    /** @throws NotCachedException if it is not here yet */
    synchronized V get(String key, long expectedBytes, Download<V> download) throws IOException {
        Slot<V> slot = slots.get(key);
        if (slot != null && slot.damage != null && slot.wasRead && clock.millis() - slot.arrivedMs > DAMAGE_MS) {
            forget(key);
            slot = null;
        }
        if (slot == null) {
            // Something larger than the whole cache is admitted alone.
            if (!evictTo(Math.max(0, maxBytes - expectedBytes))) {
                refusals.increment();
                throw new NotCachedException(room());
            }
            throw new NotCachedException(start(key, expectedBytes, download).ready);
        }
        if (!slot.hasArrived()) {
            throw new NotCachedException(slot.ready);
        }
        slot.wasRead = true;
        if (slot.damage != null) {
            throw new LogCorruptException(slot.damage);
        }
        return slot.value;
    }

    /** Downloads ahead of a reader, but leaves half of the cache to what is asked for. */
    synchronized void prefetch(String key, long expectedBytes, Download<V> download) {
        if (!slots.containsKey(key)
                && unreadBytes() + expectedBytes <= maxBytes / 2
                && evictTo(maxBytes - expectedBytes)) {
            start(key, expectedBytes, download);
        }
    }

    private long unreadBytes() {
        long nowMs = clock.millis();
        return slots.values().stream()
                .filter(slot -> isKept(slot, nowMs))
                .mapToLong(slot -> slot.bytes)
                .sum();
    }

    private CompletionStage<Void> room() {
        CompletableFuture<Void> waited = room;
        if (waited == null || waited.isDone()) {
            CompletableFuture<Void> next = new CompletableFuture<>();
            room = next;
            threads.afterPause().execute(() -> next.complete(null));
            return next;
        }
        return waited;
    }

    private Slot<V> start(String key, long expectedBytes, Download<V> download) {
        Slot<V> slot = new Slot<>();
        slot.bytes = expectedBytes;
        bytes += expectedBytes;
        slots.put(key, slot);
        try {
            threads.downloads().execute(() -> run(key, slot, download));
        } catch (RejectedExecutionException stopping) {
            LOG.debug("{} is not downloaded, because the node is stopping", key);
        }
        return slot;
    }

    private void run(String key, Slot<V> slot, Download<V> download) {
        try {
            arrived(slot, download.run(), null);
        } catch (LogCorruptException damage) {
            LOG.error(
                    "{}; its records can't be read until it is restored, or deleted from the topic",
                    damage.getMessage());
            arrived(slot, new Sized<>(null, damage.getMessage().length()), damage.getMessage());
        } catch (IOException | RuntimeException | OutOfMemoryError failure) {
            LOG.debug("could not download {}", key, failure);
            threads.afterPause().execute(() -> {
                abandon(key, slot);
                slot.ready.complete(null);
            });
            return;
        }
        slot.ready.complete(null);
    }

    private synchronized void arrived(Slot<V> slot, Sized<V> result, String damage) {
        bytes += result.bytes() - slot.bytes;
        slot.bytes = result.bytes();
        slot.value = result.value();
        slot.damage = damage;
        slot.arrivedMs = clock.millis();
    }

    private synchronized void abandon(String key, Slot<V> slot) {
        slots.remove(key);
        bytes -= slot.bytes;
    }

    /** Drops what is outdated. A download that is under way goes on. */
    synchronized void forget(String key) {
        Slot<V> slot = slots.get(key);
        if (slot != null && slot.hasArrived()) {
            evicted(slots.remove(key));
        }
    }

    /** @return whether the cache now has at most so many bytes */
    synchronized boolean evictTo(long wantedBytes) {
        long nowMs = clock.millis();
        for (Iterator<Slot<V>> oldest = slots.values().iterator(); bytes > wantedBytes && oldest.hasNext(); ) {
            Slot<V> slot = oldest.next();
            if (!isKept(slot, nowMs)) {
                oldest.remove();
                evicted(slot);
            }
        }
        return bytes <= wantedBytes;
    }

    private static boolean isKept(Slot<?> slot, long nowMs) {
        return !slot.hasArrived() || (!slot.wasRead && nowMs - slot.arrivedMs < UNREAD_MS);
    }

    private void evicted(Slot<V> slot) {
        bytes -= slot.bytes;
        if (slot.value != null) {
            onEvicted.accept(slot.value);
        }
    }

    synchronized void forEach(Consumer<V> action) {
        slots.values().stream().map(slot -> slot.value).filter(Objects::nonNull).forEach(action);
    }

    synchronized long bytes() {
        return bytes;
    }

    long refusals() {
        return refusals.sum();
    }
}
