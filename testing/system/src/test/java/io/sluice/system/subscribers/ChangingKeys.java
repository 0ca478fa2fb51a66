/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.subscribers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.Patience;
import io.sluice.testing.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A compacted topic whose keys change at random in transactions. Kafka's own clients write it and fold it. */
final class ChangingKeys implements AutoCloseable {
    static final String TOPIC = "orders";

    /** Only the values of aborted transactions have this word. */
    static final String ABORTED = "aborted";

    private static final int PARTITIONS = 3;
    private static final int KEYS = 30;

    private final Random random = new Random(Seed.get());
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final Map<String, String> committed = new HashMap<>();
    private final Map<String, String> uncommitted = new HashMap<>();
    private int version;

    ChangingKeys(String bootstrap) {
        int patienceMs = (int) Patience.WITHIN.toMillis();
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "transactional.id",
                        TOPIC,
                        "transaction.timeout.ms",
                        600_000,
                        "max.block.ms",
                        patienceMs,
                        "retry.backoff.ms",
                        20),
                new StringSerializer(),
                new StringSerializer());
        consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "isolation.level",
                        "read_committed",
                        "fetch.max.wait.ms",
                        10,
                        "default.api.timeout.ms",
                        patienceMs),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.assign(IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new TopicPartition(TOPIC, index))
                .toList());
        producer.initTransactions();
    }

    static NewTopic topic() {
        return new NewTopic(TOPIC, PARTITIONS, (short) 3)
                .configs(Map.of("cleanup.policy", "compact", "segment.ms", "200", "min.cleanable.dirty.ratio", "0"));
    }

    /** Opens a transaction that changes and deletes some keys. */
    void begin(String word) {
        producer.beginTransaction();
        uncommitted.clear();
        for (int i = 0; i < KEYS / 2; i++) {
            String value =
                    "{\"status\":\"%s\",\"%s\":%d}".formatted(random.nextBoolean() ? "open" : "paid", word, version++);
            put("k" + random.nextInt(KEYS), random.nextInt(5) == 0 ? null : value);
        }
        producer.flush();
    }

    /** A write that fails makes the commit fail. */
    void put(String key, String value) {
        var unused = producer.send(new ProducerRecord<>(TOPIC, key, value));
        uncommitted.put(key, value);
    }

    void commit() {
        producer.commitTransaction();
        committed.putAll(uncommitted);
        committed.values().removeIf(Objects::isNull);
    }

    void abort() {
        producer.abortTransaction();
    }

    /** Commits one transaction and aborts the next. */
    void change() {
        begin("version");
        commit();
        begin(ABORTED);
        abort();
    }

    /** Deletes a key, and changes others until compaction has removed its values. */
    void erase(String key) {
        begin("version");
        put(key, null);
        commit();
        fold();
        await("compaction removes " + key)
                .atMost(Patience.WITHIN)
                .pollInSameThread()
                .until(() -> {
                    change();
                    return read().stream().noneMatch(record -> record.key().equals(key) && record.value() != null);
                });
    }

    /** The latest value of each key, once the markers of all commits are written. */
    Map<String, String> fold() {
        Map<String, String> rows = new HashMap<>();
        await("the topic has what was committed")
                .atMost(Patience.WITHIN)
                .pollInSameThread()
                .untilAsserted(() -> {
                    rows.clear();
                    read().forEach(record -> rows.compute(record.key(), (key, before) -> record.value()));
                    assertThat(rows).isEqualTo(committed);
                });
        return rows;
    }

    private List<ConsumerRecord<String, String>> read() {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        consumer.seekToBeginning(ends.keySet());
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            consumer.poll(Duration.ofMillis(20)).forEach(records::add);
        }
        return records;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close();
    }
}
