/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.streams.PartitionCounts;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Status.Code;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import io.sluice.actors.group.streams.TopologyCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The tasks that a topology has with the topics that exist now, or the reason why it has none. Immutable. */
public final class TopologyPlan {
    /** Every heartbeat's response repeats the status, so it names only some of the topics. */
    private static final int NAMED_TOPICS_MAX = 10;

    private final Map<String, List<UUID>> readers = new HashMap<>();
    private final SortedMap<String, Topic> existing = new TreeMap<>();
    private final Map<UUID, Topic> taskTopics = new HashMap<>();

    /** The inputs of each subtopology, with the largest first. */
    private final Map<String, List<Topic>> inputTopics = new HashMap<>();

    private final Status status;
    private final Topology topology;
    private final boolean tooManyTasks;
    private final List<InternalTopic> missingTopics;
    private final long hash;

    private TopologyPlan(Topology stored, ClusterView cluster, int maxTasks) {
        stored.topics().forEach(name -> cluster.topic(name).ifPresent(topic -> existing.put(name, topic)));
        for (Subtopology subtopology : stored.subtopologies()) {
            UUID id = TaskTopics.active(subtopology.id());
            subtopology.inputs().stream()
                    .distinct()
                    .forEach(input -> readers.computeIfAbsent(input, name -> new ArrayList<>(1))
                            .add(id));
        }
        PartitionCounts counts = new PartitionCounts(
                stored, name -> existing.containsKey(name) ? existing.get(name).partitions() : 0);
        Topology sized = sized(stored, counts);
        SortedMap<String, InternalTopic> internal = new TreeMap<>();
        sized.subtopologies()
                .forEach(subtopology ->
                        subtopology.internalTopics().forEach(topic -> internal.putIfAbsent(topic.name(), topic)));

        Optional<Status> excess = excess(stored, counts, maxTasks).map(TopologyPlan::incorrect);
        Optional<Status> problem = excess.or(() -> missingSources(stored))
                .or(() ->
                        counts.conflict().or(() -> mismatch(internal.values())).map(TopologyPlan::incorrect));
        tooManyTasks = excess.isPresent();
        missingTopics = problem.isPresent()
                ? List.of()
                : internal.values().stream()
                        .filter(topic -> !existing.containsKey(topic.name()))
                        .toList();
        status = problem.or(() -> missing(internal.keySet().stream())
                        .map(names -> new Status(
                                Code.MISSING_INTERNAL_TOPICS, "Internal topics are missing: " + names + ".")))
                .orElse(null);
        topology = isReady() ? sized : stored;
        hash = hashOfTopics();
        if (isReady()) {
            stored.subtopologies().forEach(subtopology -> addTasks(subtopology, counts.tasks(subtopology)));
        }
    }

    private TopologyPlan(TopologyPlan ready, Status reason) {
        readers.putAll(ready.readers);
        existing.putAll(ready.existing);
        status = reason;
        topology = ready.topology;
        tooManyTasks = false;
        missingTopics = List.of();
        hash = hashOfTopics();
    }

    /** Plans a topology that has passed {@link TopologyCheck}. The cost does not depend on the numbers of partitions. */
    public static TopologyPlan of(Topology topology, ClusterView cluster, int maxTasks) {
        return new TopologyPlan(topology, cluster, maxTasks);
    }

    /** Turns a plan that is ready into one that is not. */
    public TopologyPlan withoutTasks(Status reason) {
        return new TopologyPlan(this, reason);
    }

    /** Why there are no tasks. */
    public Optional<Status> status() {
        return Optional.ofNullable(status);
    }

    public boolean isReady() {
        return status == null;
    }

    /** If so, the status names the setting. */
    public boolean hasTooManyTasks() {
        return tooManyTasks;
    }

    /** The internal topics to create, with their counts. Empty while there is any other problem. */
    public List<InternalTopic> missingTopics() {
        return missingTopics;
    }

    /** The topology with the planned counts if all topics are in order, and otherwise as it was given. */
    public Topology topology() {
        return topology;
    }

    /** The imaginary topics of {@link TaskTopics}, named after their subtopologies. Empty unless the plan is ready. */
    public Map<UUID, Topic> taskTopics() {
        return Collections.unmodifiableMap(taskTopics);
    }

    /** The sources and repartition sources, whether they exist or not. */
    public Set<String> inputs() {
        return Collections.unmodifiableSet(readers.keySet());
    }

    /** The imaginary topics of the active tasks that read a topic, even if the plan is not ready. */
    public List<UUID> readersOf(String topic) {
        return Collections.unmodifiableList(readers.getOrDefault(topic, List.of()));
    }

