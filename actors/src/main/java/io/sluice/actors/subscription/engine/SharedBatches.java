/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.SubscriptionMeters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What subscribers of one partition share: a read that is under way serves all who want the same, and the batches that were decoded last are kept
 * while another subscriber here has not passed them. The oldest go when all of them take more than a limit. And they are woken together: {@link Wakeups}.
 *
 * <p>Thread-safe: one lock, held for look-ups only.
 */
final class SharedBatches {
    /** To find the slowest subscriber costs time for each of them, so it is done once for this many bytes of each. */
    private static final int BYTES_BETWEEN_RELEASES = 4096;

    /** A partition in one epoch of its leader: where records could be lost, offsets may be written anew in a later one. The isolation decides whether aborted batches have records. */
    private record Key(TopicPartition partition, int leaderEpoch, Isolation isolation) {}

    /** The subscribers of one partition. */
    final class Readers {
        private final Key key;
        private final NavigableMap<Long, Kept> kept = new TreeMap<>();
        private final Map<Long, CompletableFuture<PartitionRead>> flights = new HashMap<>();
        private final List<Together> together = new ArrayList<>(1);
        private final Set<AtomicLong> positions = new HashSet<>();
        private long bytesSinceRelease;

        private Readers(Key key) {
            this.key = key;
        }

        /** Batches that are kept, one behind the other from {@code offset} on and not beyond {@code end}; none if the first is not kept. */
        List<DecodedBatch> find(long offset, long end, int maxBytes) {
            List<DecodedBatch> found = new ArrayList<>();
            synchronized (lock) {
                long at = offset;
                long bytes = 0;
                while (at < end) {
                    Map.Entry<Long, Kept> entry = kept.floorEntry(at);
                    DecodedBatch batch = entry == null ? null : entry.getValue().batch;
                    if (batch == null || batch.nextOffset() <= at || batch.nextOffset() > end) {
                        break;
                    }
                    bytes += batch.sizeInBytes();
                    if (!found.isEmpty() && bytes > maxBytes) {
                        break;
                    }
                    found.add(batch);
                    at = batch.nextOffset();
                }
            }
            if (!found.isEmpty()) {
                meters.sharedHits.increment();
            }
            return found;
        }

        /** Joins a read that is under way, or begins one. */
        CompletionStage<PartitionRead> read(long offset, Supplier<CompletionStage<PartitionRead>> begin) {
            CompletableFuture<PartitionRead> mine = new CompletableFuture<>();
            synchronized (lock) {
                CompletableFuture<PartitionRead> other = flights.putIfAbsent(offset, mine);
                if (other != null) {
                    meters.sharedHits.increment();
                    return other;
                }
            }
            meters.sharedMisses.increment();
            begin.get().whenComplete((read, failure) -> landed(offset, mine, read, failure));
            return mine;
        }

        private void landed(
                long offset, CompletableFuture<PartitionRead> waiting, PartitionRead read, Throwable failure) {
            PartitionRead shared = read;
            synchronized (lock) {
                flights.remove(offset);
                if (failure == null && positions.size() > 1 && read instanceof PartitionRead.Batches batches) {
                    shared = keep(batches);
                }
            }
            if (failure == null) {
                waiting.complete(shared);
            } else {
                waiting.completeExceptionally(failure);
            }
        }

        /** One object a batch: what was kept already stays. */
        private PartitionRead.Batches keep(PartitionRead.Batches read) {
            if (bytesSinceRelease >= (long) BYTES_BETWEEN_RELEASES * positions.size()) {
                releasePassed();
            }
            List<DecodedBatch> batches = new ArrayList<>(read.batches().size());
            for (DecodedBatch batch : read.batches()) {
                Kept before = kept.get(batch.fromOffset());
                if (before != null && before.batch.nextOffset() == batch.nextOffset()) {
                    batches.add(before.batch);
                } else {
                    batches.add(batch);
                    add(batch);
                }
            }
            makeRoom();
            return new PartitionRead.Batches(batches, read.endReached());
        }

