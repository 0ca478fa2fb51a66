/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.log.LogConfig;
import java.util.Map;

/**
 * A topic that the broker creates for itself, on first use.
 *
 * @param settingsPrefix of its broker settings: {@code num.partitions}, {@code replication.factor}, {@code segment.bytes} and, if it exists, {@code min.isr}
 * @param configs the topic settings that are always the same
 * @param partitions 0 if the broker setting decides
 * @param ownerSetting see {@link #ownedBy}; null if the name is reserved
 */
public record InternalTopic(
        String topic, String settingsPrefix, Map<String, String> configs, int partitions, String ownerSetting) {

    /** The value of the owner setting while the topic is the node's. */
    public static final String OWNER = "sluice";

    /** The value of {@code max.message.bytes} for a topic whose writers must not depend on the broker's setting. */
    public static final String DEFAULT_MAX_MESSAGE_BYTES = String.valueOf(LogConfig.DEFAULTS.maxMessageBytes());

    public static final InternalTopic CONSUMER_OFFSETS = new InternalTopic(
            "__consumer_offsets",
            "offsets.topic.",
            Map.of("cleanup.policy", "compact", "compression.type", "producer"));

    public static final InternalTopic TRANSACTION_STATE = new InternalTopic(
            "__transaction_state",
            "transaction.state.log.",
            Map.of(
                    "cleanup.policy", "compact",
                    "compression.type", "uncompressed",
                    "max.message.bytes", DEFAULT_MAX_MESSAGE_BYTES));

    /** A topic whose number of partitions is a broker setting. */
    public InternalTopic(String topic, String settingsPrefix, Map<String, String> configs) {
        this(topic, settingsPrefix, configs, 0);
    }

    /** A topic whose name is reserved. */
    public InternalTopic(String topic, String settingsPrefix, Map<String, String> configs, int partitions) {
        this(topic, settingsPrefix, configs, partitions, null);
    }

    /**
     * A copy whose name is not reserved, because other programs use it too. The topic is the node's only while this topic
     * setting is {@value #OWNER}. It never has the flag <i>internal</i>, which would hide it from mirrors.
     */
    public InternalTopic ownedBy(String setting) {
        return new InternalTopic(topic, settingsPrefix, configs, partitions, setting);
    }

    public boolean isReserved() {
        return ownerSetting == null;
    }

    /** Whether the topic exists and is the node's. */
    public boolean isOwned(MetadataImage image) {
        return image.topic(topic).filter(found -> isOwnedWith(found.configs())).isPresent();
    }

    /** The message for the operator while it is not {@linkplain #isInUse in use}. */
    public String taken() {
        return "Sluice needs the name of the topic " + topic + ": copy its records to another topic, and delete it.";
    }

    public boolean isOwnedWith(Map<String, String> topicConfigs) {
        return isReserved() || OWNER.equals(topicConfigs.get(ownerSetting));
    }

    /** False while a client has a topic of this name, which it has created before the name was reserved. */
    public boolean isInUse(MetadataImage image) {
        return image.topic(topic).map(MetadataImage.TopicInfo::internal).orElse(true);
    }
}
