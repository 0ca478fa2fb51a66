/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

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
}
