/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.LogView;
import io.sluice.node.Node;
import io.sluice.testing.node.Readiness;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 3 has a small disk. Node 1 leads a partition that needs node 3, and one that does not. */
@Tag("slow")
class FullFollowerIT {
    private static final Rest REST = new Rest();
    private static final int SPARE = 0;
    private static final int NEEDED = 1;
    private static final String RECORDS = "/v1/topics/t/records";

    private List<SluiceBroker> brokers = List.of();

    @AfterEach
    void stop() {
        ThreeBrokers.stop(brokers);
    }

    @Test
    void itKeepsItsReserveAndTheClusterCanRecover(@TempDir Path data) throws Exception {
        brokers = ThreeBrokers.start(data, (node, i) -> node.config("sluice.disk.max.bytes", i == 2 ? "1000000" : "0"));
        String bootstrap = brokers.get(0).bootstrap();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(
                            new NewTopic("t", Map.of(SPARE, List.of(1, 3, 2), NEEDED, List.of(1, 3, 2))),
                            new NewTopic("ballast", Map.of(0, List.of(1, 3)))))
                    .all()
                    .get();
            admin.alterPartitionReassignments(Map.of(
                            new TopicPartition("t", NEEDED), Optional.of(new NewPartitionReassignment(List.of(1, 3)))))
                    .all()
                    .get();
        }
        await().ignoreExceptions()
                .until(() -> Stream.of(1, 2, 3)
                        .map(id -> node(id).metadata()
                                .topic("t")
                                .orElseThrow()
                                .partitions()
                                .get(NEEDED))
                        .allMatch(partition -> !partition.isOn(2)));
        Readiness.awaitTopic(List.of(node(1), node(2), node(3)), "t");
        Readiness.awaitTopic(List.of(node(1), node(2), node(3)), "ballast");

        aTransactionEndsAfterTheDiskHasFilled(bootstrap);
        onlyARequestThatWroteNothingGets503();
        assertThat(log(3, SPARE).logEndOffset()).as("copied without need").isZero();
        assertThat(REST.get(brokers.get(0), "/v1/nodes").findValuesAsText("diskFull"))
                .containsExactly("false", "false", "true");

        // The election needs the full replica, which then copies the little that it lacks.
        brokers.get(0).close();
        await().ignoreExceptions().until(() -> log(3, SPARE).highWatermark() == 2);

        REST.ask(brokers.get(1), "DELETE", "/v1/topics/ballast", null, 204);
        await().untilAsserted(() -> post(RECORDS, record(SPARE), 200));
    }

    private void aTransactionEndsAfterTheDiskHasFilled(String bootstrap) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "transactional.id", "open");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", NEEDED, "k", "v")).get();
            long ballast = node(3).disk().orElseThrow().free() - 45_000;
            post("/v1/topics/ballast/records", "{\"value\": \"" + "x".repeat((int) ballast) + "\"}", 200);
            await().until(() -> node(1).hasFullDisk(3));
            producer.commitTransaction();
        }
        await().until(() -> log(1, NEEDED).highWatermark() == 2);
    }

    private void onlyARequestThatWroteNothingGets503() throws Exception {
        assertThat(post(RECORDS, record(NEEDED), 503).path("detail").asText()).contains("a replica whose disk is full");
        JsonNode inPart = post(RECORDS, "[" + record(SPARE) + "," + record(NEEDED) + "]", 504);
        assertThat(inPart.at("/results/1/error").asText()).isEqualTo("not-enough-replicas");
        assertThat(postLines(record(NEEDED))).isEqualTo(503);
        assertThat(postLines(record(SPARE) + "\n" + record(NEEDED))).isEqualTo(504);
        assertThat(log(1, NEEDED).logEndOffset()).isEqualTo(2);
    }

    private JsonNode post(String path, String body, int status) throws Exception {
        return REST.ask(brokers.get(1), "POST", path, body, status);
    }

    private int postLines(String lines) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        brokers.get(0).http().orElseThrow().resolve(RECORDS))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/x-ndjson")
                .POST(HttpRequest.BodyPublishers.ofString(lines))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static String record(int partition) {
        return "{\"partition\": " + partition + ", \"value\": \"v\"}";
    }

    private Node node(int id) {
        return brokers.get(id - 1).broker().node();
    }

    private LogView log(int id, int partition) {
        UUID topic = node(id).metadata().topic("t").orElseThrow().id();
        PartitionHandle leader = node(id).leader(topic, partition);
        return (leader != null ? leader : node(id).follower(topic, partition)).view();
    }
}
