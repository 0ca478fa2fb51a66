/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.TierImage;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigLayer;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ResolvedConfig;
import io.sluice.settings.TierChecks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules for tiered storage in the settings of a topic. */
final class TopicTierChecks {
    /** The value of a local retention that stands for the total one. */
    static final long AS_TOTAL = -2;

    private static final String COPY_DISABLE = "remote.log.copy.disable";
    private static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";

    private final List<ConfigLayer> broker;
    private final Map<String, String> configs;

    /** @param configs what is to be set for a topic */
    TopicTierChecks(List<ConfigLayer> broker, Map<String, String> configs) {
        this.broker = broker;
        this.configs = configs;
    }

    /** Why no topic can be tiered in a cluster; empty if one can. */
    static Optional<String> obstacle(BrokerSettings settings, int brokers) {

        return !settings.hasTierStore()
                        && (brokers > 1 || settings.cluster().voters().size() > 1)
                ? Optional.of(TierImage.ENABLE + ": a cluster of several nodes needs a store; " + TierChecks.SET_STORE)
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
