/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.assignor.Assignor;
import io.sluice.actors.group.assignor.Subscriber;
import io.sluice.actors.group.assignor.TaskAssignor;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the epoch of a group and computes its target assignment. A small group gets its target at once. A large one gets it from another thread, and
 * changes that arrive meanwhile share the next computation.
 */
final class Targets {
    /** As in Kafka, this epoch stands for the empty assignment of a new group. */
    static final int EMPTY_EPOCH = 1;

    private static final int FIRST_EPOCH = EMPTY_EPOCH + 1;

    /** The work of a computation is the number of its members, subscriptions and partitions. */
    private static final int INLINE_WORK_MAX = 1_000;

    /** The pause after a computation grows with its work: half a second for 10,000 members with a partition each. */
    private static final int WORK_PER_PAUSE_MS = 60;

    /** Heartbeats are refused while a group waits for metadata, so the wait must be only a part of the session timeout. */
    private static final int METADATA_WAITS_PER_SESSION = 4;

    private static final long HASH_MULTIPLIER = 0x9e3779b97f4a7c15L;
    private static final Logger log = LoggerFactory.getLogger(Targets.class);

    /** What another thread may read of a member. */
    private record Input(String memberId, Profile profile, Set<String> found, PartitionSet previous) {
        boolean readsAll() {
            return EpochHeartbeat.ALL_PARTITIONS.equals(profile.assignor());
        }
    }

    private final EpochContext context;

    Targets(EpochContext context) {
        this.context = context;
    }

    /** Members or subscriptions have changed. */
    void raiseEpoch(EpochGroup group, long nowMs) {
        group.setEpoch(new GroupEpoch(Math.max(FIRST_EPOCH, group.epoch() + 1), lookUpTopics(group)));
        compute(group, nowMs);
    }

    /** Raises the epoch if the group's topics have changed. */
    void checkTopics(EpochGroup group, long nowMs) {
        if (lookUpTopics(group) == group.topicsHash()) {
            compute(group, nowMs);
        } else if (group.streams == null || !group.streams.awaitsMetadata) {
            raiseEpoch(group, nowMs);
        }
    }

    /** Lets the members that start together share the first target of an empty streams group. */
    void delayFirst(EpochGroup group, long nowMs) {
        if (group.targetEpoch() == 0) {
            group.setTargetEpoch(new TargetEpoch(EMPTY_EPOCH, nowMs));
        }
        int delayMs = group.streams.settings().initialDelayMs();
        if (delayMs > 0) {
            group.streams.delay(nowMs + delayMs, thenMs -> checkTopics(group, thenMs));
        }
    }

    /** A streams group that was just loaded keeps its tasks for a while if their topics seem to be gone: this node's metadata may lag. */
    void awaitMetadata(EpochGroup group, long nowMs) {
        // A group without tasks is planned after all are loaded, so it cannot take the memory of those that run.
        if (group.streams.targetedTasks() > 0
                && lookUpTopics(group) != group.topicsHash()
                && !group.streams.coversTargets()) {
            group.streams.awaitsMetadata = true;
            group.streams.delay(
                    nowMs + group.timing().sessionTimeoutMs() / METADATA_WAITS_PER_SESSION,
                    thenMs -> checkTopics(group, thenMs));
        }
    }

    /** Updates the topics of the group, and returns their hash. */
    long lookUpTopics(EpochGroup group) {
        if (group.streams != null) {
            return group.streams.replan();
        }
        ClusterView cluster = context.cluster();
        Map<UUID, Topic> topics = new HashMap<>();
        long hash = 0;
        for (String name : group.subscriptions.topics()) {
            Topic topic =
                    cluster.topic(name).map(found -> assignable(group, found)).orElse(null);
            if (topic != null && topic.partitions() > 0) {
                topics.put(topic.id(), topic);
                hash += mix(mix(mix(topic.id().getMostSignificantBits())
                                + topic.id().getLeastSignificantBits())
                        + topic.partitions());
            }
        }
        group.topics = topics;
        return hash;
    }

