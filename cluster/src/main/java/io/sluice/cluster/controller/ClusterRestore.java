/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Creates a cluster from a backup. The topics are in the cluster's first batch, so they are older than every data directory
 * ({@link ClusterImage#isYounger}). No replica is then taken for new: each partition begins with an unclean election, which
 * takes an epoch above those of the lost cluster. In a tiered restore, it also continues the log where the store's ends.
 */
final class ClusterRestore {
    private ClusterRestore() {}

    /** @param bootstrap the records of a new, empty cluster */
    static Decision<ErrorCode> decide(List<MetadataRecord> bootstrap, List<MetadataRecord> backup, ConfigRules rules) {
        ClusterImage empty = ClusterImage.EMPTY.with(bootstrap, 0);
        Groups groups = new Groups(empty);
        List<MetadataRecord> restored = new ArrayList<>();
        boolean whole = backup.stream().anyMatch(RestoreSource::isSetBy);
        try {
            for (MetadataRecord record : backup) {
                if (record instanceof MetadataRecord.TopicCreated topic) {
                    restored.add(placed(empty, groups, topic, rules, whole));
                } else if (whole || isTakenOver(record)) {
                    restored.add(record);
                }
            }
        } catch (Refusal refusal) {
            return Decision.nothing(refusal.error());
        }
        List<MetadataRecord> records = new ArrayList<>(bootstrap);
        // Groups keep their partitions of __consumer_offsets, and so their objects in the backup.
        records.removeIf(MetadataRecord.KafkaGroupPlacement.class::isInstance);
        if (restored.stream()
                .anyMatch(record -> record instanceof MetadataRecord.UserSet user
                        && !user.credentials().isEmpty())) {
            // A first user that was deleted must not come back.
            records.removeIf(MetadataRecord.UserSet.class::isInstance);
        }
        groups.change().ifPresent(records::add);
        records.addAll(restored);
        records.add(new MetadataRecord.RestoringSet(true));
        return new Decision<>(records, ErrorCode.NONE);
    }

    /** Whoever can write to the store must not be able to plant a user or the cluster secret. Only a whole backup has a key to prevent that. */
    private static boolean isTakenOver(MetadataRecord record) {
        return record instanceof MetadataRecord.TierRecord
                || record instanceof MetadataRecord.ProducerIdsAllocated
                || record instanceof MetadataRecord.KafkaGroupPlacement
                || record instanceof MetadataRecord.AclAdded
                || record instanceof MetadataRecord.ClientQuotaSet
                || (record instanceof MetadataRecord.ConfigSet set && set.type() == Controller.ResourceType.GROUP);
    }

    /** Only the voters are known so far. Other brokers get their share when they register. */
    private static MetadataRecord placed(
            ClusterImage image, Groups groups, MetadataRecord.TopicCreated topic, ConfigRules rules, boolean whole)
            throws Refusal {
        Set<Integer> voters = Placement.brokers(image);
        var saved = new MetadataImage.TopicInfo(
                topic.id(), topic.name(), topic.internal(), topic.partitions(), topic.configs());
        int replicas = rules.internalTopics()
                .named(topic.name())
                .or(() -> InternalTopics.ofEngine(saved))
                .or(() -> Optional.ofNullable(
                                rules.internalTopics().unreserved().get(topic.name()))
                        .filter(one -> one.isOwnedWith(topic.configs())))
                .map(rules::replicationFactor)
                .orElse(
                        DefaultReplicas.appliesTo(saved)
                                ? DefaultReplicas.FULL
                                : topic.partitions().get(0).replicas().size());
        List<MetadataImage.PartitionInfo> partitions = Placement.spread(
                image,
                groups,
                voters,
                Math.floorMod(topic.id().hashCode(), image.placementGroupCount()),
                0,
                topic.partitions().size(),
                Math.min(replicas, voters.size()));
        Map<String, String> configs = topic.internal() && !whole
                ? Map.copyOf(rules.configs(InternalTopic.CONSUMER_OFFSETS))
                : topic.configs();
        return new MetadataRecord.TopicCreated(topic.id(), topic.name(), topic.internal(), partitions, configs);
    }

    /** Whether the elections of a topic must wait, because the restore may still move the ends in the store. */
    static boolean holdsBack(ClusterImage image, UUID topicId) {
        return image.tier().restoring()
                && RestoreSource.of(image).isEmpty()
                && image.tier().generation(topicId) > 0;
    }

    static Decision<ErrorCode> finish(ClusterImage image) {
        if (RestoreSource.of(image).isPresent()) {
            return new Decision<>(
                    List.of(RestoreSource.removal(), new MetadataRecord.RestoringSet(false)), ErrorCode.NONE);
        }
        return image.tier().restoring()
                ? new Decision<>(List.of(new MetadataRecord.RestoringSet(false)), ErrorCode.NONE)
                : Decision.nothing(ErrorCode.NONE);
    }
}
