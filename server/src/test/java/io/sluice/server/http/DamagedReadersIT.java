/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.subscription.Isolation;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.batch.Batch;
import io.sluice.testing.LiveFiles;
import io.sluice.testing.LogLines;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of reader is the first to meet a changed byte. The third node has no replica, and asks the others. */
@Tag("slow")
class DamagedReadersIT {
    private static final Rest REST = new Rest();
    private static final List<String> VALUES = List.of("first", "second", "third");

    /** Places in a batch. The CRC does not cover the offset. */
    private static final int OFFSET = 7;

    private static final int RECORD_COUNT = 60;
    private static final int VALUE = 68;

    @TempDir
    static Path data;

    private static List<SluiceBroker> brokers;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        brokers = ThreeBrokers.start(
                data,
                (builder, index) -> builder.config("group.share.heartbeat.interval.ms", "200")
                        .config("group.share.min.heartbeat.interval.ms", "200"));
        admin = Admin.create(Map.of("bootstrap.servers", node(1).bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        ThreeBrokers.stop(brokers);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, " + OFFSET, "2, 2, " + VALUE, "1, 3, " + VALUE})
    void aSubscriptionContinues(int damaged, int reading, int place) throws Exception {
        String topic = topic("subscribed-" + reading, 1, 2);
        byte[] good = damage(topic, damaged, place);

        assertThat(readers(topic, reading).publisher(3).get()).isEqualTo(VALUES);
        awaitRepair(topic, damaged, good);
    }

    @Test
    void aFollowerAsksItsLeaderForAPage() throws Exception {
        String topic = topic("paged", 1, 2);
        byte[] good = damage(topic, 2, VALUE);

        assertThat(readers(topic, 2).pages()).isEqualTo(VALUES);
        awaitRepair(topic, 2, good);
    }

    @Test
    void aQueueDoesNotTakeADamagedBatchForAnEmptyOne() throws Exception {
        String topic = topic("jobs", 1, 2);
        byte[] good = damage(topic, 1, RECORD_COUNT);
        REST.ask(node(1), "PATCH", "/v1/queues/jobs", "{\"configs\":{\"share.auto.offset.reset\":\"earliest\"}}", 200);
        Set<String> leased = new HashSet<>();

        while (!leased.contains("third")) {
            leased.addAll(
                    REST.ask(node(3), "POST", "/v1/queues/jobs/lease", "{\"topics\":[\"jobs\"],\"wait\":1000}", 200)
                            .findValuesAsText("value"));
        }

        assertThat(leased).containsExactlyInAnyOrderElementsOf(VALUES);
        awaitRepair(topic, 1, good);
    }

    @Test
    void aSearchByTimeContinues() throws Exception {
        String topic = topic("timed", 1, 2);
        byte[] good = damage(topic, 1, OFFSET);
        TopicPartition partition = new TopicPartition(topic, 0);

        try (var consumer = consumer()) {
            assertThat(consumer.offsetsForTimes(Map.of(partition, 1_001L))
                            .get(partition)
                            .offset())
                    .isOne();
        }
        awaitRepair(topic, 1, good);
    }

    @Test
    void aRepeatIsNotComparedWithDamagedRecords() throws Exception {
        String topic = topic("repeated", 1, 2);
        byte[] good = damage(topic, 1, VALUE);

        assertThat(write(topic, 1)).isIn(200, 503, 504);

        await().until(() -> write(topic, 1) == 200);
        awaitRepair(topic, 1, good);
    }

    @Test
    void withoutAGoodCopyReadersGetAnErrorAndNoGap() throws Exception {
        String topic = topic("single", 1);
        damage(topic, 1, VALUE);
        TopicPartition partition = new TopicPartition(topic, 0);

        for (int reading : List.of(3, 1)) {
            assertThatThrownBy(readers(topic, reading).publisher(3)::get)
                    .hasMessageContaining("single-0 is damaged at offset 1, and no good copy exists");
        }
        try (LogLines log = new LogLines("io.sluice.kafka");
                var consumer = consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            List<String> read = new ArrayList<>();
            while (read.isEmpty() || fetches(consumer) < 4) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> read.add(record.value()));
            }

            assertThat(read).containsExactly("first");
            assertThat(consumer.position(partition)).isOne();
            assertThat(log.containing("fetch failed")).isEmpty();
        }
        assertThat(REST.get(node(3), "/v1/topics/single/partitions/0/records?offset=2")
                        .findValuesAsText("value"))
                .containsExactly("third");
    }

    private static double fetches(KafkaConsumer<?, ?> consumer) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("fetch-total"))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }

    private static KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", node(1).bootstrap(), "fetch.max.wait.ms", 50),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static SluiceBroker node(int id) {
        return brokers.get(id - 1);
    }

    private static Readers readers(String topic, int node) {
        return new Readers(REST, node(node), topic, Isolation.READ_COMMITTED);
    }

    /** Each value has a batch of its own. */
    private static String topic(String name, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(replicas)))))
                .all()
                .get();
        Readiness.awaitTopic(brokers.stream().map(each -> each.broker().node()).toList(), name);
        for (int i = 0; i < VALUES.size(); i++) {
            int sequence = i;
            await().until(() -> write(name, sequence) == 200);
        }
        await().until(() -> readers(name, replicas[replicas.length - 1]).pages().equals(VALUES));
        return name;
    }

    private static int write(String topic, int sequence) throws Exception {
        String records = "[{\"value\":\"" + VALUES.get(sequence) + "\",\"timestamp\":" + (1_000 + sequence) + "}]";
        return REST.send(node(1), "POST", "/v1/topics/" + topic + "/records?producer=p&sequence=" + sequence, records)
                .statusCode();
    }

    /** Changes a byte of the second batch, and returns the segment as it was. */
    private static byte[] damage(String topic, int node, int place) throws IOException {
        byte[] good = Files.readAllBytes(segment(topic, node));
        byte[] bad = good.clone();
        bad[Batch.in(ByteBuffer.wrap(good)).get(1).at() + place] ^= 1;
        Files.write(segment(topic, node), bad, StandardOpenOption.WRITE);
        return good;
    }

    private static void awaitRepair(String topic, int node, byte[] good) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(segment(topic, node)).hasBinaryContent(good));
    }

    private static Path segment(String topic, int node) {
        return LiveFiles.below(data.resolve("node-" + node + "/topics/" + topic)).stream()
                .filter(file -> file.endsWith("00000000000000000000.log"))
                .findAny()
                .orElseThrow();
    }
}
