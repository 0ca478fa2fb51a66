/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.Operation;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKeys;
import io.sluice.settings.Effect;
import io.sluice.settings.ListenerKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the valid settings that cannot take effect. Sluice's own API refuses them. Kafka's protocol accepts and logs them,
 * because Streams, Connect, mirrors and Kafka's tools send them without asking.
 */
public final class IneffectiveSettings {
    private static final String MIN_INSYNC = "min.insync.replicas";

    private IneffectiveSettings() {}

    /**
     * A sentence for each such key.
     *
     * @param replicas -1 if they follow the cluster
     */
    public static Map<String, String> ofTopic(Map<String, String> set, int replicas) {
        Map<String, String> found = unread(ConfigCatalog.TOPIC, set);
        int most = replicas < 0 ? DefaultReplicas.FULL : replicas;
        if (set.containsKey(MIN_INSYNC) && Integer.parseInt(set.get(MIN_INSYNC).trim()) > most) {
            found.put(MIN_INSYNC, MIN_INSYNC + ": a value above the number of replicas, " + most + ", has no effect");
        }
        return found;
    }

    public static Map<String, String> ofBroker(Map<String, String> set, BrokerSettings started) {
        Map<String, String> changed = new HashMap<>(set);
        // The keys of listeners are left out, because clients choose their names.
        changed.entrySet()
                .removeIf(each -> ListenerKey.parse(each.getKey()).isPresent()
                        || each.getValue().equals(started.values().get(each.getKey())));
        Map<String, String> found = unread(ConfigCatalog.BROKER, changed);
        changed.forEach((name, value) -> ConfigCatalog.BROKER
                .find(name)
                .filter(key -> key.startupOnly() && !value.equals(started.string(name)))
                .ifPresent(key -> found.put(
                        name,
                        name + ": a change at runtime has no effect; set it in the configuration file and restart")));
        return found;
    }

    /** The values that some changes set. */
    public static Map<String, String> setBy(List<ConfigOp> ops) {
        return ops.stream()
                .filter(op -> op.operation() == Operation.SET || op.operation() == Operation.APPEND)
                .collect(Collectors.toMap(ConfigOp::key, ConfigOp::value, (first, second) -> first));
    }

    /** The replicas of a topic, for {@link #ofTopic}. */
    public static int replicasOf(TopicInfo topic) {
        int most = topic.partitions().stream()
                .mapToInt(partition -> partition.target().size())
                .max()
                .orElseThrow();
        return DefaultReplicas.appliesTo(topic) ? -1 : most;
    }

    /** Tools write back the defaults that they have read, which asks for nothing. */
    private static Map<String, String> unread(ConfigKeys keys, Map<String, String> set) {
        Map<String, String> found = new TreeMap<>();
        set.forEach((name, value) -> keys.find(name)
                .filter(key ->
                        key.effect() == Effect.NONE && !value.trim().equals(Objects.toString(key.defaultValue(), "")))
                .ifPresent(key -> found.put(name, name + ": has no effect in Sluice")));
        return found;
    }
}
