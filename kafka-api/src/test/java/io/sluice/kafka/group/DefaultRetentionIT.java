/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.node.retention.Holdup;
import io.sluice.security.access.SinkGroups;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.node.Calendar;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes on which nobody has chosen a retention. Each topic gets three records. */
@Tag("slow")
class DefaultRetentionIT {
    private final Calendar calendar = new Calendar();

    @TempDir
    Path folder;

    private Cluster cluster;
    private Admin admin;

    @BeforeEach
    void start() throws IOException {
        Map<String, String> settings = new HashMap<>(NodeSettings.DEFAULT_RETENTION);
        settings.put("offsets.retention.check.interval.ms", "100");
        cluster = new Cluster(folder, 3, id -> settings)
                .withNodes(options -> options.withClock(calendar))
                .start();
        admin = cluster.admin();
    }

    @AfterEach
    void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void anImportCountsFromItsArrivalAlsoAcrossARestart() throws Exception {
        // Given
        write("recent", Duration.ZERO);
        pass(3);
        write("imported", Duration.ofDays(30));
        pass(1);
        restart();

        // When
        pass(5);

        // Then
        await().until(() -> start("recent") == 3);
        assertThat(start("imported")).isZero();
        write("later", Duration.ZERO);
        pass(3);
        await().until(() -> start("imported") == 3);
    }

    @Test
    void aStoppedSinkWithAGroupOfItsOwnNameKeepsItsRecords() throws Exception {
        write("sink", Duration.ZERO);
        commit("named", "sink");
        cluster.nodes()
                .forEach(node ->
                        node.security().reserve(group -> group.equals("named") ? List.of("archive") : List.of()));

        pass(9);

        await().untilAsserted(() ->
                assertThat(holdups()).containsExactly("the group \"named\" holds back 2 expired records of sink"));
    }

    @Test
    void nothingIsDeletedBeforeTheNodesKnowTheirSinks() throws Exception {
        write("sink", Duration.ZERO);
        commit("named", "sink");
        var asked = new AtomicInteger();
        cluster.nodes()
                .forEach(node -> node.security().reserve(new SinkGroups() {
                    @Override
                    public List<String> sinksOf(String group) {
                        return List.of();
                    }

                    @Override
                    public CompletionStage<?> loaded() {
                        asked.incrementAndGet();
                        return CompletableFuture.failedFuture(new IllegalStateException("not read yet"));
                    }
                }));

        pass(9);

        await().until(() -> asked.get() > 10);
        assertThat(start("sink")).isZero();
        cluster.nodes().forEach(node -> node.security().reserve(SinkGroups.NONE));
        await().until(() -> start("sink") == 3);
    }

