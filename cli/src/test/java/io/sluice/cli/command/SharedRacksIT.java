/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.http.ThreeBrokers;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Nodes 1 and 2 are in rack a, node 3 is in rack b. */
@Isolated("System.out is where commands write")
@Tag("slow")
class SharedRacksIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<SluiceBroker> BROKERS = new ArrayList<>();

    @TempDir
    private static Path data;

    private final String bootstrap = BROKERS.get(0).bootstrap();

    @BeforeAll
    static void start() throws Exception {
        BROKERS.addAll(ThreeBrokers.start(
                data,
                (builder, index) -> builder.config("broker.rack", index < 2 ? "a" : "b")
                        .config("auto.create.topics.enable", "true")
                        .config("num.partitions", "12")
                        .config("default.replication.factor", "2")));
    }

    @AfterAll
    static void stop() {
        ThreeBrokers.stop(BROKERS);
    }

    @Test
    void partitionsThatWerePutIntoOneRackAreCounted() throws Exception {
        // When two of three partitions are put into rack a
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(
                            new NewTopic("by-hand", Map.of(0, List.of(1, 2), 1, List.of(2, 1), 2, List.of(1, 3)))))
                    .all()
                    .get();
        }

        // Then
        Cli cli = new Cli(bootstrap);
        await("the command line counts them")
                .untilAsserted(
                        () -> assertThat(cli.run("", "cluster", "status").out())
                                .contains(
                                        "racks       2 partitions with replicas in the same rack although another rack has none"));
        await("so does its JSON")
                .untilAsserted(() -> assertThat(sharing(JSON.readTree(
                                cli.run("", "cluster", "status", "--json").out())))
                        .isEqualTo(2));
        for (SluiceBroker broker : BROKERS) {
            await("so does REST")
                    .untilAsserted(() -> assertThat(sharing(cluster(broker))).isEqualTo(2));
        }
    }

    @Test
    void aTopicKeepsItsRecordsWhileItsReplicasAreRaisedAndLowered() throws Exception {
        // Given
        Cli cli = new Cli(bootstrap);
        cli.out("topics", "create", "orders", "-p", "3", "-r", "1", "-c", "min.insync.replicas=2");
        awaitReplicas(3, 1);
        Cli.succeeded(cli.run("a\nb\nc\n", "produce", "orders"));

        // When, then
        assertThat(cli.run("", "topics", "configure", "orders", "-r", "4").err())
                .contains("only 3 nodes are running");
        assertThat(cli.out("topics", "configure", "orders", "-r", "3", "-p", "4"))
                .isEqualTo("orders now has 4 partitions\norders now has 3 replicas\n");
        awaitReplicas(4, 3);
        await().untilAsserted(() -> assertThat(cli.run("", "kubernetes", "check", "--nodes=2", "--voters=1")
                        .err())
                .contains("topics have more than 2 replicas", "orders)"));
        assertThat(cli.run("", "topics", "configure", "orders", "-r", "1").err())
                .contains("min.insync.replicas is 2");
        assertThat(patch("/orders", "{'replicas': 1}")).contains("min.insync.replicas is 2");
        assertThat(patch("/orders", "{'replicas': 1, 'configs': {'min.insync.replicas': 1}}"))
                .doesNotContain("detail");
        awaitReplicas(4, 1);
        assertThat(patch("?validate=true", "{'replicas': 2}")).contains("\"partitionsChanged\":4");
        assertThat(patch("", "{'replicas': 2}")).contains("\"partitionsChanged\":4");
        awaitReplicas(4, 2);
        cli.out("topics", "configure", "orders", "-r", "1");
        awaitReplicas(4, 1);
        assertThat(cli.out("topics", "configure", "--all", "-r", "2")).isEqualTo("all topics now have 2 replicas\n");
        awaitReplicas(4, 2);
        assertThat(cli.out("topics", "configure", "orders", "-r", "2")).isEqualTo("orders now has 2 replicas\n");
        await().untilAsserted(() ->
                assertThat(cli.out("topics", "describe", "orders")).contains(", 3 records)"));

        // And when it needs both replicas
        assertThat(cluster(BROKERS.get(0)).path("topicsNeedingAllReplicas").asInt(-1))
                .isZero();
        cli.out("topics", "configure", "orders", "min.insync.replicas=2");
        await().untilAsserted(() -> {
            assertThat(cli.run("", "cluster", "status").out())
                    .contains("1 topic whose min.insync.replicas needs every replica (orders)");
            assertThat(cluster(BROKERS.get(1)).path("topicsNeedingAllReplicas").asInt())
                    .isOne();
        });
        assertThat(patch("", "{'replicas': 1}")).contains("min.insync.replicas is 2");
    }

    private static void awaitReplicas(int partitions, int replicas) {
        for (SluiceBroker broker : BROKERS) {
            await().ignoreExceptions().untilAsserted(() -> {
                try (InputStream answer = orders(broker).toURL().openStream()) {
                    JsonNode topic = JSON.readTree(answer);
                    assertThat(topic.has("partitionsMoving")).isFalse();
                    assertThat(topic.get("partitions"))
                            .hasSize(partitions)
                            .allMatch(one -> one.get("replicas").size() == replicas);
                }
            });
        }
    }

    private static URI orders(SluiceBroker broker) {
        return broker.http().orElseThrow().resolve("/v1/topics/orders");
    }

    private static String patch(String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        BROKERS.get(1).http().orElseThrow().resolve("/v1/topics" + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static JsonNode cluster(SluiceBroker broker) throws IOException {
        URI address = broker.http().orElseThrow().resolve("/v1/cluster");
        try (InputStream answer = address.toURL().openStream()) {
            return JSON.readTree(answer);
        }
    }

    private static int sharing(JsonNode cluster) {
        return cluster.path("partitionsSharingRacks").asInt(-1);
    }

    @Test
    void aTopicThatIsCreatedAutomaticallyHasAReplicaInEachRack() {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "max.block.ms", 90_000),
                new StringSerializer(),
                new StringSerializer())) {
            // When
            List<PartitionInfo> partitions = producer.partitionsFor("automatic");

            // Then
            assertThat(partitions)
                    .hasSize(12)
                    .allSatisfy(partition -> assertThat(partition.replicas())
                            .extracting(Node::rack)
                            .containsExactlyInAnyOrder("a", "b"));
        }
    }
}
