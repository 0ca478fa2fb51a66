/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster;

import io.sluice.cluster.config.BrokerSettings;
import io.sluice.cluster.config.ConfigChanges;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.LogConfig;
import java.util.Map;

/** The catalogue's rules, as the controller asks for them. */
final class CatalogConfigRules implements ConfigRules {
    private final BrokerSettings settings;
    private final ConfigChanges changes;
    private final TopicConfigs topicConfigs;

    CatalogConfigRules(BrokerSettings settings) {
        this(settings, new ConfigChanges(settings), new TopicConfigs(settings));
    }

    private CatalogConfigRules(BrokerSettings settings, ConfigChanges changes, TopicConfigs topicConfigs) {
        this.settings = settings;
        this.changes = changes;
        this.topicConfigs = topicConfigs;
    }

    @Override
    public ConfigRules in(MetadataImage image) {
        return new CatalogConfigRules(settings, changes.in(image), topicConfigs);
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
                    case BROKER -> changes.broker(current, change.replaceAll(), change.ops());
                    case GROUP -> changes.group(current, change.replaceAll(), change.ops());
                });
    }

    @Override
    public LogConfig logConfig(MetadataImage image, Map<String, String> topic) {
        return topicConfigs.effective(image, topic);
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
    public int replicationFactor(InternalTopic topic) {
        return switch (topic) {
            case CONSUMER_OFFSETS -> settings.offsetsTopicReplicationFactor();
            case TRANSACTION_STATE -> settings.intValue("transaction.state.log.replication.factor");
            case SHARE_GROUP_STATE -> settings.intValue("share.coordinator.state.topic.replication.factor");
        };
    }

    @Override
    public int partitions(InternalTopic topic) {
        return switch (topic) {
            case CONSUMER_OFFSETS -> settings.offsetsTopicPartitions();
            case TRANSACTION_STATE -> settings.intValue("transaction.state.log.num.partitions");
            case SHARE_GROUP_STATE -> settings.intValue("share.coordinator.state.topic.num.partitions");
        };
    }

    @Override
    public Map<String, String> configs(InternalTopic topic) {
        return switch (topic) {
            case CONSUMER_OFFSETS ->
                Map.of(
                        "cleanup.policy", "compact",
                        "compression.type", "producer",
                        "segment.bytes", String.valueOf(settings.offsetsTopicSegmentBytes()));
            case TRANSACTION_STATE ->
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "compression.type",
                        "uncompressed",
                        "max.message.bytes",
                        String.valueOf(LogConfig.DEFAULTS.maxMessageBytes()),
                        "min.insync.replicas",
                        String.valueOf(settings.intValue("transaction.state.log.min.isr")),
                        "segment.bytes",
                        String.valueOf(settings.intValue("transaction.state.log.segment.bytes")));
            case SHARE_GROUP_STATE ->
                Map.of(
                        "cleanup.policy",
                        "delete",
                        "compression.type",
                        "producer",
                        "retention.ms",
                        "-1",
                        "retention.bytes",
                        "-1",
                        "max.message.bytes",
                        String.valueOf(LogConfig.DEFAULTS.maxMessageBytes()),
                        "min.insync.replicas",
                        settings.string("share.coordinator.state.topic.min.isr"),
                        "segment.bytes",
                        settings.string("share.coordinator.state.topic.segment.bytes"));
        };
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
