/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.backup.BackupKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for tiered storage in the settings of a node and of a topic. */
final class TierChecks {
    static final String DEFAULT = "sluice.tier.default";

    /** The value of a local retention that stands for the total one. */
    static final long AS_TOTAL = -2;

    private static final String RESTORE = "sluice.tier.restore";
    private static final String COPY_DISABLE = "remote.log.copy.disable";
    private static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";
    private static final String SET_STORE =
            "set " + TierLocation.KEY + " on every node to s3://bucket/prefix, or to a folder that all nodes share";

    private final List<ConfigLayer> broker;
    private final Map<String, String> configs;

    /** @param configs what is to be set for a topic */
    TierChecks(List<ConfigLayer> broker, Map<String, String> configs) {
        this.broker = broker;
        this.configs = configs;
    }

    static void checkStart(BrokerSettings settings, Findings findings) {
        findings.check(settings::tierLocation);
        if (!settings.string(RESTORE).matches("([\\w-]+/)?[\\w-][\\w.-]*")) {
            findings.refuse(RESTORE + "=" + settings.string(RESTORE)
                    + ": must be true, false, the name of a backup, or CLUSTER_ID[/NAME]");
        }
        if (settings.backupKey()
                .filter(key -> key.length() < BackupKey.CHARACTERS_MIN)
                .isPresent()) {
            findings.refuse(BackupKey.SETTING + ": needs at least " + BackupKey.CHARACTERS_MIN
                    + " characters. Make one with: openssl rand -base64 32");
        }
        if (settings.hasTierStore()) {
            return;
        }
        if (settings.longValue("sluice.backup.interval.ms") > 0) {
            findings.refuse("sluice.backup.interval.ms: backups need a store outside the data folder; " + SET_STORE);
        }
        if (settings.booleanValue("remote.log.storage.system.enable")) {
            findings.refuse("remote.log.storage.system.enable=true: Sluice loads no plug-in and can't read what Kafka"
                    + " has uploaded, so those records would be missing. To tier topics, " + SET_STORE);
        }
        if (settings.booleanValue(DEFAULT)
                && settings.cluster() != null
                && settings.cluster().voters().size() != 1) {
            findings.refuse(DEFAULT + "=true: a cluster of several nodes needs a store; " + SET_STORE);
        }
    }

    /** Why no topic can be tiered in a cluster; empty if one can. */
    static Optional<String> obstacle(BrokerSettings settings, int brokers) {

        return !settings.hasTierStore()
                        && (brokers > 1 || settings.cluster().voters().size() > 1)
                ? Optional.of(TierImage.ENABLE + ": a cluster of several nodes needs a store; " + SET_STORE)
                : Optional.empty();
    }

    boolean isCompacted() {
        return ConfigKey.elements(inForce("cleanup.policy").value()).contains("compact");
    }

    /** The four changes that Kafka refuses too. */
    Optional<String> problem(boolean wasEnabled) {
        if (!TierImage.isEnabled(configs)) {
            return wasEnabled && !inForce(DELETE_ON_DISABLE).booleanValue()
                    ? Optional.of(TierImage.ENABLE + ": turning it off deletes the records in the store. To do so, also"
                            + " set " + DELETE_ON_DISABLE + "=true. To keep them and stop the uploads, leave it on and"
                            + " set " + COPY_DISABLE + "=true")
                    : Optional.empty();
        } else if (isCompacted()) {
            return Optional.of(TierImage.ENABLE + ": a compacted topic can't be tiered, and cleanup.policy is "
                    + inForce("cleanup.policy").value());
        }
        return retentionProblem("retention.ms").or(() -> retentionProblem("retention.bytes"));
    }

    private Optional<String> retentionProblem(String totalKey) {
        String localKey = "local." + totalKey;
        long local = inForce(localKey).longValue();
        long total = inForce(totalKey).longValue();
        if (local == AS_TOTAL || local == total) {
            return Optional.empty();
        } else if (inForce(COPY_DISABLE).booleanValue()) {
            return Optional.of(localKey + "=" + local + ": must be -2 or the same as " + totalKey + "=" + total
                    + " while " + COPY_DISABLE + " is true, because new records then stay on disk");
        }
        // A longer default of the broker does no harm, and must not forbid topics with a short retention.
        return configs.containsKey(localKey) && total >= 0 && (local < 0 || local > total)
                ? Optional.of(localKey + "=" + local + ": must not keep more than " + totalKey + "=" + total)
                : Optional.empty();
    }

    private ResolvedConfig inForce(String key) {
        return ResolvedConfig.of(ConfigCatalog.TOPIC.get(key), new ConfigLayer(ConfigSource.TOPIC, configs), broker);
    }
}
