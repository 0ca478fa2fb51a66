/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.security.engine.EngineResources;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** How the topics that {@link EngineResources} names are created. */
public final class EngineTopics {
    private static final int OFFSETS_PARTITIONS = 5;
    private static final Map<String, InternalTopic> BY_NAME = EngineResources.ALL.stream()
            .flatMap(engine -> engine.topics().stream())
            .collect(Collectors.toUnmodifiableMap(name -> name, EngineTopics::define));

    private EngineTopics() {}

    private static InternalTopic define(String name) {
        return new InternalTopic(
                name,
                InternalTopic.CONSUMER_OFFSETS.settingsPrefix(),
                Map.of("cleanup.policy", "compact", "max.message.bytes", InternalTopic.DEFAULT_MAX_MESSAGE_BYTES),
                name.equals(EngineResources.CONNECT_OFFSETS) ? OFFSETS_PARTITIONS : 1);
    }

    /** Empty if no engine uses this name. The topic need not exist. */
    public static Optional<InternalTopic> named(String name) {
        return Optional.ofNullable(name).map(BY_NAME::get);
    }

    /** Whether a topic belongs to an engine. False for a client's topic that has the same name. */
    public static boolean isOwned(TopicInfo topic) {
        return topic.internal() && BY_NAME.containsKey(topic.name());
    }
}
