/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.checker.Verdict;
import io.sluice.system.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Upgrades a cluster under load, as docs/guides/operations.md describes it. */
class UpgradeIT {
    /** A version without transactions and security. */
    private static final String FIRST = "ad03e74";

    private static final Duration WITHIN = Duration.ofMinutes(2);

    @RegisterExtension
    final Clusters clusters = new Clusters();

    @Test
    @Tag("slow")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void recordsGroupsAndTransactionsContinueBetweenTwoVersions() throws Exception {
        // Given
        TestCluster cluster = start(EarlierVersion.PREVIOUS, builder -> builder.set("offsets.topic.num.partitions", 6)
                .set("transaction.state.log.num.partitions", 6));
        try (var workload = Workload.start(new Workload.Options(cluster.bootstrap(), "orders", 3, 3, 2, 1))) {
            workload.awaitCommits(WITHIN);
            workload.startTransactions();

            // When
            upgrade(cluster, workload, () -> {
                workload.awaitTransactions(WITHIN);
                assertEveryNodeWritesToEveryLeader(cluster);
            });

            // Then
            assertNothingWentWrong(cluster, workload);
        }
    }

    @Test
    @Tag("soak")
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void clientsSeeNoErrorAndTransactionsComeWithTheNewLevel() throws Exception {
        // Given
        TestCluster cluster = start(FIRST, builder -> {});
        try (var workload = Workload.start(new Workload.Options(cluster.bootstrap(), "orders", 6, 3, 2, 1))) {
            // When
            upgrade(cluster, workload, () -> assertRefusesTransactions(cluster));
            assertThat(cluster.node(1)
                            .post("/v1/writers", "{\"name\":\"early\"}")
                            .path("status")
                            .asInt())
                    .isEqualTo(501);
            assertThatThrownBy(() -> createUser(cluster)).hasCauseInstanceOf(UnsupportedVersionException.class);
            Shell.run(SluiceProcess.launcher().toString(), "cluster", "upgrade", "--bootstrap", cluster.bootstrap());
            // Then
            Awaitility.await("all nodes have the new level")
                    .ignoreExceptions()
                    .untilAsserted(() -> createUser(cluster));
            workload.startTransactions();
            workload.awaitTransactions(WITHIN);
            workload.awaitCommits(WITHIN);
            assertNothingWentWrong(cluster, workload);
        }
    }

    private TestCluster start(String commit, Consumer<TestCluster.Builder> settings) throws IOException {
        Path launcher = EarlierVersion.launcher(commit);
        TestCluster cluster = clusters.make(3, settings);
        cluster.nodes().forEach(node -> node.install(launcher));
        cluster.start();
        return cluster;
    }

    /** @param check runs before the first node is upgraded and after each, when clients make progress */
    private static void upgrade(TestCluster cluster, Workload workload, Runnable check) {
        awaitClients(workload, check);
        for (TestNode node : cluster.nodes()) {
            workload.note("upgrading " + node);
            assertThat(node.stop()).as("exit code of %s", node).isZero();
            node.installThisBuild();
            node.start();
            awaitClients(workload, check);
            System.out.println(node + " is upgraded: longest gap " + workload.takeLongestGap());
        }
    }

    private static void awaitClients(Workload workload, Runnable check) {
        workload.awaitProgress(WITHIN);
        workload.awaitCommits(WITHIN);
        check.run();
    }

    private static void assertNothingWentWrong(TestCluster cluster, Workload workload) throws Exception {
        Verdict verdict = workload.finish();
        System.out.println(verdict);
        assertThat(verdict.clean()).as("%s", verdict).isTrue();
        assertThat(workload.failedSends()).as("failed sends").isZero();
        assertThat(cluster.nodes())
                .extracting(TestNode::starts)
                .as("starts of each node")
                .containsOnly(2);
    }

    /** Forwarded records take the broker link between new nodes, and HTTP to and from an old one. */
    private static void assertEveryNodeWritesToEveryLeader(TestCluster cluster) {
        String topic = "forwarded-" + UUID.randomUUID();
        // By hand, because the controller of the earlier version does not always give each node one of three.
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1), 1, List.of(2), 2, List.of(3)))))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        Awaitility.await("each node leads one partition").atMost(WITHIN).untilAsserted(() -> assertThat(
                        cluster.node(1).get("/v1/topics/" + topic).findValuesAsText("leader"))
                .containsExactlyInAnyOrder("1", "2", "3"));
        String records = IntStream.range(0, 3)
                .mapToObj(partition -> "{%s\"partition\": " + partition + ", \"value\": \"v\"}")
                .collect(Collectors.joining(",", "[", "]"));
        for (TestNode node : cluster.nodes()) {
            String path = "/v1/topics/" + topic + "/records?sequence=0&producer=" + node.id();
            awaitThreeOffsets(node, path, records.replace("%s", ""));
            awaitThreeOffsets(
                    node,
                    "/v1/transactions",
                    "{\"records\": " + records.replace("%s", "\"topic\": \"" + topic + "\", ") + "}");
        }
    }

    private static void awaitThreeOffsets(TestNode node, String path, String body) {
        Awaitility.await(node + " accepts " + path).atMost(WITHIN).untilAsserted(() -> {
            JsonNode answer = node.post(path, body);
            assertThat(answer.findValues("offset")).as("%s", answer).hasSize(3);
        });
    }

    private static void createUser(TestCluster cluster) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()))) {
            var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", credential, "secret")))
                    .all()
                    .get();
        }
    }

    private static void assertRefusesTransactions(TestCluster cluster) {
        Map<String, Object> config = Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", "early");
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            assertThatThrownBy(producer::initTransactions)
                    .isInstanceOf(KafkaException.class)
                    .isNotInstanceOf(TimeoutException.class);
        }
    }
}
