/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.errors.ConnectException;

/** Reads ranges of partitions. It joins no group and commits nothing. */
final class TopicReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int IDLE_POLLS_MAX = 600;

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Runnable checkpoint;

    /** @param checkpoint runs between polls, and may throw to end the work */
    TopicReader(Map<String, Object> ofSink, String connector, Runnable checkpoint) {
        Map<String, Object> settings = new HashMap<>(ofSink);
        settings.putIfAbsent("group.id", "connect-" + connector);
        settings.put("enable.auto.commit", false);
        settings.put("allow.auto.create.topics", false);
        // Records that expire during the read may be the very changes that matter.
        settings.put("auto.offset.reset", "none");
        settings.put("fetch.max.wait.ms", 10);
        this.consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.checkpoint = checkpoint;
    }

    /** The existing topics that a sink with these settings reads. */
    Set<String> topicsOf(Map<String, String> sink) {
        String regex = Objects.requireNonNullElse(sink.get("topics.regex"), "").strip();
        String names = Objects.requireNonNullElse(sink.get("topics"), "").strip();
        Predicate<String> reads = regex.isEmpty()
                ? Set.copyOf(List.of(names.split("\\s*,\\s*", -1)))::contains
                : Pattern.compile(regex).asMatchPredicate();
        return consumer.listTopics().keySet().stream().filter(reads).collect(Collectors.toSet());
    }

    /** Empty if the topic does not exist. */
    List<TopicPartition> partitions(String topic) {
        return consumer.partitionsFor(topic).stream()
                .map(info -> new TopicPartition(topic, info.partition()))
                .toList();
    }

    long committed(TopicPartition partition) {
        OffsetAndMetadata committed = consumer.committed(Set.of(partition)).get(partition);
        return committed == null ? 0 : committed.offset();
    }

    long end(TopicPartition partition) {
        // The consumer logs a warning for each question about a partition that it does not have.
        consumer.assign(List.of(partition));
        return consumer.endOffsets(List.of(partition)).get(partition);
    }

    long firstSince(TopicPartition partition, long timestamp) {
        consumer.assign(List.of(partition));
        var first = consumer.offsetsForTimes(Map.of(partition, Math.max(0, timestamp)))
                .get(partition);
        return first == null ? Long.MAX_VALUE : first.offset();
    }

    /** Passes on what the partition has of a range. */
    void read(TopicPartition partition, long from, long to, Consumer<ConsumerRecord<byte[], byte[]>> action) {
        consumer.assign(List.of(partition));
        consumer.seek(
                partition,
                Math.max(from, consumer.beginningOffsets(List.of(partition)).get(partition)));
        long end = Math.min(to, end(partition));
        int idlePolls = 0;
        while (consumer.position(partition) < end) {
            long before = consumer.position(partition);
            checkpoint.run();
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                if (record.offset() < end) {
                    action.accept(record);
                }
            }
            idlePolls = consumer.position(partition) > before ? 0 : idlePolls + 1;
            if (idlePolls > IDLE_POLLS_MAX) {
                throw new ConnectException("The partition " + partition + " can't be read at the offset " + before);
            }
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
