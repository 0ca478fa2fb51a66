/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.value.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Brings empty or older metadata to the {@link MetadataLevels#BASELINE}. No node is ready before that, so only this class
 * knows what the lower levels lack.
 */
final class BaselineMigration {
    /** The level that has introduced each feature and each reserved topic. */
    private static final Map<String, Integer> SINCE = Map.of(
            "transaction.version", 3,
            "__transaction_state", 3,
            "group.version", 5,
            "share.version", 5,
            "__share_group_state", 5,
            "streams.version", 13,
            "__mqtt_sessions", 14,
            "__mqtt_retained", 14);

    private BaselineMigration() {}

    /** Empty if the metadata has reached the baseline. */
    static List<MetadataRecord> records(ClusterImage image, ConfigRules rules) {
        short level = MetadataLevels.of(image);
        if (level >= MetadataLevels.BASELINE) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.FeatureLevelSet(MetadataLevels.FEATURE, MetadataLevels.BASELINE));
        for (ClusterFeature feature : ClusterFeature.values()) {
            if (lacks(level, feature.feature())) {
                records.add(new MetadataRecord.FeatureLevelSet(feature.feature(), feature.max()));
            }
        }
        // Clients could create an internal topic before its level, but not write to it.
        // It only needs the right settings, or retention would delete its state.
        for (InternalTopic internal : rules.internalTopics().all()) {
            image.topic(internal.topic())
                    .filter(topic -> topic.internal() && lacks(level, topic.name()))
                    .ifPresent(topic -> records.add(new MetadataRecord.ConfigSet(
                            Controller.ResourceType.TOPIC, topic.id().toString(), rules.configs(internal))));
        }
        if (image.security().secret().isEmpty()) {
            records.add(new MetadataRecord.ClusterSecretSet(ClusterSecret.create(Secret::random)));
        }
        return records;
    }

    private static boolean lacks(short level, String name) {
        return level < SINCE.getOrDefault(name, 1);
    }
}
