/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.testing.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A query copies {@code orders} to {@code checked}, which a sink, a mirror and a queue read. Each reader in turn is paused
 * while the clock of the node and its engines moves by more than a week. All topics have the default retention.
 */
@Tag("connect")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PausedPipelineIT {
    private Path folder;
    private ConnectNode node;
    private ConnectNode otherNode;
    private MirrorPeer here;
    private MirrorPeer other;
    private final List<String> jobs = new ArrayList<>();
    private int orders;
    private int days;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        moveClock(0);
        Path data = folder.resolve("here");
        var builder = ConnectNode.builder(data, NodeSettings.DEFAULT_RETENTION)
                .set("sluice.connect.worker.offset.flush.interval.ms", 200)
                .within(List.of(
                        "env",
                        "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1",
                        "FAKETIME_TIMESTAMP_FILE=" + folder.resolve("clock"),
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0",
                        "NO_FAKE_STAT=1"));
        node = new ConnectNode(data, builder.launch());
        otherNode = ConnectNode.start(folder.resolve("other"), NodeSettings.DEFAULT_RETENTION);
        node.process().awaitReady();
        here = new MirrorPeer(node.bootstrap(), Map.of());
        other = new MirrorPeer(otherNode.bootstrap(), Map.of());
        for (String topic : List.of("orders", "checked", "unread")) {
            here.create(topic, 1, Map.of());
        }
        sql("CREATE STREAM orders (id INT) WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON');"
                + "CREATE STREAM checked WITH (KAFKA_TOPIC='checked') AS SELECT id FROM orders EMIT CHANGES;");
        node.installTestPlugin().create("archive", TestPlugin.sink("checked", folder.resolve("archive")));
        node.send("PATCH", "/v1/queues/billing", Map.of("configs", Map.of())).ok();
        mirror("create", "--from", node.bootstrap(), "--topics", "checked", "sync.topic.configs.interval.seconds=1");
        order();
        awaitAllReaders();
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(here, other, node, otherNode)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    @Order(1)
    void aPausedQueryMissesNothing() throws Exception {
        sql("PAUSE ALL;");
        order();

        passAWeek("orders");

        sql("RESUME ALL;");
        awaitAllReaders();
    }

    @Test
    @Order(2)
    void aStoppedSinkMissesNothing() throws Exception {
        stop(node, "archive");
        order();
        awaitQueue();
        awaitMirror();
        assertThat(node.send("DELETE", "/v1/groups/connect-archive", null).body())
                .contains("belongs to the sink");
        for (String change : List.of("delete connect-archive --yes", "reset connect-archive --to latest")) {
            var command = ConnectNode.command(("groups " + change).split(" ", -1));
            assertThat(LoadedCli.tryRun(command.with("--bootstrap", node.bootstrap()))
                            .toString())
                    .contains("can't be deleted or reset while the sink archive exists");
        }

        passAWeek("checked");

        resume(node, "archive");
        awaitAllReaders();
    }

    @Test
    @Order(3)
    void aStoppedMirrorMissesNothing() throws Exception {
        stop(otherNode, "east.records");
        order();
        awaitQueue();
        awaitSink();

        passAWeek("checked");

        resume(otherNode, "east.records");
        awaitAllReaders();
    }

    @Test
    @Order(4)
    void aQueueWithoutWorkersMissesNothing() throws Exception {
        order();
        awaitSink();
        awaitMirror();

        passAWeek("checked");

        awaitAllReaders();
    }

    @Test
    @Order(5)
    void aCommitThatTheSourceRefusesIsAFaultOfTheMirror() throws Exception {
        String group =
                "__mirror-east-" + other.admin().describeCluster().clusterId().get();
        String faults = "sluice_connector_faults{connector=\"east.records\"";

        // A group with a member takes no commits from outside.
        try (var member = here.consumer(Map.of("group.id", group))) {
            member.subscribe(List.of("checked"));
            await().pollInSameThread()
                    .until(() -> member.poll(Duration.ofMillis(100)).isEmpty()
                            && !member.assignment().isEmpty());

            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(otherNode.metric(faults)).isOne());
            assertThat(LoadedCli.run(ConnectNode.command("mirror", "list", "--bootstrap", otherNode.bootstrap())))
                    .anyMatch(line -> line.matches("east .* running +The source's retention does not know.*"));
        }
        await().untilAsserted(() ->
                assertThat(otherNode.get("/v1/connectors").ok().toString()).doesNotContain("refuses commits"));
    }

    @Test
    @Order(6)
    void aCopyHasTheDefaultRetentionAndADeletedMirrorNamesItsGroup() throws Exception {
        String group =
                "__mirror-east-" + other.admin().describeCluster().clusterId().get();
        assertThat(other.admin().listTopics().names().get()).contains("east.checked");
        assertThat(otherNode.get("/v1/topics/east.checked").ok().path("configs").has("retention.ms"))
                .as("the copy has a retention of its own")
                .isFalse();

        assertThat(mirror("delete", "--yes"))
                .anyMatch(line -> line.endsWith("sluice groups delete " + group + " --yes"));

        LoadedCli.run(ConnectNode.command("groups", "delete", group, "--yes", "--bootstrap", node.bootstrap()));
    }

    @Test
    @Order(7)
    void aSinkThatAPurgeHasOvertakenStopsUntilItsOffsetIsMoved() throws Exception {
        // Given
        stop(node, "archive");
        order();
        awaitQueue();
        var checked = new TopicPartition("checked", 0);
        long start = here.admin()
                .deleteRecords(Map.of(checked, RecordsToDelete.beforeOffset(-1)))
                .lowWatermarks()
                .get(checked)
                .get()
                .lowWatermark();

        // When
        resume(node, "archive");

        // Then
        assertThat(node.awaitTasks("archive", "FAILED").toString())
                .contains("of checked-0 were deleted before the sink read them", "there to " + start);
        Path offsets = Files.writeString(folder.resolve("offsets.json"), """
                {"offsets": [{"partition": {"kafka_topic": "checked", "kafka_partition": 0},
                              "offset": {"kafka_offset": %d}}]}""".formatted(start));
        LoadedCli.run(ConnectNode.command("connect", "offsets", "archive", "--file", offsets.toString(), "--yes")
                .with("--bootstrap", node.bootstrap()));
        order();
        await().until(() -> archived().contains(orders - 1));
    }

    /** Returns when the retention has deleted a record that is as old as the last order, and that nobody reads. */
    private void passAWeek(String held) throws Exception {
        write("unread", "{}");
        long end = offset("unread", OffsetSpec.latest());
        Path arrivals = node.data().resolve("arrivals");
        byte[] before = Files.readAllBytes(arrivals);
        moveClock(2);
        await().until(() -> !Arrays.equals(Files.readAllBytes(arrivals), before));
        moveClock(8);
        await().until(() -> offset("unread", OffsetSpec.earliest()) == end);
        await().until(() -> node.metric("sluice_retention_held_records") > 0);
        await("the other readers hold nothing").until(() -> ids(here.read(held)).equals(List.of(orders - 1)));
    }

    private void moveClock(int more) throws IOException {
        days += more;
        Path draft = Files.writeString(folder.resolve("clock.new"), "+" + days + "d\n");
        Files.move(draft, folder.resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void order() throws Exception {
        write("orders", "{\"ID\":" + orders++ + "}");
    }

    private void write(String topic, String value) throws Exception {
        try (var producer = here.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    private void awaitAllReaders() {
        awaitSink();
        awaitMirror();
        awaitQueue();
    }

    private void awaitSink() {
        await().untilAsserted(() -> assertThat(archived()).isEqualTo(all()));
    }

    private void awaitMirror() {
        await().untilAsserted(() -> assertThat(ids(other.read("east.checked"))).isEqualTo(all()));
    }

    private void awaitQueue() {
        await().untilAsserted(() -> {
            Map<String, Object> lease = Map.of("topics", List.of("checked"), "wait", 1000);
            for (JsonNode job :
                    node.send("POST", "/v1/queues/billing/lease", lease).ok().get("records")) {
                jobs.add(job.get("value").asText());
                var accept = List.of(List.of(job.get("offset"), job.get("offset")));
                node.send(
                                "POST",
                                "/v1/queues/billing/acks",
                                Map.of("lease", job.get("lease"), "topic", "checked", "partition", 0, "accept", accept))
                        .ok();
            }
            assertThat(jobs.stream().map(PausedPipelineIT::id)).isEqualTo(all());
        });
    }

    private List<Integer> all() {
        return IntStream.range(0, orders).boxed().toList();
    }

    /** The sink of the test may repeat a record after a stop. */
    private List<Integer> archived() throws IOException {
        Path file = folder.resolve("archive");
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(PausedPipelineIT::id)
                        .distinct()
                        .toList()
                : List.of();
    }

    private static List<Integer> ids(List<MirrorPeer.Stored> records) {
        return records.stream().map(record -> id(record.value())).toList();
    }

    private static int id(String value) {
        return Integer.parseInt(value.replaceAll("\\D", ""));
    }

    private long offset(String topic, OffsetSpec which) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return here.admin()
                .listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private void sql(String script) {
        await().until(() -> node.send("POST", "/v1/sql", Map.of("sql", script)), answer -> answer.status() != 503)
                .ok();
    }

    private List<String> mirror(String command, String... words) {
        return LoadedCli.run(
                ConnectNode.command("mirror", command, "east").with(words).with("--bootstrap", otherNode.bootstrap()));
    }

    private static void stop(ConnectNode at, String connector) {
        String path = "/connect/connectors/" + connector;
        await().until(() -> at.send("PUT", path + "/stop", null).status() < 300);
        await().until(() -> at.get(path + "/status").ok().path("tasks").isEmpty());
    }

    private static void resume(ConnectNode at, String connector) {
        await().until(() -> at.send("PUT", "/connect/connectors/" + connector + "/resume", null)
                        .status()
                < 300);
    }
}
