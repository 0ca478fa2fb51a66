/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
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
    private static final String LOOK_OFTEN = "refresh.topics.interval.seconds=1";

    private ConnectNode eastNode;
    private ConnectNode westNode;
    private MirrorPeer east;
    private MirrorPeer west;
    private GuideCommands guide;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        eastNode = ConnectNode.start(folder.resolve("east"));
        westNode = ConnectNode.start(folder.resolve("west"));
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

        guide.command("mirror create east").with(LOOK_OFTEN).run("");
        guide.command("mirror create west").run("");

        assertThereIsNoLoop();
        assertAPlannedSwitchIsExact();
        assertStatusShowsTheAge();
    }

    @Test
    @Order(2)
    void aMirrorWithTheNameOfADeletedOneBeginsAgain() throws Exception {
        // Given a mirror that was brought up to date, and deleted with its copy
        Command create = mirror("create", "again", "--from", eastNode.bootstrap(), "--topics", "notes.*");
        east.create("notes", 1, Map.of());
        write(east, "notes", 10, System.currentTimeMillis());
        create.run("");
        await().until(() -> west.read("again.notes").size() == 10);
        east.create("notes-later", 2, Map.of());
        assertThat(create.run(""))
                .containsExactly("updated the mirror again, which copies 2 topics from " + eastNode.bootstrap());
        mirror("delete", "again", "--yes").run("");
        west.admin().deleteTopics(List.of("again.notes")).all().get();

        // When
        create.run("");

        // Then
        await().untilAsserted(() -> assertThat(west.read("again.notes")).isEqualTo(east.read("notes")));
        mirror("delete", "again", "--yes").run("");
    }

    @Test
    @Order(3)
    void aRecordThatFitsOnlyCompressedHoldsTheMirrorUpAndIsNotLost() throws Exception {
        // Given
        Command create = mirror("create", "large", "--from", eastNode.bootstrap(), "--topics", "scans");
        east.create("scans", 1, Map.of());
        create.run("");
        try (var producer = east.producer(Map.of("compression.type", "gzip"))) {
            producer.send(new ProducerRecord<>("scans", "x".repeat(2_000_000))).get();
        }
        westNode.awaitTasks("large.records", "FAILED");
        // The task runs for a moment whenever the node restarts it.
        await().untilAsserted(
                        () -> assertThat(mirror("status", "large").tryRun("").lines())
                                .anyMatch(line -> line.matches(".*failed: .*larger than.*")));

        // When
        create.with("producer.override.compression.type=gzip").run("");

        // Then it arrives once, and --verify notices a record that is not the mirror's
        await().untilAsserted(() -> assertThat(west.read("large.scans")).isEqualTo(east.read("scans")));
        write(west, "large.scans", 1, System.currentTimeMillis());
        Command.Result status = mirror("status", "large", "--verify", "--quiet-for", "0", "--json")
                .tryRun("");
        assertThat(status.exitCode()).as("%s", status).isEqualTo(1);
        assertThat(ConnectNode.JSON.readTree(String.join("\n", status.lines())).path("missing"))
                .extracting(JsonNode::asText)
                .containsExactly("scans-0 differs from its copy: the source has 1 record, and the copy has 2 records");
        mirror("delete", "large", "--yes").run("");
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
    void forceFollowsAGroupThatWasRewoundInALostCluster() throws Exception {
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
        assertThat(guide.command("mirror status").tryRun("").errors())
                .hasLineCount(1)
                .startsWith("sluice: the source: cannot reach");
        awaitAgeInSeconds(Double::isNaN);

        guide.command("mirror finish east").run("");

        assertThat(west.unread("east.orders", "billing")).containsAll(unread);
        assertThat(west.unread("east.orders", "audit")).containsAll(rewound);
        await().untilAsserted(
                        () -> assertThat(westNode.get("/v1/connectors").ok().path("connectors"))
                                .isEmpty());
        guide.assertAllWereUsed();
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
        guide.command("mirror create standby").run("");
        await().until(() -> west.read("payments").size() == 500);

        stop("standby.records"); // as after a finish that was interrupted
        guide.command("mirror finish standby").with("--quiet-for", "1").run("");

        assertThat(west.unread("payments", "ledger")).hasSize(167).isEqualTo(east.unread("payments", "ledger"));
    }

    private void assertStatusShowsTheAge() {
        assertThat(guide.command("mirror status").run("")).anyMatch(line -> line.matches("east.orders +1 +none"));
        // A task is unassigned for a moment whenever Connect restarts it.
        await().untilAsserted(() -> assertThat(guide.command("mirror list").run(""))
                .anyMatch(line -> line.matches("east +" + eastNode.bootstrap() + " +prefix +running +-")));
        awaitAgeInSeconds(age -> age == 0);
        stop("east.records");
        write(
                east,
                "orders",
                1,
                System.currentTimeMillis() - Duration.ofHours(5).toMillis());

        Command.Result status = guide.command("mirror status").tryRun("");

        assertThat(status.exitCode()).as("%s", status).isEqualTo(1);
        assertThat(status.lines()).anyMatch(line -> line.matches("east.orders +1 +5 h"));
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
