/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** Creates the topics of a mirror before MirrorMaker does, which would give them the defaults of this cluster. */
final class TopicCopies {
    private final Mirror mirror;
    private final Cluster here;
    private final SortedMap<String, Topic> topics;
    private final Map<String, Topic> existing;
    private final int nodes;

    TopicCopies(Mirror mirror, Cluster here, SortedMap<String, Topic> topics) {
        this.mirror = mirror;
        this.here = here;
        this.topics = topics;
        existing = here.copies(mirror, topics.keySet());
        nodes = here.nodes();
    }

    /** Refuses topics that are in use. This also keeps two mirrors without a prefix from forming a loop. */
    void requireUnused(Supplier<Map<TopicPartition, StoredPosition>> stored) {
        existing.values()
                .forEach(copy -> TopicSettings.obstacle(copy).ifPresent(obstacle -> {
                    throw CommandFailure.failed(obstacle);
                }));
        List<TopicPartition> partitions = Topic.partitionsOf(existing.values());
        Set<TopicPartition> filled = here.firstTimestamps(here.starts(partitions), here.stableEnds(partitions))
                .keySet();
        Set<String> used = filled.stream().map(TopicPartition::topic).collect(Collectors.toCollection(HashSet::new));
        Map<TopicPartition, StoredPosition> positions = stored.get();
        Set<TopicPartition> deleted = withDeletedCopy(positions);
        positions.keySet().stream()
                .filter(partition -> !deleted.contains(partition))
                .forEach(partition -> used.remove(mirror.copyOf(partition.topic())));
        deleted.stream().map(mirror::copyOf).filter(filled::contains).forEach(copy -> used.add(copy.topic()));
        if (!used.isEmpty()) {
            throw CommandFailure.failed("these topics hold records that are not from this mirror: "
                    + Conditions.some(used) + "; delete them here, or select others with --topics");
        }
        existing.forEach((name, copy) -> {
            if (copy.partitions() > topics.get(name).partitions()) {
                throw CommandFailure.failed(copy.name() + " has more partitions here than in the source, so its keys"
                        + " would move; delete it here, or select other topics with --topics");
            }
        });
    }

    /** The partitions of the source whose positions refer to a copy that is gone. */
    Set<TopicPartition> withDeletedCopy(Map<TopicPartition, StoredPosition> positions) {
        Map<TopicPartition, Long> ends = here.ends(Topic.partitionsOf(existing.values()));
        return positions.keySet().stream()
                .filter(partition -> topics.containsKey(partition.topic()))
                .filter(partition -> positions
                        .get(partition)
                        .isOfDeletedCopy(
                                existing.get(partition.topic()), ends.getOrDefault(mirror.copyOf(partition), 0L)))
                .collect(Collectors.toSet());
    }

    /** What an earlier mirror of this name has left there would translate offsets wrongly. */
    void resetInternalTopics() {
        here.deleteIfPresent(List.of(mirror.checkpointsTopic(), mirror.offsetSyncsTopic()));
        here.create(List.of(new NewTopic(mirror.checkpointsTopic(), 1, (short) replicas())
                .configs(Map.of("cleanup.policy", "compact"))));
    }

    /** Gives every copy its partitions and settings, and tells what it could not copy. */
    List<String> prepare() {
        Map<String, Topic> created = here.create(topics.values().stream()
                .filter(topic -> !existing.containsKey(topic.name()))
                .map(topic -> new NewTopic(mirror.copyOf(topic.name()), topic.partitions(), (short)
                                TopicSettings.replicas(topic.replicas(), nodes))
                        .configs(TopicSettings.atCreation(topic)))
                .toList());
        Map<String, Map<String, String>> changes = new HashMap<>();
        Map<String, List<String>> notCopied = new TreeMap<>();
        for (Topic topic : topics.values()) {
            Topic copy = existing.getOrDefault(topic.name(), created.get(mirror.copyOf(topic.name())));
            if (copy.partitions() < topic.partitions()) {
                here.grow(copy.name(), topic.partitions());
            }
            var settings = new TopicSettings(topic, copy);
            changes.put(copy.name(), settings.whileCopying());
            settings.notCopied()
                    .forEach(what -> notCopied
                            .computeIfAbsent(what, unused -> new ArrayList<>())
                            .add(topic.name()));
        }
        here.configure(changes);
        return notCopied.entrySet().stream()
                .map(what -> "not copied: " + what.getKey() + ", of " + Conditions.some(what.getValue()))
                .toList();
    }

    int nodes() {
        return nodes;
    }

    /** For topics that have no source yet. */
    int replicas() {
        return TopicSettings.replicas(
                topics.values().stream().mapToInt(Topic::replicas).max().orElse(1), nodes);
    }

    long largestRecord() {
        return topics.values().stream()
                .mapToLong(topic -> Long.parseLong(topic.settings().getOrDefault("max.message.bytes", "0")))
                .max()
                .orElse(0);
    }
}
