/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.topic;

import io.sluice.cluster.config.ConfigChanges;
import io.sluice.cluster.config.IneffectiveSettings;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.Operation;
import io.sluice.cluster.metadata.Controller.ReassignmentChange;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.Racks;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.placement.ReplicaPlan;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** What is wrong with a request about topics, as far as this node can see alone; the controller sees the rest. */
final class TopicRules {
    private static final int DEFAULT = -1;

    private final BrokerSettings settings;
    private final ConfigChanges configs;
    private final TopicConfigs topicConfigs;
    private final InternalTopics internalTopics;

    TopicRules(BrokerSettings settings, InternalTopics internalTopics) {
        this.internalTopics = internalTopics;
        this.settings = settings;
        this.configs = new ConfigChanges(settings);
        this.topicConfigs = new TopicConfigs(settings);
    }

    /** A topic that is there. */
    static TopicInfo known(MetadataImage image, String name) {
        return image.topic(name)
                .orElseThrow(
                        () -> Problem.of(ProblemKind.UNKNOWN_TOPIC, "There is no topic " + Problem.quoted(name) + ".")
                                .asException());
    }

    /** The topic that a body wants. */
    NewTopic newTopic(MetadataImage image, JsonBody body) {
        String name = body.text("name");
        TopicNames.violation(name).ifPresent(violation -> {
            throw Problem.of(ProblemKind.BAD_TOPIC, violation + ".").asException();
        });
        if (isReserved(name)) {
            throw Problem.of(
                            ProblemKind.FORBIDDEN,
                            "The topic " + name + " is internal: the broker creates it when it is needed.")
                    .asException();
        }
        int partitions = body.number("partitions", DEFAULT, 1, settings.topicPartitionsMax());
        int replicas = body.number("replicas", settings.defaultReplicationFactor(), 1, Short.MAX_VALUE);
        Map<String, String> wanted = body.texts("configs");
        wanted.forEach((key, value) -> {
            if (value == null) {
                throw JsonBody.bad("The value of " + Problem.quoted(key) + " must not be null.");
            }
        });
        check(configs.in(image).newTopic(wanted));
        requireEffect(wanted, replicas);
        return new NewTopic(name, partitions, (short) replicas, List.of(), wanted);
    }

    /** The changes of a topic's configuration that a body wants: null takes back what was set. */
    List<ConfigOp> changes(MetadataImage image, TopicInfo topic, JsonBody body) {
        List<ConfigOp> ops = body.texts("configs").entrySet().stream()
                .map(entry -> new ConfigOp(
                        entry.getKey(), entry.getValue() == null ? Operation.DELETE : Operation.SET, entry.getValue()))
                .toList();
        check(configs.in(image).topic(topic.configs(), false, ops));
        Map<String, String> changed = new HashMap<>(IneffectiveSettings.setBy(ops));
        changed.entrySet().removeAll(topic.configs().entrySet());
        requireEffect(changed, body.number("replicas", IneffectiveSettings.replicasOf(topic), 1, Short.MAX_VALUE));
        return ops;
    }

    private static void requireEffect(Map<String, String> set, int replicas) {
        IneffectiveSettings.ofTopic(set, replicas).values().stream().findFirst().ifPresent(problem -> {
            throw ErrorProblems.of(ErrorCode.INVALID_CONFIG, problem).asException();
        });
    }

    private static void check(ConfigChanges.Outcome outcome) {
        if (outcome.error() != ErrorCode.NONE) {
            throw ErrorProblems.of(ErrorCode.INVALID_CONFIG, outcome.message()).asException();
        }
    }

    /** The number of partitions that a body wants; {@value #DEFAULT} if it says nothing. */
    int partitions(TopicInfo topic, JsonBody body) {
        int partitions = body.number("partitions", DEFAULT, 1, settings.topicPartitionsMax());
        if (partitions != DEFAULT && isInternal(topic)) {
            throw Problem.of(ProblemKind.FORBIDDEN, "The number of partitions of an internal topic can't be changed.")
                    .asException();
        }
        return partitions;
    }

    /** @param ops the changes of settings in the same request, which may lower {@code min.insync.replicas} */
    List<ReassignmentChange> reassignments(
            MetadataImage image, Set<Integer> live, TopicInfo topic, int replicas, List<ConfigOp> ops) {
        Map<String, String> changed =
                configs.in(image).topic(topic.configs(), false, ops).configs();
        return moves(plan(image, live, replicas), topic, topicConfigs.minInsyncReplicas(image, changed), true);
    }

    /** One plan serves all topics, so that their followers differ. Internal topics never lose replicas this way. */
    List<ReassignmentChange> reassignmentsOfAll(
            MetadataImage image, Set<Integer> live, Predicate<String> visible, int replicas) {
        ReplicaPlan plan = plan(image, live, replicas);
        List<ReassignmentChange> all = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            boolean lowers =
                    topic.partitions().stream().anyMatch(one -> one.target().size() > replicas);
            if (visible.test(topic.name()) && !(lowers && InternalTopics.isShownAsInternal(topic.name()))) {
                all.addAll(moves(plan, topic, topicConfigs.minInsyncReplicas(image, topic.configs()), false));
            }
        }
        return all;
    }

    private static ReplicaPlan plan(MetadataImage image, Set<Integer> live, int replicas) {
        Set<Integer> running = new HashSet<>(live);
        running.retainAll(image.brokers().keySet());
        return new ReplicaPlan(replicas, running, image.draining(), Racks.of(image));
    }

    private static List<ReassignmentChange> moves(ReplicaPlan plan, TopicInfo topic, int minInsync, boolean named) {
        List<List<Integer>> partitions =
                topic.partitions().stream().map(PartitionInfo::target).toList();
        try {
            return named
                    ? plan.choice(topic.name(), partitions, minInsync)
                    : plan.changes(topic.name(), partitions, minInsync);
        } catch (ReplicaPlan.RefusedException refused) {
            throw Problem.of(ProblemKind.BAD_TOPIC, "The topic " + refused.getMessage())
                    .asException();
        }
    }

    void mayBeDeleted(TopicInfo topic) {
        if (!settings.deleteTopicEnable()) {
            throw forbidden("This cluster does not allow deleting topics (delete.topic.enable).");
        } else if (isInternal(topic)) {
            throw forbidden("Internal topics can't be deleted.");
        }
    }

    private static ProblemException forbidden(String sentence) {
        return Problem.of(ProblemKind.FORBIDDEN, sentence).asException();
    }

    private boolean isInternal(TopicInfo topic) {
        return topic.internal() || internalTopics.owns(topic);
    }

    private boolean isReserved(String name) {
        return internalTopics.named(name).isPresent();
    }
}
