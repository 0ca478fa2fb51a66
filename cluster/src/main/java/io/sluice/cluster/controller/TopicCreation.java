/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.EngineTopics;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Resource;
import io.sluice.security.engine.EngineResources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** CreateTopics, and the topics that the broker makes for itself. */
final class TopicCreation {

    private final ConfigRules rules;
    private final PartitionLimits limits;
    private final Supplier<UUID> ids;

    TopicCreation(ConfigRules rules, PartitionLimits limits, Supplier<UUID> ids) {
        this.rules = rules;
        this.limits = limits;
        this.ids = ids;
    }

    Decision<List<TopicResult>> decide(ClusterImage image, ControllerRequest.CreateTopics request, Set<Integer> live) {
        try {
            limits.checkRequest(request.topics().stream().mapToLong(this::asked).sum());
        } catch (Refusal tooMany) {
            return Decision.nothing(request.refused(tooMany.error(), tooMany.getMessage()));
        }
        Set<String> repeated = repeated(request.topics());
        Map<String, String> takenKeys = collisionKeys(image);
        PartitionLimits.Room room = limits.beside(image);
        Groups groups = new Groups(image);
        List<MetadataRecord> records = new ArrayList<>();
        List<TopicResult> results = new ArrayList<>();
        for (NewTopic topic : request.topics()) {
            try {
                if (repeated.contains(topic.name())) {
                    throw new Refusal(ErrorCode.INVALID_REQUEST, "Found multiple entries for this topic.");
                }
                checkName(image, takenKeys, topic.name());
                Map<String, String> configs = configs(image, topic);
                int partitions = partitions(topic);
                room.check(partitions, partitions);
                boolean internal = rules.internalTopics().named(topic.name()).isPresent();
                MetadataRecord.TopicCreated created = create(image, groups, topic, internal, configs, partitions, live);
                room.take(created.partitions());
                takenKeys.put(TopicNames.collisionKey(topic.name()), topic.name());
                records.add(created);
                TierChanges.recordFor(image, created.id(), configs).ifPresent(records::add);
                results.add(TopicResults.success(topic.name(), created.id(), created.partitions(), created.configs()));
            } catch (Refusal refusal) {
                results.add(TopicResults.failure(topic.name(), null, refusal.error(), refusal.getMessage()));
            }
        }
        groups.change().ifPresent(change -> records.add(0, change));
        return new Decision<>(request.validateOnly() ? List.of() : records, results);
    }

    /** A topic that is there already is answered as if it had been made. */
    Decision<TopicResult> decide(ClusterImage image, ControllerRequest.CreateInternalTopic request, Set<Integer> live) {
        InternalTopic internal = rules.internalTopics()
                .named(request.topic())
                .or(() ->
                        Optional.ofNullable(rules.internalTopics().unreserved().get(request.topic())))
                .or(() -> EngineTopics.named(request.topic()))
                .orElse(null);
        if (internal == null) {
            return Decision.nothing(TopicResults.failure(
                    request.topic(),
                    null,
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "The controller's release has no internal topic " + request.topic() + ": upgrade all nodes."));
        }
        MetadataImage.TopicInfo there = image.topics().get(internal.topic());
        if (there != null) {
            return Decision.nothing(
                    TopicResults.success(there.name(), there.id(), there.partitions(), there.configs()));
        }
        NewTopic wanted = new NewTopic(
                internal.topic(),
                rules.partitions(internal),
                (short) Math.min(
                        rules.replicationFactor(internal),
                        Placement.brokers(image).size()),
                List.of(),
                rules.configs(internal));
        try {
            checkName(image, collisionKeys(image), wanted.name());
            Groups groups = new Groups(image);
            MetadataRecord.TopicCreated created = create(
                    image,
                    groups,
                    wanted,
                    internal.isReserved(),
                    checked(image, wanted.configs()),
                    partitions(wanted),
                    live);
            List<MetadataRecord> records = new ArrayList<>();
            groups.change().ifPresent(records::add);
            records.add(created);
            return new Decision<>(
                    records,
                    TopicResults.success(created.name(), created.id(), created.partitions(), created.configs()));
        } catch (Refusal refusal) {
            return Decision.nothing(
                    TopicResults.failure(internal.topic(), null, refusal.error(), refusal.getMessage()));
        }
    }

