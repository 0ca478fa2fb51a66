/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigLayer;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ListenerKey;
import io.sluice.settings.ResolvedConfig;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a broker's and a topic's configuration is, all layers together. The nearest that has a value wins:
 *
 * <pre>
 * topic -&gt; this broker, changed while running -&gt; all brokers, changed while running -&gt; what the broker was started with -&gt; default
 * </pre>
 */
public final class ConfigResolver {
    private final BrokerSettings settings;

    public ConfigResolver(BrokerSettings settings) {
        this.settings = settings;
    }

    /**
     * Every key of a topic.
     *
     * @param configs what is set for the topic itself
     * @param replicas of the topic, on which the default of {@code min.insync.replicas} depends
     */
    public List<ResolvedConfig> topic(MetadataImage image, Map<String, String> configs, int replicas) {
        ConfigLayer own = new ConfigLayer(ConfigSource.TOPIC, configs);
        List<ConfigLayer> broker = brokerLayers(image);
        return ConfigCatalog.TOPIC.all().stream()
                .filter(key -> !key.hidden() || configs.containsKey(key.name()))
                .map(key -> forReplicas(ResolvedConfig.of(key, own, broker), replicas))
                .toList();
    }

    /** Every key of this broker; those for a throttle only once it is set, for tools look for throttles that were left behind. */
    public List<ResolvedConfig> broker(MetadataImage image) {
        List<ConfigLayer> layers = brokerLayers(image);
        int replicas = settings.defaultReplicationFactor() > 0
                ? settings.defaultReplicationFactor()
                : DefaultReplicas.count(image);
        Stream<ConfigKey> overrides = layers.stream()
                .flatMap(layer -> layer.values().keySet().stream())
                .filter(name -> name.startsWith(ListenerKey.PREFIX))
                .distinct()
                .flatMap(name -> ConfigCatalog.BROKER.find(name).stream());
        return Stream.concat(ConfigCatalog.BROKER.all().stream(), overrides)
                .filter(key -> !key.hidden()
                        || layers.stream().anyMatch(layer -> layer.values().containsKey(key.name())))
                .map(key -> forReplicas(ResolvedConfig.of(key, null, layers), replicas)
                        .withoutSecrets())
                .toList();
    }

    /** Tools create topics with the defaults that they read, so those are the ones in force for so many replicas. */
    private static ResolvedConfig forReplicas(ResolvedConfig config, int replicas) {
        return switch (config.key().name()) {
            case "default.replication.factor" -> config.withDefault(Math.min(replicas, DefaultReplicas.FULL));
            case "min.insync.replicas" -> config.withDefault(ReplicaSet.defaultMinInsync(replicas));
            default -> config;
        };
    }

    /** One key of this broker. */
    public ResolvedConfig brokerKey(MetadataImage image, String name) {
        return ResolvedConfig.of(ConfigCatalog.BROKER.get(name), null, brokerLayers(image))
                .withoutSecrets();
    }

    /** What was changed for all brokers; only that. */
    public List<ResolvedConfig> brokerDefaults(MetadataImage image) {
        return image.brokerConfig(null).entrySet().stream()
                .filter(entry -> ConfigCatalog.BROKER.find(entry.getKey()).isPresent())
                .map(entry -> new ResolvedConfig(
                        ConfigCatalog.BROKER.get(entry.getKey()),
                        entry.getValue(),
                        ConfigSource.DYNAMIC_DEFAULT_BROKER,
                        List.of(new ResolvedConfig.Candidate(
                                entry.getKey(), entry.getValue(), ConfigSource.DYNAMIC_DEFAULT_BROKER))))
                .toList();
    }

    /** Every key of a group. */
    public List<ResolvedConfig> group(MetadataImage image, String groupId) {
        ConfigLayer own = new ConfigLayer(ConfigSource.GROUP, image.groupConfig(groupId));
        List<ConfigLayer> layers = brokerLayers(image);
        return ConfigCatalog.GROUP.all().stream()
                .map(key -> ResolvedConfig.of(key, own, layers))
                .map(config -> config.key().fallbacks().isEmpty() ? config.withOwnDefault() : config)
                .toList();
    }

    ResolvedConfig topicKey(String name, List<ConfigLayer> broker, Map<String, String> configs) {
        return ResolvedConfig.of(ConfigCatalog.TOPIC.get(name), new ConfigLayer(ConfigSource.TOPIC, configs), broker);
    }

    List<ConfigLayer> brokerLayers(MetadataImage image) {
        return List.of(
                new ConfigLayer(ConfigSource.DYNAMIC_BROKER, image.brokerConfig(settings.nodeId())),
                new ConfigLayer(ConfigSource.DYNAMIC_DEFAULT_BROKER, image.brokerConfig(null)),
                new ConfigLayer(ConfigSource.STATIC_BROKER, settings.values()));
    }
}
