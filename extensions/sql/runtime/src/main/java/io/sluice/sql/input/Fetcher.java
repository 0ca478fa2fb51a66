/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Client;
import io.sluice.sql.evaluation.Drop;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.merge.Merge;
import io.sluice.sql.merge.PartitionQueue;
import io.sluice.sql.source.SourceReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Fills the queues of a {@link Merge}, and pauses a partition whose queue is full. The metadata of a committed offset is
 * stored data: the topic's id, a space, and the latest time among the rows before it.
 *
 * <p>The consumer keeps the rest of a paused partition's batch, which is too much with hundreds of partitions. Their
 * queues overflow instead: the rest is discarded, and fetched again when there is room.
 */
final class Fetcher {
    /** For all queues of a query. The consumer holds as much again. */
    private static final int BUFFER_BYTES = 4 << 20;

    private static final int PARTITION_BYTES_MIN = 16 << 10;
    private static final int LARGE_BATCH_BYTES = 1 << 20;
    private static final Pattern METADATA = Pattern.compile("(\\S+) (-?\\d{1,18})");

    private final DeletedRecords deleted;
    private final Set<TopicPartition> begun = new HashSet<>();
    private final Limits limits;
    private final Supplier<List<TopicDescription>> sources;
    private final Merge merge;
    private final Map<String, PartitionQueue.Reader> readers;
    private final Problems problems;
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Map<TopicPartition, PartitionQueue> queues = new HashMap<>();
    private final Set<TopicPartition> overflowed = new HashSet<>();
    private final Rate rate = new Rate();
    private final MetricConfig rateSamples = new MetricConfig();
    private final Consumer<byte[], byte[]> consumer;
    private boolean hasNewMetadata;

    /** The consumer follows a name to a new topic without a word, but it tells its deserializers of all new metadata. */
    private final class MetadataListener extends ByteArrayDeserializer implements ClusterResourceListener {
        @Override
        public void onUpdate(ClusterResource cluster) {
            hasNewMetadata = true;
        }
    }

    Fetcher(Job job, Merge merge, Map<String, PartitionQueue.Reader> readers, int partitions, Problems problems) {
        this(
                job.deleted(),
                job.limits(),
                job::describeSources,
                keys -> newConsumer(job, partitions, keys),
                merge,
                readers,
                problems);
    }

    Fetcher(
            DeletedRecords deleted,
            Limits limits,
            Supplier<List<TopicDescription>> sources,
            Function<ByteArrayDeserializer, Consumer<byte[], byte[]>> consumers,
            Merge merge,
            Map<String, PartitionQueue.Reader> readers,
            Problems problems) {
        this.deleted = deleted;
        this.limits = limits;
        this.sources = sources;
        this.merge = merge;
        this.readers = readers;
        this.problems = problems;
        this.consumer = consumers.apply(new MetadataListener());
    }

