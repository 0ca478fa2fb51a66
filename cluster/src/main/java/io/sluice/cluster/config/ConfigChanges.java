/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.Operation;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigKeys;
import io.sluice.settings.ConfigLayer;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ConfigType;
import io.sluice.settings.Effect;
import io.sluice.settings.ListenerKey;
import io.sluice.settings.ResolvedConfig;
import io.sluice.settings.TierChecks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides on changes of configuration (AlterConfigs, IncrementalAlterConfigs, and the configuration of a new topic): what comes out, or what is wrong. Pure;
 * the controller records what comes out.
 */
public final class ConfigChanges {
    private static final int VALUE_LENGTH_MAX = Short.MAX_VALUE;
    private static final String MIN_LAG = "min.compaction.lag.ms";
    private static final String MAX_LAG = "max.compaction.lag.ms";

    private final BrokerSettings settings;

    /** The layers of broker configuration, the nearest first. */
    private final List<ConfigLayer> broker;

    private final int brokers;
    private final int defaultReplicas;
    private final MetadataImage image;

    /** Knows only what the broker was started with; see {@link #in}. */
    public ConfigChanges(BrokerSettings settings) {
        this(
                settings,
                List.of(new ConfigLayer(ConfigSource.STATIC_BROKER, settings.values())),
                1,
                1,
                ClusterImage.EMPTY);
    }

    private ConfigChanges(
            BrokerSettings settings, List<ConfigLayer> broker, int brokers, int defaultReplicas, MetadataImage image) {
        this.image = image;
        this.settings = settings;
        this.broker = broker;

        this.brokers = brokers;
        this.defaultReplicas = defaultReplicas;
    }

    /** The same rules with the broker settings that are in force in an image, including those that were changed at runtime. */
    public ConfigChanges in(MetadataImage image) {
        return new ConfigChanges(
                settings,
                new ConfigResolver(settings).brokerLayers(image),
                image.brokers().size(),
                DefaultReplicas.count(image),
                image);
    }

