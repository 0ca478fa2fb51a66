/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.ByteUtils;

/** Follows the topics of a pipeline, to know how far its sinks must get and what they have refused. */
final class Topics implements AutoCloseable {
    private static final int SCHEMA_ID_END = 5;

    record DeadLetter(String topic, TopicPartition origin, long offset, String reason, ByteBuffer key) {
        /** The key as {@link Table} writes it. In Avro, its numbers follow a zero and the id of the schema. */
        String keyIn(Table table) {
            if (key.get(0) == 0) {
                ByteBuffer fields = key.duplicate().position(SCHEMA_ID_END);
                return table.numbersOfKey().stream()
                        .map(name -> Integer.toString(ByteUtils.readVarint(fields)))
                        .collect(joining("/"));
            }
            String json = UTF_8.decode(key.duplicate()).toString();
            return table.numbersOfKey().stream()
                    .map(name -> json.replaceFirst(".*\"" + name + "\":(\\d+).*", "$1"))
                    .collect(joining("/"));
        }
    }

    private final Admin admin;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<String, byte[]> lastValues = new HashMap<>();
    private final List<DeadLetter> deadLetters = new ArrayList<>();

    Topics(String bootstrap) {
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest",
                        "max.poll.records",
                        100_000,
                        "fetch.max.wait.ms",
                        50),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    void create(Map<String, Integer> partitions) {
        List<NewTopic> topics = partitions.entrySet().stream()
                .map(topic -> new NewTopic(topic.getKey(), topic.getValue(), (short) 1))
                .toList();
        admin.createTopics(topics)
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        follow(partitions);
    }

    void follow(Map<String, Integer> partitions) {
        var all = new HashSet<>(consumer.assignment());
        partitions.forEach(
                (topic, count) -> IntStream.range(0, count).forEach(i -> all.add(new TopicPartition(topic, i))));
        consumer.assign(all);
    }

    /** Returns whether there were new records. */
    boolean poll() {
        var records = consumer.poll(Duration.ofMillis(50));
        for (ConsumerRecord<byte[], byte[]> record : records) {
            ends.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
            lastValues.put(record.topic(), record.value());
            if (record.topic().endsWith(".dead-letters")) {
                deadLetters.add(new DeadLetter(
                        record.topic(),
                        new TopicPartition(error(record, "topic"), Integer.parseInt(error(record, "partition"))),
                        Long.parseLong(error(record, "offset")),
                        error(record, "exception.message"),
                        record.key() == null ? null : ByteBuffer.wrap(record.key())));
            }
        }
        return !records.isEmpty();
    }

    /** A transaction does not end in all partitions at once, so this also waits for records that are still open. */
    void readToEnd(Predicate<String> topics) {
        Map<TopicPartition, OffsetSpec> latest = consumer.assignment().stream()
                .filter(partition -> topics.test(partition.topic()))
                .collect(toMap(partition -> partition, partition -> OffsetSpec.latest()));
        var written = admin.listOffsets(latest)
                .all()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        await("the ends of the topics").pollInSameThread().until(() -> {
            poll();
            return written.entrySet().stream()
                    .allMatch(end ->
                            consumer.position(end.getKey()) >= end.getValue().offset());
        });
    }

    boolean endsWith(String topic, String text) {
        return new String(lastValues.getOrDefault(topic, new byte[0]), UTF_8).contains(text);
    }

    /** The offset after the last record of each partition that has one. */
    Map<TopicPartition, Long> ends() {
        return ends;
    }

    Stream<DeadLetter> deadLetters(String sink) {
        return deadLetters.stream().filter(letter -> letter.topic().equals(sink + ".dead-letters"));
    }

    @Override
    public void close() {
        consumer.close();
        admin.close();
    }

    private static String error(ConsumerRecord<?, ?> record, String name) {
        byte[] value = record.headers().lastHeader("__connect.errors." + name).value();
        return value == null ? "" : new String(value, UTF_8);
    }
}
