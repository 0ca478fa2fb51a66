/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.tiered;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.PossibleLoss;
import io.sluice.cluster.metadata.Restores;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.security.engine.EngineResources;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The metadata of a whole backup: an {@link ImageSnapshot} without brokers and their own settings. It is not encrypted here;
 * the backup's manifest does that.
 */
public final class SavedMetadata {
    /** No broker has this id. Its settings in the snapshot are the {@link #cleanupDefaults}. */
    private static final int DEFAULTS = -1;

    private SavedMetadata() {}

    /** What the cluster has that may be saved only with a key, as a plural noun. */
    public static Optional<String> secrets(MetadataImage image) {
        if (!image.security().users().names().isEmpty()) {
            return Optional.of("users");
        } else if (EngineResources.CONNECT.isClaimed(image)) {
            return Optional.of("connectors");
        }
        return image.brokerConfig(null).keySet().stream()
                .flatMap(name -> ConfigCatalog.BROKER.find(name).stream())
                .filter(ConfigKey::sensitive)
                .findAny()
                .map(key -> "passwords in its settings");
    }

    /**
     * @param encrypted whether the caller encrypts the result. Otherwise the cluster secret is left out
     * @throws IllegalArgumentException if it does not, and the cluster has {@link #secrets}
     */
    public static ByteBuffer encode(ClusterImage image, ConfigRules rules, boolean encrypted) {
        if (!encrypted && secrets(image).isPresent()) {
            throw new IllegalArgumentException(
                    "the cluster has " + secrets(image).orElseThrow() + ", so its backups need sluice.backup.key");
        }
        List<MetadataRecord> records = new ArrayList<>();
        image.topics().values().forEach(topic -> records.add(MetadataBackup.created(topic, topic.configs())));
        records.addAll(settings(image, encrypted));
        records.add(new MetadataRecord.ProducerIdsAllocated(Restores.producerIdAfterNext(image)));
        records.add(new MetadataRecord.ConfigSet(
                Controller.ResourceType.BROKER, Integer.toString(DEFAULTS), cleanupDefaults(image, rules)));
        return new ImageSnapshot(ClusterImage.EMPTY.with(records, 1), 0).encode();
    }

    /** @param encrypted whether a key has authenticated the bytes */
    public static ClusterImage decode(ByteBuffer content, boolean encrypted) throws IOException {
        ClusterImage image;
        try {
            image = ImageSnapshot.decode(content.duplicate(), "the metadata of the backup")
                    .image();
        } catch (MetadataFormatException newer) {
            throw new IOException(newer.getMessage(), newer);
        }
        if (!encrypted
                && (secrets(image).isPresent() || image.records().stream().anyMatch(SavedMetadata::isSecret))) {
            throw new LogCorruptException(
                    "the backup has secrets that no key has authenticated, so Sluice has not written it");
        }
        return image;
    }

    /** Everything but the topics and the producer ids. */
    public static List<MetadataRecord> settings(ClusterImage image, boolean withSecrets) {
        Map<String, String> ofBrokers = new HashMap<>(image.brokerConfig(null));
        ofBrokers.remove(MetadataImage.REBALANCE);
        ofBrokers.remove(PossibleLoss.ACCEPTED);
        return Stream.concat(
                        image.records().stream()
                                .filter(record -> isSetting(record) && (withSecrets || !isSecret(record))),
                        Stream.of(new MetadataRecord.ConfigSet(Controller.ResourceType.BROKER, "", ofBrokers)))
                .toList();
    }

    private static boolean isSetting(MetadataRecord record) {
        return record instanceof MetadataRecord.ClusterCreated
                || record instanceof MetadataRecord.FeatureLevelSet
                || record instanceof MetadataRecord.KafkaGroupPlacement
                || record instanceof MetadataRecord.SecurityRecord
                || record instanceof MetadataRecord.TierStoreSet
                || record instanceof MetadataRecord.TierEnabled
                || (record instanceof MetadataRecord.ConfigSet set && set.type() == Controller.ResourceType.GROUP);
    }

    private static boolean isSecret(MetadataRecord record) {
        return record instanceof MetadataRecord.UserSet
                || record instanceof MetadataRecord.ClusterSecretSet
                || record instanceof MetadataRecord.LogoutsSet
                || record instanceof MetadataRecord.SubjectRevoked
                || record instanceof MetadataRecord.RevocationsExpired;
    }

    /** The topic settings that decide which records are deleted, for a topic that sets none of them. */
    private static Map<String, String> cleanupDefaults(MetadataImage image, ConfigRules rules) {
        LogConfig config = rules.logConfig(image, Map.of());
        String compacting = config.delete() ? "compact,delete" : "compact";
        String notCompacting = config.delete() ? "delete" : "";
        return Map.of(
                "cleanup.policy", config.compact() ? compacting : notCompacting,
                "retention.ms", Long.toString(config.nominalRetentionMs()),
                "retention.bytes", Long.toString(config.retentionBytes()),
                "delete.retention.ms", Long.toString(config.deleteRetentionMs()),
                "min.compaction.lag.ms", Long.toString(config.minCompactionLagMs()));
    }

    /** The {@link #cleanupDefaults} of the lost cluster, where those of this node differ. */
    public static Map<String, String> formerDefaults(ClusterImage saved, ConfigRules rules) {
        Map<String, String> former = new HashMap<>(saved.brokerConfig(DEFAULTS));
        cleanupDefaults(saved, rules).forEach(former::remove);
        return former;
    }
}