        /** Batches that stay for seconds make every young collection copy them. */
        private void releasePassed() {
            long slowest = positions.stream().mapToLong(AtomicLong::get).min().orElseThrow();
            while (!kept.isEmpty() && kept.firstEntry().getValue().batch.nextOffset() <= slowest) {
                forget(kept.pollFirstEntry().getValue());
            }
            bytesSinceRelease = 0;
        }

        private void add(DecodedBatch batch) {
            bytesSinceRelease += batch.sizeInBytes();
            Kept added = new Kept(this, batch);
            Kept before = kept.put(batch.fromOffset(), added);
            if (before != null) {
                forget(before);
            }
            oldest.add(added);
            grow(added, batch.sizeInBytes());
            batch.onGrowth(added);
        }

        /** Who is woken together: those who read the same replica. */
        Wakeups wakeups(PartitionHandle handle, Supplier<Wakeups.Replica> replica) {
            synchronized (lock) {
                for (Together known : together) {
                    if (known.handle == handle) {
                        return known.wakeups;
                    }
                }
                // Those of a replica that is closed are kept by their waiters as long as there are any.
                together.removeIf(known -> known.handle.isClosed());
                Wakeups made = new Wakeups(key.partition(), replica.get(), timing);
                together.add(new Together(handle, made));
                return made;
            }
        }

        /** A subscriber leaves. Exactly once each. */
        void leave(AtomicLong position) {
            List<Together> over = List.of();
            synchronized (lock) {
                positions.remove(position);
                if (positions.isEmpty()) {
                    readers.remove(key);
                    over = List.copyOf(together);
                }
                if (positions.size() <= 1) {
                    kept.values().forEach(SharedBatches.this::forget);
                    kept.clear();
                }
            }
            over.forEach(known -> known.wakeups().end());
        }
    }

    private record Together(PartitionHandle handle, Wakeups wakeups) {}

    /** A batch in the cache. */
    private final class Kept implements DecodedBatch.Growth {
        final Readers readers;
        final DecodedBatch batch;
        long bytes;

        Kept(Readers readers, DecodedBatch batch) {
            this.readers = readers;
            this.batch = batch;
        }

        @Override
        public void grown(DecodedBatch grown, int more) {
            synchronized (lock) {
                if (oldest.contains(this)) {
                    grow(this, more);
                    makeRoom();
                }
            }
        }
    }

    private final Object lock = new Object();
    private final LongSupplier maxBytes;
    private final Wakeups.Timing timing;
    private final SubscriptionMeters meters;
    private final Map<Key, Readers> readers = new HashMap<>();
    private final Set<Kept> oldest = new LinkedHashSet<>();
    private long bytes;

    SharedBatches(LongSupplier maxBytes, Wakeups.Timing timing, SubscriptionMeters meters) {
        this.maxBytes = maxBytes;
        this.timing = timing;
        this.meters = meters;
    }

    /**
     * One subscriber more; {@link Readers#leave} ends that.
     *
     * @param position the subscriber sets it to the offset of each of its reads
     */
    Readers join(TopicPartition partition, int leaderEpoch, Isolation isolation, AtomicLong position) {
        synchronized (lock) {
            Readers joined = readers.computeIfAbsent(new Key(partition, leaderEpoch, isolation), Readers::new);
            joined.positions.add(position);
            return joined;
        }
    }

    private void grow(Kept batch, int more) {
        batch.bytes += more;
        bytes += more;
        meters.sharedBytes.addAndGet(more);
    }

    private void makeRoom() {
        while (bytes > maxBytes.getAsLong() && !oldest.isEmpty()) {
            Kept batch = oldest.iterator().next();
            batch.readers.kept.remove(batch.batch.fromOffset());
            forget(batch);
            meters.sharedEvictions.increment();
        }
    }

    /** The caller takes it out of its partition's map. */
    private void forget(Kept batch) {
        oldest.remove(batch);
        batch.batch.onGrowth(null);
        bytes -= batch.bytes;
        meters.sharedBytes.addAndGet(-batch.bytes);
    }
}
