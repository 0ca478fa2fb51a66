/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** A mirror's checkpoints. They follow a group that is rewound, but MirrorMaker never lowers its offsets here. */
record Checkpoints(Mirror mirror, Cluster here) {
    /** By group, and by the partition of the copy. */
    Map<String, Map<TopicPartition, Checkpoint>> newest() {
        Map<String, Map<TopicPartition, Checkpoint>> groups = new HashMap<>();
        if (here.topicNames().contains(mirror.checkpointsTopic())) {
            var partition = List.of(new TopicPartition(mirror.checkpointsTopic(), 0));
            // A checkpoint is true even if its worker was killed before the commit.
            here.read(IsolationLevel.READ_UNCOMMITTED, here.starts(partition), here.ends(partition), record -> {
                if (record.value() != null) {
                    Checkpoint checkpoint = Checkpoint.parse(record.key(), record.value());
                    groups.computeIfAbsent(checkpoint.group(), unused -> new HashMap<>())
                            .put(checkpoint.copy(), checkpoint);
                }
                return true;
            });
        }
        return groups;
    }

    /** Gives the groups their newest checkpoints in these copies. Returns those left out because they have members. */
    List<String> apply(Predicate<TopicPartition> copies) {
        Map<String, Map<TopicPartition, Checkpoint>> groups = newest();
        Set<String> topics = groups.values().stream()
                .flatMap(group -> group.keySet().stream())
                .map(TopicPartition::topic)
                .filter(here.topicNames()::contains)
                .collect(Collectors.toSet());
        Set<TopicPartition> existing =
                Set.copyOf(Topic.partitionsOf(here.topics(topics).values()));
        Set<String> active = here.activeGroups();
        here.offsets(groups.keySet()).forEach((group, offsets) -> {
            Map<TopicPartition, OffsetAndMetadata> changes = groups.get(group).values().stream()
                    .filter(checkpoint -> existing.contains(checkpoint.copy()) && copies.test(checkpoint.copy()))
                    .filter(checkpoint -> checkpoint.replaces(offsets.get(checkpoint.copy())))
                    .collect(Collectors.toMap(Checkpoint::copy, Checkpoint::offset));
            if (!changes.isEmpty() && !active.contains(group)) {
                here.commit(group, changes);
            }
        });
        return groups.keySet().stream().filter(active::contains).toList();
    }

    /** The offsets of a deleted copy would let groups skip records of the new one. The mirror must be stopped. */
    void reset(Set<TopicPartition> ofSource) {
        Set<TopicPartition> copies = ofSource.stream().map(mirror::copyOf).collect(Collectors.toSet());
        Stream<ProducerRecord<byte[], byte[]>> checkpoints = newest().values().stream()
                .flatMap(group -> group.values().stream())
                .filter(checkpoint -> copies.contains(checkpoint.copy()))
                .map(checkpoint -> checkpoint.reset(mirror));
        here.write(Stream.concat(checkpoints, ofSource.stream().map(one -> Checkpoint.resetSyncs(mirror, one)))
                .toList());
        apply(copies::contains);
    }
}
