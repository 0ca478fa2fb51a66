/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.log.OffsetJumps.SIZE;
import static io.sluice.server.stored.SampleMqtt.connect;
import static io.sluice.testing.mqtt.Connect.client;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.FolderRemoval;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.Restores;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.stored.SampleMqtt;
import io.sluice.testing.mqtt.RawMqtt;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only node has lost logs, but not the positions of their readers. */
@Tag("slow")
class LostRecordsIT {
    private static final Rest REST = new Rest();

    @TempDir
    Path folder;

    private SluiceBroker broker;

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void readersThatWereAheadGetAllNewRecords() throws Exception {
        // Given
        start("node", false);
        BackupStore.createTopic(broker, "mqtt", Map.of());
        REST.ask(broker, "PATCH", "/v1/queues/work", "{\"configs\":{\"share.auto.offset.reset\":\"earliest\"}}", 200);
        device().subscribe("pay", 1).disconnect();
        assertAllReadersGet("lost 1", "lost 2");

        // When
        lose("mqtt");

        // Then
        assertAllReadersGet("a", "b", "c");
        assertThat(REST.send(broker, "GET", "/v1/topics/mqtt/stream?limit=1&positions=mqtt:0%3D2", null)
                        .body())
                .contains("\"offset\":" + SIZE + ",");
        assertThat(REST.get(broker, "/v1/cluster?totals=true")
                        .at("/totals/possibleLossPartitions/0/topic")
                        .asText())
                .isEqualTo("mqtt");
    }

    @Test
    void neitherASecondLossNorTheRestoreOfAnOlderBackupUsesAnOffsetAgain() throws Exception {
        start("node", false);
        BackupStore.createTopic(broker, "pay", Map.of());
        BackupStore.backUp(broker, "nightly");
        Path saved = folder.resolve("store/" + broker.broker().node().metadata().clusterId() + "/backup/metadata");

        lose("pay");
        assertThat(BackupStore.write(broker, "pay", "a")).isEqualTo(SIZE);
        lose("pay");
        assertThat(BackupStore.write(broker, "pay", "b")).isEqualTo(2 * SIZE);

        await().until(() -> Files.exists(saved)
                && Restores.count(ImageSnapshot.decode(ByteBuffer.wrap(Files.readAllBytes(saved)), "")
                                .image())
                        == 3);
        broker.close();
        start("restored", true);
        assertThat(BackupStore.write(broker, "pay", "c")).isEqualTo(3 * SIZE);
        assertThat(broker.broker().node().metadata().possibleLosses()).isEmpty();
    }

    @Test
    void coordinatorsWorkBeyondAJumpAndNoSchemaIdIsGivenTwice() throws Exception {
        // Given
        start("node", false);
        BackupStore.createTopic(broker, "mqtt", Map.of());
        useCoordinators("first");
        assertThat(register("amount")).isOne();
        String[] internal = broker.broker().node().metadata().topics().keySet().stream()
                .filter(name -> name.startsWith("_"))
                .toArray(String[]::new);

        // When
        lose(internal);

        // Then
        assertThat(register("age")).isEqualTo(1_010_000_001);
        assertThat(useCoordinators("second")).containsExactly("first", "second");
        SampleMqtt sample = new SampleMqtt("truck");
        sample.create(broker);
        lose();
        assertThat(useCoordinators("third")).doesNotContain("second").contains("third");
        sample.assertComplete(broker);
    }

    private List<String> useCoordinators(String value) throws Exception {
        try (var producer = BackupStore.producer(broker, Map.of("transactional.id", "t"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("mqtt", value)).get();
            producer.commitTransaction();
        }
        return readAsGroup(value);
    }

    private void assertAllReadersGet(String... values) {
        String last = values[values.length - 1];
        try (RawMqtt device = device()) {
            for (String value : values) {
                connect(broker, client("")).publish("pay", value, 1).disconnect();
            }
            assertThat(List.of(values))
                    .allSatisfy(value -> assertThat(device.receive().text()).isEqualTo(value));
        }
        assertThat(readAsGroup(last)).containsExactly(values);
        assertThat(readAsQueue(last)).containsExactly(values);
    }

    private RawMqtt device() {
        return connect(broker, client("device").persistent());
    }

    private List<String> readAsGroup(String last) {
        List<String> read = new ArrayList<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrap(), "group.id", "group", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("mqtt"));
            await("the group").pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.contains(last);
            });
            consumer.commitSync();
        }
        return read;
    }

    private List<String> readAsQueue(String last) {
        List<String> read = new ArrayList<>();
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrap(), "group.id", "work");
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("mqtt"));
            await("the queue").pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
                return read.contains(last);
            });
            consumer.commitSync();
        }
        return read;
    }

    private int register(String subject) throws Exception {
        String schema = "{\\\"type\\\":\\\"fixed\\\",\\\"size\\\":1,\\\"name\\\":\\\"" + subject + "\\\"}";
        return REST.ask(broker, "POST", "/subjects/" + subject + "/versions", "{\"schema\":\"" + schema + "\"}", 200)
                .get("id")
                .asInt();
    }

    /** Restarts the node without the logs of these topics. */
    private void lose(String... topics) throws Exception {
        broker.close();
        for (String topic : topics) {
            FolderRemoval.remove(folder.resolve("node/topics/" + topic));
        }
        start("node", false);
    }

    private void start(String name, boolean restore) {
        broker = new BackupStore(folder)
                .start(
                        name,
                        "sluice.tier.restore=" + restore,
                        "sluice.mqtt.listen=127.0.0.1:0",
                        "group.share.min.heartbeat.interval.ms=200",
                        "group.share.heartbeat.interval.ms=200");
    }
}