    @Test
    void readersKeepWhatTheyNeedAndAreNamed() throws Exception {
        // Given
        for (String topic : List.of("abandoned", "member", "queue", "query", "sink", "mirror", "chosen")) {
            write(topic, Duration.ZERO);
        }
        commit("gone", "abandoned");
        commit("app", "member");
        commit("_sluice_sql_totals", "query");
        commit("connect-archive", "sink");
        commit("connect-archive", "chosen");
        commit("__mirror-east-1", "mirror");
        writeOneInATransaction("finished");
        commit("connect-archive", "finished");
        admin.alterShareGroupOffsets("billing", Map.of(new TopicPartition("queue", 0), 1L))
                .all()
                .get();
        var retention = new AlterConfigOp(new ConfigEntry("retention.ms", "604800000"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "chosen"), List.of(retention)))
                .all()
                .get();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "app", "enable.auto.commit", false);
        try (var member = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("member"));
            await().pollInSameThread()
                    .until(() -> !member.poll(Duration.ofMillis(100)).isEmpty());

            // When
            pass(9);

            // Then
            await().untilAsserted(() -> assertThat(holdups())
                    .containsExactlyInAnyOrder(
                            "the group \"app\" holds back 2 expired records of member",
                            "the queue \"billing\" holds back 2 expired records of queue",
                            "the group \"_sluice_sql_totals\" holds back 2 expired records of query",
                            "the group \"connect-archive\" holds back 2 expired records of sink",
                            "the group \"__mirror-east-1\" holds back 2 expired records of mirror"));
            for (String topic : List.of("member", "queue", "query", "sink", "mirror", "finished")) {
                await(topic).until(() -> start(topic) == 1);
            }
            await().until(() -> start("abandoned") == 3 && start("chosen") == 3);
        }
        await("the end of the last member").until(() -> start("member") == 3);
    }

    @Test
    void aQueueKeepsTheJobsSinceItsCreationUntilItHasATopicOrIsDeleted() throws Exception {
        // Given four older groups with the settings of a queue, which need nothing
        write("before", Duration.ZERO);
        var before = new TopicPartition("before", 0);
        configure("consumers", "creation");
        commit("consumers", "before");
        configure("impatient", "latest");
        for (String queue : List.of("emptied", "deleted")) {
            configure(queue, "creation");
        }
        admin.alterShareGroupOffsets("emptied", Map.of(before, 0L)).all().get();
        admin.deleteShareGroupOffsets("emptied", Set.of("before")).all().get();
        admin.deleteShareGroups(List.of("deleted")).all().get();
        configure("billing", "creation");
        write("jobs", Duration.ofDays(30));
        write("other", Duration.ZERO);

        // When
        pass(9);

        // Then
        String holds = "the queue \"billing\", which no worker has given a topic yet, holds back 3 expired records of ";
        await().untilAsserted(() -> assertThat(holdups()).containsExactlyInAnyOrder(holds + "jobs", holds + "other"));
        await().until(() -> start("before") == 3);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", "billing");
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            List<Long> jobs = new ArrayList<>();
            await().pollInSameThread().until(() -> {
                worker.poll(Duration.ofMillis(100)).forEach(job -> jobs.add(job.offset()));
                return jobs.size() >= 3;
            });
            assertThat(jobs).containsExactly(0L, 1L, 2L);
            await().until(() -> start("other") == 3);
        }
    }

    private void configure(String group, String start) throws Exception {
        var reset = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", start), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(reset)))
                .all()
                .get();
        await().until(() -> cluster.nodes().stream()
                .allMatch(node -> !node.metadata().groupConfig(group).isEmpty()));
    }

    @Test
    void aCommittedOffsetStaysAsLongAsItsRecord() throws Exception {
        // Given
        for (String topic : List.of("kept", "purged")) {
            write(topic, Duration.ZERO);
            commit("weekly", topic);
        }
        admin.deleteRecords(Map.of(new TopicPartition("purged", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        pass(1);

        // When the coordinators start eight days later
        calendar.skipDays(5);
        write("fresh", Duration.ZERO);
        var forEver = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "kept"), List.of(forEver)))
                .all()
                .get();
        calendar.skipDays(2);
        restart();

        // Then
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets("weekly")
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .containsOnlyKeys(new TopicPartition("kept", 0)));
    }

    private void restart() {
        for (Cluster.Member member : cluster.members()) {
            member.stop();
            member.start();
            Readiness.awaitCluster(cluster.nodes());
        }
        admin.close();
        admin = cluster.admin();
    }

    private void pass(int days) throws IOException {
        calendar.passDays(
                days, Stream.of(1, 2, 3).map(id -> folder.resolve("node-" + id)).toArray(Path[]::new));
    }

    private void write(String topic, Duration age) throws Exception {
        cluster.topic(topic, 1, 3);
        long timestamp = calendar.instant().minus(age).toEpochMilli();
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 3; i++) {
                producer.send(new ProducerRecord<>(topic, 0, timestamp, "key", "value"))
                        .get();
            }
        }
    }

    private void writeOneInATransaction(String topic) throws Exception {
        cluster.topic(topic, 1, 3);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "transactional.id", topic);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "value")).get();
            producer.commitTransaction();
        }
    }

    private void commit(String group, String topic) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(1)))
                .all()
                .get();
    }

    private long start(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    /** As {@code sluice cluster status} gets them. */
    private List<String> holdups() throws Exception {
        List<ConfigResource> brokers = Stream.of("1", "2", "3")
                .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id))
                .toList();
        return admin.describeConfigs(brokers).all().get().values().stream()
                .flatMap(facts -> Stream.ofNullable(facts.get(Holdup.KEY)))
                .flatMap(entry -> Holdup.parse(entry.value()))
                .map(Holdup::line)
                .toList();
    }
}
