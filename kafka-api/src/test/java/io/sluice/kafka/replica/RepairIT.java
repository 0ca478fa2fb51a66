/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.repair.GiveUpResult;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.cluster.sharding.ReplicaEvent;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.Damage;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.LogView;
import io.sluice.node.Service;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes whose files are damaged. The cases that need stopped nodes share one restart. */
class RepairIT {
    private static final int RECORDS = 2_500;
    private static final int KEYS = 1_500;
    private static final String OFFSETS = "__consumer_offsets";
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Map<Integer, LocalPartitions> PARTITIONS = new ConcurrentHashMap<>();
    private static final Map<String, UUID> IDS = new HashMap<>();
    private static final Set<String> EVENTS = ConcurrentHashMap.newKeySet();

    @TempDir
    static Path folder;

    private static Cluster cluster;
    private static int coordinator;

    @BeforeAll
    static void writeDamageAndRestart() throws Exception {
        start();
        createTopics();
        write();
        await().until(() -> replica(1, "tiered").view().tier().endOffset() > 2_000);
        await().until(() -> replica(1, "compacted").view().sizeBytes() < RECORDS * 900L);
        IDS.put(TopicNames.METADATA, EntityIds.METADATA_TOPIC_ID);
        MetadataImage.TopicInfo offsets =
                cluster.member(1).node().metadata().topic(OFFSETS).orElseThrow();
        IDS.put(OFFSETS, offsets.id());
        coordinator = offsets.partitions().get(0).replicas().get(0);
        cluster.close();

        files(1, "deleted").deleteSegment(1);
        files(1, "tail").deleteSegment(files(1, "tail").segments().size() - 1);
        PartitionFolders.remove(files(1, "folder").folder());
        files(1, "compacted").deleteSegment(0);
        files(1, "tiered").deleteSegment(1);
        files(1, "old-record").changeRecord(1_500);
        files(1, "old-offset").raiseOffset(1_500);
        files(coordinator, OFFSETS).changeRecord(0);
        files(1, TopicNames.METADATA).changeRecord(0);
        start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "tail", "folder", "tiered"})
    void lostFilesComeBack(String topic) {
        awaitHealthyLeader(topic);

        assertThat(read(topic)).containsExactlyElementsOf(offsets(0, RECORDS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"old-record", "old-offset"})
    void aConsumerThatChecksNothingGetsNoDamageAndCausesItsRepair(String topic) {
        awaitHealthyLeader(topic);

        List<Long> offsets = read(topic);

        assertThat(offsets).containsExactlyElementsOf(offsets(0, RECORDS));
        awaitRepair(1, topic);
    }

    @Test
    void aLostSegmentIsNotTakenForCompaction() {
        awaitRepair(1, "compacted");
        awaitHealthyLeader("compacted");

        assertThat(read("compacted")).containsAll(offsets(RECORDS - KEYS, RECORDS));
    }

    @Test
    void aLeaderWithAChangedByteHandsOverAndLeadsAgain() throws Exception {
        awaitHealthyLeader("changed");
        int epoch = replica(1, "changed").leaderEpoch();
        files(1, "changed").changeRecord(1_500);

        replica(1, "changed").suspect(1_500);

        awaitRepair(1, "changed");
        await().until(() -> replica(1, "changed").leaderEpoch() > epoch);
        awaitHealthyLeader("changed");
        assertThat(read("changed")).containsExactlyElementsOf(offsets(0, RECORDS));
    }

    @Test
    void damageAtDifferentPlacesOfAllReplicasLosesNothing() throws Exception {
        // Only node 1 is told. The others learn of their damage when it asks them, or else from their own readers.
        Files.write(files(1, "everywhere").segments().get(0), new byte[0]);
        files(2, "everywhere").changeRecord(200);
        files(3, "everywhere").changeRecord(400);

        tell(1, "everywhere", new PartitionCommand.Suspect(0));

        awaitRepair(1, "everywhere");
        for (int node : ALL) {
            tell(node, "everywhere", new PartitionCommand.Suspect(0));
            awaitRepair(node, "everywhere");
        }
        awaitHealthyLeader("everywhere");
        assertThat(read("everywhere")).containsExactlyElementsOf(offsets(0, RECORDS));
    }

    @Test
    void aCoordinatorFindsDamageAndKeepsItsOffsets() throws Exception {
        awaitRepair(coordinator, OFFSETS);

        try (Admin admin = cluster.admin()) {
            assertThat(admin.listConsumerGroupOffsets("readers")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsEntry(new TopicPartition("deleted", 0), new OffsetAndMetadata(42));
        }
    }

    @Test
    void aNodeRepairsItsMetadataWhileItStarts() {
        awaitRepair(1, TopicNames.METADATA);

        assertThat(giveUp(1, TopicNames.METADATA, 0, 1).refusal()).contains("metadata");
    }

    @ParameterizedTest
    @ValueSource(strings = {"copied-record", "copied-offset"})
    void aNewReplicaCopiesNoDamage(String topic) throws Exception {
        awaitHealthyLeader(topic);
        if (topic.endsWith("record")) {
            files(1, topic).changeRecord(1_500);
        } else {
            files(1, topic).raiseOffset(RECORDS - 1);
        }

        addThirdReplica(topic);

        awaitRepair(1, topic);
        awaitHealthyLeader(topic);
        assertThat(read(topic)).containsExactlyElementsOf(offsets(0, RECORDS));
    }

    @Test
    void aNewReplicaCopiesVerifiedGaps() throws Exception {
        awaitHealthyLeader("copied-gaps");
        await().until(() -> replica(1, "copied-gaps").view().sizeBytes() < RECORDS * 900L);

        addThirdReplica("copied-gaps");

        assertThat(replica(3, "copied-gaps").view().sizeBytes()).isBetween(KEYS * 1_000L, RECORDS * 900L);
    }

    @Test
    void withoutAGoodCopyReadsFailUntilTheRangeIsGivenUp() throws Exception {
        Damage lost = files(1, "lost").changeRecord(1_500);
        files(2, "lost").changeRecord(1_500);
        tell(1, "lost", new PartitionCommand.Suspect(1_500));
        await().untilAsserted(() -> {
            assertThat(replica(1, "lost").repairStatus().state()).isEqualTo(RepairStatus.State.NO_GOOD_COPY);
            assertThatThrownBy(() -> replica(1, "lost").view().read(1_500, 1, true, LogView.Bound.LOG_END))
                    .isInstanceOf(DamagedRangeException.class);
        });

        GiveUpResult result = giveUp(1, "lost", 0, RECORDS);

        assertThat(result.refusal()).isNull();
        assertThat(result.givenUp()).extracting(Damage::from).containsExactly(lost.from());
        assertThat(giveUp(2, "lost", 0, RECORDS).refusal()).isNull();
        addThirdReplica("lost");
        List<Long> kept = new ArrayList<>(offsets(0, lost.from()));
        kept.addAll(offsets(lost.to(), RECORDS));
        assertThat(read("lost")).containsExactlyElementsOf(kept);
    }

    private static void start() throws IOException {
        Service observer = (node, context) -> {
            PARTITIONS.put(node.id(), context.partitions());
            context.partitions().subscribe(event -> {
                if (event instanceof ReplicaEvent.Repairs(var partition, var repair)) {
                    EVENTS.add(node.id() + " " + partition.topic() + " " + repair.kind());
                }
            });
            return new Service.Instance() {};
        };
        Map<String, String> settings = Map.of(
                "sluice.tier.store", folder.resolve("store").toString(),
                "log.segment.bytes", "1048576",
                "log.cleaner.backoff.ms", "200",
                "offsets.topic.num.partitions", "1");
        cluster = new Cluster(folder, 3, id -> settings)
                .withNodes(
                        options -> options.withServices(Stream.concat(options.services().stream(), Stream.of(observer))
                                .toList()))
                .start();
    }

    private static void createTopics() throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        for (String name : List.of("deleted", "tail", "folder", "changed", "everywhere", "old-record", "old-offset")) {
            topics.add(new NewTopic(name, Map.of(0, ALL)));
        }
        for (String name : List.of("lost", "copied-record", "copied-offset")) {
            topics.add(new NewTopic(name, Map.of(0, List.of(1, 2))));
        }
        topics.add(new NewTopic("compacted", Map.of(0, ALL))
                .configs(Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01")));
        topics.add(new NewTopic("copied-gaps", Map.of(0, List.of(1, 2)))
                .configs(Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01")));
        topics.add(new NewTopic("tiered", Map.of(0, List.of(1)))
                .configs(Map.of("remote.storage.enable", "true", "local.retention.ms", "3600000")));
        try (Admin admin = cluster.admin()) {
            admin.createTopics(topics).all().get();
            for (NewTopic topic : topics) {
                Readiness.awaitTopic(cluster.nodes(), topic.name());
                IDS.put(
                        topic.name(),
                        cluster.member(1)
                                .node()
                                .metadata()
                                .topic(topic.name())
                                .orElseThrow()
                                .id());
            }
            admin.alterConsumerGroupOffsets(
                            "readers", Map.of(new TopicPartition("deleted", 0), new OffsetAndMetadata(42)))
                    .all()
                    .get();
        }
    }

    private static void write() {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                for (String topic : IDS.keySet()) {
                    var unused = producer.send(new ProducerRecord<>(topic, "key-" + i % KEYS, value(i)));
                }
            }
        }
        for (int node : ALL) {
            await().until(() -> replica(node, "everywhere").view().highWatermark() == RECORDS);
        }
    }

    private static String value(long offset) {
        return offset + "x".repeat(1_000);
    }

    /** Returns the offsets of all records, after checking their values. */
    private static List<Long> read(String topic) {
        List<Long> offsets = new ArrayList<>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "check.crcs", false, "fetch.max.wait.ms", 10);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            await().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(each -> {
                    assertThat(each.value()).isEqualTo(value(each.offset()));
                    offsets.add(each.offset());
                });
                return consumer.position(partition) >= RECORDS;
            });
        }
        return offsets;
    }

    private static List<Long> offsets(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    private static void addThirdReplica(String topic) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.alterPartitionReassignments(
                            Map.of(new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(ALL))))
                    .all()
                    .get();
        }
        await().until(() -> replica(3, topic).view().logEndOffset() == RECORDS);
    }

    private static GiveUpResult giveUp(int node, String topic, long from, long to) {
        CompletableFuture<GiveUpResult> result = new CompletableFuture<>();
        tell(node, topic, new PartitionCommand.GiveUp(from, to, result::complete));
        return Patience.resultOf(result);
    }

    private static void awaitRepair(int node, String topic) {
        await().untilAsserted(() -> assertThat(EVENTS).contains(node + " " + topic + " REPAIRED"));
    }

    private static void awaitHealthyLeader(String topic) {
        await().untilAsserted(() -> {
            assertThat(replica(1, topic).repairStatus()).isEqualTo(RepairStatus.HEALTHY);
            assertThat(replica(1, topic).leads()).as("node 1 leads").isTrue();
        });
    }

    private static PartitionHandle replica(int node, String topic) {
        LocalPartitions partitions = PARTITIONS.get(node);
        return await().until(
                        () -> Optional.ofNullable(partitions.leader(IDS.get(topic), 0))
                                .or(() -> Optional.ofNullable(partitions.follower(IDS.get(topic), 0))),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void tell(int node, String topic, PartitionCommand command) {
        PARTITIONS.get(node).tell(IDS.get(topic), 0, command);
    }

    private static ReplicaFiles files(int node, String topic) {
        return new ReplicaFiles(new PartitionFolders(folder.resolve("node-" + node)).folder(topic, IDS.get(topic), 0));
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Patience.WITHIN)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10));
    }
}
