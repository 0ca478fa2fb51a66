/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;

/**
 * Makes the data folder of level 10, whose store is its folder {@code tier}: the topic of {@link SampleTransactions}, with all but its last transaction in the
 * store only. Run by hand, like {@link SampleData}.
 */
public final class SampleTier {
    private SampleTier() {}

    /** Argument: HOST:PORT of a broker without topics, which closes segments at once. */
    public static void main(String[] arguments) throws Exception {
        TopicPartition partition = SampleTransactions.PARTITION;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]));
                SampleTransactions transactions = new SampleTransactions(arguments[0])) {
            transactions.createTopic();
            enable(admin, List.of(partition.topic()));
            transactions.commit("first", 1);
            transactions.abort("aborted", 2);
            transactions.commit("second", 3);
            transactions.readUntil("second");
            awaitEvicted(admin, List.of(partition));
            set(admin, List.of(partition.topic()), Map.of("local.retention.ms", "-2"));
            transactions.commit("local", 4);
        }
    }

    /** Tiers topics, so that they keep their records for ever, but none on the disk. */
    static void enable(Admin admin, Collection<String> topics) throws Exception {
        set(admin, topics, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        set(admin, topics, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
    }

    static void set(Admin admin, Collection<String> topics, Map<String, String> settings) throws Exception {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        Map<ConfigResource, Collection<AlterConfigOp>> all = new HashMap<>();
        topics.forEach(topic -> all.put(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes));
        admin.incrementalAlterConfigs(all).all().get();
    }

    /** Waits until the partitions have no local record. */
    static void awaitEvicted(Admin admin, Collection<TopicPartition> partitions) {
        Awaitility.await("eviction").untilAsserted(() -> {
            for (TopicPartition partition : partitions) {
                assertThat(offset(admin, partition, OffsetSpec.earliestLocal()))
                        .as("local start of %s", partition)
                        .isEqualTo(offset(admin, partition, OffsetSpec.latest()));
            }
        });
    }

    static long offset(Admin admin, TopicPartition partition, OffsetSpec which) throws Exception {
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
