/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.security.engine.EngineResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The internal topics that a node knows: those of groups and transactions, and those of its services.
 *
 * @param all whose names are reserved
 * @param unreserved by name; see {@link InternalTopic#ownedBy}
 */
public record InternalTopics(List<InternalTopic> all, Map<String, InternalTopic> unreserved) {
    public static InternalTopics with(List<InternalTopic> ofServices) {
        return new InternalTopics(
                Stream.concat(
                                Stream.of(InternalTopic.CONSUMER_OFFSETS, InternalTopic.TRANSACTION_STATE),
                                ofServices.stream())
                        .filter(InternalTopic::isReserved)
                        .toList(),
                ofServices.stream()
                        .filter(one -> !one.isReserved())
                        .collect(Collectors.toUnmodifiableMap(InternalTopic::topic, one -> one)));
    }

    /**
     * Whether overviews show the topic as internal. Kafka's flag is not enough, because the schemas and the state of
     * queries lack it. The name decides, so that the console and SQL's SHOW TOPICS can apply the same rule. It has no
     * effect on rights.
     */
    public static boolean isShownAsInternal(String name) {
        return name.startsWith("__") || name.startsWith(EngineResources.QUERY_PREFIX) || name.equals("_schemas");
    }

    public Optional<InternalTopic> named(String name) {
        return all.stream().filter(one -> one.topic().equals(name)).findFirst();
    }

    /** The one of that name, if the cluster uses it, or if an engine owns it. */
    public Optional<InternalTopic> inUse(String name, MetadataImage image) {
        return named(name)
                .filter(one -> one.isInUse(image))
                .or(() -> image.topic(name).flatMap(InternalTopics::ofEngine));
    }

    /** Empty if the topic does not belong to an engine. */
    public static Optional<InternalTopic> ofEngine(MetadataImage.TopicInfo topic) {
        return topic.internal() ? EngineTopics.named(topic.name()) : Optional.empty();
    }

    /** Whether the topic is the node's because of its owner setting. */
    public boolean owns(MetadataImage.TopicInfo topic) {
        InternalTopic internal = unreserved.get(topic.name());
        return internal != null && internal.isOwnedWith(topic.configs());
    }

    /** Whether one of the keys is the topic's owner setting. To change that takes ALTER_CONFIGS on the cluster. */
    public boolean namesOwner(String topic, Set<String> keys) {
        InternalTopic internal = unreserved.get(topic);
        return internal != null && keys.contains(internal.ownerSetting());
    }
}
