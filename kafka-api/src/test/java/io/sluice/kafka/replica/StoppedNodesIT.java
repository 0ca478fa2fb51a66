/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.node.SluiceNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the partitions of nodes that have stopped. Node 1 keeps the metadata, and no replica set is reduced. */
@Tag("slow")
class StoppedNodesIT {
    private Cluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Map<String, String> settings = Map.of("sluice.cluster.voters", "1", "sluice.replica.away.max.ms", "600000");
        cluster = new Cluster(folder, 3, id -> settings).startWithoutInternalTopics(3);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void partitionsWithTheSameReplicasGetDifferentLeaders() throws Exception {
        // Given
        List<Integer> replicas = List.of(3, 1, 2);
        cluster.create(new NewTopic("orders", Map.of(0, replicas, 1, replicas, 2, replicas, 3, replicas)));

        // When
        cluster.member(3).node().handOver().toCompletableFuture().get();
        cluster.member(3).stop();

        // Then
        await().untilAsserted(() -> assertThat(leaders()).isSubsetOf(1, 2));
        assertThat(leaders()).contains(1, 2);
    }

    @Test
    void aPartitionWithoutAMajorityDoesNotHoldUpAnother() throws Exception {
        // Given
        cluster.create(new NewTopic("stranded", Map.of(0, List.of(1, 2, 3))));
        cluster.create(new NewTopic("healthy", Map.of(0, List.of(1))));
        cluster.member(3).stop();
        cluster.member(2).stop();
        SluiceNode node = cluster.member(1).node();
        UUID id = node.metadata().topic("stranded").orElseThrow().id();
        await().until(() -> List.of(1).equals(node.inSync(id, 0)));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "linger.ms", 60_000, "retries", 0);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            // When both are in one request
            Future<RecordMetadata> stranded = producer.send(new ProducerRecord<>("stranded", "a"));
            Future<RecordMetadata> healthy = producer.send(new ProducerRecord<>("healthy", "b"));
            producer.flush();

            // Then
            assertThat(healthy.get().offset()).isZero();
            assertThatThrownBy(stranded::get).hasCauseInstanceOf(NotEnoughReplicasException.class);
            assertThat(node.leader(id, 0).view().logEndOffset()).isZero();
        }
    }

    private List<Integer> leaders() throws Exception {
        return cluster.describe("orders").partitions().stream()
                .map(TopicPartitionInfo::leader)
                .map(leader -> leader == null ? -1 : leader.id())
                .toList();
    }
}
