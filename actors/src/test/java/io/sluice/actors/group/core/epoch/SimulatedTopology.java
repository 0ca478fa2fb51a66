/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The topics of the application in {@link StreamsSimulation}. It knows their tasks without asking the coordinator's planner.
 *
 * <pre>
 *  clicks, views --- merge (with a store) --- by-key --- count (with a store)
 *  audit ----------- copy
 * </pre>
 */
final class SimulatedTopology {
    /** One copy of a task. */
    record Task(String subtopology, int partition, boolean active) {
        Task otherRole() {
            return new Task(subtopology, partition, !active);
        }

        boolean hasStore() {
            return !subtopology.startsWith("copy");
        }

        List<String> inputs() {
            return switch (subtopology) {
                case "merge" -> List.of("clicks", "views");
                case "count" -> List.of("by-key");
                default -> List.of("audit");
            };
        }
    }

    private static final List<String> SOURCES = List.of("clicks", "views", "audit");
    private static final List<String> INTERNAL = List.of("by-key", "merge-log", "count-log");

    private final TestCoordinator cluster;
    private final Random random;
    private final int extraTasks;
    private String copy = "copy";

    SimulatedTopology(TestCoordinator cluster, Random random, int extraTasks) {
        this.cluster = cluster;
        this.random = random;
        this.extraTasks = extraTasks;
        repairTopics();
    }

    Topology build() {
        return new Topology(
                0,
                List.of(
                        new Subtopology(copy, List.of("audit"), List.of(), List.of(), List.of(), List.of()),
                        new Subtopology(
                                "count", List.of(), internal("by-key"), List.of(), internal("count-log"), List.of()),
                        new Subtopology(
                                "merge",
                                List.of("clicks", "views"),
                                List.of(),
                                List.of("by-key"),
                                internal("merge-log"),
                                List.of())));
    }

    void renameSubtopology() {
        copy += "+";
    }

    List<Task> activeTasks() {
        List<Task> tasks = new ArrayList<>();
        for (int partition = 0; partition < mergeTasks(); partition++) {
            tasks.add(new Task("merge", partition, true));
            tasks.add(new Task("count", partition, true));
        }
        for (int partition = 0; partition < size("audit"); partition++) {
            tasks.add(new Task(copy, partition, true));
        }
        return tasks;
    }

    List<PartitionKey> partitionsOf(Task task) {
        return task.inputs().stream()
                .filter(topic -> task.partition() < size(topic))
                .map(topic -> new PartitionKey(topic, task.partition()))
                .toList();
    }

    void changeTopic() {
        List<String> topics = random.nextInt(4) == 0 ? INTERNAL : SOURCES;
        String topic = topics.get(random.nextInt(topics.size()));
        cluster.resize(topic, random.nextBoolean() ? 0 : size(topic) + 1);
    }

    /** Creates missing sources, perhaps smaller than they were, and deletes internal topics of the wrong size. */
    void repairTopics() {
        SOURCES.forEach(topic -> create(topic, 1 + random.nextInt(5) + (topic.equals("audit") ? extraTasks : 0)));
        for (String topic : INTERNAL) {
            if (size(topic) > 0 && size(topic) != mergeTasks()) {
                cluster.resize(topic, 0);
            }
        }
    }

    void create(String topic, int partitions) {
        if (size(topic) == 0) {
            cluster.resize(topic, partitions);
        }
    }

    private int mergeTasks() {
        return Math.max(size("clicks"), size("views"));
    }

    private int size(String topic) {
        return cluster.topic(topic).map(Topic::partitions).orElse(0);
    }

    private static List<InternalTopic> internal(String name) {
        return List.of(new InternalTopic(name, 0, (short) -1, Map.of()));
    }
}
