/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TransactionMarker;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.cluster.metadata.TransactionVersion;
import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.Cluster.Member;
import io.sluice.log.ErrorCode;
import io.sluice.node.MarkerWriter;
import io.sluice.node.SluiceNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transactions on three nodes. The tests share the cluster and run in order, because the last two stop a node each. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterTransactionsIT {
    private static final int PARTITIONS = 3;
    private static final int LONG_TIMEOUT_MS = 600_000;

    private static Cluster cluster;
    private static Admin admin;
    private final List<KafkaProducer<String, String>> producers = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        // An open producer would create a topic again that a test has deleted.
        var settings = Map.of("offsets.topic.num.partitions", "1", "auto.create.topics.enable", "false");
        cluster = new Cluster(folder, 3, id -> settings).startWithoutInternalTopics(3);
        admin = cluster.admin();
        createWithALeaderOnEachNode(TransactionCoordinators.TOPIC);
    }

    @AfterEach
    void closeProducers() {
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }

    @AfterAll
    static void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    @Order(1)
    void aRunningProducerSwitchesToTheNewProtocol() throws Exception {
        // Given a producer of the old protocol, whose epoch stays the same
        createWithALeaderOnEachNode("switch");
        setVersion(0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        KafkaProducer<String, String> producer = producer("switching", LONG_TIMEOUT_MS);
        int firstEpoch = describe("switching").producerEpoch();
        AtomicInteger committed = new AtomicInteger();
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> commitUntil(over, producer, committed), task -> new Thread(task).start());
        try {
            await().until(() -> load.isDone() || committed.get() >= 5);
            assertThat(describe("switching").producerEpoch()).isEqualTo(firstEpoch);

            // When
            setVersion(2, FeatureUpdate.UpgradeType.UPGRADE);

            // Then; a client reads the features when it connects, so make it connect again
            cluster.member(1).restartListener();
            await().until(() -> load.isDone() || describe("switching").producerEpoch() > firstEpoch + 5);
        } finally {
            over.set(true);
        }
        load.get();
        assertEachPartitionHas(
                "switch",
                IntStream.range(0, committed.get()).mapToObj(Integer::toString).toList());
        await().untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets("readers")
                        .partitionsToOffsetAndMetadata()
                        .get())
                .containsEntry(new TopicPartition("switch", 0), new OffsetAndMetadata(committed.get())));
    }

    private static void commitUntil(
            AtomicBoolean over, KafkaProducer<String, String> producer, AtomicInteger committed) {
        try (KafkaConsumer<String, String> consumer = consumer()) {
            while (!over.get()) {
                begin(producer, "switch", PARTITIONS, committed.toString());
                producer.sendOffsetsToTransaction(
                        Map.of(new TopicPartition("switch", 0), new OffsetAndMetadata(committed.get() + 1L)),
                        consumer.groupMetadata());
                producer.commitTransaction();
                committed.incrementAndGet();
            }
        }
    }

    @Test
    @Order(2)
    void aMarkerThatIsRepeatedAfterALostAnswerIsWrittenOnce() throws Exception {
        // Given
        create("repeated", Map.of(0, List.of(1, 2, 3)));
        PartitionHandle leader = leaderAt(1, "repeated", 0);
        TransactionMarker marker =
                new TransactionMarker(leader.partition(), leader.leaderEpoch(), 77, (short) 1, true, (short) 2, 1, 1);
        MarkerWriter markers = cluster.member(1).node().markers();
        markers.write(marker, lost -> {});
        await().until(() -> leader.view().highWatermark() == 1);

        // When
        CompletableFuture<ErrorCode> answer = new CompletableFuture<>();
        markers.write(marker, answer::complete);

        // Then
        assertThat(answer.get()).isEqualTo(ErrorCode.NONE);
        assertThat(leader.view().logEndOffset()).isEqualTo(1);
    }

    @Test
    @Order(2)
    void enrolmentsAndMarkersTakeTheBrokerLink() throws Exception {
        // Given
        create("linked", Map.of(0, List.of(2, 3, 1)));
        String id = idAt(1, "linked");
        KafkaProducer<String, String> producer = producer(id, LONG_TIMEOUT_MS);
        double atCoordinator = servedCalls(1);
        double atLeader = servedCalls(2);

        // When
        begin(producer, "linked", 1, "value");
        producer.commitTransaction();

        // Then
        await().until(() -> describe(id).state() == TransactionState.COMPLETE_COMMIT);
        assertThat(servedCalls(1)).isGreaterThan(atCoordinator);
        assertThat(servedCalls(2)).isGreaterThan(atLeader);
    }

    private static double servedCalls(int broker) {
        return cluster.member(broker).metric("sluice.remote.calls.served.responses");
    }

    @Test
    @Order(3)
    void openTransactionsEndAfterTheirCoordinatorAndALeaderFail() throws Exception {
        // Given three open transactions of node 3. One is in a topic that has no other replica
        createWithALeaderOnEachNode("orders");
        create("lost", Map.of(0, List.of(3)));
        String blockedId = idAt(3, "blocked");
        KafkaProducer<String, String> surviving = producer(idAt(3, "surviving"), LONG_TIMEOUT_MS);
        KafkaProducer<String, String> blocked = producer(blockedId, LONG_TIMEOUT_MS);
        begin(surviving, "orders", PARTITIONS, "kept");
        begin(blocked, "lost", 1, "deleted");
        assertThat(cluster.member(3).metric("sluice.partition.stable.lag.max")).isEqualTo(1);
        await().until(() -> cluster.member(3).metric("sluice.partition.transaction.oldest.age.seconds") > 0);
        begin(producer(idAt(3, "silent"), 3_000), "orders", PARTITIONS, "timed out");

        // When
        cluster.member(3).stop();

        // Then the new coordinator knows the partitions of one, and the timeout of the other
        surviving.commitTransaction();
        assertEachPartitionHas("orders", List.of("kept"));

        // And the third waits for its partition until the topic is deleted. A new topic of that name gets no marker
        blocked.commitTransaction();
        assertThat(describe(blockedId).state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        admin.deleteTopics(List.of("lost")).all().get();
        create("lost", Map.of(0, List.of(1)));
        await().until(() -> describe(blockedId).state() == TransactionState.COMPLETE_COMMIT);
        assertThat(leaderAt(1, "lost", 0).view().logEndOffset()).isZero();
    }

    @Test
    @Order(4)
    void aCoordinatorWithoutAMajorityFencesNobody() throws Exception {
        // Given a request with a wrong epoch
        String id = idAt(1, "isolated");
        producer(id, LONG_TIMEOUT_MS);
        TransactionRequest.End stale =
                new TransactionRequest.End(id, describe(id).producerId(), (short) 99, true, true);
        TransactionAccess access = cluster.member(1).node().transactionAccess();
        await().until(() -> access.ask(stale, 10_000).get().error() == ErrorCode.PRODUCER_FENCED);

        // When
        for (Member other : cluster.members()) {
            if (other.id() != 1 && other.node() != null) {
                other.stop();
            }
        }

        // Then it can't know that there is no newer coordinator
        assertThat(access.ask(stale, 500).get().error())
                .isIn(ErrorCode.NOT_COORDINATOR, ErrorCode.COORDINATOR_NOT_AVAILABLE, ErrorCode.REQUEST_TIMED_OUT);
    }

    private static void createWithALeaderOnEachNode(String topic) throws Exception {
        create(topic, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)));
    }

    private static void create(String topic, Map<Integer, List<Integer>> replicas) throws Exception {
        cluster.create(new NewTopic(topic, replicas));
    }

    private static PartitionHandle leaderAt(int broker, String topic, int partition) {
        SluiceNode node = cluster.member(broker).node();
        return node.metadata()
                .topic(topic)
                .map(info -> node.leader(info.id(), partition))
                .orElse(null);
    }

    /** A transactional id that this broker coordinates. */
    private static String idAt(int broker, String prefix) {
        return IntStream.range(0, 10)
                .mapToObj(i -> prefix + i)
                .filter(id -> TransactionCoordinators.partitionOf(id, PARTITIONS) == broker - 1)
                .findFirst()
                .orElseThrow();
    }

    private static void setVersion(int version, FeatureUpdate.UpgradeType type) throws Exception {
        admin.updateFeatures(
                        Map.of(TransactionVersion.FEATURE, new FeatureUpdate((short) version, type)),
                        new UpdateFeaturesOptions())
                .all()
                .get();
        await().until(() -> cluster.members().stream()
                .allMatch(member -> TransactionVersion.of(member.node().metadata()) == version));
    }

    private static TransactionDescription describe(String id) throws Exception {
        return admin.describeTransactions(List.of(id)).description(id).get();
    }

    private KafkaProducer<String, String> producer(String id, int timeoutMs) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "transactional.id",
                        id,
                        "transaction.timeout.ms",
                        timeoutMs),
                new StringSerializer(),
                new StringSerializer());
        producers.add(producer);
        producer.initTransactions();
        return producer;
    }

    private static KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrap(),
                        "group.id",
                        "readers",
                        "enable.auto.commit",
                        false,
                        "fetch.max.wait.ms",
                        50,
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static void begin(KafkaProducer<String, String> producer, String topic, int partitions, String value) {
        producer.beginTransaction();
        for (int partition = 0; partition < partitions; partition++) {
            // If it fails, so does the commit.
            var unused = producer.send(new ProducerRecord<>(topic, partition, null, value));
        }
        producer.flush();
    }

    /** Reads up to the high watermark, which is possible only if no transaction stays open. */
    private static void assertEachPartitionHas(String topic, List<String> expected) throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer()) {
            for (int index = 0; index < PARTITIONS; index++) {
                TopicPartition partition = new TopicPartition(topic, index);
                long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                        .partitionResult(partition)
                        .get()
                        .offset();
                consumer.assign(List.of(partition));
                consumer.seek(partition, 0);
                List<String> values = new ArrayList<>();
                await("the end of " + partition).pollInSameThread().until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                    return consumer.position(partition) >= end;
                });
                assertThat(values).as("%s", partition).isEqualTo(expected);
            }
        }
    }
}
