/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.subscription.index.Scanners;
import io.sluice.log.batch.Record;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A partition in memory. Its reads, wake-ups and timers are tasks that run in a random order. */
public final class SimulatedLog implements Scanners.Timing {
    private static final TopicPartition PARTITION = new TopicPartition(new UUID(1, 1), "orders", 0);

    public final List<DecodedBatch> batches = new ArrayList<>();
    public int openReaders;

    private final Random random;
    private final List<Runnable> tasks = new ArrayList<>();
    private final Set<DataWaiter> waiters = new LinkedHashSet<>();
    private int term;
    private long now;

    public SimulatedLog(Random random) {
        this.random = random;
    }

    public long end() {
        return batches.isEmpty() ? 0 : batches.get(batches.size() - 1).nextOffset();
    }

    public void append(List<Record> records, int offsets) {
        batches.add(new DecodedBatch(end(), end() + offsets, records, offsets * 10));
        wakeAll();
    }

    public void changeLeader() {
        term++;
        wakeAll();
    }

    private void wakeAll() {
        waiters.forEach(waiter -> tasks.add(() -> waiter.dataAvailable(PARTITION)));
        waiters.clear();
    }

    /** False if no task is left. */
    public boolean step() {
        if (tasks.isEmpty()) {
            return false;
        }
        now += TimeUnit.MILLISECONDS.toNanos(50);
        tasks.remove(random.nextInt(tasks.size())).run();
        return true;
    }

    public void settle() {
        for (int steps = 0; step(); steps++) {
            if (steps > 1_000_000) {
                throw new AssertionError("the readers never come to rest");
            }
        }
    }

    public ReaderSource source(boolean decoded) {
        int current = term;
        return new ReaderSource(PARTITION, current, () -> new Reader(current), this::end, decoded);
    }

    @Override
    public long nanoTime() {
        return now;
    }

    @Override
    public void after(long nanos, Runnable task) {
        tasks.add(task);
    }

    @Override
    public long pauseNanos(int subscribers) {
        return random.nextInt(2);
    }

    private final class Reader implements PartitionReader {
        private final int ownTerm;

        Reader(int ownTerm) {
            this.ownTerm = ownTerm;
            openReaders++;
        }

        @Override
        public boolean isClosed() {
            return ownTerm != term;
        }

        @Override
        public CompletionStage<Long> offsetOf(StartPosition position) {
            return CompletableFuture.completedFuture(end());
        }

        @Override
        public CompletionStage<PartitionRead> read(long offset, int maxBytes) {
            List<DecodedBatch> rest = batches.stream()
                    .filter(batch -> batch.nextOffset() > offset)
                    .toList();
            int count = Math.min(rest.size(), 1 + random.nextInt(8));
            PartitionRead read = isClosed()
                    ? PartitionRead.Moved.INSTANCE
                    : new PartitionRead.Batches(rest.subList(0, count), count == rest.size());
            return CompletableFuture.supplyAsync(
                    () -> {
                        if (random.nextInt(100) == 0) {
                            throw new IllegalStateException("the disk failed");
                        }
                        return read;
                    },
                    tasks::add);
        }

        @Override
        public void await(DataWaiter waiter, long offset) {
            if (isClosed() || offset < end()) {
                waiter.dataAvailable(PARTITION);
            } else {
                waiters.add(waiter);
            }
        }

        @Override
        public void close(DataWaiter waiter) {
            waiters.remove(waiter);
            openReaders--;
        }
    }
}
