/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes records under one login. A producer remembers the partitions and sequence numbers of a topic for minutes, so it is
 * replaced when a topic has got more partitions or was created again. Thread-safe.
 */
final class TopicWriter {
    private static final int TOPICS_MAX = 1_000;

    private record Version(Uuid id, int partitions) {}

    private final Map<String, Object> settings;
    private final Map<String, Version> written = new HashMap<>();

    /** A producer that is replaced finishes its writes first. */
    private final Pool<Long, KafkaProducer<byte[], byte[]>> producers =
            new Pool<>(Duration.ofMinutes(1), 1, producer -> producer.close(Duration.ZERO));

    private long generation;

    TopicWriter(Map<String, Object> client) {
        settings = new HashMap<>(client);
        settings.put("linger.ms", 0);
        settings.put("max.block.ms", 10_000);
        settings.put("delivery.timeout.ms", 30_000);
        settings.put("max.request.size", 16 << 20);
    }

    void write(TopicDescription topic, List<ProducerRecord<byte[], byte[]>> records) {
        try {
            producers.use(generationFor(topic), this::open, producer -> {
                records.stream().map(producer::send).toList().forEach(Client::await);
                return null;
            });
        } finally {
            producers.closeIdle(producer -> false);
        }
    }

    private synchronized long generationFor(TopicDescription topic) {
        Version now = new Version(topic.topicId(), topic.partitions().size());
        if (!written.getOrDefault(topic.name(), now).equals(now) || written.size() > TOPICS_MAX) {
            written.clear();
            generation++;
        }
        written.put(topic.name(), now);
        return generation;
    }

    private KafkaProducer<byte[], byte[]> open() {
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    void close() {
        producers.closeIdle(producer -> true);
    }
}
