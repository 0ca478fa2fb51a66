/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data from before tiered storage can be tiered, and what the first version with it has put into its store is still read. */
@Tag("slow")
class TieredDataIT {
    private static final TopicPartition TRANSACTIONS = SampleTransactions.PARTITION;

    @Test
    void theTopicsOfAnEarlierVersionAreReadWholeFromTheStore(@TempDir Path data) throws Exception {
        // Given all codecs, a log start inside a segment, the gaps of a compaction, and an aborted and an open
        // transaction
        StoredVersion.unpack("version-1-level-5", data);

        // When
        try (SluiceBroker broker = start(data);
                Admin admin = admin(broker);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {

            transactions.commit("new", 3); // the offset that the group has
            transactions.readUntil("new");
            Set<String> topics = admin.listTopics().names().get();
            SampleTier.enable(admin, topics);
            SampleTier.awaitEvicted(admin, partitions(admin, topics));
        }

        // Then, also after a restart
        try (SluiceBroker broker = start(data);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            assertThat(StoredContents.of(broker.bootstrap()))
                    .isEqualTo(Files.readAllLines(StoredVersion.resource("version-1-level-5.txt")));
            assertThat(transactions.readUntil("new")).containsExactly("first", "second", "new");
        }
    }

    @Test
    void aStoredTierIsReadAndContinued(@TempDir Path data) throws Exception {
        // Given a committed, an aborted and a committed transaction in the store only, and a local one
        StoredVersion.unpack("version-1-level-10", data);

        try (SluiceBroker broker = start(data);
                Admin admin = admin(broker);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            assertThat(SampleTier.offset(admin, TRANSACTIONS, OffsetSpec.earliestLocal()))
                    .isEqualTo(6);

            // When
            transactions.commit("new", 5);
            SampleTier.enable(admin, List.of(TRANSACTIONS.topic()));
            SampleTier.awaitEvicted(admin, List.of(TRANSACTIONS));

            // Then
            assertThat(transactions.readUntil("new")).containsExactly("first", "second", "local", "new");
            assertThat(SampleTier.offset(admin, TRANSACTIONS, OffsetSpec.forTimestamp(0)))
                    .isZero();
        }
    }

    private static List<TopicPartition> partitions(Admin admin, Set<String> topics) throws Exception {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(info -> new TopicPartition(topic.name(), info.partition())))
                .toList();
    }

    private static Admin admin(SluiceBroker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    private static SluiceBroker start(Path data) throws Exception {
        return SluiceBroker.builder()
                .dataDirectory(data)
                .config("offsets.retention.minutes", Integer.toString(Integer.MAX_VALUE))
                .config("log.cleaner.enable", "false")
                .config("log.retention.check.interval.ms", "200")
                .config("sluice.tier.upload.ms", "1000")
                .start();
    }
}
