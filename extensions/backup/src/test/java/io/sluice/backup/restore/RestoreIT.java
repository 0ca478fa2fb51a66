/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.backup.job.BackupService;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.OffsetJumps;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.NodeOptions;
import io.sluice.node.SluiceNode;
import io.sluice.node.assembly.NodeStart;
import io.sluice.queues.share.ShareGroups;
import io.sluice.testing.node.Nodes;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is lost twice, and only its store is left. */
@Tag("slow")
class RestoreIT {
    private static final String TOPIC = "positions";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    @TempDir
    Path folder;

    private Map<String, String> settings(String... more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "sluice.tier.store", folder.resolve("store").toString(),
                "sluice.tier.upload.ms", "100",
                "sluice.tier.backup.interval.ms", "100",
                "log.retention.check.interval.ms", "100"));
        Stream.of(more).map(pair -> pair.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        return settings;
    }

    private Cluster start(String name, int size, String... more) throws IOException {
        return new Cluster(folder.resolve(name), size, id -> settings(more))
                .withNodes(RestoreIT::withBackups)
                .start();
    }

    private static NodeOptions withBackups(NodeOptions options) {
        return options.withServices(List.of(ShareGroups.SERVICE, BackupService.SERVICE));
    }

    private Throwable refusal(String name, String... more) {
        return catchThrowable(() -> Nodes.start(withBackups(Nodes.options(folder.resolve(name), settings(more)))))
                .getCause();
    }

    @Test
    void tieredTopicsAndTheirOffsetsComeBackFromTheStore() throws Exception {
        assertThat(refusal("second", "sluice.tier.restore=true")).hasMessageContaining("it has no backup");

        // Given 100 records in the store, 20 that are not, and a group that has read some of those
        String id;
        try (Cluster first = start("first", 1)) {
            id = first.member(1).node().metadata().clusterId();
            first.create(new NewTopic(TOPIC, 2, (short) 1).configs(Map.of("remote.storage.enable", "true")));
            first.topic("local", 1, 1);
            writeAndUpload(first, 0, 100);
            stopUploads(first, true);
            write(first, 1_000, 1_020);
            commitAndSave(first, id, Map.of("behind", 40L, "ahead", 110L));
        }

        // When three nodes restore it
        try (Cluster second = start("second", 3, "sluice.tier.restore=true")) {
            // Then they have what was uploaded, and can go on
            assertThat(second.member(3).node().metadata().clusterId()).isEqualTo(id);
            assertThat(second.member(3).node().metadata().topic("local")).isEmpty();
            assertThat(committed(second, "behind")).isEqualTo(40);
            assertThat(committed(second, "ahead")).isEqualTo(OffsetJumps.SIZE + 100);
            assertThat(read(second)).isEqualTo(values(0, 100));
            stopUploads(second, false);
            writeAndUpload(second, 100, 150);

            // And a consumer that keeps its own position skips none of the new records
            assertThat(read(second, 120)).isEqualTo(values(100, 150));
        }

        // When one node restores that, is stopped before it has seen a manifest, and starts again without the option
        interruptRestore("third");
        try (Cluster third = start("third", 1)) {
            // Then
            assertThat(committed(third, "ahead")).isEqualTo(OffsetJumps.SIZE + 100);
            write(third, 150, 160);
            assertThat(read(third, OffsetJumps.SIZE + 155)).isEqualTo(values(150, 160));
            commitAndSave(third, id, Map.of("ahead", 155L));
        }

        // And the option does nothing to a node that has data
        try (Cluster third = start("third", 1, "sluice.tier.restore=true")) {
            assertThat(committed(third, "ahead")).isEqualTo(155);
            assertThat(read(third)).isEqualTo(values(0, 160));
        }

        aNewClusterLeavesTheOldOneAlone(id);
    }

    private void aNewClusterLeavesTheOldOneAlone(String id) throws Exception {
        Map<Path, FileTime> before = files(id);
        String newId;
        try (Cluster fresh = start("fresh", 1)) {
            newId = fresh.member(1).node().metadata().clusterId();
            fresh.create(new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("remote.storage.enable", "true")));
            writeAndUpload(fresh, 0, 1);
            await().until(() -> Files.exists(folder.resolve("store/" + newId + "/backup/metadata")));
        }
        try (Cluster sameId = start("same", 1, "sluice.cluster.id=" + id)) {
            sameId.create(new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("remote.storage.enable", "true")));
            ObjectStore store = sameId.member(1).node().tier().orElseThrow().store();
            assertThatThrownBy(() -> store.list("topics/", ""))
                    .hasMessageContaining("the backup of an earlier cluster");
        }
        assertThat(files(id)).isEqualTo(before);
        assertThat(refusal("fourth", "sluice.tier.restore=true"))
                .hasMessageContainingAll("choose one with --restore=ID", id + " (positions)", newId + " (positions)");
        try (Cluster chosen = start("fourth", 1, "sluice.tier.restore=" + newId)) {
            assertThat(read(chosen)).isEqualTo(values(0, 1));
        }
    }

    private void interruptRestore(String name) {
        ObjectStore whole = new FolderStore(folder.resolve("store"));
        Set<Object> refused = ConcurrentHashMap.newKeySet();
        ObjectStore withoutTopics = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    if (arguments != null && arguments[0].toString().contains("/topics/")) {
                        refused.add(arguments[0]);
                        throw new IOException("as the test wants it");
                    }
                    try {
                        return method.invoke(whole, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
        SluiceNode node = NodeStart.open(withBackups(Nodes.options(
                        folder.resolve(name), settings("sluice.tier.store=s3://unused", "sluice.tier.restore=true")))
                .withBuckets(settings -> withoutTopics));
        try {
            SluiceNode.Address address = new SluiceNode.Address("127.0.0.1", 9092);
            node.enter(address, address);
            await("both partitions ask for their manifests").until(() -> refused.size() == 2);
            assertThat(node.isReady()).isFalse();
        } finally {
            Nodes.stop(List.of(node));
        }
    }

    private Map<Path, FileTime> files(String cluster) throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        try (Stream<Path> all = Files.walk(folder.resolve("store").resolve(cluster))) {
            for (Path file : all.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    private static List<String> values(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).toList();
    }

    private static void write(Cluster cluster, int from, int to) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrap()),
                new StringSerializer(),
                new StringSerializer())) {
            List<Future<RecordMetadata>> sent = values(from, to).stream()
                    .map(value -> producer.send(new ProducerRecord<>(TOPIC, 0, "key", value)))
                    .toList();
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
        }
    }

    private static void writeAndUpload(Cluster cluster, int from, int to) throws Exception {
        write(cluster, from, to);
        UUID id = cluster.member(1).node().metadata().topic(TOPIC).orElseThrow().id();
        await("the upload")
                .until(() -> cluster.nodes().stream()
                        .map(node -> node.leader(id, 0))
                        .anyMatch(
                                leader -> leader != null && leader.view().tier().endOffset() % OffsetJumps.SIZE == to));
    }

    private static void stopUploads(Cluster cluster, boolean stop) throws Exception {
        try (Admin admin = cluster.admin()) {
            var change = new AlterConfigOp(
                    new ConfigEntry("remote.log.copy.disable", Boolean.toString(stop)), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(change)))
                    .all()
                    .get();
        }
    }

    /** The metadata of each offset shows when it is in the backup. */
    private void commitAndSave(Cluster cluster, String id, Map<String, Long> offsets) throws Exception {
        try (Admin admin = cluster.admin()) {
            for (Map.Entry<String, Long> one : offsets.entrySet()) {
                String mark = "saved " + one;
                admin.alterConsumerGroupOffsets(
                                one.getKey(), Map.of(PARTITION, new OffsetAndMetadata(one.getValue(), mark)))
                        .all()
                        .get();
                Path saved = folder.resolve(
                        "store/" + id + "/backup/offsets/" + GroupCoordinators.partitionOf(one.getKey(), 2));
                await(mark)
                        .until(() -> Files.exists(saved)
                                && Files.readString(saved, StandardCharsets.ISO_8859_1)
                                        .contains(mark));
            }
        }
    }

    private static long committed(Cluster cluster, String group) throws Exception {
        try (Admin admin = cluster.admin()) {
            return admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(PARTITION)
                    .offset();
        }
    }

    private static List<String> read(Cluster cluster) {
        return read(cluster, 0);
    }

    private static List<String> read(Cluster cluster, long position) {
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(), "fetch.max.wait.ms", 50),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, position);
            long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
            await("all records").until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
                return consumer.position(PARTITION) >= end;
            });
        }
        return values;
    }
}
