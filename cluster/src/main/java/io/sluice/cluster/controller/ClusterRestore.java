/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Creates a cluster from a backup. The topics are in the cluster's first batch, so they are older than every data directory
 * ({@link ClusterImage#isYounger}). No replica is then taken for new: each partition begins with an unclean election, which
 * continues its log where the store's ends.
 */
final class ClusterRestore {
    private ClusterRestore() {}

    /** @param bootstrap the records of a new, empty cluster */
    static Decision<ErrorCode> decide(List<MetadataRecord> bootstrap, List<MetadataRecord> backup, ConfigRules rules) {
        ClusterImage empty = ClusterImage.EMPTY.with(bootstrap, 0);
        Groups groups = new Groups(empty);
        List<MetadataRecord> restored = new ArrayList<>();
        try {
            for (MetadataRecord record : backup) {
                if (record instanceof MetadataRecord.TopicCreated topic) {
                    restored.add(placed(empty, groups, topic, rules));
                } else if (isTakenOver(record)) {
                    restored.add(record);
                }
            }
        } catch (Refusal refusal) {
            return Decision.nothing(refusal.error());
        }
        List<MetadataRecord> records = new ArrayList<>(bootstrap);
        // Groups keep their partitions of __consumer_offsets, and so their objects in the backup.
        records.removeIf(MetadataRecord.KafkaGroupPlacement.class::isInstance);
        groups.change().ifPresent(records::add);
        records.addAll(restored);
        records.add(new MetadataRecord.RestoringSet(true));
        return new Decision<>(records, ErrorCode.NONE);
    }

    /** Whoever can write to the store must not be able to plant a user or the cluster secret. */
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
            ClusterImage image, Groups groups, MetadataRecord.TopicCreated topic, ConfigRules rules) throws Refusal {
        Set<Integer> voters = Placement.brokers(image);
        int replicas = topic.internal()
                ? rules.replicationFactor(InternalTopic.CONSUMER_OFFSETS)
                : topic.partitions().get(0).replicas().size();
        List<MetadataImage.PartitionInfo> partitions = Placement.spread(
                image,
                groups,
                voters,
                Math.floorMod(topic.id().hashCode(), image.placementGroupCount()),
                0,
                topic.partitions().size(),
                Math.min(replicas, voters.size()));
        Map<String, String> configs =
                topic.internal() ? Map.copyOf(rules.configs(InternalTopic.CONSUMER_OFFSETS)) : topic.configs();
        return new MetadataRecord.TopicCreated(topic.id(), topic.name(), topic.internal(), partitions, configs);
    }

    /** Whether the elections of a topic must wait, because the restore may still move the ends in the store. */
    static boolean holdsBack(MetadataImage image, UUID topicId) {
        return image.tier().restoring() && image.tier().generation(topicId) > 0;
    }

    static Decision<ErrorCode> finish(MetadataImage image) {
        return image.tier().restoring()
                ? new Decision<>(List.of(new MetadataRecord.RestoringSet(false)), ErrorCode.NONE)
                : Decision.nothing(ErrorCode.NONE);
    }
}
