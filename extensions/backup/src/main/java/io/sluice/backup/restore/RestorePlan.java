/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.backup.tiered.SavedMetadata;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.log.LogCorruptException;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.ServiceContext;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The metadata with which a restored cluster begins. Making it blocks, and writes nothing.
 *
 * @param saved what the store has
 * @param records for the controller, which places the partitions
 * @param whole empty for a tiered restore
 * @param tieredTopics those that a tiered restore would bring back
 * @param key that has opened the whole backup, or null. Deriving it again would take seconds
 */
record RestorePlan(
        ClusterImage saved,
        List<MetadataRecord> records,
        Optional<BackupInfo> whole,
        List<String> tieredTopics,
        BackupKey key) {
    static final String KEEP_RECORDS = "sluice.restore.keep.records";
    static final String EXCLUDE_TOPICS = "sluice.restore.exclude.topics";

    private static final Pattern GENERATION =
            Pattern.compile("(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})-(\\d{1,9})");

    /** @param store the whole store, with the folders of all clusters */
    static RestorePlan of(ObjectStore store, BackupChoice choice, ServiceContext node) throws IOException {
        if (choice.whole().isEmpty()) {
            return tiered(store, choice.clusterId());
        }
        BackupInfo info = choice.whole().get();
        try {
            return whole(store, choice.clusterId(), info, node);
        } catch (LogCorruptException | ObjectStore.NoSuchObjectException damage) {
            throw new IOException(
                    "backup " + info.name() + " is damaged: " + damage.getMessage()
                            + ". Put the object back, or choose another backup with --restore=NAME",
                    damage);
        }
    }

    private static RestorePlan tiered(ObjectStore store, String clusterId) throws IOException {
        ClusterImage saved = MetadataBackup.read(store, clusterId)
                .orElseThrow(() -> new IOException(
                        "it has no backup of cluster " + clusterId + "; --restore without an id lists the clusters"));
        List<MetadataRecord> records = new ArrayList<>(saved.records());
        // With this record, the controller would take over users that no key has authenticated.
        records.removeIf(RestoreSource::isSetBy);
        records.add(RestoreHistory.firstProducerId(StoreView.of(store, clusterId), saved.nextProducerId()));
        return new RestorePlan(saved, records, Optional.empty(), MetadataBackup.topics(saved), null);
    }

    private static RestorePlan whole(ObjectStore store, String clusterId, BackupInfo info, ServiceContext node)
            throws IOException {
        ObjectStore folder = StoreView.of(store, clusterId);
        WholeBackup backup = WholeBackup.read(
                folder,
                clusterId,
                info.serial(),
                WholeBackup.keyOf(node.options().settings(), clusterId));
        if (backup.key() != null && !backup.info().encrypted()) {
            throw new IOException("backup " + info.name() + " was made without a key, so " + BackupKey.SETTING
                    + " can't vouch for it. If you expect that, restore without this setting");
        }
        ClusterImage saved = backup.image();
        ClusterImage latest = latest(store, clusterId);
        List<MetadataRecord> records =
                new ArrayList<>(SavedMetadata.settings(saved, backup.info().encrypted()));
        records.removeIf(record -> record instanceof MetadataRecord.ClusterCreated
                || record instanceof MetadataRecord.TierEnabled
                || (record instanceof MetadataRecord.FeatureLevelSet set
                        && set.feature().equals(MetadataLevels.FEATURE)));
        Map<UUID, Integer> generations = usedGenerations(folder, saved, latest);
        Map<String, String> defaults = SavedMetadata.formerDefaults(saved, node.rules());
        for (TopicInfo topic : topics(saved, node.options().settings())) {
            records.add(MetadataBackup.created(topic, configs(saved, topic, defaults, node)));
            // Also for a topic that was tiered only after the backup, because it may be tiered again.
            if (generations.containsKey(topic.id())) {
                records.add(new MetadataRecord.TierEnabled(topic.id(), generations.get(topic.id()) + 1));
            }
        }
        latest.tier().ended().forEach(ended -> records.add(new MetadataRecord.TierEnded(ended)));
        records.add(RestoreHistory.firstProducerId(folder, Math.max(saved.nextProducerId(), latest.nextProducerId())));
        records.add(new RestoreSource(
                        info.name(), info.serial(), node.options().clock().millis())
                .record());
        return new RestorePlan(saved, records, Optional.of(info), MetadataBackup.topics(latest), backup.key());
    }

    private static ClusterImage latest(ObjectStore store, String clusterId) throws IOException {
        try {
            return MetadataBackup.read(store, clusterId).orElse(ClusterImage.EMPTY);
        } catch (LogCorruptException damage) {
            throw new IOException(
                    damage.getMessage() + ". Move this object out of the store; only a tiered restore needs it",
                    damage);
        }
    }

    private static List<TopicInfo> topics(ClusterImage saved, BrokerSettings settings) throws IOException {
        List<String> excluded = ConfigKey.elements(settings.string(EXCLUDE_TOPICS));
        for (String name : excluded) {
            if (saved.topic(name).isEmpty()) {
                throw new IOException(EXCLUDE_TOPICS + " names " + name + ", which is not in the backup");
            }
        }
        return saved.topics().values().stream()
                .filter(topic -> !excluded.contains(topic.name()))
                .toList();
    }

    private static Map<String, String> configs(
            ClusterImage saved, TopicInfo topic, Map<String, String> defaults, ServiceContext node) {
        Map<String, String> configs = new HashMap<>(defaults);
        configs.putAll(topic.configs());
        if (node.options().settings().booleanValue(KEEP_RECORDS)
                && node.rules().logConfig(saved, configs).delete()) {
            configs.put("retention.ms", "-1");
        }
        return configs;
    }

    /** The highest generation of each topic that has objects, or whose objects are being deleted. */
    private static Map<UUID, Integer> usedGenerations(ObjectStore folder, ClusterImage saved, ClusterImage latest)
            throws IOException {
        Map<UUID, Integer> used = new HashMap<>(saved.tier().generations());
        latest.tier().generations().forEach((topic, generation) -> used.merge(topic, generation, Math::max));
        latest.tier().ended().forEach(ended -> used.merge(ended.topicId(), ended.generation(), Math::max));
        for (String name : StoreView.folders(StoreView.of(folder, "topics"))) {
            Matcher parts = GENERATION.matcher(name);
            if (parts.matches()) {
                used.merge(UUID.fromString(parts.group(1)), Integer.parseInt(parts.group(2)), Math::max);
            }
        }
        return used;
    }
}