    /** A topic of the broker's own has the broker's settings where the caller sets none: offsets must be compacted, and not age. */
    private Map<String, String> configs(ClusterImage image, NewTopic topic) throws Refusal {
        Map<String, String> wanted = new HashMap<>(
                rules.internalTopics().named(topic.name()).map(rules::configs).orElse(Map.of()));
        wanted.putAll(topic.configs());
        // A tool that copies a topic with all its settings must still be able to fill the copy.
        rules.internalTopics().unreserved().values().forEach(internal -> wanted.remove(internal.ownerSetting()));
        Map<String, String> configs = checked(image, wanted);
        if (rules.internalTopics().named(topic.name()).isPresent()) {
            TierChanges.checkInternal(configs);
        } else if (!rules.internalTopics().unreserved().containsKey(topic.name())
                && !EngineResources.isOfQuery(Resource.topic(topic.name()), image)
                && rules.in(image).tiersByDefault(configs)) {
            // It is stored with the topic, so that a later change of the default turns nothing off.
            wanted.put(TierImage.ENABLE, "true");
            return checked(image, wanted);
        }
        return configs;
    }

    private Map<String, String> checked(ClusterImage image, Map<String, String> wanted) throws Refusal {
        ConfigRules.Outcome configs = rules.in(image).newTopic(wanted);
        if (configs.error() != ErrorCode.NONE) {
            throw new Refusal(configs.error(), configs.message());
        }
        return Map.copyOf(configs.configs());
    }

    private int asked(NewTopic topic) {
        int partitions = topic.partitions() == -1 ? rules.defaultPartitions() : topic.partitions();
        return topic.assignments().isEmpty()
                ? Math.max(0, partitions)
                : topic.assignments().size();
    }

    private int partitions(NewTopic topic) throws Refusal {
        int assigned = topic.assignments().size();
        if (assigned > 0) {
            if (topic.partitions() != -1 && topic.partitions() != assigned) {
                throw new Refusal(
                        ErrorCode.INVALID_REQUEST,
                        "A manual partition assignment was specified, but numPartitions was not set to -1.");
            }
            return assigned;
        }
        int partitions = topic.partitions() == -1 ? rules.defaultPartitions() : topic.partitions();
        if (partitions <= 0) {
            throw new Refusal(
                    ErrorCode.INVALID_PARTITIONS, "Number of partitions was set to an invalid non-positive value.");
        }
        return partitions;
    }

    private MetadataRecord.TopicCreated create(
            ClusterImage image,
            Groups groups,
            NewTopic topic,
            boolean internal,
            Map<String, String> configs,
            int count,
            Set<Integer> live)
            throws Refusal {
        UUID id = ids.get();
        int startGroup = Math.floorMod(id.hashCode(), image.placementGroupCount());
        List<PartitionInfo> partitions = topic.assignments().isEmpty()
                ? spread(image, groups, topic, startGroup, count, live)
                : Placement.assigned(
                        image,
                        groups,
                        startGroup,
                        0,
                        topic.assignments(),
                        topic.assignments().get(0).size());
        return new MetadataRecord.TopicCreated(
                id, topic.name(), internal, partitions, follows(topic) ? DefaultReplicas.marked(configs) : configs);
    }

    private boolean follows(NewTopic topic) {
        return topic.assignments().isEmpty() && chosenReplicas(topic) == -1;
    }

    private int chosenReplicas(NewTopic topic) {
        return topic.replicationFactor() == -1 ? rules.defaultReplicationFactor() : topic.replicationFactor();
    }

    private static void checkName(ClusterImage image, Map<String, String> takenKeys, String name) throws Refusal {
        String violation = TopicNames.violation(name).orElse(null);
        if (violation != null) {
            throw new Refusal(ErrorCode.INVALID_TOPIC_EXCEPTION, violation);
        }
        if (image.topics().containsKey(name)) {
            throw new Refusal(ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
        }
        String other = takenKeys.get(TopicNames.collisionKey(name));
        if (other != null) {
            throw new Refusal(
                    ErrorCode.INVALID_TOPIC_EXCEPTION, "Topic '" + name + "' collides with existing topic: " + other);
        }
    }

    private List<PartitionInfo> spread(
            ClusterImage image, Groups groups, NewTopic topic, int startGroup, int partitions, Set<Integer> live)
            throws Refusal {
        int replicas = follows(topic) ? DefaultReplicas.count(image) : chosenReplicas(topic);
        if (replicas <= 0) {
            throw new Refusal(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        int brokers = Placement.brokers(image).size();
        if (replicas > brokers) {
            throw new Refusal(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Unable to replicate the partition " + replicas
                            + " time(s): The target replication factor of " + replicas
                            + " cannot be reached because only " + brokers + " broker(s) are registered.");
        }
        return Placement.spread(image, groups, live, startGroup, 0, partitions, replicas);
    }

    private static Set<String> repeated(List<NewTopic> topics) {
        Set<String> seen = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        topics.forEach(topic -> {
            if (!seen.add(topic.name())) {
                repeated.add(topic.name());
            }
        });
        return repeated;
    }

    private static Map<String, String> collisionKeys(ClusterImage image) {
        Map<String, String> keys = new HashMap<>();
        image.topics().keySet().forEach(name -> keys.put(TopicNames.collisionKey(name), name));
        return keys;
    }
}
