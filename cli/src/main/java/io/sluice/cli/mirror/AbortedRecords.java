/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static io.sluice.cli.command.TopicsCommand.plural;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Counts the aborted records that groups have yet to pass in the copy. A task that fails leaves them, and then writes
 * them again. Java's consumer reads both by default.
 */
final class AbortedRecords {
    /** For each offset at which a group continues, the count up to the next such offset. */
    private final Map<TopicPartition, NavigableMap<Long, Long>> counts = new HashMap<>();

    private AbortedRecords(List<GroupMove> moves) {
        for (GroupMove move : moves) {
            move.offsets()
                    .forEach((partition, next) -> counts.computeIfAbsent(partition, unused -> new TreeMap<>())
                            .put(next.offset(), 0L));
        }
    }

    /** One for each group that has some ahead. */
    static List<String> notes(List<GroupMove> moves, Cluster here) {
        var aborted = new AbortedRecords(moves);
        Map<TopicPartition, Long> ends = here.stableEnds(aborted.counts.keySet());
        // No client is told that a record is aborted, so they are the difference between two reads.
        aborted.count(here, IsolationLevel.READ_UNCOMMITTED, ends, 1);
        aborted.count(here, IsolationLevel.READ_COMMITTED, ends, -1);
        return moves.stream().flatMap(move -> aborted.note(move).stream()).toList();
    }

    private void count(Cluster here, IsolationLevel isolation, Map<TopicPartition, Long> ends, long step) {
        Map<TopicPartition, Long> from = new HashMap<>();
        counts.forEach((partition, ranges) -> from.put(partition, ranges.firstKey()));
        here.read(isolation, from, ends, record -> {
            NavigableMap<Long, Long> ranges = counts.get(Cluster.partitionOf(record));
            ranges.merge(ranges.floorKey(record.offset()), step, Long::sum);
            return true;
        });
    }

    private Optional<String> note(GroupMove move) {
        List<String> partitions = new ArrayList<>();
        long total = 0;
        for (var next : move.offsets().entrySet()) {
            long ahead = counts.get(next.getKey()).tailMap(next.getValue().offset()).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            if (ahead > 0) {
                partitions.add(next.getKey().toString());
                total += ahead;
            }
        }
        return total == 0
                ? Optional.empty()
                : Optional.of(move.group() + " has yet to pass " + plural(total, "aborted record") + " in "
                        + Conditions.some(partitions)
                        + ". Give its consumers isolation.level=read_committed, or they will read duplicates.");
    }
}
