/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.log.LogConfig;
import java.util.Map;

/**
 * A topic that the broker creates for itself, on first use.
 *
 * @param firstLevel the metadata level from which the cluster uses it
 * @param settingsPrefix of its broker settings: {@code num.partitions}, {@code replication.factor}, {@code segment.bytes} and, if it exists, {@code min.isr}
 * @param configs the topic settings that are always the same
 * @param partitions 0 if the broker setting decides
 */
public record InternalTopic(
        String topic, short firstLevel, String settingsPrefix, Map<String, String> configs, int partitions) {
    /** The value of {@code max.message.bytes} for a topic whose writers must not depend on the broker's setting. */
    public static final String DEFAULT_MAX_MESSAGE_BYTES = String.valueOf(LogConfig.DEFAULTS.maxMessageBytes());

    public static final InternalTopic CONSUMER_OFFSETS = new InternalTopic(
            "__consumer_offsets",
            MetadataLevels.FIRST.min(),
            "offsets.topic.",
            Map.of("cleanup.policy", "compact", "compression.type", "producer"));

    public static final InternalTopic TRANSACTION_STATE = new InternalTopic(
            "__transaction_state",
            MetadataLevels.TRANSACTIONS,
            "transaction.state.log.",
            Map.of(
                    "cleanup.policy", "compact",
                    "compression.type", "uncompressed",
                    "max.message.bytes", DEFAULT_MAX_MESSAGE_BYTES));

    /** A topic whose number of partitions is a broker setting. */
    public InternalTopic(String topic, short firstLevel, String settingsPrefix, Map<String, String> configs) {
        this(topic, firstLevel, settingsPrefix, configs, 0);
    }

    public boolean isInUse(MetadataImage image) {
        return MetadataLevels.of(image) >= firstLevel;
    }
}
