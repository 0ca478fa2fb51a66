/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a small disk, whose topics would keep everything on it. */
@Tag("slow")
class TieredDiskIT {
    private static final int DISK_BYTES = 16 << 20;
    private static final int RECORD_BYTES = DISK_BYTES / 128;
    private static final String UPLOAD_QUOTA = "remote.log.manager.copy.max.bytes.per.second";
    private static final Map<String, String> KEEP_ALL =
            Map.of("local.retention.bytes", "-2", "internal.segment.bytes", Integer.toString(1 << 30));

    @TempDir
    private static Path folder;

    private static Path store;
    private static Cluster cluster;

    private TopicUnderTest topic;

    @BeforeAll
    static void start() throws IOException {
        store = folder.resolve("store");
        cluster = Cluster.start(
                folder.resolve("data"),
                1,
                id -> Map.of(
                        "sluice.tier.store", store.toString(), "sluice.disk.max.bytes", Integer.toString(DISK_BYTES)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void deleteTopic() throws Exception {
        topic.close();
        topic.delete();
        await().until(() -> metric("tier.local.bytes") == 0 && metric("disk.free") > 0.15 * DISK_BYTES);
    }

    private static double metric(String name) {
        return cluster.member(1).metric("sluice." + name);
    }

    @Test
    void tenTimesTheDiskIsWrittenWithoutARefusal() throws Exception {
        // Given
        topic = new TopicUnderTest(cluster, store, "large", List.of(1), KEEP_ALL);
        double refused = metric("partition.disk.full");

        // When: the producer waits for the uploads, so that the speed of the machine does not matter
        while (topic.written() * RECORD_BYTES < 10L * DISK_BYTES) {
            topic.write(4, RECORD_BYTES);
            await().until(() -> metric("tier.pending.bytes") < 0.5 * DISK_BYTES
                    && metric("log.bytes") + metric("tier.cache.bytes") < 0.85 * DISK_BYTES);
        }

        // Then
        assertThat(metric("partition.disk.full")).isEqualTo(refused);
        assertThat(metric("tier.evicted.bytes")).isGreaterThan(9.0 * DISK_BYTES);
        assertThat(metric("tier.tiered.bytes")).isGreaterThan(9.0 * DISK_BYTES);
        assertThat(topic.objects(1)).as("no tiny segments").hasSizeLessThan(400);
        topic.assertReadableFrom(0);
    }

    @Test
    void withoutTheStoreProducersWaitAndNoRecordIsGivenUp() throws Exception {
        // Given
        topic = new TopicUnderTest(cluster, store, "outage", List.of(1), KEEP_ALL);
        topic.write(32, RECORD_BYTES);
        await().until(() -> topic.view(1).tier().endOffset() > 0);
        Path away = Files.move(store, folder.resolve("unmounted"));
        double refused = metric("partition.disk.full");
        FutureTask<Void> writing = new FutureTask<>(() -> {
            topic.write(2 * DISK_BYTES / RECORD_BYTES, RECORD_BYTES);
            return null;
        });
        new Thread(writing).start();
        await().until(() -> metric("partition.disk.full") > refused && metric("tier.store.failing") == 1);
        assertThat(metric("tier.requests.failed")).isPositive();
        await().until(() -> metric("tier.local.bytes") > 0.5 * DISK_BYTES);

        // When
        Files.move(away, store);

        // Then
        writing.get();
        topic.assertReadableFrom(0);
    }

    @Test
    void metricsTellWhatHoldsTheUploadsBack() throws Exception {
        // Given
        topic = new TopicUnderTest(cluster, store, "held", List.of(1), Map.of());
        limitUploads(AlterConfigOp.OpType.SET);
        try (var producer = topic.newProducer(Map.of("transactional.id", "open"))) {
            producer.initTransactions();
            producer.beginTransaction();
            topic.write(producer, 100, TopicUnderTest.RECORD_BYTES);
            await().until(() -> metric("tier.partitions.blocked") == 1);
            assertThat(metric("tier.pending.age.seconds")).isBetween(0.001, 300.0);
            assertThat(topic.objects(1)).isEmpty();

            // When
            producer.commitTransaction();
        }

        // Then
        await().until(() -> metric("tier.uploads.throttled") == 1);
        limitUploads(AlterConfigOp.OpType.DELETE);
        await().until(() -> metric("tier.pending.bytes") < 20 * TopicUnderTest.RECORD_BYTES);
    }

    private static void limitUploads(AlterConfigOp.OpType change) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(new ConfigEntry(UPLOAD_QUOTA, "1"), change))))
                    .all()
                    .get();
        }
    }
}
