/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.Deadlines;
import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.ClusterView.StreamsSettings;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.assignor.Endpoints;
import io.sluice.actors.group.assignor.TopologyPlan;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** What only a streams group has: its topology, and what follows from it. Only the topology is stored. */
final class StreamsState {
    private static final Topology MISSING = new Topology(0, List.of());

    /** With this code the client waits, so the application continues when there is room. */
    private static final Status NO_MEMORY = new Status(
            Status.Code.ASSIGNMENT_DELAYED,
            "The tasks need more memory than the groups of this broker have left. Delete unused groups, or raise sluice.group.memory.max.bytes.");

    /** The member that has asked the application to stop; null if none has. */
    String shutdownBy;

    /** The number of standbys, as of the group epoch. */
    int standbys;

    /** The group was loaded with tasks whose topics this node does not know, perhaps not yet. */
    boolean awaitsMetadata;

    private final EpochGroup group;
    private final EpochContext context;
    private final Map<String, PartitionOwners> byProcess = new HashMap<>();
    private Topology topology = MISSING;
    private Map<UUID, String> names = Map.of();
    private TopologyPlan plan;
    private long planOffset;
    private long refusedBytes;
    private StreamsSettings settings;
    private long settingsOffset;
    private Endpoints endpoints;
    private Deadlines.Timer delay;

    StreamsState(EpochGroup group, EpochContext context) {
        this.group = group;
        this.context = context;
    }

    Topology topology() {
        return topology;
    }

    /** See {@link TaskTopics#names}. */
    Map<UUID, String> names() {
        return names;
    }

    /** As of the group epoch. An empty group has none. */
    TopologyPlan plan() {
        return plan;
    }

    boolean isReady() {
        return plan != null && plan.isReady();
    }

    StreamsSettings settings() {
        ClusterView cluster = context.cluster();
        if (settings == null || cluster.offset() != settingsOffset) {
            settings = cluster.streams(group.id);
            settingsOffset = cluster.offset();
        }
        return settings;
    }

    /** The group must have no plan. */
    void setTopology(Topology next) {
        group.charge(Sizes.of(next) - Sizes.of(topology));
        topology = next;
        names = TaskTopics.names(next);
    }

    /** Updates the plan and the group's topics, and returns a hash of all that decides the targets, except the members. */
    long replan() {
        if (group.isEmpty()) {
            // If the epoch of an empty group followed its topics, each change would postpone the expiry of its offsets.
            setPlan(null);
            refusedBytes = 0;
            shutdownBy = null;
            endDelay();
            return 0;
        }
        long offset = context.cluster().offset();
        standbys = settings().standbys();
        if (plan == null || offset != planOffset || refusedTasksFit()) {
            setPlan(withinMemory(context.plan(topology)));
            planOffset = offset;
        }
        if (awaitsMetadata && coversTargets()) {
            endDelay();
        }
        return plan.hash() + standbys;
    }

    boolean refusedTasksFit() {
        return refusedBytes > 0 && context.hasRoomFor(refusedBytes);
    }

    /** The number of active tasks in the members' targets. */
    long targetedTasks() {
        return group.members().stream()
                .mapToLong(member -> member.target
                        .filter((role, partition) -> TaskTopics.isActive(role))
                        .size())
                .sum();
    }

    /** The topology with the numbers of partitions that it has, or would have if a member joined. */
    Topology plannedTopology() {
        return (plan == null ? context.plan(topology) : plan).topology();
    }

    Endpoints endpoints() {
        if (endpoints == null) {
            List<EpochMember> members = List.copyOf(group.members());
            setEndpoints(members, members.stream().map(member -> member.target).toList());
        }
        return endpoints;
    }

