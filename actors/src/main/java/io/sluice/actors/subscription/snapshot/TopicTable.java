/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.sluice.actors.subscription.IndexedFilter;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionEvent.Gap;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.log.batch.Record;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The tables of all partitions of a topic, with the subscription that feeds them. Only for the tables' executor. */
final class TopicTable {
    private static final int PARTITION_BYTES = 400;

    /** Readers with equal keys share a table. */
    record Key(String topic, String topicId, Isolation isolation, RecordDecoder decoder) {}

    final Key key;
    private final Tables tables;
    private final SnapshotContext context;
    private final SnapshotMemory.Account memory;
    private final WatchedDecoder decoder;
    private final SharedKillSwitch streams = KillSwitches.shared("snapshot");
    private final Map<Integer, PartitionTable> partitions = new HashMap<>();
    private final Set<TableRead> reads = new HashSet<>();
    private final Set<TableRead> waiting = new LinkedHashSet<>();
    /** By partition, the offset below which the feed may have missed a tombstone. The feed's thread adds to it. */
    private final Map<Integer, Long> unverified = new ConcurrentHashMap<>();

    private boolean started;
    private boolean verifying;
    private boolean loaded;
    private boolean closed;
    private long usedMs;

    TopicTable(Key key, Tables tables) {
        this.key = key;
        this.tables = tables;
        this.context = tables.context;
        this.memory = tables.memory.forTable();
        this.decoder = new WatchedDecoder(key.decoder());
    }

    void start() {
        Subscriptions log = key.decoder().equals(RecordDecoder.NONE) ? tables.log : tables.log.decoding(decoder);
        SubscriptionRequest request = request(Set.of(), StartPosition.earliest(), new Feed());
        run(log.subscribe(request), this::append).started().thenAcceptAsync(this::started, tables.executor);
    }

    private SubscriptionRequest request(Set<Integer> which, StartPosition from, RecordFilter filter) {
        return new SubscriptionRequest(
                List.of(new TopicSelection(key.topic(), which)),
                from,
                key.isolation(),
                filter,
                SlowReaderPolicy.PAUSE,
                SubscriptionRequest.DEFAULT_BUFFER);
    }

    /** @param step returns whether it wants more events */
    private SubscriptionControl run(
            Source<SubscriptionEvent, SubscriptionControl> events, Predicate<SubscriptionEvent> step) {
        var running = events.via(streams.<SubscriptionEvent>flow())
                .mapAsync(1, event -> CompletableFuture.supplyAsync(() -> !closed && step.test(event), tables.executor))
                .takeWhile(more -> more)
                .toMat(Sink.ignore(), Keep.both())
                .run(context.system());
        running.second().whenComplete((done, cause) -> {
            if (cause != null) {
                tables.executor.execute(() -> tables.failed(this, cause));
            }
        });
        return running.first();
    }

    private void started(Positions starts) {
        if (key.topicId().equals(starts.topicIds().get(key.topic()))) {
            started = true;
            deleteBefore(starts.byTopic().get(key.topic()));
            serve();
        } else {
            tables.failed(this, SnapshotFailures.expired("topic '" + key.topic() + "' was created again"));
        }
    }

    private boolean append(SubscriptionEvent event) {
        List<Record> records = take(event);
        partition(event.partition()).append(records, event.nextOffset());
        tables.makeRoom();
        serve();
        return true;
    }

    private List<Record> take(SubscriptionEvent event) {
        if (event instanceof Records read) {
            context.meters().recordsRead.add(read.records().size());
            return read.records();
        } else if (event instanceof Gap) {
            // All earlier records are deleted too, so it does not matter what the gap contained.
            partition(event.partition()).deleteBefore(event.nextOffset());
        }
        return List.of();
    }

    private void deleteBefore(Map<Integer, Long> logStarts) {
        logStarts.forEach((partition, offset) -> partition(partition).deleteBefore(offset));
    }

    PartitionTable partition(int number) {
        return partitions.computeIfAbsent(number, absent -> {
            memory.add(PARTITION_BYTES);
            return new PartitionTable(memory::add);
        });
    }

    boolean hasReached(Map.Entry<Integer, Long> end) {
        return partition(end.getKey()).end() >= end.getValue();
    }

