/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.cluster.MemoryDisk;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a disk without a free block, a broker starts, answers its probes and lets an operator delete data. */
@Tag("slow")
class NoFreeBlockIT {
    private static final List<String> TOPICS = List.of("purged", "shortened", "deleted");

    @TempDir
    private Path copy;

    private MemoryDisk disk;

    @BeforeEach
    void mount() {
        Optional<MemoryDisk> mounted = MemoryDisk.mount();
        Requirement.check("root, to mount a small file system", mounted.isPresent());
        disk = mounted.orElseThrow();
    }

    @AfterEach
    void unmount() {
        if (disk != null) {
            disk.unmount(copy.resolve("data"));
        }
    }

    @Test
    void dataIsDeletedAfterAKillAndAfterACleanStop() throws Exception {
        // Given a broker that is killed while its disk is full
        try (SluiceProcess sluice = SluiceProcess.in(disk.data()).start()) {
            writeToEachTopic(sluice.bootstrap());
            disk.fill();
        }

        // When it starts, then it is healthy and deletes records
        try (SluiceProcess sluice = startOnFullDisk();
                Admin admin = admin(sluice.bootstrap())) {
            takeLastBlocks();
            admin.deleteRecords(Map.of(new TopicPartition("purged", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            awaitNoSegments("purged");
            takeLastBlocks();
            shortenRetention(admin, "shortened");
            awaitNoSegments("shortened");
            takeLastBlocks();
            assertThat(sluice.stop()).as(sluice.output()).isZero();
        }

        // and after a clean stop it deletes a topic, and has space for records again
        try (SluiceProcess sluice = startOnFullDisk();
                Admin admin = admin(sluice.bootstrap())) {
            takeLastBlocks();
            admin.deleteTopics(List.of("deleted")).all().get();
            await().until(() -> Files.notExists(disk.data().resolve("topics/deleted")));
            write(sluice.bootstrap(), List.of("purged"), 10);
            assertThat(sluice.output()).doesNotContain("offline");
        }
    }

    private SluiceProcess startOnFullDisk() throws IOException {
        takeLastBlocks();
        SluiceProcess sluice = SluiceProcess.in(disk.data()).start();
        try {
            Path health = disk.data().resolve("health");
            takeLastBlocks();
            String before = Files.readString(health);
            await().until(() -> !Files.readString(health).equals(before));
            String probe = SluiceProcess.launcher() + "-health";
            await().until(() ->
                    Requirement.succeeds(probe, "--data", disk.data().toString()));
            return sluice;
        } catch (IOException | RuntimeException unhealthy) {
            sluice.close();
            throw new AssertionError(sluice.output(), unhealthy);
        }
    }

    private void takeLastBlocks() throws IOException {
        Path filler = disk.data().resolveSibling("filler");
        try (OutputStream out = Files.newOutputStream(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(new byte[4096]);
            }
        } catch (IOException full) {
            assertThat(Files.getFileStore(filler).getUsableSpace()).isLessThan(64 * 1024);
        }
    }

    private void awaitNoSegments(String topic) {
        await().ignoreExceptions().untilAsserted(() -> {
            try (Stream<Path> files = Files.walk(disk.data().resolve("topics").resolve(topic))) {
                assertThat(files).noneMatch(file -> file.toString().endsWith(".log"));
            }
        });
    }

    private static void shortenRetention(Admin admin, String topic) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all()
                .get();
    }

    private static void writeToEachTopic(String bootstrap) throws Exception {
        try (Admin admin = admin(bootstrap)) {
            admin.createTopics(TOPICS.stream()
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
        write(bootstrap, TOPICS, 900_000);
    }

    private static void write(String bootstrap, List<String> topics, int bytes) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (String topic : topics) {
                producer.send(new ProducerRecord<>(topic, "v".repeat(bytes))).get();
            }
        }
    }

    private static Admin admin(String bootstrap) {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }
}
