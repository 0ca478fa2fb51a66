/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.ToIntFunction;

/** Derives the number of partitions of each internal topic from those of the source topics. */
public final class PartitionCounts {
    private final List<Subtopology> subtopologies;

    /** The sources, and the repartition topics whose count the topology states. */
    private final Map<String, Integer> fixed = new HashMap<>();

    private final Map<String, Integer> inputs = new HashMap<>();
    private final Map<String, Integer> changelogs = new HashMap<>();

    /** The function gives 0 for a missing topic. A missing source counts as one partition, the least that it can get. */
    public PartitionCounts(Topology topology, ToIntFunction<String> existing) {
        subtopologies = topology.subtopologies();
        for (Subtopology subtopology : subtopologies) {
            subtopology
                    .sources()
                    .forEach(source -> fixed.putIfAbsent(source, Math.max(1, existing.applyAsInt(source))));
            for (InternalTopic topic : subtopology.repartitionSources()) {
                if (topic.partitions() > 0) {
                    fixed.put(topic.name(), topic.partitions());
                }
            }
        }
        // A classic client sizes topics in hash order, and overlooks inputs that it has not sized yet.
        // An application can only migrate if every count that may result from this is accepted.
        Map<String, Integer> least = passDownstream(Comparator.naturalOrder());
        passDownstream(Comparator.reverseOrder()).forEach((topic, most) -> {
            int found = existing.applyAsInt(topic);
            inputs.put(topic, found >= least.get(topic) && found <= most ? found : most);
        });
        copartitioned().forEach(this::align);
        for (Subtopology subtopology : subtopologies) {
            int tasks = tasks(subtopology);
            subtopology.changelogs().forEach(changelog -> changelogs.merge(changelog.name(), tasks, Math::max));
        }
    }

    /** The count of a topic, or 0 if no source leads to it. A changelog that is also an input has the input's count. */
    public int of(String topic) {
        return inputs.getOrDefault(topic, changelogs.getOrDefault(topic, 0));
    }

    public int tasks(Subtopology subtopology) {
        return largest(subtopology.inputs(), inputs);
    }

    /** Describes the first two topics that need the same count and cannot have it. */
    public Optional<String> conflict() {
        for (List<String> group : copartitioned()) {
            for (String topic : group) {
                String first = group.get(0);
                if (of(topic) != of(first)) {
                    return Optional.of(
                            "The topics " + first + " and " + topic + " need the same number of partitions, but have "
                                    + of(first) + " and " + of(topic) + ". Repartition one of them.");
                }
            }
        }
        return Optional.empty();
    }

    /** Each subtopology gives its sinks the first count that reaches it in this order, or that of a larger fixed input. Cycles need no second visit. */
    private Map<String, Integer> passDownstream(Comparator<Integer> order) {
        Map<String, Integer> counts = new HashMap<>(fixed);
        Map<String, List<Subtopology>> readers = new HashMap<>();
        for (Subtopology subtopology : subtopologies) {
            for (String input : subtopology.inputs()) {
                readers.computeIfAbsent(input, name -> new ArrayList<>()).add(subtopology);
                counts.putIfAbsent(input, 0);
            }
        }
        Comparator<String> byCount = Comparator.comparing(counts::get, order);
        Queue<String> pending = new PriorityQueue<>(byCount.thenComparing(Comparator.naturalOrder()));
        pending.addAll(fixed.keySet());
        Set<String> reached = new HashSet<>();
        while (!pending.isEmpty()) {
            String topic = pending.remove();
            for (Subtopology reader : readers.get(topic)) {
                if (reached.add(reader.id())) {
                    int count = Math.max(counts.get(topic), largest(reader.inputs(), fixed));
                    for (String sink : reader.repartitionSinks()) {
                        if (counts.replace(sink, 0, count)) {
                            pending.add(sink);
                        }
                    }
                }
            }
        }
        return counts;
    }

    /** As in the classic protocol, topics further downstream keep their counts. A topic without a count stays so, for the check to find. */
    private void align(List<String> group) {
        int count = largest(group, group.stream().anyMatch(fixed::containsKey) ? fixed : inputs);
        for (String topic : group) {
            if (!fixed.containsKey(topic) && inputs.get(topic) > 0) {
                inputs.put(topic, count);
            }
        }
    }

    private List<List<String>> copartitioned() {
        return subtopologies.stream()
                .flatMap(subtopology -> subtopology.copartitionGroups().stream().map(subtopology::topicsOf))
                .toList();
    }

    private static int largest(List<String> topics, Map<String, Integer> counts) {
        return topics.stream()
                .mapToInt(topic -> counts.getOrDefault(topic, 0))
                .max()
                .orElse(0);
    }
}
