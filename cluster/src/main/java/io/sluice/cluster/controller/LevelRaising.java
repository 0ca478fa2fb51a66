/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.security.ClusterSecret;
import io.sluice.cluster.security.Secret;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Raises the level of the cluster's metadata, if every registered broker knows the higher one, whether it runs now or not. */
final class LevelRaising {
    private LevelRaising() {}

    /** @param own of the controller's program */
    static Decision<Outcome> decide(
            ClusterImage image, ControllerRequest.RaiseLevel request, MetadataLevels own, ConfigRules rules) {
        short present = MetadataLevels.of(image);
        short level = request.level();
        if (level == present) {
            return Decision.nothing(Outcome.DONE);
        } else if (level < present) {
            return refused("The metadata is at level " + present
                    + ". The level can't be lowered, because older releases may not be able to read the metadata.");
        } else if (!own.has(level)) {
            return refused("The controller's release supports level " + own.min() + " to " + own.max() + ", not "
                    + level + ".");
        }
        List<Integer> behind = image.brokers().keySet().stream()
                .filter(broker -> !image.levels(broker).has(level))
                .sorted()
                .toList();
        if (!behind.isEmpty()) {
            return refused("The brokers " + behind + " don't support level " + level
                    + ": upgrade them first, or unregister those that no longer exist.");
        }
        Optional<String> taken = newInternalTopics(level, image, rules)
                .flatMap(internal -> image.topic(internal.topic()).stream())
                .filter(topic -> !topic.internal())
                .map(MetadataImage.TopicInfo::name)
                .findFirst();
        if (taken.isPresent()) {
            return refused("Level " + level + " reserves the topic name " + taken.get() + ": delete that topic first.");
        } else if (request.validateOnly()) {
            return Decision.nothing(Outcome.DONE);
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.FeatureLevelSet(MetadataLevels.FEATURE, level));
        records.addAll(recordsFor(level, image, rules));
        return new Decision<>(records, Outcome.DONE);
    }

    /** The records that must be written together with a new metadata level. */
    static List<MetadataRecord> recordsFor(short level, ClusterImage image, ConfigRules rules) {
        List<MetadataRecord> records = new ArrayList<>();
        for (ClusterFeature feature : ClusterFeature.values()) {
            if (level >= feature.firstLevel() && !feature.isAvailable(image)) {
                records.add(new MetadataRecord.FeatureLevelSet(feature.feature(), feature.max()));
            }
        }
        // Clients can create an internal topic before its level, but not write to it.
        // It only needs the right settings, or retention would delete its state.
        newInternalTopics(level, image, rules).forEach(internal -> image.topic(internal.topic())
                .ifPresent(topic -> records.add(new MetadataRecord.ConfigSet(
                        Controller.ResourceType.TOPIC, topic.id().toString(), rules.configs(internal)))));
        if (level >= MetadataLevels.SECURITY && image.security().secret().isEmpty()) {
            records.add(new MetadataRecord.ClusterSecretSet(ClusterSecret.create(Secret::random)));
        }
        return records;
    }

    private static Stream<InternalTopic> newInternalTopics(short level, ClusterImage image, ConfigRules rules) {
        return rules.internalTopics().all().stream()
                .filter(topic -> level >= topic.firstLevel() && !topic.isInUse(image));
    }

    static Decision<Outcome> refused(String message) {
        return Decision.nothing(new Outcome(ErrorCode.INVALID_UPDATE_VERSION, message));
    }
}
