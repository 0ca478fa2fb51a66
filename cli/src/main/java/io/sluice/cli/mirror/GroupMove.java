/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets that a group gets in the copy.
 *
 * @param notes about the partitions in which it will miss or repeat records
 */
record GroupMove(String group, Map<TopicPartition, OffsetAndMetadata> offsets, boolean isExact, List<String> notes) {
    /** Many groups have the same offset: the end. */
    private record Position(TopicPartition partition, long offset) {}

    static List<GroupMove> plan(Survey survey, Cluster source, Cluster here) {
        Map<TopicPartition, Log> originals = source.logs(survey.progress().keySet());
        Map<TopicPartition, Log> copies =
                here.logs(Topic.partitionsOf(survey.copies().values()));
        Map<String, Map<TopicPartition, Checkpoint>> checkpoints = new Checkpoints(survey.mirror(), here).newest();
        // A changed record must not pass for one that compaction has removed, or the group would skip it.
        Set<String> altered = new Integrity(survey).altered();
        Function<TopicPartition, OffsetTranslation> translations = partition -> new OffsetTranslation(
                new RecordSearch(
                        originals.get(partition), copies.get(survey.mirror().copyOf(partition))),
                survey.topics().get(partition.topic()).compacts() && !altered.contains(partition.topic()),
                survey.progress().get(partition).lastCopied());
        Map<Position, OffsetTranslation.Result> exact = new HashMap<>();
        return survey.groups().keySet().stream()
                .map(group -> of(survey, group, checkpoints.getOrDefault(group, Map.of()), translations, exact))
                .toList();
    }

    private static GroupMove of(
            Survey survey,
            String group,
            Map<TopicPartition, Checkpoint> checkpoints,
            Function<TopicPartition, OffsetTranslation> translations,
            Map<Position, OffsetTranslation.Result> exact) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        List<String> notes = new ArrayList<>();
        boolean isExact = true;
        for (var committed : survey.groups().get(group).offsets().entrySet()) {
            var position = new Position(committed.getKey(), committed.getValue().offset());
            TopicPartition copy = survey.mirror().copyOf(position.partition());
            OffsetTranslation.Result result = exact.get(position);
            if (result == null) {
                long kept =
                        checkpoints.containsKey(copy) ? checkpoints.get(copy).cautious(position.offset()) : 0;
                result = translations.apply(position.partition()).translate(position.offset(), kept);
            }
            // The leader epoch belongs to the source.
            offsets.put(
                    copy,
                    new OffsetAndMetadata(result.offset(), committed.getValue().metadata()));
            if (result.isExact()) {
                exact.put(position, result);
            } else {
                isExact = false;
                notes.add(copy + " differs from its source, so " + group + " will read about "
                        + plural(result.repeated(), "record") + " again.");
            }
            if (result.expired() > 0) {
                notes.add("The retention of " + copy + " has deleted " + plural(result.expired(), "record") + " that "
                        + group + " has not read. They are still in the source.");
            }
        }
        notes.sort(null);
        return new GroupMove(group, offsets, isExact, notes);
    }
}
