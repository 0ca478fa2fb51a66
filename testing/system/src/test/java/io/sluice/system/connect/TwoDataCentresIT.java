/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.IdleStreamsMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.DoublePredicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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

/** Follows docs/guides/two-data-centres.md with two nodes, each with its own worker. Each step builds on the last. */
@Tag("connect")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoDataCentresIT {
    private static final String TRANSFORMS = "org.apache.kafka.connect.transforms.";

    private ConnectNode eastNode;
    private ConnectNode westNode;
    private MirrorPeer east;
    private MirrorPeer west;
    private GuideCommands guide;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path data = folder.resolve("east");
        eastNode = new ConnectNode(data, ConnectNode.builder(data, Map.of()).launch());
        westNode = ConnectNode.start(folder.resolve("west"));
        eastNode.process().awaitReady();
        east = new MirrorPeer(eastNode.bootstrap(), Map.of());
        west = new MirrorPeer(westNode.bootstrap(), Map.of());
        guide = new GuideCommands(
                "two-data-centres.md", Map.of("east:9092", eastNode.bootstrap(), "west:9092", westNode.bootstrap()));
    }

    @AfterAll
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(east, west, eastNode, westNode)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    @Order(1)
    void twoClustersMirrorEachOther() throws Exception {
        for (MirrorPeer peer : List.of(east, west)) {
            peer.create("orders", 1, Map.of());
            write(peer, "orders", 500, System.currentTimeMillis());
        }
        east.commit("billing", "orders", 300);
        east.commit("audit", "orders", 500);

        LoadedCli.run(guide.command("mirror create east")
                .with(MirrorPeer.shortWaits())
                .with("refresh.topics.interval.seconds=1", "source.consumer.default.api.timeout.ms=3000"));
        LoadedCli.run(guide.command("mirror create west"));

        assertThereIsNoLoop();
        assertAPlannedSwitchIsExact();
        assertStatusShowsTheAge();
    }

    @Test
    @Order(2)
    void aMirrorWithTheNameOfADeletedOneBeginsAgain() throws Exception {
        // Given a mirror that was brought up to date, and deleted with its copy
        Command create = create("again", "notes.*");
        east.create("notes", 1, Map.of());
        write(east, "notes", 10, System.currentTimeMillis());
        LoadedCli.run(create);
        await().until(() -> west.read("again.notes").size() == 10);
        east.create("notes-later", 2, Map.of());
        assertThat(LoadedCli.run(create))
                .containsExactly("updated the mirror again, which copies 2 topics from " + eastNode.bootstrap());
        LoadedCli.run(mirror("delete", "again", "--yes"));
        west.admin().deleteTopics(List.of("again.notes")).all().get();

        // When
        LoadedCli.run(create);

        // Then
        await().untilAsserted(() -> assertThat(west.read("again.notes")).isEqualTo(east.read("notes")));
        LoadedCli.run(mirror("delete", "again", "--yes"));
    }

    @Test
    @Order(3)
    void aRecordThatFitsOnlyCompressedHoldsTheMirrorUpAndIsNotLost() throws Exception {
        // Given
        Command create = create("large", "scans");
        east.create("scans", 1, Map.of());
        LoadedCli.run(create);
        try (var producer = east.producer(Map.of("compression.type", "gzip"))) {
            producer.send(new ProducerRecord<>("scans", "x".repeat(2_000_000))).get();
        }
        westNode.awaitTasks("large.records", "FAILED");
        // The task runs for a moment whenever the node restarts it.
        await().untilAsserted(() -> assertThat(
                        LoadedCli.tryRun(mirror("status", "large")).lines())
                .anyMatch(line -> line.matches(".*failed: .*larger than.*")));

        // When
        LoadedCli.run(create.with("producer.override.compression.type=gzip"));

        // Then it arrives once, and --verify notices a record that is not the mirror's
        await().untilAsserted(() -> assertThat(west.read("large.scans")).isEqualTo(east.read("scans")));
        write(west, "large.scans", 1, System.currentTimeMillis());
        Command.Result status = LoadedCli.tryRun(mirror("status", "large", "--verify", "--quiet-for", "0", "--json"));
        assertThat(status.exitCode()).as("%s", status).isEqualTo(1);
        assertThat(ConnectNode.JSON.readTree(String.join("\n", status.lines())).path("missing"))
                .extracting(JsonNode::asText)
                .containsExactly("scans-0 differs from its copy: the source has 1 record, and the copy has 2 records");
        LoadedCli.run(mirror("delete", "large", "--yes"));
    }

    @Test
    @Order(4)
    void aDamagedCopyIsNamed() throws Exception {
        var mirror = new DamagedMirror(eastNode.bootstrap(), east, westNode, west);

        mirror.assertEachAccidentIsNamed();

        mirror.abandon();
    }

    @Test
    @Order(5)
    void aTransformedCopyIsNotCalledSafeAndItsGroupSkipsNothing() throws Exception {
        // Given a compacted topic, of whose records only the tombstone in the middle stays as it is
        east.create("cards", 1, Map.of("cleanup.policy", "compact"));
        try (var producer = east.producer(Map.of())) {
            for (String key : List.of("a", "gone", "b")) {
                producer.send(new ProducerRecord<>("cards", key, key.equals("gone") ? null : key))
                        .get();
            }
        }
        east.commit("printer", "cards", 0);

        // When
        LoadedCli.run(create("marked", "cards")
                .with("--migrate", "transforms=t", "transforms.t.type=" + TRANSFORMS + "InsertHeader")
                .with("transforms.t.header=from", "transforms.t.value.literal=east")
                .with("header.converter=org.apache.kafka.connect.storage.SimpleHeaderConverter")
                .with("transforms.t.predicate=p", "transforms.t.negate=true", "predicates=p")
                .with("predicates.p.type=" + TRANSFORMS + "predicates.RecordIsTombstone"));

        // Then
        Command status = mirror("status", "marked", "--quiet-for", "0");
        await().untilAsserted(() -> assertThat(LoadedCli.run(status.with("--trust-settings")))
                .endsWith("ready, but not all records were checked"));
        assertThat(LoadedCli.tryRun(status).lines())
                .contains("not ready:")
                .anyMatch(line -> line.contains("may have altered: cards;"));
        assertThat(LoadedCli.run(mirror("finish", "marked", "--quiet-for", "0", "--trust-settings")))
                .anyMatch(line -> line.startsWith("Not checked for lost records"));
        assertThat(west.unread("cards", "printer")).hasSize(3);
    }

    @Test
    @Order(6)
    void theOffsetsOfStreamsGroupsAreCopiedAndNeverLowered() throws Exception {
        // Given an application that runs in the east, and another that has moved and has read further in the west
        east.create("words", 1, Map.of());
        write(east, "words", 10, System.currentTimeMillis());
        west.create("words", 1, Map.of());
        east.commit("counter", "words", 7);
        east.commit("moved", "words", 2);
        west.commit("moved", "words", 9);
        var moved = new IdleStreamsMember(westNode.bootstrap(), "moved", "words");
        moved.join();
        moved.leave();
        var counter = new IdleStreamsMember(eastNode.bootstrap(), "counter", "words");
        counter.join();

        // When
        LoadedCli.run(create("apps", "words").with("--migrate", "sync.group.offsets.interval.seconds=1"));

        // Then, after two rounds of the mirror
        var words = new TopicPartition("words", 0);
        await().until(() -> west.offsets("counter").containsKey(words));
        west.admin().deleteConsumerGroups(List.of("counter")).all().get();
        await().until(() -> west.offsets("counter").containsKey(words));
        assertThat(west.offsets("moved").get(words).offset()).isEqualTo(9);
        counter.join();
        assertThat(LoadedCli.tryRun(mirror("status", "apps", "--quiet-for", "0"))
                        .lines())
                .anyMatch(line -> line.contains("groups with members in the source: counter"));
        counter.leave();
        // The settings of tasks are stored, so they must not name an internal class.
        assertThat(westNode.get("/connect/connectors/apps.offsets/tasks").ok().toString())
                .contains("counter")
                .doesNotContain("CheckpointAdmin");
        assertThat(LoadedCli.run(mirror("finish", "apps", "--quiet-for", "0")))
                .anyMatch(line -> line.endsWith("sluice groups configure for: counter"));
        assertThat(west.unread("words", "counter")).hasSize(3);
    }

    @Test
    @Order(7)
    void aCopyIsNotDecodedWithTheSchemaThatHasItsIdHere(@TempDir Path folder) throws Exception {
        String schema = "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"%s\",\"type\":\"int\"}]}";
        eastNode.send("POST", "/subjects/typed-value/versions", Map.of("schema", schema.formatted("debit")))
                .ok();
        westNode.send("POST", "/subjects/other-value/versions", Map.of("schema", schema.formatted("credit")))
                .ok();
        east.create("typed", 1, Map.of());
        eastNode.send("POST", "/v1/topics/typed/records?body=values&value=schema", "[{\"debit\":7}]")
                .ok();

        LoadedCli.run(create("typed", "typed"));

        await().until(() -> west.read("typed.typed").size() == 1);
        assertThat(westNode.get("/v1/topics/typed.typed/partitions/0/records?value=schema")
                        .body())
                .contains("another cluster's registry")
                .doesNotContain("credit");
        Command.Result consumed = LoadedCli.tryRun(ConnectNode.command("consume")
                .with("typed.typed", "--value", "schema")
                .with("--bootstrap", westNode.bootstrap()));
        assertThat(consumed.errors()).contains("another cluster's registry");
        assertAQueryAndASinkWaitForTheRemedy(folder);
        LoadedCli.run(mirror("delete", "typed", "--yes"));
    }

    private void assertAQueryAndASinkWaitForTheRemedy(Path folder) throws Exception {
        String refusal = "another cluster's registry";
        sql("""
                SET 'auto.offset.reset' = 'earliest';
                CREATE STREAM typed (credit INT) WITH (kafka_topic = 'typed.typed', value_format = 'AVRO');
                CREATE STREAM plain WITH (kafka_topic = 'plain', value_format = 'JSON') AS SELECT * FROM typed;""");
        LoadedCli.tryRun(ConnectNode.command("connect", "create", "files", "--topics", "typed.typed")
                .with("--to", "file://" + folder, "--format", "avro", "flush.interval.ms=100")
                .with("key.converter=StringConverter", "--bootstrap", westNode.bootstrap()));
        await().until(() -> westNode.get("/connect/connectors/files/status").body(), body -> body.contains(refusal));
        await().until(() -> sql("SHOW QUERIES;"), body -> body.contains(refusal));
        assertThat(west.read("plain")).isEmpty();

        LoadedCli.run(ConnectNode.command("topics", "configure", "typed.typed", "sluice.schemas.origin=local")
                .with("--bootstrap", westNode.bootstrap()));

        sql("RESUME CSAS_PLAIN_1;");

        await().until(() -> west.read("plain").size() == 1);
        await().until(() -> {
            try (var files = Files.walk(folder)) {
                return files.anyMatch(file -> file.toString().endsWith(".jsonl.gz"));
            }
        });
        await().until(() ->
                westNode.send("DELETE", "/connect/connectors/files", null).status() < 300);
    }

    private String sql(String script) {
        return await().until(() -> westNode.send("POST", "/v1/sql", Map.of("sql", script)), one -> one.status() < 503)
                .ok()
                .toString();
    }

    @Test
    @Order(8)
    void forceFollowsAGroupThatWasRewoundInALostCluster() throws Exception {
        assertTheNodeShowsTheAge();
        await().until(() -> west.offsets("billing").containsKey(new TopicPartition("east.orders", 0)));
        await().ignoreExceptions()
                .until(() -> west.unread("east.orders", "audit").size() < 450);
        east.admin()
                .alterConsumerGroupOffsets(
                        "audit", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(50, "rewound")))
                .all()
                .get();
        await().until(() -> west.read("east.checkpoints.internal").stream()
                .anyMatch(checkpoint -> checkpoint.value().endsWith("rewound")));
        List<MirrorPeer.Stored> unread = east.unread("orders", "billing").subList(0, 200);
        List<MirrorPeer.Stored> rewound = east.unread("orders", "audit").subList(0, 450);
        eastNode.close();
        assertThat(LoadedCli.tryRun(guide.command("mirror status")).errors())
                .hasLineCount(1)
                .startsWith("sluice: the source: cannot reach");
        awaitAgeInSeconds(Double::isNaN);

        LoadedCli.run(guide.command("mirror finish east"));

        assertThat(west.unread("east.orders", "billing")).containsAll(unread);
        assertThat(west.unread("east.orders", "audit")).containsAll(rewound);
        await().untilAsserted(
                        () -> assertThat(westNode.get("/v1/connectors").ok().path("connectors"))
                                .isEmpty());
        guide.assertAllWereUsed();
    }

    private Command create(String name, String topics) {
        return mirror("create", name, "--from", eastNode.bootstrap(), "--topics", topics)
                .with(MirrorPeer.shortWaits());
    }

    private Command mirror(String... words) {
        return ConnectNode.command("mirror").with(words).with("--bootstrap", westNode.bootstrap());
    }

    private void assertThereIsNoLoop() throws Exception {
        await().until(() -> west.read("east.orders").size() == 500
                && east.read("west.orders").size() == 500);
        // A mirror that has found this topic has seen west.orders too.
        east.create("payments", 1, Map.of());
        await().until(() -> west.topics().contains("east.payments"));

        assertThat(west.topics())
                .filteredOn(topic -> !topic.endsWith(".internal"))
                .containsExactlyInAnyOrder("orders", "east.orders", "east.payments");
        assertThat(east.topics()).noneMatch(topic -> topic.startsWith("west.east."));
    }

    private void assertAPlannedSwitchIsExact() throws Exception {
        write(east, "payments", 500, System.currentTimeMillis());
        east.commit("ledger", "payments", 333);
        LoadedCli.run(guide.command("mirror create standby").with(MirrorPeer.shortWaits()));
        await().until(() -> west.read("payments").size() == 500);

        stop("standby.records"); // as after a finish that was interrupted
        LoadedCli.run(guide.command("mirror finish standby").with("--quiet-for", "1"));

        assertThat(west.unread("payments", "ledger")).hasSize(167).isEqualTo(east.unread("payments", "ledger"));
    }

    private void assertStatusShowsTheAge() {
        assertThat(LoadedCli.run(guide.command("mirror status")))
                .anyMatch(line -> line.matches("east.orders +1 +none"));
        // A task is unassigned for a moment whenever Connect restarts it.
        await().untilAsserted(() -> assertThat(LoadedCli.run(guide.command("mirror list")))
                .anyMatch(line -> line.matches("east +" + eastNode.bootstrap() + " +prefix +running +-")));
        awaitAgeInSeconds(age -> age == 0);
        stop("east.records");
        write(
                east,
                "orders",
                1,
                System.currentTimeMillis() - Duration.ofHours(5).toMillis());

        Command.Result status = LoadedCli.tryRun(guide.command("mirror status"));

        assertThat(status.exitCode()).as("%s", status).isEqualTo(1);
        assertThat(status.lines()).anyMatch(line -> line.matches("east.orders +1 +5 h"));
    }

    /** The worker measures only every ten seconds, so other steps run meanwhile. */
    private void assertTheNodeShowsTheAge() {
        awaitAgeInSeconds(age -> Duration.ofSeconds((long) age).toHours() == 5);
        assertThat(westNode.get("/v1/connectors").ok().findValues("ageMs"))
                .anyMatch(age -> Duration.ofMillis(age.asLong()).toHours() == 5);
    }

    private void awaitAgeInSeconds(DoublePredicate expected) {
        await().untilAsserted(() -> assertThat(westNode.metric("sluice_mirror_age_seconds{mirror=\"east\""))
                .matches(expected::test));
    }

    private void stop(String connector) {
        String path = "/connect/connectors/" + connector;
        await().until(() -> westNode.send("PUT", path + "/stop", null).status() < 300);
        await().until(() -> westNode.get(path + "/status").ok().path("tasks").isEmpty());
    }

    private static void write(MirrorPeer peer, String topic, int records, long timestamp) {
        try (var producer = peer.producer(Map.of())) {
            for (int i = 0; i < records; i++) {
                var unused = producer.send(new ProducerRecord<>(topic, 0, timestamp, "k", "record " + i));
            }
        }
    }
}
