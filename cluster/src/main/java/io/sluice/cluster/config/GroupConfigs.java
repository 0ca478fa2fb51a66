/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The effective settings of groups: a group's own value within this broker's bounds, and otherwise the broker's value. */
public final class GroupConfigs {
    public static final String BACKOFF = "share.retry.backoff.ms";
    public static final String MAX_BACKOFF = "share.retry.backoff.max.ms";
    public static final String STANDBYS = "streams.num.standby.replicas";

    /** The broker's bound of both backoff settings, and of a delay that a worker chooses. */
    public static final String MAX_DELAY = "sluice.share.delay.max.ms";

    private static final String MAX_STANDBYS = "group.streams.max.standby.replicas";

    /** Group keys whose broker key may be changed while the broker runs. */
    private static final List<ConfigKey> WITH_DYNAMIC_DEFAULT = ConfigCatalog.GROUP.all().stream()
            .filter(key -> key.fallbacks().stream().anyMatch(broker -> ConfigChanges.isDynamic(broker.key())))
            .toList();

    private final BrokerSettings settings;
    private final int nodeId;
    private final GroupConfig defaults;

    public GroupConfigs(BrokerSettings settings) {
        this.settings = settings;
        this.nodeId = settings.nodeId();
        Map<String, String> values = new HashMap<>();
        for (ConfigKey key : ConfigCatalog.GROUP.all()) {
            values.put(
                    key.name(),
                    key.fallbacks().isEmpty()
                            ? key.defaultValue()
                            : settings.string(key.fallbacks().get(0).key()));
        }
        this.defaults = new GroupConfig(values);
    }

    public GroupConfig of(MetadataImage image, String groupId) {
        Map<String, String> own = new HashMap<>(image.groupConfig(groupId));
        for (ConfigKey key : WITH_DYNAMIC_DEFAULT) {
            String name = key.fallbacks().get(0).key();
            String changed = image.brokerConfig(nodeId)
                    .getOrDefault(name, image.brokerConfig(null).get(name));
            if (changed != null) {
                own.putIfAbsent(key.name(), changed);
            }
        }
        return of(own);
    }

    /** @param own what is set for the group */
    public GroupConfig of(Map<String, String> own) {
        if (own.isEmpty()) {
            return defaults;
        }
        Map<String, String> values = new HashMap<>(defaults.values());
        own.forEach((key, value) ->
                values.put(key, violatedBound(key, value).map(settings::string).orElse(value)));
        return new GroupConfig(values);
    }

    /** What is wrong with a group's own settings. Only changed values must be within the bounds, which may have moved. */
    Optional<String> problem(Map<String, String> before, Map<String, String> after) {
        for (Map.Entry<String, String> entry : after.entrySet()) {
            Optional<String> bound = violatedBound(entry.getKey(), entry.getValue());
            if (bound.isPresent() && !before.entrySet().contains(entry)) {
                return Optional.of(
                        entry + ": is outside the limit " + bound.get() + "=" + settings.string(bound.get()));
            }
        }
        GroupConfig effective = of(after);
        for (String kind : List.of("consumer", "share", "streams")) {
            String heartbeat = kind + ".heartbeat.interval.ms";
            String session = kind + ".session.timeout.ms";
            boolean changed = !Objects.equals(before.get(heartbeat), after.get(heartbeat))
                    || !Objects.equals(before.get(session), after.get(session));
            if (changed
                    && (after.containsKey(heartbeat) || after.containsKey(session))
                    && effective.intValue(heartbeat) >= effective.intValue(session)) {
                return Optional.of(heartbeat + ": must be less than " + session);
            }
        }
        if (after.containsKey(BACKOFF) && effective.intValue(BACKOFF) > effective.intValue(MAX_BACKOFF)) {
            return Optional.of(
                    BACKOFF + ": must not be larger than " + MAX_BACKOFF + "=" + effective.string(MAX_BACKOFF));
        }
        return effective.string(DeadLetterTopics.NAME).startsWith("__")
                ? Optional.of(DeadLetterTopics.NAME + ": must not begin with __")
                : Optional.empty();
    }

    /** The bounds of {@code share.X} are the broker keys {@code group.share.min.X} and {@code group.share.max.X}. */
    private Optional<String> violatedBound(String key, String value) {
        if (key.equals(BACKOFF) || key.equals(MAX_BACKOFF)) {
            return exceeded(MAX_DELAY, value);
        } else if (key.equals(STANDBYS)) {
            return exceeded(MAX_STANDBYS, value);
        }
        String min = "group." + key.replaceFirst("\\.", ".min.");
        String max = "group." + key.replaceFirst("\\.", ".max.");
        if (ConfigCatalog.BROKER.find(min).isEmpty()) {
            return Optional.empty();
        }
        return Integer.parseInt(value) < settings.intValue(min) ? Optional.of(min) : exceeded(max, value);
    }

    private Optional<String> exceeded(String max, String value) {
        return Integer.parseInt(value) > settings.intValue(max) ? Optional.of(max) : Optional.empty();
    }
}
