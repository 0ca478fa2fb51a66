/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.settings.BrokerSettings;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the dead-letter topic of a queue: the one that it names, or else its own. A failed job always has a place, even if the
 * named topic stops taking it.
 */
public record DeadLetterTopics(BrokerSettings settings, MetadataImage image) {
    public static final String NAME = "errors.deadletterqueue.topic.name";
    public static final String ENABLE = "errors.deadletterqueue.group.enable";

    private static final String PREFIX = "errors.deadletterqueue.topic.name.prefix";
    private static final String AUTO_CREATE = "errors.deadletterqueue.auto.create.topics.enable";
    private static final int READABLE_LENGTH_MAX = 150;

    /** The topic need not exist before its first dead letter. */
    public String of(String group) {
        String named = image.groupConfig(group).getOrDefault(NAME, "");
        if (!named.isEmpty() && problem(named).isEmpty()) {
            return named;
        }
        String plain = brokerKey(PREFIX) + group;
        String readable = plain.replaceAll("[^a-zA-Z0-9._-]", "-");
        String unique = readable.substring(0, Math.min(READABLE_LENGTH_MAX, readable.length())) + "-"
                + UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .substring(0, 8);
        return image.topic(unique).isEmpty() && isFree(plain) ? plain : unique;
    }

    /** Why a queue can't name this topic. */
    Optional<String> problem(String name) {
        Optional<String> problem = obstacle(name);
        if (!name.startsWith(brokerKey(PREFIX))) {
            return Optional.of("must begin with " + brokerKey(PREFIX) + " (" + PREFIX + ")");
        } else if (problem.isEmpty() && image.topic(name).isEmpty() && !Boolean.parseBoolean(brokerKey(AUTO_CREATE))) {
            return Optional.of("the topic does not exist, and " + AUTO_CREATE + " is false");
        }
        return problem;
    }

    /** Nobody's right to write the topic was checked, so with ACLs its owner must have opened it to dead letters. */
    private boolean isFree(String name) {
        return obstacle(name).isEmpty()
                && (!settings.security().authorizes()
                        || image.topic(name).stream()
                                .allMatch(topic -> topic.configs().containsKey(ENABLE)));
    }

    private Optional<String> obstacle(String name) {
        TopicInfo topic = image.topic(name).orElse(null);
        if (topic == null) {
            String key = TopicNames.collisionKey(name);
            return TopicNames.violation(name)
                    .or(() -> image.topics().keySet().stream()
                            .filter(other -> other.length() == name.length()
                                    && TopicNames.collisionKey(other).equals(key))
                            .findFirst()
                            .map(other -> "the name collides with that of another topic"));
        } else if (!Boolean.parseBoolean(topic.configs().getOrDefault(ENABLE, "true"))) {
            return Optional.of("the topic has " + ENABLE + "=false");
        }
        return new TopicConfigs(settings).effective(image, topic).compact()
                ? Optional.of("the topic is compacted, which would remove dead letters")
                : Optional.empty();
    }

    private String brokerKey(String key) {
        return new ConfigResolver(settings).brokerKey(image, key).value();
    }
}
