/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ClusterView;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.assignor.TopologyPlan;
import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes topologies in a short notation, and plans them. */
public final class Topologies {
    public static final int MAX_TASKS = 100_000;

    private Topologies() {}

    /**
     * Each text is a subtopology, whose id is its position. Its words are {@code source}, {@code <repartitionSource}, {@code >repartitionSink} and
     * {@code +changelog}. The suffix {@code :3} states a count, and {@code a=b} copartitions inputs that were named before.
     */
    public static Topology topology(String... texts) {
        return new Topology(
                0,
                IntStream.range(0, texts.length)
                        .mapToObj(i -> subtopology(String.valueOf(i), texts[i]))
                        .toList());
    }

    static Subtopology subtopology(String id, String text) {
        Subtopology part = new Subtopology(
                id, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (String word : text.split(" ", -1)) {
            if (word.startsWith("<")) {
                part.repartitionSources().add(internal(word));
            } else if (word.startsWith("+")) {
                part.changelogs().add(internal(word));
            } else if (word.startsWith(">")) {
                part.repartitionSinks().add(word.substring(1));
            } else if (word.contains("=")) {
                List<String> repartitioned = part.repartitionSources().stream()
                        .map(InternalTopic::name)
                        .toList();
                part.copartitionGroups()
                        .add(new CopartitionGroup(indexes(word, part.sources()), indexes(word, repartitioned)));
            } else {
                part.sources().add(word);
            }
        }
        return part;
    }

    public static Topology withChangelog(InternalTopic changelog) {
        Topology topology = topology("a");
        topology.subtopologies().get(0).changelogs().add(changelog);
        return topology;
    }

    public static TopologyPlan plan(Topology topology, Map<String, Integer> partitions) {
        assertThat(TopologyCheck.problem(topology, name -> false)).isEmpty();
        return TopologyPlan.of(topology, new Cluster(partitions, 0), MAX_TASKS);
    }

    private static InternalTopic internal(String word) {
        String[] parts = (word.substring(1) + ":0").split(":", -1);
        return new InternalTopic(parts[0], Integer.parseInt(parts[1]), (short) -1, Map.of());
    }

    private static List<Short> indexes(String group, List<String> topics) {
        return Stream.of(group.split("=", -1))
                .filter(topics::contains)
                .map(name -> (short) topics.indexOf(name))
                .toList();
    }

    /** At another offset, all topics have other ids. */
    public record Cluster(Map<String, Integer> partitions, long offset) implements ClusterView {
        @Override
        public Collection<String> topicNames() {
            return partitions.keySet();
        }

        @Override
        public Optional<Topic> topic(String name) {
            return Optional.ofNullable(partitions.get(name))
                    .map(count -> new Topic(UUID.nameUUIDFromBytes((offset + name).getBytes(UTF_8)), name, count));
        }

        @Override
        public Timing timing(GroupType type, String groupId) {
            return Timing.DEFAULTS;
        }
    }
}
