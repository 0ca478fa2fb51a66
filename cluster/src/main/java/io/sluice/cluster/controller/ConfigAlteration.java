/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.ConfigResult;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.Marks;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.value.Secret;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** AlterConfigs and IncrementalAlterConfigs: all changes of one resource, or none. */
final class ConfigAlteration {
    private static final String SECRET_VERSION = "sluice.security.secret.version";

    private record Resource(ResourceType type, String name) {}

    private final ConfigRules rules;

    ConfigAlteration(ConfigRules rules) {
        this.rules = rules;
    }

    Decision<List<ConfigResult>> decide(ClusterImage image, ControllerRequest.AlterConfigs request) {
        Map<Resource, Integer> times = new HashMap<>();
        request.changes().forEach(change -> times.merge(new Resource(change.type(), change.name()), 1, Integer::sum));
        List<MetadataRecord> records = new ArrayList<>();
        List<ConfigResult> results = new ArrayList<>();
        for (ConfigChange change : request.changes()) {
            try {
                if (times.get(new Resource(change.type(), change.name())) > 1) {
                    throw new Refusal(
                            ErrorCode.INVALID_REQUEST, "Each resource must appear at most once in a request.");
                }
                records.addAll(alter(image, change));
                results.add(new ConfigResult(change.type(), change.name(), ErrorCode.NONE, null));
            } catch (Refusal refusal) {
                results.add(new ConfigResult(change.type(), change.name(), refusal.error(), refusal.getMessage()));
            }
        }
        ClusterImage after = image.with(records, image.offset());
        if (!after.draining().containsAll(image.draining())) {
            // The drain may have cost topics a replica, which only a rebalance gives back.
            records.add(Balancing.wanted(after, true));
        }
        return new Decision<>(request.validateOnly() ? List.of() : records, results);
    }

    private List<MetadataRecord> alter(MetadataImage image, ConfigChange change) throws Refusal {

        String name = change.name();
        Map<String, String> current = Map.of();
        if (change.type() == ResourceType.TOPIC) {
            MetadataImage.TopicInfo topic = image.topic(change.name())
                    .orElseThrow(() -> new Refusal(
                            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + change.name() + "' does not exist."));
            name = topic.id().toString();
            current = topic.configs();
        } else if (change.type() == ResourceType.BROKER) {
            current = image.brokerConfig(brokerId(image, change.name()));
        } else if (name.isEmpty()) {
            throw new Refusal(ErrorCode.INVALID_REQUEST, "The group id must not be empty.");
        } else {
            current = image.groupConfig(name);
        }
        List<ConfigOp> settings =
                change.ops().stream().filter(op -> !Marks.isChangedBy(op)).toList();
        ConfigRules.Outcome outcome = rules.in(image)
                .change(current, new ConfigChange(change.type(), change.name(), change.replaceAll(), settings));
        if (outcome.error() != ErrorCode.NONE) {
            throw new Refusal(outcome.error(), outcome.message());
        }
        Map<String, String> configs =
                withOwnership(change, current, Marks.kept(current, outcome.configs(), change.ops()));
        if (change.type() == ResourceType.GROUP
                && Marks.without(configs).isEmpty()
                && !Marks.without(current).isEmpty()) {
            // Resetting the last setting of a group must free its entry.
            configs = Map.of();
        }
        if (change.type() == ResourceType.BROKER && isTrue(configs) && !isTrue(current)) {
            checkDrain(image, name);
        }
        if (configs.equals(current)) {
            return List.of();
        }
        MetadataRecord set = new MetadataRecord.ConfigSet(change.type(), name, Map.copyOf(configs));
        if (change.type() == ResourceType.TOPIC) {
            return withTiering(image, image.topic(change.name()).orElseThrow(), configs, set);
        }
        String secretVersion = configs.get(SECRET_VERSION);
        // A tool may write the version of all brokers back to one of them.
        String inForce =
                current.getOrDefault(SECRET_VERSION, image.brokerConfig(null).get(SECRET_VERSION));
        if (secretVersion == null || secretVersion.equals(inForce)) {
            return List.of(set);
        }
        ClusterSecret secret = image.security().secret().orElseThrow();
        return List.of(set, new MetadataRecord.ClusterSecretSet(secret.rotated(Secret.random())));
    }

    private List<MetadataRecord> withTiering(
            MetadataImage image, MetadataImage.TopicInfo topic, Map<String, String> configs, MetadataRecord set)
            throws Refusal {
        InternalTopic unreserved = rules.internalTopics().unreserved().get(topic.name());
        if (topic.internal() || (unreserved != null && unreserved.isOwnedWith(configs))) {
            TierChanges.checkInternal(configs);
        }
        return TierChanges.recordFor(image, topic.id(), configs)
                .map(tier -> List.of(set, tier))
                .orElse(List.of(set));
    }

    /** Only a change that names the owner setting changes it. While the node owns a topic, its fixed settings apply. */
    private Map<String, String> withOwnership(
            ConfigChange change, Map<String, String> current, Map<String, String> changed) throws Refusal {
        InternalTopic internal = rules.internalTopics().unreserved().get(change.name());
        if (change.type() != ResourceType.TOPIC || internal == null) {
            return changed;
        }
        List<String> named = change.ops().stream().map(ConfigOp::key).toList();
        Map<String, String> configs = new HashMap<>(changed);
        if (internal.isOwnedWith(current) && !named.contains(internal.ownerSetting())) {
            configs.put(internal.ownerSetting(), InternalTopic.OWNER);
        }
        if (internal.isOwnedWith(configs)) {
            for (String key : named) {
                String fixed = internal.configs().get(key);
                if (fixed != null && !fixed.equals(configs.get(key))) {
                    throw new Refusal(
                            ErrorCode.INVALID_CONFIG,
                            key + ": must stay " + fixed + " while " + internal.ownerSetting() + " is "
                                    + InternalTopic.OWNER);
                }
            }
            configs.putAll(internal.configs());
        }
        return configs;
    }

    private static boolean isTrue(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.get(MetadataImage.DRAIN));
    }

    private static void checkDrain(MetadataImage image, String name) throws Refusal {
        Integer broker = brokerId(image, name);
        if (broker == null) {
            throw new Refusal(
                    ErrorCode.INVALID_CONFIG, MetadataImage.DRAIN + ": can only be set for a single broker, by its id");
        }
        Set<Integer> left = new HashSet<>(image.brokers().keySet());
        left.removeAll(image.draining());
        left.remove(broker);
        if (left.isEmpty()) {
            throw new Refusal(
                    ErrorCode.INVALID_CONFIG,
                    MetadataImage.DRAIN + ": no other broker could take the replicas of broker " + broker);
        }
    }

    /** Null for all brokers. */
    private static Integer brokerId(MetadataImage image, String name) throws Refusal {
        if (name.isEmpty()) {
            return null;
        }
        try {
            int id = Integer.parseInt(name);
            if (image.brokers().containsKey(id)) {
                return id;
            }
        } catch (NumberFormatException notANumber) {
            // answered below
        }
        throw new Refusal(ErrorCode.INVALID_REQUEST, "No broker with the id '" + name + "' is registered.");
    }
}