    private static Consumer<byte[], byte[]> newConsumer(Job job, int partitions, ByteArrayDeserializer keys) {
        Map<String, Object> settings = job.clients().connection().ofJob(job.login(), job.name());
        settings.put("client.id", "sluice-sql-" + job.name() + "-sources");
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "none");
        settings.put("allow.auto.create.topics", false);
        settings.put("max.poll.records", 500);
        settings.put("fetch.max.bytes", BUFFER_BYTES);
        settings.put("max.partition.fetch.bytes", Math.min(LARGE_BATCH_BYTES, share(partitions)));
        // A partition that is resumed must wait for the fetch that is under way.
        settings.put("fetch.max.wait.ms", 250);
        return new KafkaConsumer<>(settings, keys, new ByteArrayDeserializer());
    }

    private static int share(int partitions) {
        return Math.max(PARTITION_BYTES_MIN, BUFFER_BYTES / partitions);
    }

    /** Adds the partitions that are new. One without a committed offset is read from its start. */
    void follow(List<TopicDescription> topics, Map<TopicPartition, OffsetAndMetadata> committed, long now) {
        List<PartitionQueue> added = new ArrayList<>();
        for (TopicDescription topic : topics) {
            if (!topicIds.computeIfAbsent(topic.name(), name -> topic.topicId()).equals(topic.topicId())) {
                throw new SqlException(
                        "The topic " + topic.name() + " was deleted and created again. Start the query again");
            }
            Client.partitions(topic).stream()
                    .filter(partition -> !queues.containsKey(partition))
                    .forEach(partition -> added.add(queue(partition, committed.get(partition), now)));
        }
        if (!added.isEmpty()) {
            added.forEach(merge::add);
            added.forEach(queue -> queues.put(queue.partition(), queue));
            assign(added);
        }
    }

    /** Only a partition that is taken away loses its buffer. The first stays, or the topic's metadata would go too. */
    private void assign(List<PartitionQueue> resumed) {
        consumer.assign(queues.keySet().stream()
                .filter(partition -> partition.partition() == 0 || !overflowed.contains(partition))
                .toList());
        resumed.forEach(queue -> consumer.seek(queue.partition(), queue.fetched()));
    }

    /** The rest of the limit is for single records that are larger than this. */
    private long capacity() {
        return limits.getLong(Limit.FETCH_BYTES) / 4 / queues.size();
    }

    private PartitionQueue queue(TopicPartition partition, OffsetAndMetadata committed, long now) {
        PartitionQueue.Reader reader = readers.get(partition.topic());
        Matcher stored = METADATA.matcher(committed == null ? "" : committed.metadata());
        if (!stored.matches()) {
            return new PartitionQueue(partition, reader, committed == null ? 0 : committed.offset(), -1, now);
        }
        return stored.group(1).equals(topicIds.get(partition.topic()).toString())
                ? new PartitionQueue(partition, reader, committed.offset(), Long.parseLong(stored.group(2)), now)
                : new PartitionQueue(partition, reader, 0, -1, now);
    }

    Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        queues.forEach((partition, queue) -> offsets.put(
                partition,
                new OffsetAndMetadata(queue.offset(), topicIds.get(partition.topic()) + " " + queue.newest())));
        return offsets;
    }

    void accept(EndRequests.Response response, long now) {
        follow(response.topics(), Map.of(), now);
        response.ends().forEach((partition, end) -> queues.get(partition).endsAt(end, now));
    }

    void fetch(Duration timeout, LongSupplier clock) {
        refill();
        Set<TopicPartition> paused = pause();
        try {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(timeout);
            if (hasNewMetadata && !records.nextOffsets().isEmpty()) {
                hasNewMetadata = false;
                follow(sources.get(), Map.of(), clock.getAsLong());
            }
            long now = clock.getAsLong();
            records.nextOffsets()
                    .forEach((partition, next) ->
                            add(queues.get(partition), records.records(partition), next.offset(), now));
            limits.require(
                    Limit.FETCH_BYTES,
                    queues.values().stream().mapToLong(PartitionQueue::bytes).sum(),
                    "A query must hold the next record of each partition. Their size in bytes");
        } catch (OffsetOutOfRangeException outside) {
            follow(sources.get(), Map.of(), clock.getAsLong());
            outside.offsetOutOfRangePartitions()
                    .forEach((partition, offset) -> skipDeleted(queues.get(partition), offset, clock.getAsLong()));
        }
        queues.forEach((partition, queue) -> queue.fetchedAll(!paused.contains(partition) && isAtEnd(partition)));
    }

    private boolean isAtEnd(TopicPartition partition) {
        return !overflowed.contains(partition) && consumer.currentLag(partition).orElse(1) <= 0;
    }

    private void add(PartitionQueue queue, List<ConsumerRecord<byte[], byte[]>> batch, long next, long now) {
        begun.add(queue.partition());
        int count = queue.fitting(batch, capacity());
        count(count, now);
        if (count == batch.size()) {
            queue.add(batch, next, now);
        } else {
            queue.add(batch.subList(0, count), batch.get(count).offset(), now);
            overflowed.add(queue.partition());
            assign(List.of());
        }
    }

    /** Each refill reads a whole batch again, so it waits until a queue is empty, and takes the low ones along. */
    private void refill() {
        List<PartitionQueue> drained = overflowed.stream()
                .map(queues::get)
                .filter(queue -> queue.bytes() <= capacity() / 4)
                .toList();
        if (drained.stream().anyMatch(queue -> queue.bytes() == 0)) {
            drained.forEach(queue -> overflowed.remove(queue.partition()));
            assign(drained);
        }
    }

    /** A fetch of only partitions at their end would wait at the broker, and hold up the full ones when they need more. */
    private Set<TopicPartition> pause() {
        long full = capacity() < LARGE_BATCH_BYTES ? Long.MAX_VALUE : share(queues.size());
        Predicate<PartitionQueue> isFull = queue -> queue.bytes() >= full || overflowed.contains(queue.partition());
        Set<TopicPartition> paused = new HashSet<>();
        if (queues.values().stream().anyMatch(isFull)) {
            for (TopicPartition partition : consumer.assignment()) {
                PartitionQueue queue = queues.get(partition);
                if (isFull.test(queue) || (!queue.isBehind() && isAtEnd(partition))) {
                    paused.add(partition);
                }
            }
        }
        consumer.resume(consumer.paused());
        consumer.pause(paused);
        return paused;
    }

    private void skipDeleted(PartitionQueue queue, long offset, long now) {
        TopicPartition partition = queue.partition();
        long start = consumer.beginningOffsets(List.of(partition)).get(partition);
        if (start <= offset) {
            throw new SqlException("The partition " + partition + " ends before the offset " + offset
                    + ", which the query has reached. It has lost records. Create the query again");
        }
        if (deleted == DeletedRecords.STOP || (deleted == DeletedRecords.SKIP_AT_START && begun.contains(partition))) {
            throw new OvertakenException(partition, offset, start);
        }
        problems.dropped(
                Drop.RETENTION,
                start - offset,
                SourceReader.place(partition.topic(), partition.partition(), offset),
                "The records from here to before offset " + start
                        + " were deleted before the query read them. Keep the topic's records longer");
        consumer.seek(partition, start);
        queue.add(List.of(), start, now);
    }

    /** The consumer's own rate would include the records that are discarded. */
    synchronized double rate(long now) {
        return rate.measure(rateSamples, now);
    }

    private synchronized void count(int records, long now) {
        rate.record(rateSamples, records, now);
    }

    void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
