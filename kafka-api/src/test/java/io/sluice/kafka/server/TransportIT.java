/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Cluster;
import io.sluice.node.net.Transport;
import io.sluice.testing.Requirement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener serves the same with epoll and without. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("slow")
class TransportIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 200;

    @TempDir
    Path data;

    @ParameterizedTest
    @EnumSource(Transport.class)
    void whatIsProducedIsFetched(Transport transport) throws Exception {
        if (transport != Transport.NIO) {
            Requirement.LINUX.check();
        }
        try (Cluster cluster = new Cluster(data, 1, id -> Map.of())
                .withListeners(options -> options.withTransport(transport))
                .start()) {
            // Given
            cluster.topic(ORDERS.topic(), 1, 1);
            List<byte[]> sent = values();

            // When
            produce(cluster.bootstrap(), sent);
            List<byte[]> read = read(cluster.bootstrap());

            // Then
            assertThat(read).usingElementComparator(java.util.Arrays::compare).isEqualTo(sent);
            Awaitility.await()
                    .untilAsserted(() -> assertThat(cluster.member(1).metric("sluice.kafka.connections"))
                            .as("connections that clients have closed")
                            .isZero());
        }
    }

    /** Small ones, and some that take many writes of a socket. */
    private static List<byte[]> values() {
        Random random = new Random(7);
        List<byte[]> values = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            byte[] value = new byte[i % 20 == 0 ? 900_000 : random.nextInt(1_000)];
            random.nextBytes(value);
            values.add(value);
        }
        return values;
    }

    private static void produce(String bootstrap, List<byte[]> values) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap, "linger.ms", 5),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            List<Future<RecordMetadata>> acks = new ArrayList<>();
            for (byte[] value : values) {
                acks.add(producer.send(new ProducerRecord<>(ORDERS.topic(), value)));
            }
            for (Future<RecordMetadata> ack : acks) {
                ack.get(90, TimeUnit.SECONDS);
            }
        }
    }

    private static List<byte[]> read(String bootstrap) {
        List<byte[]> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(ORDERS));
            while (values.size() < RECORDS) {
                var records = consumer.poll(Duration.ofSeconds(20));
                assertThat(records)
                        .as("records after the first %s", values.size())
                        .isNotEmpty();
                records.forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }
}