    /**
     * Endpoints follow the targets, not the current assignments. A client derives the size of a topic from them, so a task that is on its way to another
     * member must not be missing: all keys would be looked up in the wrong partitions.
     */
    void setEndpoints(List<EpochMember> members, List<PartitionSet> targets) {
        Map<Endpoint, PartitionSet.Builder> merged = new HashMap<>();
        for (int i = 0; i < members.size(); i++) {
            Endpoint endpoint = members.get(i).profile.streams().endpoint();
            if (endpoint != null) {
                targets.get(i).forEach(merged.computeIfAbsent(endpoint, key -> new PartitionSet.Builder())::add);
            }
        }
        Map<Endpoint, Tasks> named = new HashMap<>();
        merged.forEach((endpoint, held) -> named.put(endpoint, Tasks.of(held.build(), names)));
        Endpoints next = plan == null ? null : Endpoints.of(plan, named);
        group.charge(Sizes.of(next) - Sizes.of(endpoints));
        endpoints = next;
    }

    boolean coversTargets() {
        return group.members().stream()
                .allMatch(member -> member.target.filter(this::isPlanned).equals(member.target));
    }

    /** No target is computed while this is true. */
    boolean isDelayed() {
        return delay != null;
    }

    void delay(long untilMs, Deadlines.LongAction then) {
        delay = context.deadlines().timer(nowMs -> {
            endDelay();
            then.at(nowMs);
        });
        context.deadlines().set(delay, untilMs);
    }

    void endDelay() {
        if (delay != null) {
            context.deadlines().cancel(delay);
        }
        delay = null;
        awaitsMetadata = false;
    }

    /** The statuses that all members get. */
    List<Status> statuses() {
        List<Status> statuses = new ArrayList<>();
        if (plan == null || awaitsMetadata) {
            return statuses;
        }
        if (isDelayed()) {
            statuses.add(new Status(
                    Status.Code.ASSIGNMENT_DELAYED,
                    "The group waits for more members before it assigns tasks (streams.initial.rebalance.delay.ms)."));
        }
        plan.status().ifPresent(statuses::add);
        if (shutdownBy != null) {
            statuses.add(new Status(
                    Status.Code.SHUTDOWN_APPLICATION,
                    "Member " + shutdownBy + " has asked the whole application to shut down. Its log says why."));
        }
        return statuses;
    }

    void countTasks(EpochMember member, int by) {
        PartitionOwners process = byProcess.computeIfAbsent(member.processId(), id -> new PartitionOwners());
        process.count(member.current.assigned(), by);
        process.count(member.current.revoking(), by);
        if (process.isEmpty()) {
            byProcess.remove(member.processId());
        }
    }

    boolean isHeldBy(String processId, UUID taskTopic, int partition) {
        PartitionOwners process = byProcess.get(processId);
        return process != null && process.isOwned(taskTopic, partition);
    }

    private boolean isPlanned(UUID taskTopic, int partition) {
        Topic topic = group.topics.get(taskTopic);
        return topic != null && partition < topic.partitions();
    }

    private TopologyPlan withinMemory(TopologyPlan next) {
        long more = Sizes.of(next) - Sizes.of(plan);
        if (more <= 0 || context.hasRoomFor(more) || wasAdmitted(next)) {
            refusedBytes = 0;
            return next;
        }
        if (refusedBytes == 0) {
            context.metrics().refusedForMemory().increment();
        }
        refusedBytes = Sizes.of(next);
        return next.withoutTasks(NO_MEMORY);
    }

    /** After a failover, only the stored epoch and targets show which tasks the group already had. */
    private boolean wasAdmitted(TopologyPlan next) {
        long tasks = next.taskTopics().values().stream()
                .filter(topic -> TaskTopics.isActive(topic.id()))
                .mapToLong(Topic::partitions)
                .sum();
        return next.hash() + standbys == group.topicsHash() || tasks <= targetedTasks();
    }

    private void setPlan(TopologyPlan next) {
        group.charge(Sizes.of(next) - Sizes.of(plan));
        plan = next;
        group.topics = next == null ? Map.of() : next.taskTopics();
        group.countState();
    }
}
