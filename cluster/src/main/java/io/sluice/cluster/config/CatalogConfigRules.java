/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The catalogue's rules, as the controller asks for them. */
public final class CatalogConfigRules implements ConfigRules {
    private final BrokerSettings settings;
    private final ConfigChanges changes;
    private final TopicConfigs topicConfigs;
    private final InternalTopics internalTopics;
    private final Map<String, Function<String, Optional<String>>> clusterSettings;
    private final Map<String, String> ofAllBrokers;

    /** @param clusterSettings the keys that cannot be set for one broker, and what is wrong with a value of each */
    public CatalogConfigRules(
            BrokerSettings settings,
            InternalTopics internalTopics,
            Map<String, Function<String, Optional<String>>> clusterSettings) {
        this(
                settings,
                new ConfigChanges(settings),
                new TopicConfigs(settings),
                internalTopics,
                clusterSettings,
                Map.of());
    }

    private CatalogConfigRules(
            BrokerSettings settings,
            ConfigChanges changes,
            TopicConfigs topicConfigs,
            InternalTopics internalTopics,
            Map<String, Function<String, Optional<String>>> clusterSettings,
            Map<String, String> ofAllBrokers) {
        this.clusterSettings = clusterSettings;
        this.ofAllBrokers = ofAllBrokers;
        this.settings = settings;
        this.changes = changes;
        this.topicConfigs = topicConfigs;
        this.internalTopics = internalTopics;
    }

    @Override
    public ConfigRules in(MetadataImage image) {
        return new CatalogConfigRules(
                settings, changes.in(image), topicConfigs, internalTopics, clusterSettings, image.brokerConfig(null));
    }

    @Override
    public Outcome newTopic(Map<String, String> configs) {
        return outcome(changes.newTopic(configs));
    }

    @Override
    public Outcome change(Map<String, String> current, Controller.ConfigChange change) {
        return outcome(
                switch (change.type()) {
                    case TOPIC -> changes.topic(current, change.replaceAll(), change.ops());
                    case BROKER ->
                        withClusterSettings(
                                current, change, changes.broker(current, change.replaceAll(), change.ops()));
                    case GROUP -> changes.group(current, change.replaceAll(), change.ops());
                });
    }

    private ConfigChanges.Outcome withClusterSettings(
            Map<String, String> current, Controller.ConfigChange change, ConfigChanges.Outcome outcome) {
        if (outcome.configs() == null) {
            return outcome;
        }
        Map<String, String> configs = new TreeMap<>(outcome.configs());
        for (var setting : clusterSettings.entrySet()) {
            String key = setting.getKey();
            Optional<String> problem;
            if (change.name().isEmpty()) {
                // A value that an earlier version has stored must not block the changes of other settings.
                problem = Optional.ofNullable(configs.get(key))
                        .filter(value -> !value.equals(current.get(key)))
                        .flatMap(setting.getValue());
            } else {
                // Tools write back all that they have read, which is no change.
                problem = Optional.ofNullable(configs.remove(key))
                        .filter(value -> !value.equals(ofAllBrokers.getOrDefault(key, settings.string(key))))
                        .map(value -> key + ": can only be set for all brokers");
            }
            if (problem.isPresent()) {
                return ConfigChanges.Outcome.refused(ErrorCode.INVALID_CONFIG, problem.get());
            }
        }
        return new ConfigChanges.Outcome(ErrorCode.NONE, null, configs);
    }

    @Override
    public LogConfig logConfig(MetadataImage image, Map<String, String> topic) {
        return topicConfigs.effective(image, topic);
    }

    @Override
    public LogConfig logConfig(MetadataImage image, MetadataImage.TopicInfo topic) {
        return topicConfigs.effective(image, topic);
    }

    @Override
    public boolean tiersByDefault(Map<String, String> configs) {
        return changes.tiersByDefault(configs);
    }

    @Override
    public boolean allowsEveryoneIfNoAcl() {
        return settings.security().allowsEveryoneIfNoAcl();
    }

    @Override
    public int defaultPartitions() {
        return settings.defaultPartitions();
    }

    @Override
    public int defaultReplicationFactor() {
        return settings.defaultReplicationFactor();
    }

    @Override
    public InternalTopics internalTopics() {
        return internalTopics;
    }

    @Override
    public int replicationFactor(InternalTopic topic) {
        return settings.intValue(topic.settingsPrefix() + "replication.factor");
    }

    @Override
    public int partitions(InternalTopic topic) {
        return topic.partitions() > 0
                ? topic.partitions()
                : settings.intValue(topic.settingsPrefix() + "num.partitions");
    }

    @Override
    public Map<String, String> configs(InternalTopic topic) {
        Map<String, String> configs = new HashMap<>(topic.configs());
        configs.put("segment.bytes", String.valueOf(settings.intValue(topic.settingsPrefix() + "segment.bytes")));
        String minIsr = topic.settingsPrefix() + "min.isr";
        if (ConfigCatalog.BROKER.find(minIsr).isPresent()) {
            configs.put("min.insync.replicas", String.valueOf(settings.intValue(minIsr)));
        }
        if (!topic.isReserved()) {
            configs.put(topic.ownerSetting(), InternalTopic.OWNER);
        }
        return configs;
    }

    @Override
    public int rebalanceMovesMax() {
        return settings.intValue("sluice.rebalance.moves.max");
    }

    @Override
    public int entriesMax() {
        return settings.intValue("sluice.metadata.entries.max");
    }

    private static Outcome outcome(ConfigChanges.Outcome of) {
        return new Outcome(of.error(), of.message(), of.configs());
    }
}
