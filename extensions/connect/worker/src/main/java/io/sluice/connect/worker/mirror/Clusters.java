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
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.connect.mirror.MirrorSourceConfig;
import org.apache.kafka.connect.mirror.ReplicationPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a task asks its source and this cluster. A cluster that does not answer costs a line in the log. */
final class Clusters implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Clusters.class);
    private static final int TIMEOUT_MS = 20_000;

    private final String alias;

    /** Null unless the source is a Sluice. */
    private final String group;

    private final ReplicationPolicy names;
    private final Admin source;
    private final Admin target;

    Clusters(MirrorSourceConfig config) {
        alias = config.getString("source.cluster.alias");
        group = (String) config.originals().get("sluice.mirror.group");
        names = config.getConfiguredInstance("replication.policy.class", ReplicationPolicy.class);
        source = admin(config, "source.");
        try {
            target = admin(config, "target.");
        } catch (RuntimeException e) {
            source.close(Duration.ZERO);
            throw e;
        }
    }

    SchemaOrigins schemaOrigins() {
        return new SchemaOrigins(source, target);
    }

    String copyOf(String topic) {
        return names.formatRemoteTopic(alias, topic);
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
                TopicListing copy = copies.get().get(copyOf(partition.topic()));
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

    /**
     * The source's default retention keeps the records from these offsets on.
     *
     * @return a warning if the source has refused. A source that does not answer shows in the mirror's age
     */
    Optional<String> commit(Map<TopicPartition, Long> next) throws InterruptedException {
        if (group == null || next.isEmpty()) {
            return Optional.empty();
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        next.forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
        var options = new AlterConsumerGroupOffsetsOptions().timeoutMs(TIMEOUT_MS);
        try {
            source.alterConsumerGroupOffsets(group, offsets, options).all().get();
        } catch (ExecutionException e) {
            LOG.info("The mirror {} cannot commit to the group {} of its source: {}", alias, group, e.getMessage());
            return refusal(group, e.getCause());
        }
        return Optional.empty();
    }

    static Optional<String> refusal(String group, Throwable cause) {
        return cause instanceof RetriableException
                ? Optional.empty()
                : Optional.of("The source's retention does not know how far the mirror has come, because "
                        + (cause instanceof AuthorizationException
                                ? "its user may not commit there; allow it READ on the group " + group
                                        + " and the topics"
                                : "the source refuses commits to the group " + group + ": " + cause.getMessage()));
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
