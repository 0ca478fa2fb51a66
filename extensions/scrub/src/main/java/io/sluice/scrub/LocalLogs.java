/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.LocalPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** The replicas of this node, for the scrubber. Their actors plan and record each check, and never run it. */
record LocalLogs(int nodeId, LocalPartitions partitions, Supplier<MetadataImage> metadata, Executor disk)
        implements Logs {
    @Override
    public List<Remainder> all() {
        List<Remainder> all = new ArrayList<>(List.of(whole(EntityIds.METADATA_TOPIC_ID, 0)));
        for (TopicInfo topic : metadata.get().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.expected().contains(nodeId)
                        || partitions.replica(topic.id(), partition.partition()) != null) {
                    all.add(whole(topic.id(), partition.partition()));
                }
            }
        }
        return all;
    }

    private Remainder whole(UUID topicId, int partition) {
        return new Remainder(topicId, partition, 0, endOf(topicId, partition));
    }

    /** A replica that neither leads nor follows does not publish its end, but it does not grow either. */
    private long endOf(UUID topicId, int partition) {
        PartitionHandle leader = partitions.leader(topicId, partition);
        PartitionHandle handle = leader == null ? partitions.follower(topicId, partition) : leader;
        return handle == null ? Long.MAX_VALUE : handle.view().logEndOffset();
    }

    @Override
    public long bytes() {
        LongAdder bytes = new LongAdder();
        partitions.forEachReplica((handle, actor) -> bytes.add(handle.view().sizeBytes()));
        return bytes.sum();
    }

    @Override
    public Check check(Remainder replica) {
        long to = Math.min(replica.to(), endOf(replica.topicId(), replica.partition()));
        return new ReplicaCheck(
                replica.between(replica.from(), to),
                partitions.replica(replica.topicId(), replica.partition()),
                () -> belongsHere(replica),
                disk);
    }

    private boolean belongsHere(Remainder replica) {
        return replica.topicId().equals(EntityIds.METADATA_TOPIC_ID)
                || metadata.get()
                        .topic(replica.topicId())
                        .filter(topic -> topic.partitions()
                                .get(replica.partition())
                                .expected()
                                .contains(nodeId))
                        .isPresent();
    }

    /** Empty if the topic was deleted. */
    Optional<String> topicOf(Remainder replica) {
        return replica.topicId().equals(EntityIds.METADATA_TOPIC_ID)
                ? Optional.of(TopicNames.METADATA)
                : metadata.get().topic(replica.topicId()).map(TopicInfo::name);
    }
}
