/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.log.OffsetJumps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** Where partitions begin and end: asked for all of them at once. A partition without a leader is waited for, and named if none is elected in time. */
record PartitionOffsets(Map<TopicPartition, Long> start, Map<TopicPartition, Long> end) {
    static PartitionOffsets of(Connection connection, Admin admin, Collection<TopicPartition> partitions)
            throws Exception {
        return of(connection, admin, partitions, IsolationLevel.READ_UNCOMMITTED);
    }

    /** For {@code read_committed}, a partition ends where its oldest open transaction begins. */
    static PartitionOffsets of(
            Connection connection, Admin admin, Collection<TopicPartition> partitions, IsolationLevel isolation)
            throws Exception {
        return new PartitionOffsets(
                list(connection, admin, partitions, OffsetSpec.earliest(), isolation),
                list(connection, admin, partitions, OffsetSpec.latest(), isolation));
    }

    /** The ends, including the records of open transactions. */
    static Map<TopicPartition, Long> highWatermarks(
            Connection connection, Admin admin, Collection<TopicPartition> partitions) throws Exception {
        return list(connection, admin, partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** Offsets that a position stands for; a time after the last record stands for the end, and offsets are kept within bounds. */
    static Map<TopicPartition, Long> at(
            Connection connection, Admin admin, Collection<TopicPartition> partitions, Position position)
            throws Exception {
        PartitionOffsets bounds = of(connection, admin, partitions);
        if (position instanceof Position.Earliest) {
            return bounds.start;
        }
        if (position instanceof Position.Latest) {
            return bounds.end;
        }
        Map<TopicPartition, Long> found = position instanceof Position.Time time
                ? list(connection, admin, partitions, time.spec(), IsolationLevel.READ_UNCOMMITTED)
                : new HashMap<>(bounds.end);
        found.replaceAll((partition, offset) -> {
            long wanted = position instanceof Position.At at ? at.offset() : offset;
            long end = bounds.end.get(partition);
            return wanted < 0 ? end : Math.max(bounds.start.get(partition), Math.min(wanted, end));
        });
        return found;
    }

    long records() {
        return end.entrySet().stream()
                .mapToLong(entry -> OffsetJumps.between(start.get(entry.getKey()), entry.getValue()))
                .sum();
    }

    long records(String topic) {
        return end.entrySet().stream()
                .filter(entry -> entry.getKey().topic().equals(topic))
                .mapToLong(entry -> OffsetJumps.between(start.get(entry.getKey()), entry.getValue()))
                .sum();
    }

    private static Map<TopicPartition, Long> list(
            Connection connection,
            Admin admin,
            Collection<TopicPartition> partitions,
            OffsetSpec spec,
            IsolationLevel isolation)
            throws Exception {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, spec));
        var answers = admin.listOffsets(asked, new ListOffsetsOptions(isolation));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        List<TopicPartition> silent = new ArrayList<>();
        for (TopicPartition partition : asked.keySet()) {
            try {
                offsets.put(
                        partition,
                        connection.await(answers.partitionResult(partition)).offset());
            } catch (TimeoutException late) {
                silent.add(partition);
            }
        }
        if (!silent.isEmpty()) {
            throw withoutLeader(silent);
        }
        return offsets;
    }

    /** {@code partitions 2, 5 of orders have no leader that answers}. */
    static CommandFailure withoutLeader(Collection<TopicPartition> partitions) {
        Map<String, TreeSet<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new TreeSet<>())
                .add(partition.partition()));
        String names = byTopic.entrySet().stream()
                .map(topic -> (topic.getValue().size() == 1 ? "partition " : "partitions ")
                        + topic.getValue().stream().map(String::valueOf).collect(Collectors.joining(", ")) + " of "
                        + topic.getKey())
                .collect(Collectors.joining(" and "));
        return CommandFailure.failed(names + (partitions.size() == 1 ? " has" : " have") + " no leader that answers");
    }
}
