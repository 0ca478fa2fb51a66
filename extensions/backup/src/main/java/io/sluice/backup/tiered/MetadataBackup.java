/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.tiered;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.Restores;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.LogConfig;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The object {@code backup/metadata}: an {@link ImageSnapshot} of only what a restore brings back. It has no users, no cluster
 * secret and no settings of brokers, so it contains nothing secret. Its offset is always 1, so that equal content has equal bytes.
 */
public final class MetadataBackup {
    public static final String KEY = "backup/metadata";

    private MetadataBackup() {}

    public static ByteBuffer encode(ClusterImage image, ConfigRules rules) {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.ClusterCreated(image.clusterId(), image.placementGroupCount()));
        records.add(new MetadataRecord.FeatureLevelSet(MetadataLevels.FEATURE, MetadataLevels.of(image)));
        records.add(new MetadataRecord.ProducerIdsAllocated(Restores.producerIdAfterNext(image)));
        records.add(new MetadataRecord.TierStoreSet(image.tier().storeId()));
        image.tier().ended().forEach(ended -> records.add(new MetadataRecord.TierEnded(ended)));
        for (TopicInfo topic : image.topics().values()) {
            if (isSaved(topic)) {
                records.add(created(topic, withRetention(topic.configs(), rules.logConfig(image, topic))));
                records.add(
                        new MetadataRecord.TierEnabled(topic.id(), image.tier().generation(topic.id())));
            } else if (topic.name().equals(GroupCoordinators.TOPIC)) {
                records.add(created(topic, Map.of()));
            }
        }
        if (image.placesGroupsLikeKafka()) {
            records.add(new MetadataRecord.KafkaGroupPlacement());
        }
        image.groupConfigs()
                .forEach((group, configs) ->
                        records.add(new MetadataRecord.ConfigSet(Controller.ResourceType.GROUP, group, configs)));
        image.security().acls().all().forEach(acl -> records.add(new MetadataRecord.AclAdded(acl)));
        image.security().quotas().all().forEach(quota -> records.add(new MetadataRecord.ClientQuotaSet(quota)));
        return new ImageSnapshot(ClusterImage.EMPTY.with(records, 1), 0).encode();
    }

    public static boolean isSaved(TopicInfo topic) {
        return TierImage.isEnabled(topic.configs());
    }

    /** The new brokers may have other defaults, with which they would delete the history as soon as it is restored. */
    private static Map<String, String> withRetention(Map<String, String> own, LogConfig inForce) {
        Map<String, String> configs = new HashMap<>(own);
        configs.put("retention.ms", Long.toString(Math.max(-1, inForce.retentionMs())));
        configs.put("retention.bytes", Long.toString(inForce.retentionBytes()));
        if (!inForce.delete()) {
            configs.put("cleanup.policy", "");
        }
        return configs;
    }

    public static MetadataRecord created(TopicInfo topic, Map<String, String> configs) {
        List<PartitionInfo> partitions = topic.partitions().stream()
                .map(one -> new PartitionInfo(
                        one.partition(),
                        0,
                        one.reassignment() == null
                                ? one.replicas()
                                : one.reassignment().to()))
                .toList();
        return new MetadataRecord.TopicCreated(topic.id(), topic.name(), topic.internal(), partitions, configs);
    }

    /** @param store the whole store, with the folders of all clusters */
    public static Optional<ClusterImage> read(ObjectStore store, String clusterId) throws IOException {
        String key = clusterId + "/" + KEY;
        ClusterImage image;
        try {
            image = ImageSnapshot.decode(store.get(key, 0).bytes(), key).image();
        } catch (ObjectStore.NoSuchObjectException none) {
            return Optional.empty();
        } catch (MetadataFormatException newer) {
            throw new IOException(newer.getMessage(), newer);
        }
        checkFolder(image, clusterId, key);
        return Optional.of(image);
    }

    public static void checkFolder(MetadataImage image, String folder, String what) throws IOException {
        if (!folder.equals(image.clusterId())) {
            throw new IOException(
                    what + " belongs to cluster " + image.clusterId() + ", so its folder must have that name");
        }
    }

    public static List<String> topics(MetadataImage image) {
        return image.topics().values().stream()
                .filter(MetadataBackup::isSaved)
                .map(TopicInfo::name)
                .toList();
    }
}
