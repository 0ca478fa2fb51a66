/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.testing.LogLines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tiered storage on a single node. */
@Tag("slow")
class TieredNodeIT {
    @Test
    void historyMovesToTheDefaultStoreAndIsReadAfterARestart(@TempDir Path data) throws Exception {
        try (Cluster cluster = Cluster.start(data, 1, id -> Map.of())) {
            // Given
            Cluster.Member member = cluster.member(1);
            assertThat(member.node().tier()).isEmpty();
            assertThat(data.resolve("tier")).doesNotExist();
            TopicUnderTest topic = new TopicUnderTest(cluster, data.resolve("tier"), "history", List.of(1), Map.of());
            try (topic) {
                topic.write(100);
            }
            topic.awaitEvicted(1);
            assertThat(topic.objects(1)).startsWith(0L).hasSizeGreaterThan(4);
            member.stop();
            Path leftOver = Files.createFile(
                    Files.createDirectories(data.resolve("tier-cache")).resolve("old.chunk"));

            // When
            member.start();

            // Then
            assertThat(leftOver).doesNotExist();
            try (topic) {
                topic.write(100);
            }
            topic.awaitEvicted(1);
            topic.assertReadableFrom(0);
            assertThat(member.metric("sluice.tier.downloaded.bytes")).isGreaterThan(100 * TopicUnderTest.RECORD_BYTES);
            assertThat(member.metric("sluice.tier.cache.bytes")).isPositive();
        }
    }

    @Test
    void aStoreThatCannotBeUsedIsReportedWithoutATieredTopic(@TempDir Path data, @TempDir Path elsewhere)
            throws Exception {
        Path store = Files.createFile(elsewhere.resolve("a-file")).resolve("store");
        try (LogLines log = new LogLines("io.sluice.node.tier");
                Cluster cluster = new Cluster(data, 1, id -> Map.of("sluice.tier.store", store.toString()))) {

            cluster.startWithoutInternalTopics(1);

            await().until(() -> cluster.member(1).metric("sluice.tier.store.failing") == 1);
            assertThat(log.containing("the store " + store + " can't be used")).hasSize(1);
            assertThat(cluster.member(1).node().health().ready()).isTrue();
        }
    }
}
