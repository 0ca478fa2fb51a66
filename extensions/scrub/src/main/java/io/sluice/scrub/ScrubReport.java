/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.log.Damage;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What one node knows of its damage. It is sent as JSON, so members may be added but not renamed.
 *
 * @param damagedRanges counts all, also beyond {@link #LISTED_MAX}
 * @param repairingRanges those of them that are being repaired
 * @param resolved the latest ranges that are damaged no longer
 */
public record ScrubReport(
        int node,
        Progress check,
        List<Unchecked> unchecked,
        long damagedRanges,
        long repairingRanges,
        List<Range> damage,
        List<Range> resolved) {
    /** The most entries of each list. */
    public static final int LISTED_MAX = 1_000;

    /**
     * The latest pass. Times are milliseconds since the epoch, or null.
     *
     * @param ageSeconds since {@code completed}; without it, since the node has had a scrubber
     */
    public record Progress(
            boolean running,
            Long started,
            long checkedBytes,
            long totalBytes,
            int remainingReplicas,
            Long completed,
            long ageSeconds,
            boolean overdue) {}

    /** A replica that the scrubber will try again. */
    public record Unchecked(String topic, int partition, String cause) {}

    /**
     * Offsets of one replica.
     *
     * @param awaited the sources that have not answered, in words
     * @param time when it was resolved, or null
     */
    public record Range(
            String topic,
            int partition,
            long firstOffset,
            long lastOffset,
            String state,
            String cause,
            List<String> awaited,
            Long time) {
        public static final String WAITING = "waiting";
        public static final String NO_GOOD_COPY = "no-good-copy";
        public static final String GIVEN_UP = "given-up";

        static Range of(TopicPartition replica, Damage damage, Enum<?> state, List<String> awaited, Long time) {
            return new Range(
                    replica.topic(),
                    replica.partition(),
                    damage.from(),
                    damage.to() - 1,
                    label(state),
                    damage.cause(),
                    awaited,
                    time);
        }

        private boolean isWithin(Range other) {
            return partition == other.partition
                    && firstOffset >= other.firstOffset
                    && lastOffset <= other.lastOffset
                    && topic.equals(other.topic);
        }

        private Range givenUp() {
            return new Range(topic, partition, firstOffset, lastOffset, GIVEN_UP, cause, awaited, time);
        }

        private Range hidden() {
            return new Range(null, partition, firstOffset, lastOffset, state, null, awaited, time);
        }
    }

    static String label(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public ScrubReport resolvedSince(long timeMs) {
        List<Range> later =
                resolved.stream().filter(range -> range.time() >= timeMs).toList();
        return new ScrubReport(node, check, unchecked, damagedRanges, repairingRanges, damage, later);
    }

    /** A replica that copies the gap of another takes that for a repair, but its records are not back. */
    public ScrubReport knowing(List<Range> givenUp) {
        List<Range> corrected = resolved.stream()
                .map(range -> givenUp.stream().anyMatch(range::isWithin) ? range.givenUp() : range)
                .toList();
        return new ScrubReport(node, check, unchecked, damagedRanges, repairingRanges, damage, corrected);
    }

    /** Entries of other topics lose the name, and the cause too, because it may name a file. */
    public ScrubReport showing(Predicate<String> topics) {
        UnaryOperator<Range> shown = range -> topics.test(range.topic()) ? range : range.hidden();
        return new ScrubReport(
                node,
                check,
                unchecked.stream()
                        .map(one -> topics.test(one.topic()) ? one : new Unchecked(null, one.partition(), null))
                        .toList(),
                damagedRanges,
                repairingRanges,
                damage.stream().map(shown).toList(),
                resolved.stream().map(shown).toList());
    }
}
