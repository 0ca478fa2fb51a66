/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code /metrics} says of a real client's requests. */
@Tag("slow")
class TrafficMetricsIT {
    private static final int RECORDS = 7;

    private final Rest rest = new Rest();

    /** The value of a series, by its name and all of its labels. */
    private Optional<Double> value(SluiceBroker broker, String series) throws Exception {
        HttpResponse<String> page = rest.send(broker, "GET", "/metrics", null);
        Matcher line =
                Pattern.compile("(?m)^" + Pattern.quote(series) + " (\\S+)$").matcher(page.body());
        return line.find() ? Optional.of(Double.valueOf(line.group(1))) : Optional.empty();
    }

    private static String requests(String statistic, String api, String phase) {
        return "sluice_kafka_request_duration_seconds_" + statistic + "{api=\"" + api + "\",phase=\"" + phase + "\"}";
    }

    private static void produceOneByOne(SluiceBroker broker) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", "value")).get();
            }
        }
    }

    private static void consumeAll(SluiceBroker broker) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            Rest.await("all records are read").until(() -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.position(new TopicPartition("orders", 0)) == RECORDS;
            });
        }
    }

    @Test
    void requestsAndTopicsAreCounted(@TempDir Path data) throws Exception {
        try (SluiceBroker broker = SluiceBroker.builder().dataDirectory(data).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            produceOneByOne(broker);
            consumeAll(broker);

            for (String phase : List.of("queue", "work", "response")) {
                assertThat(value(broker, requests("count", "Produce", phase)))
                        .as(phase)
                        .hasValue((double) RECORDS);
            }
            assertThat(value(broker, requests("sum", "Produce", "work")))
                    .hasValueSatisfying(sum -> assertThat(sum).isPositive());
            assertThat(value(broker, "sluice_topic_append_records_total{topic=\"orders\"}"))
                    .hasValue((double) RECORDS);
            double written = value(broker, "sluice_topic_append_bytes_total{topic=\"orders\"}")
                    .orElseThrow();
            assertThat(value(broker, "sluice_topic_read_bytes_total{topic=\"orders\"}"))
                    .as("read once")
                    .hasValue(written);

            admin.deleteTopics(List.of("orders")).all().get();

            Rest.await("the series has ended")
                    .until(() -> value(broker, "sluice_topic_append_records_total{topic=\"orders\"}")
                            .isEmpty());
        }
    }
}