    /**
     * What became of the changes of one resource.
     *
     * @param error NONE, INVALID_CONFIG or INVALID_REQUEST
     * @param message null if all is well
     * @param configs all that is set afterwards; null on an error
     */
    public record Outcome(ErrorCode error, String message, Map<String, String> configs) {
        static Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message, null);
        }
    }

    /** The configuration of a new topic. */
    public Outcome newTopic(Map<String, String> configs) {
        List<ConfigOp> ops = configs.entrySet().stream()
                .map(entry -> new ConfigOp(entry.getKey(), Operation.SET, entry.getValue()))
                .toList();
        return topic(Map.of(), true, ops);
    }

    /**
     * A topic's configuration after changes.
     *
     * @param current what is set for the topic
     * @param replaceAll what is not named returns to its default
     */
    public Outcome topic(Map<String, String> current, boolean replaceAll, List<ConfigOp> ops) {
        Outcome outcome = apply(ConfigCatalog.TOPIC, current, replaceAll, ops);
        if (outcome.configs() == null) {
            return outcome;
        }
        return tierProblem(current, outcome.configs())
                .map(problem -> Outcome.refused(ErrorCode.INVALID_CONFIG, problem))
                .orElseGet(() -> checkTopic(outcome));
    }

    /** Whether {@code sluice.tier.default} applies to a client's new topic with these valid settings. */
    boolean tiersByDefault(Map<String, String> configs) {
        return settings.booleanValue(TierChecks.DEFAULT)
                && !configs.containsKey(TierImage.ENABLE)
                && !new TopicTierChecks(broker, configs).isCompacted();
    }

    private Optional<String> tierProblem(Map<String, String> current, Map<String, String> configs) {
        boolean wasEnabled = TierImage.isEnabled(current);
        Optional<String> obstacle = !wasEnabled && TierImage.isEnabled(configs)
                ? TopicTierChecks.obstacle(settings, brokers)
                : Optional.empty();
        return obstacle.or(() -> new TopicTierChecks(broker, configs).problem(wasEnabled));
    }

    /** A broker's, or with {@code allBrokers} the cluster's, dynamic configuration after changes. */
    public Outcome broker(Map<String, String> current, boolean replaceAll, List<ConfigOp> ops) {
        // What is set for the broker that decides is no default for other brokers.
        List<ConfigLayer> defaults = broker.stream()
                .filter(layer -> layer.source() != ConfigSource.DYNAMIC_BROKER)
                .toList();
        return new ConfigChanges(settings, defaults, brokers, defaultReplicas, image)
                .apply(ConfigCatalog.BROKER, current, replaceAll, ops);
    }

    /** A group's configuration after changes. */
    public Outcome group(Map<String, String> current, boolean replaceAll, List<ConfigOp> ops) {
        Outcome outcome = apply(ConfigCatalog.GROUP, current, replaceAll, ops);
        return outcome.configs() == null
                ? outcome
                : new GroupConfigs(settings)
                        .problem(current, outcome.configs())
                        .or(() -> deadLetterProblem(current, outcome.configs()))
                        .map(problem -> Outcome.refused(ErrorCode.INVALID_CONFIG, problem))
                        .orElse(outcome);
    }

    private Optional<String> deadLetterProblem(Map<String, String> current, Map<String, String> configs) {
        return Optional.ofNullable(configs.get(DeadLetterTopics.NAME))
                .filter(topic -> !topic.isEmpty() && !topic.equals(current.get(DeadLetterTopics.NAME)))
                .flatMap(new DeadLetterTopics(settings, image)::problem)
                .map(problem -> DeadLetterTopics.NAME + ": " + problem);
    }

    /** Whether a broker key may be changed while the broker runs. */
    public static boolean isDynamic(String brokerKey) {
        return ConfigCatalog.BROKER.find(brokerKey).map(ConfigKey::dynamic).orElse(false);
    }

    private Outcome apply(ConfigKeys keys, Map<String, String> current, boolean replaceAll, List<ConfigOp> ops) {
        Map<String, String> configs = replaceAll ? new TreeMap<>() : new TreeMap<>(current);
        Set<String> seen = new HashSet<>();
        for (ConfigOp op : ops) {
            if (!seen.add(op.key())) {
                return Outcome.refused(ErrorCode.INVALID_REQUEST, op.key() + ": appears more than once");
            }
            // MirrorMaker deletes every key that has its default in the source, also those of a newer Kafka.
            if (op.operation() == Operation.DELETE) {
                configs.remove(op.key());
                continue;
            }
            Optional<ConfigKey> key = keys.find(op.key());
            if (key.isEmpty()) {
                return Outcome.refused(ErrorCode.INVALID_CONFIG, keys.unknown(op.key()));
            }

            if (!key.get().dynamic() && !repeats(key.get(), op)) {
                return Outcome.refused(
                        ErrorCode.INVALID_REQUEST,
                        op.key()
                                + ": can't be changed while the broker runs; set it in the configuration file and restart");
            }
            Optional<Outcome> refused = apply(configs, current, key.get(), op);
            if (refused.isPresent()) {
                return refused.get();
            }
        }
        return new Outcome(ErrorCode.NONE, null, configs);
    }

    /** Tools write back all that they have read; a value that is in force already is no change. Secrets are excluded, or the response would confirm a guess. */
    private boolean repeats(ConfigKey key, ConfigOp op) {
        return op.operation() == Operation.SET
                && !key.sensitive()
                && op.value() != null
                && ConfigCatalog.BROKER.find(key.name()).isPresent()
                && op.value().equals(described(key.name()));
    }

    private String described(String name) {
        return name.equals("default.replication.factor") && settings.defaultReplicationFactor() == -1
                ? Integer.toString(defaultReplicas)
                : settings.string(inForceFor(name));
    }

    /** A listener that does not set a key has the general value. */
    private String inForceFor(String name) {
        return settings.values().containsKey(name)
                ? name
                : ListenerKey.parse(name).map(ListenerKey::key).orElse(name);
    }

    /** A key of a listener is stored only if it has a meaning here. */
    private boolean isStored(ConfigKey key) {
        return ListenerKey.parse(key.name()).stream()
                .allMatch(own -> key.effect() == Effect.ACTS
                        && settings.listeners().stream()
                                .anyMatch(listener -> listener.name().equalsIgnoreCase(own.listener())));
    }

    private Optional<Outcome> apply(
            Map<String, String> configs, Map<String, String> current, ConfigKey key, ConfigOp op) {
        if (!key.dynamic() || !isStored(key)) {
            return Optional.empty();
        }
        String value = op.value();
        if (op.operation() != Operation.SET) {
            if (key.type() != ConfigType.LIST) {
                return Optional.of(Outcome.refused(
                        ErrorCode.INVALID_CONFIG,
                        key.name() + ": " + op.operation() + " works only for lists, but this setting must be "
                                + key.allowedInWords()));
            }
            value = changedList(key, current, op);
        }
        Optional<String> problem = key.problem(value);
        if (problem.isPresent()) {
            return Optional.of(Outcome.refused(ErrorCode.INVALID_CONFIG, problem.get()));
        }
        if (value.length() > VALUE_LENGTH_MAX) {
            return Optional.of(Outcome.refused(
                    ErrorCode.INVALID_CONFIG,
                    key.name() + ": must not be longer than " + VALUE_LENGTH_MAX + " characters"));
        }
        if (key.ignores(value)) {
            configs.remove(key.name());
        } else {
            configs.put(key.name(), value.trim());
        }
        return Optional.empty();
    }

    /** APPEND to and SUBTRACT from what is in force, default included, as KIP-339 has it. */
    private String changedList(ConfigKey key, Map<String, String> current, ConfigOp op) {
        String inForce = current.get(key.name());
        if (inForce == null) {
            inForce = ResolvedConfig.of(key, null, broker).value();
        }
        List<String> elements = new ArrayList<>(ConfigKey.elements(inForce));
        for (String element : ConfigKey.elements(op.value())) {
            elements.remove(element);
            if (op.operation() == Operation.APPEND) {
                elements.add(element);
            }
        }
        return String.join(",", elements);
    }

    /** What the topic does not set counts with the broker's value. */
    private Outcome checkTopic(Outcome outcome) {
        Map<String, String> configs = outcome.configs();
        if (!configs.containsKey(MIN_LAG) && !configs.containsKey(MAX_LAG)) {
            return outcome;
        }
        long min = inForce(MIN_LAG, configs);
        long max = inForce(MAX_LAG, configs);
        return min <= max
                ? outcome
                : Outcome.refused(
                        ErrorCode.INVALID_CONFIG,
                        MIN_LAG + "=" + min + ": must not be larger than " + MAX_LAG + "=" + max);
    }

    private long inForce(String topicKey, Map<String, String> configs) {
        return ResolvedConfig.of(
                        ConfigCatalog.TOPIC.get(topicKey), new ConfigLayer(ConfigSource.TOPIC, configs), broker)
                .longValue();
    }
}
