/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.subscription.ReaderSource;
import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.SubscriptionMeters;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The indexes of a node: one for each replica and field that subscribers ask for. Each has its own scanner, so a field that only one client uses
 * costs what one more subscriber costs, and is no part of the others' scans. Thread-safe.
 */
public final class Scanners {
    /** When scanners run. */
    public interface Timing {
        long nanoTime();

        /** Runs a task on a thread that may wait for the disk, never on the caller's. */
        void after(long nanos, Runnable task);

        /** How long a scanner with so many subscribers lets records gather, after it has found some. */
        long pauseNanos(int subscribers);
    }

    private record Key(TopicPartition partition, Object source, RecordField field) {}

    private final Map<Key, SubscriberIndex> indexes = new ConcurrentHashMap<>();
    private final MemoryBudget entries;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final LongSupplier maxQueuedBytes;
    private final Timing timing;
    private final SubscriptionMeters meters;

    /**
     * @param maxEntryBytes memory of the values and followed keys of all indexes
     * @param maxQueuedBytes memory of the records that wait in all indexes
     */
    public Scanners(long maxEntryBytes, LongSupplier maxQueuedBytes, Timing timing, SubscriptionMeters meters) {
        this.entries = new MemoryBudget(maxEntryBytes, meters.indexBytes);
        this.maxQueuedBytes = maxQueuedBytes;
        this.timing = timing;
        this.meters = meters;
    }

    /** @param maxBytes memory of the records that wait for it in all indexes */
    public IndexedSubscriber subscriber(RecordFilter filter, int maxBytes) {
        return new IndexedSubscriber(
                this, filter, new MemoryBudget(maxBytes, meters.indexBytes, queuedBytes, maxQueuedBytes));
    }

    /** Null if there is no room. */
    SubscriberIndex.Member attach(
            ReaderSource source,
            long offset,
            RequiredValues required,
            Optional<Collection<ByteBuffer>> followedKeys,
            MemoryBudget budget) {
        Key key = new Key(source.partition(), source.identity(), required.field());
        while (true) {
            PartitionScanner scanner = new PartitionScanner(source, timing);
            SubscriberIndex created = newIndex(key, source, offset, scanner);
            SubscriberIndex index = indexes.merge(key, created, (known, other) -> known.isClosed() ? other : known);
            SubscriberIndex.Member member = index.attach(offset, required.values(), followedKeys, budget);
            if (index == created) {
                scanner.start(index);
            }
            if (member != null) {
                return member;
            } else if (index == created || !index.isClosed()) {
                meters.indexOverflows.increment();
                return null;
            }
        }
    }

    private SubscriberIndex newIndex(Key key, ReaderSource source, long offset, PartitionScanner scanner) {
        // A subscriber may wait far beyond the end of a follower, where the index would be of no use to others.
        long start = Math.min(offset, source.end().getAsLong());
        return new SubscriberIndex(key.field(), start, source.decoded(), entries, meters, () -> {
            indexes.computeIfPresent(key, (same, index) -> index.isClosed() ? null : index);
            scanner.stop();
        });
    }

    long nanoTime() {
        return timing.nanoTime();
    }
}
