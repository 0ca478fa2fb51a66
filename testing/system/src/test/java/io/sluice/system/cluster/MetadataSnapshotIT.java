/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.LiveFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Metadata that is in snapshots: nodes that missed records which are deleted by now, and damaged snapshots. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MetadataSnapshotIT {
    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final int BYTES_BETWEEN = 3_000;
    private static final int CHANGES = 60;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private final Set<String> made = new TreeSet<>();
    private TestCluster cluster;

    @BeforeAll
    void start() {
        cluster = CLUSTERS.start(
                3,
                builder -> builder.set("metadata.log.max.record.bytes.between.snapshots", BYTES_BETWEEN)
                        .set("log.retention.check.interval.ms", 1_000));
    }

    @Test
    @Timeout(300)
    @Order(1)
    void aNodeThatWasAwayForLongCatchesUpBySnapshot() throws Exception {
        // Given: node 3 missed records that the others have deleted since
        TestNode away = cluster.node(3);
        create("before", 1);
        away.kill();
        create("missed", 2);
        change("before-0");
        for (int id : List.of(1, 2)) {
            await("node " + id + " has two snapshots")
                    .atMost(WITHIN)
                    .until(() -> snapshots(cluster.node(id)).size() == 2);
        }

        // When
        away.start();

        // Then
        assertThat(Files.readString(away.log()))
                .contains("fetching a snapshot from broker")
                .contains("fetched a metadata snapshot up to offset");
        awaitTopics(away);

        // And: it votes with what it has, and what it has outlasts the others and its own end
        cluster.node(1).kill();
        create("without-1", 2);
        cluster.node(1).start();
        away.kill();
        create("without-3", 1);
        away.start();
        for (TestNode node : cluster.nodes()) {
            awaitTopics(node);
        }
    }

    @Test
    @Timeout(300)
    @Order(2)
    void damagedSnapshotsAreReplacedByTheLogOrByAnothers() throws Exception {
        // Given
        TestNode node = cluster.node(2);
        create("topic", 2);
        change("topic-0");
        await("two snapshots").atMost(WITHIN).until(() -> snapshots(node).size() == 2);

        // When: the newest is damaged
        node.kill();
        List<Path> kept = snapshots(node);
        damage(kept.get(1));
        node.start();

        // Then: the one before and the log are enough
        assertThat(Files.readString(node.log()))
                .contains(kept.get(1).getFileName() + " is damaged")
                .doesNotContain("asking other brokers for one");
        awaitTopics(node);

        // When: all are damaged, and the log has not got everything
        node.kill();
        for (Path snapshot : snapshots(node)) {
            damage(snapshot);
        }
        node.start();

        // Then
        awaitTopics(node);
        assertThat(Files.readString(node.log()))
                .contains("asking other brokers for one")
                .contains("fetched a metadata snapshot up to offset");
    }

    private void create(String prefix, int count) throws Exception {
        try (var admin = cluster.admin()) {
            for (int i = 0; i < count; i++) {
                String name = prefix + "-" + i;
                admin.createTopics(List.of(new NewTopic(name, 1, (short) 3)))
                        .all()
                        .get();
                made.add(name);
            }
        }
    }

    /** A record each. */
    private void change(String topic) throws Exception {
        try (var admin = cluster.admin()) {
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            for (int i = 0; i < CHANGES; i++) {
                var entry = new ConfigEntry("retention.ms", Integer.toString(3_600_000 + i));
                admin.incrementalAlterConfigs(
                                Map.of(resource, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                        .all()
                        .get();
            }
        }
    }

    /** A node answers for the metadata from its own image. */
    private void awaitTopics(TestNode node) {
        await(node + " knows all topics").atMost(WITHIN).untilAsserted(() -> {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.kafka()))) {
                assertThat(admin.listTopics().names().get()).containsExactlyInAnyOrderElementsOf(made);
            }
        });
    }

    private static List<Path> snapshots(TestNode node) {
        return LiveFiles.below(node.data().resolve("topics").resolve("__cluster_metadata")).stream()
                .filter(file -> file.toString().endsWith(".image"))
                .toList();
    }

    private static void damage(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }
}
