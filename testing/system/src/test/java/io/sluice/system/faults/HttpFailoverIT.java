/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writers and workers that use REST while nodes are killed. They retry as docs/reference/http.md and docs/guides/queues.md say. */
@Tag("slow")
@Timeout(600)
class HttpFailoverIT {
    private static final String JOBS = "jobs";
    private static final int NODES = 3;
    private static final int STEPS_BETWEEN_KILLS = 20;
    private static final List<TopicPartition> PARTITIONS =
            IntStream.range(0, NODES).mapToObj(i -> new TopicPartition(JOBS, i)).toList();

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private final Set<String> received = new HashSet<>();
    private final Set<String> confirmed = new HashSet<>();
    private TestCluster cluster;
    private int serving = 1;
    private String token;
    private int committed;

    @Test
    @Tag("soak")
    void eachTransactionIsCommittedOnceWhileItsNodeIsKilled() throws Exception {
        start(NODES);

        killEachNodeDuring(this::commit);

        List<String> expected =
                IntStream.range(0, committed).mapToObj(Integer::toString).toList();
        for (TopicPartition partition : PARTITIONS) {
            assertThat(readCommitted(partition)).as("%s", partition).isEqualTo(expected);
        }
    }

    @Test
    @Tag("soak")
    void noJobIsLostOrComesAgainAfterItWasAcceptedWhileItsNodeIsKilled() throws Exception {
        start(NODES);

        killEachNodeDuring(() -> {
            commit();
            work();
        });

        workUntil(NODES * committed);
    }

    @Test
    void aNewWorkerIsServedWhileOnePartitionHasNoLeader() throws Exception {
        start(1);
        commit();
        PARTITIONS.forEach(this::readCommitted);

        cluster.node(NODES).kill();

        workUntil(NODES - 1);
    }

    private void start(int replicas) throws Exception {
        cluster = clusters.start(
                NODES,
                builder -> builder.patient()
                        .set("share.coordinator.state.topic.num.partitions", NODES)
                        .set("offsets.topic.num.partitions", NODES)
                        .set("transaction.state.log.num.partitions", NODES)
                        .set("group.share.record.lock.duration.ms", 15_000));
        try (Admin admin = cluster.admin()) {
            // The first queue and the writer create the internal topics.
            createQueue(admin, "first", NODES);
            var committedOnly = new AlterConfigOp(
                    new ConfigEntry("share.isolation.level", "read_committed"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, JOBS), List.of(committedOnly)))
                    .all()
                    .get();
            assertThat(post("/v1/writers", () -> "{\"name\":\"writer\"}").has("token"))
                    .isTrue();
            cluster.awaitTrusted();
            createQueue(admin, JOBS, replicas);
        }
    }

    private static void createQueue(Admin admin, String name, int replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, NODES, (short) replicas)))
                .all()
                .get();
        var earliest =
                IntStream.range(0, NODES).boxed().collect(Collectors.toMap(i -> new TopicPartition(name, i), i -> 0L));
        await().ignoreExceptions()
                .untilAsserted(
                        () -> admin.alterShareGroupOffsets(name, earliest).all().get());
    }

    private void killEachNodeDuring(Runnable step) throws Exception {
        for (TestNode node : cluster.nodes()) {
            cluster.awaitTrusted();
            serving = node.id();
            IntStream.range(0, STEPS_BETWEEN_KILLS).forEach(i -> step.run());
            CompletableFuture<Void> killed = CompletableFuture.runAsync(node::kill);
            while (!killed.isDone()) {
                step.run();
            }
            killed.get();
            step.run();
            node.start();
        }
    }

    /** Writes the next number to every partition. */
    private void commit() {
        List<String> records = PARTITIONS.stream()
                .map(each ->
                        "{\"topic\":\"jobs\",\"partition\":%d,\"value\":\"%d\"}".formatted(each.partition(), committed))
                .toList();
        JsonNode answer = post("/v1/transactions", () -> "{\"token\":\"%s\",\"records\":%s}".formatted(token, records));
        assertThat(answer.has("status")).as("%s", answer).isFalse();
        committed++;
    }

    private void workUntil(int jobs) {
        await().pollInSameThread().until(() -> {
            work();
            return received.size() == jobs;
        });
        assertThat(confirmed).isNotEmpty();
    }

    private void work() {
        for (JsonNode job : post("/v1/queues/jobs/lease", () -> "{\"topics\":[\"jobs\"],\"max\":10,\"wait\":500}")
                .required("records")) {
            String id = job.get("partition") + "/" + job.get("value");
            assertThat(confirmed).doesNotContain(id);
            received.add(id);
            String accept = "{\"lease\":%s,\"topic\":\"jobs\",\"partition\":%s,\"accept\":[[%s,%<s]]}"
                    .formatted(job.get("lease"), job.get("partition"), job.get("offset"));
            if (!post("/v1/queues/jobs/acks", () -> accept).has("status")) {
                confirmed.add(id);
            }
        }
    }

    /** Retries until the answer is final, and turns to the next node if there is none. */
    private JsonNode post(String path, Supplier<String> body) {
        return await(path)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            try {
                                JsonNode answer = cluster.node(serving).post(path, body.get());
                                token = answer.path("token").asText(token);
                                return answer;
                            } catch (IOException dead) {
                                serving = serving % NODES + 1;
                                return null;
                            }
                        },
                        answer -> answer != null && answer.path("status").asInt() < 503);
    }

    private List<String> readCommitted(TopicPartition partition) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "isolation.level", "read_committed");
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.contains(Integer.toString(committed - 1));
            });
        }
        return values;
    }
}
