/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The topics that a Kafka Streams application reads and writes. The coordinator derives the group's tasks from them. */
public record Topology(int epoch, List<Subtopology> subtopologies) {
    /** A part of the application that runs as one task for each partition of its inputs. */
    public record Subtopology(
            String id,
            List<String> sources,
            List<InternalTopic> repartitionSources,
            List<String> repartitionSinks,
            List<InternalTopic> changelogs,
            List<CopartitionGroup> copartitionGroups) {
        /** Its sources and its repartition sources. */
        public List<String> inputs() {
            return Stream.concat(sources.stream(), repartitionSources.stream().map(InternalTopic::name))
                    .toList();
        }

        /** Its repartition sources and its changelogs. */
        public List<InternalTopic> internalTopics() {
            return Stream.concat(repartitionSources.stream(), changelogs.stream())
                    .toList();
        }

        List<String> topicsOf(CopartitionGroup group) {
            return Stream.concat(
                            group.sources().stream().map(sources::get),
                            group.repartitionSources().stream()
                                    .map(repartitionSources::get)
                                    .map(InternalTopic::name))
                    .toList();
        }

        /** Its contents in a form that does not depend on their order. */
        private List<Object> contents() {
            List<String> inputs = List.copyOf(new TreeSet<>(inputs()));
            SortedSet<String> groups = new TreeSet<>();
            for (CopartitionGroup group : copartitionGroups) {
                groups.add(topicsOf(group).stream()
                        .map(topic -> Collections.binarySearch(inputs, topic))
                        .sorted()
                        .toList()
                        .toString());
            }
            return List.of(
                    id,
                    new TreeSet<>(sources),
                    byName(repartitionSources),
                    new TreeSet<>(repartitionSinks),
                    byName(changelogs),
                    groups);
        }

        private static List<InternalTopic> byName(List<InternalTopic> topics) {
            return topics.stream()
                    .sorted(Comparator.comparing(InternalTopic::name))
                    .toList();
        }
    }

    /**
     * A topic that the broker creates for the application.
     *
     * @param partitions 0 if the broker decides
     * @param replicationFactor 0 or -1 for the default
     */
    public record InternalTopic(String name, int partitions, short replicationFactor, Map<String, String> configs) {}

    /** Inputs that need the same number of partitions, as indexes into the two lists of their subtopology. */
    public record CopartitionGroup(List<Short> sources, List<Short> repartitionSources) {}

    /** Every topic that it names. */
    public SortedSet<String> topics() {
        SortedSet<String> topics = new TreeSet<>();
        for (Subtopology subtopology : subtopologies) {
            topics.addAll(subtopology.inputs());
            topics.addAll(subtopology.repartitionSinks());
            subtopology.changelogs().forEach(changelog -> topics.add(changelog.name()));
        }
        return topics;
    }

    /** Whether the two differ at most in the order of their lists. Both must have passed {@link TopologyCheck}. */
    public boolean sameAs(Topology other) {
        return equals(other) || (epoch == other.epoch && contents().equals(other.contents()));
    }

    private List<List<Object>> contents() {
        return subtopologies.stream()
                .sorted(Comparator.comparing(Subtopology::id))
                .map(Subtopology::contents)
                .toList();
    }
}
