/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds what makes a topology unusable whichever topics exist. The other classes of this package rely on this check. */
public final class TopologyCheck {
    private static final int NAME_LENGTH_MAX = 249;
    private static final Pattern TOPIC_NAME = Pattern.compile("(?!\\.\\.?$)[a-zA-Z0-9._-]{1," + NAME_LENGTH_MAX + "}");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private TopologyCheck() {}

    /**
     * The first problem, as the message of {@code STREAMS_INVALID_TOPOLOGY}.
     *
     * @param isInternal whether a topic is one of the broker's own
     */
    public static Optional<String> problem(Topology topology, Predicate<String> isInternal) {
        return inNames(topology, isInternal)
                .or(() -> inSubtopologies(topology))
                .or(() -> inRepartitionTopics(topology));
    }

    private static Optional<String> inNames(Topology topology, Predicate<String> isInternal) {
        for (String name : topology.topics()) {
            if (!TOPIC_NAME.matcher(name).matches()) {
                return Optional.of(quoted(name) + " is not a valid topic name. Use 1 to " + NAME_LENGTH_MAX
                        + " of a-z, A-Z, 0-9, '.', '_' and '-', but not only one or two dots.");
            } else if (isInternal.test(name)) {
                return Optional.of("The topic " + name + " belongs to the broker, so a topology cannot use it.");
            }
        }
        return Optional.empty();
    }

    private static Optional<String> inSubtopologies(Topology topology) {
        // Two ids with the same hash would share their tasks, so they count as equal.
        Set<UUID> ids = new HashSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            Optional<String> problem = ids.add(TaskTopics.active(subtopology.id()))
                    ? inSubtopology(subtopology)
                    : Optional.of("occurs twice. Give each subtopology its own id.");
            if (problem.isPresent()) {
                return Optional.of("The subtopology " + quoted(subtopology.id()) + " " + problem.get());
            }
        }
        return Optional.empty();
    }

    private static Optional<String> inSubtopology(Subtopology subtopology) {
        // The records and responses of every member repeat the id.
        if (subtopology.id().length() > NAME_LENGTH_MAX) {
            return Optional.of("needs an id of at most " + NAME_LENGTH_MAX + " characters.");
        } else if (subtopology.inputs().isEmpty()) {
            return Optional.of("needs a source topic or a repartition source topic.");
        }
        for (InternalTopic changelog : subtopology.changelogs()) {
            if (changelog.partitions() != 0) {
                return Optional.of("states " + changelog.partitions() + " partitions for the changelog "
                        + changelog.name() + ". State 0, because the broker decides.");
            }
        }
        for (InternalTopic topic : subtopology.internalTopics()) {
            if (topic.partitions() < 0 || topic.replicationFactor() < -1) {
                return Optional.of("states a negative number of partitions or replicas for " + topic.name()
                        + ". State 0 to let the broker decide.");
            }
        }
        for (CopartitionGroup group : subtopology.copartitionGroups()) {
            if (isOutside(group.sources(), subtopology.sources())
                    || isOutside(group.repartitionSources(), subtopology.repartitionSources())) {
                return Optional.of("has a copartition group with an index outside its lists of topics.");
            }
        }
        return Optional.empty();
    }

    private static boolean isOutside(List<Short> indexes, List<?> topics) {
        return indexes.stream().anyMatch(index -> index < 0 || index >= topics.size());
    }

    private static Optional<String> inRepartitionTopics(Topology topology) {
        PartitionCounts counts = new PartitionCounts(topology, name -> 0);
        Map<String, Integer> stated = new HashMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (InternalTopic topic : subtopology.repartitionSources()) {
                if (counts.of(topic.name()) == 0) {
                    return Optional.of(
                            "The number of partitions of the repartition topic " + topic.name()
                                    + " cannot be derived, because no source topic leads to it. Write to it, or state the number.");
                } else if (topic.partitions() > 0
                        && stated.computeIfAbsent(topic.name(), name -> topic.partitions()) != topic.partitions()) {
                    return Optional.of("The topology states different numbers of partitions for the repartition topic "
                            + topic.name() + ".");
                }
            }
        }
        return Optional.empty();
    }

    private static String quoted(String text) {
        String start = text.length() > NAME_LENGTH_MAX ? text.substring(0, NAME_LENGTH_MAX) + "..." : text;
        return "'" + UNPRINTABLE.matcher(start).replaceAll("?") + "'";
    }
}
