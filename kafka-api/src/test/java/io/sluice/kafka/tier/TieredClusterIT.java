/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.LogView;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that share a folder as their store. */
@Tag("slow")
class TieredClusterIT {
    private static final Map<String, String> KEEP_ON_DISK = Map.of("local.retention.bytes", "-2");

    @TempDir
    private static Path folder;

    private static Cluster cluster;

    private TopicUnderTest topic;

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.start(
                folder,
                3,
                id -> Map.of(
                        "sluice.tier.store",
                        folder.resolve("store").toString(),
                        "sluice.tier.cleanup.delay.ms",
                        "100"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void closeProducer() {
        topic.close();
    }

    private void create(String name, List<Integer> replicas, Map<String, String> configs) throws Exception {
        topic = new TopicUnderTest(cluster, folder.resolve("store"), name, replicas, configs);
    }

    private void createWithHistory(String name) throws Exception {
        create(name, List.of(1, 2, 3), Map.of());
        topic.write(100);
        topic.awaitEvicted(1, 2, 3);
        awaitUploaded(1);
    }

    /** @return the tiered end when only the active segment is pending */
    private long awaitUploaded(int node) {
        return await().until(
                        () -> topic.view(node).tier().endOffset(),
                        end -> end >= topic.written() - TopicUnderTest.RECORDS_PER_SEGMENT);
    }

    private void awaitLogStart(long offset) {
        await().untilAsserted(() -> assertThat(List.of(1, 2, 3))
                .map(topic::view)
                .map(LogView::logStartOffset)
                .containsOnly(offset));
    }

    @Test
    void followersOfAnIdlePartitionEvictToo() throws Exception {
        create("idle", List.of(1, 2, 3), Map.of("remote.storage.enable", "false"));
        topic.write(100);

        topic.configure(Map.of("remote.storage.enable", "true"));

        topic.awaitEvicted(1, 2, 3);
        awaitLogStart(0);
        topic.assertReadableFrom(0);
    }

    @Test
    void aNewLeaderContinuesTheUploadsAndAWipedReplicaStartsAtTheirEnd() throws Exception {
        create("failover", List.of(1, 2, 3), KEEP_ON_DISK);
        try (var early = topic.newProducer(Map.of())) {
            // Given: the records of the early producer are far below the tiered end
            topic.write(early, 1, TopicUnderTest.RECORD_BYTES);
            await("the second replica is not empty, so it will copy all")
                    .until(() -> topic.view(2).logEndOffset() == 1);
            topic.write(early, 49, TopicUnderTest.RECORD_BYTES);
            awaitUploaded(1);
            cluster.member(1).stop();
            topic.write(100);
            long tieredEnd = awaitUploaded(2);
            PartitionFolders.remove(folder.resolve("node-1"));

            // When
            cluster.member(1).start();

            // Then
            Readiness.awaitCluster(cluster.nodes());
            assertThat(topic.view(2).localStartOffset()).isZero();
            assertThat(topic.view(1).localStartOffset()).isGreaterThanOrEqualTo(tieredEnd);
            assertThat(lastSequences()).containsExactlyInAnyOrder(49, 99);
            topic.write(early, 50, TopicUnderTest.RECORD_BYTES);
            assertThat(lastSequences()).containsExactly(99, 99);
        }
        awaitUploaded(1);
        topic.assertReadableFrom(0);
    }

    /** Of the producers that the leader knows. */
    private List<Integer> lastSequences() throws Exception {
        try (Admin admin = cluster.admin()) {
            return admin
                    .describeProducers(List.of(topic.partition))
                    .partitionResult(topic.partition)
                    .get()
                    .activeProducers()
                    .stream()
                    .map(ProducerState::lastSequence)
                    .toList();
        }
    }

    @Test
    void anAddedReplicaCopiesNoHistory() throws Exception {
        create("moved", List.of(2), KEEP_ON_DISK);
        topic.write(100);
        long tieredEnd = awaitUploaded(2);

        try (Admin admin = cluster.admin()) {
            admin.alterPartitionReassignments(
                            Map.of(topic.partition, Optional.of(new NewPartitionReassignment(List.of(3)))))
                    .all()
                    .get();
        }

        await().until(() -> cluster.member(3).node().leader(topic.id, 0) != null);
        assertThat(topic.view(3).localStartOffset()).isEqualTo(tieredEnd);
        topic.write(50);
        awaitUploaded(3);
        topic.assertReadableFrom(0);
    }

    @Test
    void theRetentionOfTheWholeLogDeletesObjects() throws Exception {
        createWithHistory("retained");

        topic.configure(Map.of("retention.bytes", Integer.toString(40 * TopicUnderTest.RECORD_BYTES)));

        long start = await().until(() -> topic.view(1).logStartOffset(), offset -> offset > 0);
        assertThat(start).isBetween(40L, 63L);
        awaitLogStart(start);
        await().untilAsserted(() -> assertThat(topic.objects(1)).startsWith(start));
        topic.assertReadableFrom(start);
    }

    @Test
    void deleteRecordsDeletesTheObjectsBelowItsOffset() throws Exception {
        createWithHistory("cut");
        long third = topic.objects(1).get(2);

        try (Admin admin = cluster.admin()) {
            admin.deleteRecords(Map.of(topic.partition, RecordsToDelete.beforeOffset(third + 1)))
                    .all()
                    .get();
        }

        awaitLogStart(third + 1);
        topic.write(1);
        await().untilAsserted(() -> assertThat(topic.objects(1)).startsWith(third));
        topic.assertReadableFrom(third + 1);
    }

    @Test
    void tieringThatIsTurnedOffAndOnAgainBeginsAtTheLocalStart() throws Exception {
        // Given
        createWithHistory("again");
        LogView before = topic.view(1);
        long evicted = before.localStartOffset();
        long uploaded = before.tier().endOffset();
        topic.configure(Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
        // A follower that was slow has restarted at the tiered end, so its local start can be later.
        await().untilAsserted(() -> assertThat(List.of(1, 2, 3))
                .map(topic::view)
                .allMatch(view -> !view.tier().isTiered() && view.logStartOffset() == view.localStartOffset()));
        // The last upload may have been evicted meanwhile.
        long localStart = topic.view(1).logStartOffset();
        assertThat(localStart).isIn(evicted, uploaded);
        topic.assertReadableFrom(localStart);

        // When
        topic.configure(Map.of("remote.storage.enable", "true"));

        // Then
        topic.write(100);
        topic.awaitEvicted(1, 2, 3);
        awaitCleanup();
        assertThat(topic.objects(2)).startsWith(localStart);
        topic.assertReadableFrom(localStart);
    }

    @Test
    void theObjectsOfADeletedTopicAreDeleted() throws Exception {
        createWithHistory("deleted");

        topic.delete();

        awaitCleanup();
    }

    private void awaitCleanup() {
        await().untilAsserted(() -> {
            assertThat(topic.folder(1)).doesNotExist();
            assertThat(cluster.member(1).metric("sluice.tier.cleanups.pending")).isZero();
        });
    }
}
