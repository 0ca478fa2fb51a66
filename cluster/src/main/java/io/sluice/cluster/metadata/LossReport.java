/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link PossibleLoss possible losses} that a node tells among its settings, so that the verdict needs no HTTP. It has
 * ids instead of names, because its reader may lack the right to describe a topic.
 *
 * <pre>
 *   LATEST COUNT TOPIC_ID:PARTITION ...
 * </pre>
 *
 * @param latest the serial that accepts all of them
 * @param partitions the first of the {@code count}
 */
public record LossReport(long latest, int count, List<Partition> partitions) {
    public static final String KEY = "sluice.possible.loss";
    public static final LossReport NONE = new LossReport(0, 0, List.of());

    /** More would not fit a string of Kafka's protocol. */
    private static final int PARTITIONS_MAX = 500;

    /** A partition by its topic's id. */
    public record Partition(UUID topicId, int number) {}

    /** The value of {@link #KEY}; empty if there is nothing to report. */
    public static String text(List<PossibleLoss> losses) {
        return losses.isEmpty()
                ? ""
                : losses.stream()
                        .limit(PARTITIONS_MAX)
                        .map(loss -> loss.topicId() + ":" + loss.partition())
                        .collect(Collectors.joining(
                                " ", losses.get(losses.size() - 1).serial() + " " + losses.size() + " ", ""));
    }

    public static LossReport parse(String text) {
        String[] words = text.split(" ", -1);
        List<Partition> partitions = Stream.of(words)
                .skip(2)
                .map(word -> word.split(":", -1))
                .map(parts -> new Partition(UUID.fromString(parts[0]), Integer.parseInt(parts[1])))
                .toList();
        return new LossReport(Long.parseLong(words[0]), Integer.parseInt(words[1]), partitions);
    }
}
