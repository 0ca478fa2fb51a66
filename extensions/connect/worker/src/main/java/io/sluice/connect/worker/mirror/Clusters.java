/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.mirror.MirrorSourceConfig;
import org.apache.kafka.connect.mirror.ReplicationPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a task asks its source and this cluster. A cluster that does not answer costs a line in the log. */
final class Clusters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Clusters.class);
    private static final int TIMEOUT_MS = 20_000;

    private final String alias;
    private final ReplicationPolicy names;
    private final Admin source;
    private final Admin target;

    Clusters(MirrorSourceConfig config) {
        alias = config.getString("source.cluster.alias");
        names = config.getConfiguredInstance("replication.policy.class", ReplicationPolicy.class);
        source = admin(config, "source.");
        try {
            target = admin(config, "target.");
        } catch (RuntimeException e) {
            source.close(Duration.ZERO);
            throw e;
        }
    }

    /** Of the topics that exist in both clusters, by their names in the source. Empty without an answer. */
    Optional<Map<String, TopicIds>> ids(Collection<TopicPartition> partitions) throws InterruptedException {
        var options = new ListTopicsOptions().listInternal(true).timeoutMs(TIMEOUT_MS);
        var originals = source.listTopics(options).namesToListings();
        var copies = target.listTopics(options).namesToListings();
        Map<String, TopicIds> ids = new HashMap<>();
        try {
            for (TopicPartition partition : partitions) {
                TopicListing original = originals.get().get(partition.topic());
                TopicListing copy = copies.get().get(names.formatRemoteTopic(alias, partition.topic()));
                if (original != null && copy != null) {
                    ids.put(partition.topic(), new TopicIds(original.topicId(), copy.topicId()));
                }
            }
            return Optional.of(ids);
        } catch (ExecutionException e) {
            LOG.warn("The mirror {} cannot list its topics, and will try again: {}", alias, e.getMessage());
            return Optional.empty();
        }
    }

    /** The first offsets in the source, of the partitions that answer. */
    Map<TopicPartition, Long> starts(Set<TopicPartition> partitions) throws InterruptedException {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        partitions.forEach(partition -> specs.put(partition, OffsetSpec.earliest()));
        var result = source.listOffsets(specs, new ListOffsetsOptions().timeoutMs(TIMEOUT_MS));
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                starts.put(partition, result.partitionResult(partition).get().offset());
            } catch (ExecutionException e) {
                LOG.warn("The mirror {} cannot ask where {} begins: {}", alias, partition, e.getMessage());
            }
        }
        return starts;
    }

    @Override
    public void close() {
        source.close(Duration.ZERO);
        target.close(Duration.ZERO);
    }

    private static Admin admin(MirrorSourceConfig config, String side) {
        Map<String, Object> settings = config.originalsWithPrefix(side + "cluster.");
        settings.putAll(config.originalsWithPrefix("admin."));
        settings.putAll(config.originalsWithPrefix(side + "admin."));
        return Admin.create(settings);
    }
}
