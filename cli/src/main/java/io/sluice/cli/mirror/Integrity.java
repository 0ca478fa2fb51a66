/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Tells whether the copies hold what the mirror's positions claim. Waiting cures nothing that it finds. */
record Integrity(Survey survey) {
    /** Why a topic must be copied again. Of several reasons, the first is named. */
    private enum Damage {
        SOURCE_REPLACED("topics that were deleted and created again in the source"),
        COPY_REPLACED("topics whose copies were deleted"),
        SOURCE_CUT("topics that were deleted or cut in the source after they were copied"),
        COPY_CUT("topics whose copies have lost records that the source still has");

        private final String words;

        Damage(String words) {
            this.words = words;
        }
    }

    /** One line for each cause. */
    List<String> faults() {
        Map<Damage, List<String>> topics = new EnumMap<>(Damage.class);
        damages()
                .forEach((topic, damage) -> topics.computeIfAbsent(damage, unused -> new ArrayList<>())
                        .add(topic));
        return topics.entrySet().stream()
                .map(one -> one.getKey().words + ": " + Conditions.some(one.getValue()) + "; " + remedy(one.getValue()))
                .toList();
    }

    Set<String> damaged() {
        return damages().keySet();
    }

    String remedy(List<String> topics) {
        List<String> copies = topics.stream()
                .filter(survey.copies()::containsKey)
                .map(survey.mirror()::copyOf)
                .toList();
        return (copies.isEmpty() ? "" : "delete " + Conditions.some(copies) + " here, and ") + Conditions.CREATE_AGAIN;
    }

    /** The topics that may have been created again unnoticed. */
    Set<String> unidentified() {
        Set<String> topics = new HashSet<>();
        survey.positions().forEach((partition, position) -> {
            if (!position.isIdentified()
                    || !survey.topics().get(partition.topic()).hasId()) {
                topics.add(partition.topic());
            }
        });
        return topics;
    }

    /** The topics whose copies may differ on purpose, so that nothing tells whether they are complete. */
    Set<String> altered() {
        return survey.positions().entrySet().stream()
                .filter(position -> position.getValue().isAltered())
                .map(position -> position.getKey().topic())
                .collect(Collectors.toSet());
    }

    /** Neither cluster has these records, so they are no reason to stay with the source. */
    Optional<String> missed() {
        Set<String> damaged = damaged();
        List<String> partitions = new ArrayList<>();
        survey.progress().forEach((partition, progress) -> {
            StoredPosition position = survey.positions().get(partition);
            if (position != null && !damaged.contains(partition.topic())) {
                long missed = position.missed() + Math.max(0, progress.start() - position.lastCopied() - 1);
                if (missed > 0) {
                    partitions.add(partition + " (up to " + plural(missed, "record") + ")");
                }
            }
        });
        return partitions.isEmpty()
                ? Optional.empty()
                : Optional.of("Deleted in the source before they were copied: " + Conditions.some(partitions)
                        + ". A longer retention there prevents this.");
    }

    private Map<String, Damage> damages() {
        Map<String, Damage> damages = new HashMap<>();
        survey.positions()
                .forEach((partition, position) -> damage(partition, position)
                        .ifPresent(damage ->
                                damages.merge(partition.topic(), damage, (a, b) -> a.compareTo(b) < 0 ? a : b)));
        return damages;
    }

    private Optional<Damage> damage(TopicPartition partition, StoredPosition position) {
        Survey.Progress progress = survey.progress().get(partition);
        // A topic loses a partition only if it is created again.
        if (progress == null || position.isOfDeletedSource(survey.topics().get(partition.topic()))) {
            return Optional.of(Damage.SOURCE_REPLACED);
        }
        if (position.isOfDeletedCopy(survey.copies().get(partition.topic()), progress.copyEnd())) {
            return Optional.of(Damage.COPY_REPLACED);
        }
        if (position.isRewound() || position.lastCopied() >= progress.end()) {
            return Optional.of(Damage.SOURCE_CUT);
        }
        return survey.cut().contains(partition) ? Optional.of(Damage.COPY_CUT) : Optional.empty();
    }
}
