/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The latest read of each reader that takes a batch a few records at a time, so that it need not read the batch for each
 * of them. The reads that were used least recently go when all of them take more than a limit. Thread-safe.
 */
public final class RecentReads {
    /** The {@link DecodedParts} of a read are not counted, so the JVM may take it back. */
    private record Read(Object log, long fromOffset, long bytes, SoftReference<PartitionRead.Batches> batches) {}

    private final LongSupplier maxBytes;
    private final AtomicLong bytes;
    private final Map<Object, NavigableMap<Long, Read>> logs = new HashMap<>();
    private final SequencedSet<Read> byUse = new LinkedHashSet<>();

    public RecentReads(LongSupplier maxBytes, AtomicLong bytes) {
        this.maxBytes = maxBytes;
        this.bytes = bytes;
    }

    /**
     * A read that covers the offset.
     *
     * @param log is equal for the readers that may use each other's reads
     */
    public synchronized Optional<PartitionRead.Batches> find(Object log, long offset) {
        return Optional.ofNullable(logs.get(log))
                .map(reads -> reads.floorEntry(offset))
                .map(Map.Entry::getValue)
                .flatMap(read -> use(read, offset));
    }

    private Optional<PartitionRead.Batches> use(Read read, long offset) {
        PartitionRead.Batches found = read.batches().get();
        if (found == null || offset >= found.batches().getLast().nextOffset()) {
            return Optional.empty();
        }
        byUse.addLast(read);
        return Optional.of(found);
    }

    private void add(Read read) {
        remove(logs.containsKey(read.log()) ? logs.get(read.log()).get(read.fromOffset()) : null);
        logs.computeIfAbsent(read.log(), any -> new TreeMap<>()).put(read.fromOffset(), read);
        byUse.add(read);
        bytes.addAndGet(read.bytes());
        // The newest read stays even if it exceeds the limit, or a large batch would be read for each of its records.
        while (bytes.get() > maxBytes.getAsLong() && byUse.size() > 1) {
            remove(byUse.getFirst());
        }
    }

    private void remove(Read read) {
        if (byUse.remove(read)) {
            read.batches().clear();
            bytes.addAndGet(-read.bytes());
            logs.computeIfPresent(read.log(), (same, reads) -> {
                reads.remove(read.fromOffset());
                return reads.isEmpty() ? null : reads;
            });
        }
    }

    /** The place for the latest read of one reader. */
    public final class Slot {
        private Read latest;

        public void keep(Object log, PartitionRead.Batches read) {
            if (read.batches().isEmpty()) {
                return;
            }
            long size =
                    read.batches().stream().mapToLong(DecodedBatch::sizeInBytes).sum();
            synchronized (RecentReads.this) {
                remove(latest);
                latest = new Read(log, read.batches().getFirst().fromOffset(), size, new SoftReference<>(read));
                add(latest);
            }
        }

        public void clear() {
            synchronized (RecentReads.this) {
                remove(latest);
            }
        }
    }
}
