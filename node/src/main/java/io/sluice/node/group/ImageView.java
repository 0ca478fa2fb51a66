/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupType;
import io.sluice.cluster.config.GroupConfig;
import io.sluice.cluster.config.GroupConfigs;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.QueueCreation;
import java.util.Collection;
import java.util.Optional;

/** A metadata image as the group coordinators see it. */
record ImageView(MetadataImage image, GroupConfigs configs, Optional<LogStarts> starts) implements ClusterView {
    /** Whether topics or partitions were added or removed. Changes of replicas and settings do not affect assignments. */
    public static boolean topicsDiffer(MetadataImage before, MetadataImage after) {
        return before.topics() != after.topics()
                && (before.topics().size() != after.topics().size()
                        || after.topics().values().stream()
                                .anyMatch(topic -> before.topic(topic.id())
                                        .filter(old -> old.partitions().size()
                                                == topic.partitions().size())
                                        .isEmpty()));
    }

    @Override
    public long offset() {
        return image.offset();
    }

    @Override
    public Collection<String> topicNames() {
        return image.topics().keySet();
    }

    @Override
    public Optional<Topic> topic(String name) {
        return image.topic(name)
                .map(topic ->
                        new Topic(topic.id(), topic.name(), topic.partitions().size()));
    }

    @Override
    public boolean isInternal(String name) {
        return image.topic(name).filter(MetadataImage.TopicInfo::internal).isPresent();
    }

    @Override
    public Timing timing(GroupType type, String groupId) {
        GroupConfig config = configs.of(image, groupId);
        return new Timing(
                config.intValue(type.label() + ".session.timeout.ms"),
                config.intValue(type.label() + ".heartbeat.interval.ms"),
                config.intValue(type.label() + ".assignment.interval.ms"));
    }

    @Override
    public StreamsSettings streams(String groupId) {
        GroupConfig config = configs.of(image, groupId);
        return new StreamsSettings(
                config.intValue("streams.initial.rebalance.delay.ms"), config.intValue(GroupConfigs.STANDBYS));
    }

    @Override
    public boolean hasQueue(String groupId) {
        return QueueCreation.of(image.groupConfig(groupId)).isPresent();
    }

    @Override
    public boolean keepsOffset(PartitionKey partition, long offset) {
        return starts.isPresent()
                && image.topic(partition.topic())
                        .filter(topic -> starts.get().has(topic.id(), partition, offset))
                        .isPresent();
    }
}
