/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.transaction;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.metadata.EngineTopics;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;

/**
 * A partition that a client wants to use in a transaction.
 *
 * @param partition null if there is an error
 */
record NamedPartition(TopicPartition partition, ErrorCode error) {
    static NamedPartition resolve(MetadataImage image, String name, int index) {
        TopicInfo topic = image.topic(name).orElse(null);
        if (topic == null || index < 0 || index >= topic.partitions().size()) {
            return new NamedPartition(null, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (topic.internal() && !name.equals(InternalTopic.CONSUMER_OFFSETS.topic()) && !EngineTopics.isOwned(topic)) {
            return new NamedPartition(null, ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
        return new NamedPartition(new TopicPartition(topic.id(), topic.name(), index), ErrorCode.NONE);
    }

    boolean isUsable() {
        return error == ErrorCode.NONE;
    }
}
