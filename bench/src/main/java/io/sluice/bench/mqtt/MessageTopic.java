/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The topic in which Sluice stores MQTT messages, as Kafka's clients see it. */
final class MessageTopic {
    private static final TopicPartition PARTITION = new TopicPartition("mqtt", 0);
    private static final Duration READ_WITHIN = Duration.ofMinutes(2);

    private final List<String> servers;

    MessageTopic(List<Integer> ports) {
        servers = ports.stream().map(port -> "127.0.0.1:" + port).toList();
    }

    int leader() {
        try (KafkaConsumer<String, byte[]> consumer = consumer()) {
            return consumer.partitionsFor(PARTITION.topic()).get(0).leader().id();
        }
    }

    /** Compares the records with what the devices saw acknowledged, and returns how many are repeats. */
    long check(List<Device> devices) {
        Map<String, Arrivals> stored = new HashMap<>();
        devices.forEach(device -> stored.put(device.topic, new Arrivals()));
        long deadline = System.nanoTime() + READ_WITHIN.toNanos();
        try (KafkaConsumer<String, byte[]> consumer = consumer()) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
            while (consumer.position(PARTITION) < end) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("could not read " + end + " records");
                }
                for (ConsumerRecord<String, byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    Arrivals arrivals = stored.get(record.key());
                    if (arrivals != null) {
                        arrivals.add(ByteBuffer.wrap(record.value()).getInt());
                    }
                }
            }
        }
        devices.forEach(device -> stored.get(device.topic).check(device, "in the log"));
        return stored.values().stream().mapToLong(Arrivals::repeated).sum();
    }

    /** Writes records of 20 bytes for 1,000 MQTT topics that no device subscribes to. */
    void fill(int records) throws ExecutionException {
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "batch.size", 128 * 1024);
        AtomicReference<Exception> failure = new AtomicReference<>();
        byte[] value = new byte[20];
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records && failure.get() == null; i++) {
                var record = new ProducerRecord<>(PARTITION.topic(), 0, "trucks/" + i % 1000 + "/position", value);
                var unused = producer.send(record, (metadata, e) -> failure.compareAndSet(null, e));
            }
        }
        if (failure.get() != null) {
            throw new ExecutionException(failure.get());
        }
    }

    private KafkaConsumer<String, byte[]> consumer() {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers), new StringDeserializer(), new ByteArrayDeserializer());
    }
}