    /** The existing partitions that some tasks read, sorted by topic and number. Empty unless the plan is ready. */
    public Map<String, List<Integer>> inputPartitions(Map<String, List<Integer>> tasks) {
        Map<String, List<Integer>> partitions = new TreeMap<>();
        tasks.forEach((subtopologyId, numbers) -> {
            List<Topic> inputs = inputTopics.getOrDefault(subtopologyId, List.of());
            for (Integer number : numbers) {
                for (int i = 0; i < inputs.size() && number < inputs.get(i).partitions(); i++) {
                    partitions
                            .computeIfAbsent(inputs.get(i).name(), name -> new ArrayList<>())
                            .add(number);
                }
            }
        });
        partitions.replaceAll(
                (topic, numbers) -> numbers.stream().sorted().distinct().toList());
        return partitions;
    }

    /** Changes with the ids and counts of the topics, and with readiness. It is stored with the group's epoch. */
    public long hash() {
        return hash;
    }

    private Optional<String> excess(Topology stored, PartitionCounts counts, int maxTasks) {
        String limit =
                ", but sluice.group.streams.tasks.max is " + maxTasks + ". Use fewer partitions, or raise the setting.";
        long tasks = stored.subtopologies().stream().mapToLong(counts::tasks).sum();
        if (tasks > maxTasks) {
            return Optional.of("The topology has " + tasks + " tasks" + limit);
        }
        // Kafka Streams reads a topic in one subtopology. Another client could multiply the size of the endpoints.
        long repeated = readers.entrySet().stream()
                .mapToLong(topic -> (topic.getValue().size() - 1L) * counts.of(topic.getKey()))
                .sum();
        return repeated > maxTasks
                ? Optional.of("Tasks read a partition of another task in " + repeated + " cases" + limit)
                : Optional.empty();
    }

    private Optional<Status> missingSources(Topology stored) {
        return missing(stored.subtopologies().stream().flatMap(subtopology -> subtopology.sources().stream()))
                .map(names -> new Status(Code.MISSING_SOURCE_TOPICS, "Source topics " + names + " are missing."));
    }

    private Optional<String> missing(Stream<String> topics) {
        List<String> names = topics.filter(name -> !existing.containsKey(name))
                .sorted()
                .distinct()
                .toList();
        if (names.size() > NAMED_TOPICS_MAX) {
            return Optional.of(String.join(", ", names.subList(0, NAMED_TOPICS_MAX)) + " and "
                    + (names.size() - NAMED_TOPICS_MAX) + " more");
        }
        return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
    }

    private Optional<String> mismatch(Collection<InternalTopic> internal) {
        for (InternalTopic planned : internal) {
            Topic found = existing.get(planned.name());
            if (found != null && found.partitions() != planned.partitions()) {
                return Optional.of("The internal topic " + found.name() + " has " + found.partitions()
                        + " partitions, but the topology needs " + planned.partitions()
                        + ". Reset the application, or give it a new application.id.");
            }
        }
        return Optional.empty();
    }

    private static Status incorrect(String detail) {
        return new Status(Code.INCORRECTLY_PARTITIONED_TOPICS, detail);
    }

    private void addTasks(Subtopology subtopology, int tasks) {
        UUID active = TaskTopics.active(subtopology.id());
        taskTopics.put(active, new Topic(active, subtopology.id(), tasks));
        if (!subtopology.changelogs().isEmpty()) {
            UUID standby = TaskTopics.otherRole(active);
            taskTopics.put(standby, new Topic(standby, subtopology.id(), tasks));
        }
        inputTopics.put(
                subtopology.id(),
                subtopology.inputs().stream()
                        .distinct()
                        .map(existing::get)
                        .sorted(Comparator.comparingInt(Topic::partitions).reversed())
                        .toList());
    }

    private long hashOfTopics() {
        StableHash topics = new StableHash().add(isReady() ? 1 : 0);
        for (Topic topic : existing.values()) {
            topics.add(topic.id().getMostSignificantBits())
                    .add(topic.id().getLeastSignificantBits())
                    .add(topic.partitions());
        }
        return topics.value();
    }

    private static Topology sized(Topology stored, PartitionCounts counts) {
        List<Subtopology> subtopologies = stored.subtopologies().stream()
                .map(subtopology -> new Subtopology(
                        subtopology.id(),
                        subtopology.sources(),
                        sized(subtopology.repartitionSources(), counts),
                        subtopology.repartitionSinks(),
                        sized(subtopology.changelogs(), counts),
                        subtopology.copartitionGroups()))
                .toList();
        return new Topology(stored.epoch(), subtopologies);
    }

    private static List<InternalTopic> sized(List<InternalTopic> topics, PartitionCounts counts) {
        return topics.stream()
                .map(topic -> new InternalTopic(
                        topic.name(), counts.of(topic.name()), topic.replicationFactor(), topic.configs()))
                .toList();
    }
}