    /** A share group reads a partition only when it has state for it. */
    private static Topic assignable(EpochGroup group, Topic topic) {
        if (group.type != GroupType.SHARE) {
            return topic;
        }
        int ready = 0;
        while (group.shareTopics().initialized().contains(topic.id(), ready)) {
            ready++;
        }
        return new Topic(topic.id(), topic.name(), ready);
    }

    private static long mix(long value) {
        return Long.rotateLeft(value * HASH_MULTIPLIER, 31) * HASH_MULTIPLIER;
    }

    private void compute(EpochGroup group, long nowMs) {
        int epoch = group.epoch();
        if (epoch <= group.targetEpoch() || (group.streams != null && group.streams.isDelayed())) {
            return;
        }
        long work = group.size()
                + group.subscriptions.pairs()
                + group.topics.values().stream().mapToLong(Topic::partitions).sum();
        // Without a first target, a member could only be told epoch 0, which means that it has not joined.
        if (work <= INLINE_WORK_MAX || group.targetEpoch() == 0) {
            install(group, epoch, List.copyOf(group.members()), task(group).get(), nowMs);
        } else if (group.assigning.tryStart(nowMs, thenMs -> compute(group, thenMs))) {
            List<EpochMember> members = List.copyOf(group.members());
            context.after(
                    group,
                    CompletableFuture.supplyAsync(
                            task(group), context.environment().assignments()),
                    (targets, thenMs) -> {
                        group.assigning.end(thenMs
                                + Math.min(
                                        work / WORK_PER_PAUSE_MS, group.timing().assignmentIntervalMs()));
                        install(group, epoch, members, targets, thenMs);
                        compute(group, thenMs);
                    });
        }
    }

    private static Supplier<List<PartitionSet>> task(EpochGroup group) {
        Collection<Topic> topics = group.topics.values();
        if (group.streams != null) {
            int standbys = group.streams.standbys;
            List<TaskAssignor.Member> members = group.members().stream()
                    .map(member -> new TaskAssignor.Member(member.id, member.processId(), member.target))
                    .toList();
            return () -> TaskAssignor.assign(topics, standbys, members);
        }
        Assignor assignor = Assignor.named(group.assignor());
        List<Input> inputs = group.members().stream()
                .map(member ->
                        new Input(member.id, member.profile, group.subscriptions.found(member.profile), member.target))
                .toList();
        return () -> assign(assignor, inputs, topics.stream().collect(Collectors.toMap(Topic::name, topic -> topic)));
    }

    private static List<PartitionSet> assign(Assignor assignor, List<Input> inputs, Map<String, Topic> topics) {
        Iterator<PartitionSet> assigned = assignor.assign(inputs.stream()
                        .filter(input -> !input.readsAll())
                        .map(input -> subscriber(input, topics))
                        .toList())
                .iterator();
        List<PartitionSet> targets = new ArrayList<>();
        for (Input input : inputs) {
            targets.add(
                    input.readsAll()
                            ? assignor.assign(List.of(subscriber(input, topics)))
                                    .get(0)
                            : assigned.next());
        }
        return targets;
    }

    private static Subscriber subscriber(Input input, Map<String, Topic> topics) {
        List<Topic> subscribed = Stream.concat(input.profile().topics().stream(), input.found().stream())
                .distinct()
                .map(topics::get)
                .filter(Objects::nonNull)
                .toList();
        return new Subscriber(input.memberId(), input.profile().instanceId(), subscribed, input.previous());
    }

    private void install(
            EpochGroup group, int epoch, List<EpochMember> members, List<PartitionSet> targets, long nowMs) {
        if (epoch <= group.targetEpoch()) {
            return;
        }
        for (int i = 0; i < members.size(); i++) {
            EpochMember member = members.get(i);
            if (group.member(member.id) == member) {
                group.setTarget(member, targets.get(i));
            }
        }
        group.setTargetEpoch(new TargetEpoch(epoch, nowMs));
        if (group.streams != null) {
            group.streams.setEndpoints(members, targets);
        }
        context.metrics().rebalances().increment();
        log.info(
                "Group has a new target assignment group={} epoch={} members={} assignor={}",
                group.id,
                epoch,
                members.size(),
                group.assignor());
    }
}