    void add(TableRead read) {
        reads.add(read);
        waiting.add(read);
        deleteBefore(read.logStarts);
        serve();
    }

    void remove(TableRead read) {
        reads.remove(read);
        waiting.remove(read);
        usedMs = context.clock().millis();
    }

    private void serve() {
        if (!started || verifying) {
            return;
        }
        List<TableRead> ready = waiting.stream().filter(TableRead::isReady).toList();
        if (unverified.isEmpty()) {
            for (TableRead read : ready) {
                loaded = true;
                waiting.remove(read);
                read.open(context.clock().millis());
            }
        } else if (!ready.isEmpty()) {
            Map<Integer, Long> ends = new HashMap<>(unverified);
            if (ends.entrySet().stream().allMatch(this::hasReached)) {
                new Verification(ends).start();
            }
        }
    }

    /** Ends the reads that were open at that time, and returns whether there were any. */
    boolean expireReads(long timeMs) {
        List<TableRead> slow =
                reads.stream().filter(read -> read.wasOpenAt(timeMs)).toList();
        slow.forEach(read -> read.fail(SnapshotFailures.tooSlow()));
        return !slow.isEmpty();
    }

    /** Returns whether that has freed memory. */
    boolean dropIndexes() {
        long before = bytes();
        partitions.values().forEach(PartitionTable::dropIndexes);
        return bytes() < before;
    }

    boolean hasPinnedRows() {
        return partitions.values().stream().anyMatch(partition -> partition.pinnedBytes() > 0);
    }

    /** False if a schema that was missing may exist by now. Readers who arrive during the first pass share it anyway. */
    boolean isCurrent() {
        return (!loaded && !isIdle()) || decoder.isCurrent();
    }

    boolean isIdle() {
        return reads.isEmpty();
    }

    boolean isLoading() {
        return !loaded;
    }

    long usedMs() {
        return usedMs;
    }

    long bytes() {
        return memory.bytes();
    }

    void failReads(Throwable cause) {
        List.copyOf(reads).forEach(read -> read.fail(cause));
    }

    void close() {
        closed = true;
        streams.shutdown();
        memory.close();
        partitions.clear();
    }

    /** Takes every record, and notes where compaction was faster. It runs on the thread of the feed. */
    private final class Feed implements IndexedFilter {
        private final BooleanSupplier tombstoneExpiry = context.tombstoneExpiry(key.topic());

        @Override
        public boolean matches(String topic, int partition, Record record) {
            SnapshotFailures.requireDecoded(topic, record);
            return true;
        }

        @Override
        public Optional<RequiredValues> required(String topic) {
            return Optional.empty();
        }

        @Override
        public void compacted(PartitionName partition, long belowOffset) {
            if (tombstoneExpiry.getAsBoolean()) {
                unverified.merge(partition.partition(), belowOffset, Math::max);
            }
        }
    }

    /** Reads the log again. Compaction removes a value before its tombstone, so a row that is still there is valid. */
    private final class Verification {
        private final Map<Integer, Long> ends;
        private final Map<PartitionName, Long> positions = new HashMap<>();

        Verification(Map<Integer, Long> ends) {
            this.ends = ends;
        }

        void start() {
            verifying = true;
            ends.keySet().forEach(partition -> positions.put(new PartitionName(key.topic(), partition), 0L));
            StartPosition from = new StartPosition.Offsets(Positions.of(positions), StartPosition.earliest());
            run(tables.log.subscribe(request(ends.keySet(), from, RecordFilter.ALL)), this::check);
        }

        private boolean check(SubscriptionEvent event) {
            Long end = ends.get(event.partition());
            if (end == null) {
                return !ends.isEmpty();
            }
            PartitionName name = new PartitionName(key.topic(), event.partition());
            long from = positions.put(name, event.nextOffset());
            if (!partition(event.partition()).isCoveredBy(take(event), from, event.nextOffset())) {
                tables.discard(TopicTable.this, SnapshotFailures.compacted(name));
            } else if (event.nextOffset() >= end) {
                ends.remove(event.partition());
                unverified.remove(event.partition(), end);
                verifying = !ends.isEmpty();
                serve();
            }
            return !ends.isEmpty();
        }
    }
}
