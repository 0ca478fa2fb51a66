/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.security.EngineResources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The internal topics that a node knows: those of groups and transactions, and those of its services. */
public record InternalTopics(List<InternalTopic> all) {
    public static InternalTopics with(List<InternalTopic> ofServices) {
        return new InternalTopics(Stream.concat(
                        Stream.of(InternalTopic.CONSUMER_OFFSETS, InternalTopic.TRANSACTION_STATE), ofServices.stream())
                .toList());
    }

    public Optional<InternalTopic> named(String name) {
        return all.stream().filter(one -> one.topic().equals(name)).findFirst();
    }

    /** The one of that name, if the cluster uses it at its current metadata level, or if an engine owns it. */
    public Optional<InternalTopic> inUse(String name, MetadataImage image) {
        return named(name).filter(one -> one.isInUse(image)).or(() -> image.topic(name)
                .flatMap(InternalTopics::ofEngine));
    }

    /** Empty if the topic does not belong to an engine. */
    public static Optional<InternalTopic> ofEngine(MetadataImage.TopicInfo topic) {
        return topic.internal() ? EngineResources.topicNamed(topic.name()) : Optional.empty();
    }
}
