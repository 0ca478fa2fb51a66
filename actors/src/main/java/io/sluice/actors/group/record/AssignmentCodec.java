/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.actors.group.record.GroupPart.Target;
import io.sluice.actors.group.streams.TaskTopics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The target and the current assignment of a member.
 *
 * <pre>
 *  7, 13, 21  target    set
 *  8, 22      current   int32 epoch | int32 previous epoch | int8 state | set assigned | set revoking
 *  14         current   int32 epoch | int32 previous epoch | int8 state | set assigned
 *
 *  set          array of (uuid topic, partitions)
 *               in 21 and 22 three arrays of (string subtopology, partitions): active, standby, warm-up (empty)
 *  partitions   int32[] numbers | tag 0, only in 8 and 22: int32[] epochs in which they were assigned
 * </pre>
 */
final class AssignmentCodec {
    private static final int SINCE_TAG = 0;

    private AssignmentCodec() {}

    static void write(FieldWriter out, GroupType type, Target target) {
        writeSet(out, type, target.partitions(), Map.of(), target.names());
        out.noTags();
    }

    static void write(FieldWriter out, GroupType type, Current current) {
        out.int32(current.epoch())
                .int32(current.previousEpoch())
                .int8(current.progress().code(type));
        writeSet(out, type, current.assigned(), current.since(), current.names());
        if (type != GroupType.SHARE) {
            writeSet(out, type, current.revoking(), current.since(), current.names());
        }
        out.noTags();
    }

    private static void writeSet(
            FieldWriter out,
            GroupType type,
            PartitionSet set,
            Map<UUID, Map<Integer, Integer>> since,
            Map<UUID, String> names) {
        if (type != GroupType.STREAMS) {
            out.compactArray(
                    set.byTopic().keySet(), (w, id) -> writePartitions(w.uuid(id), set.partitions(id), since.get(id)));
            return;
        }
        for (boolean active : List.of(true, false)) {
            List<UUID> ids = set.byTopic().keySet().stream()
                    .filter(id -> TaskTopics.isActive(id) == active)
                    .sorted(Comparator.comparing(names::get))
                    .toList();
            out.compactArray(
                    ids, (w, id) -> writePartitions(w.compactString(names.get(id)), set.partitions(id), since.get(id)));
        }
        out.emptyArray();
    }

    private static void writePartitions(FieldWriter out, List<Integer> numbers, Map<Integer, Integer> epochs) {
        out.compactArray(numbers, FieldWriter::int32);
        if (epochs == null) {
            out.noTags();
        } else {
            List<Integer> inOrder = numbers.stream().map(epochs::get).toList();
            out.tags(Map.of(SINCE_TAG, new FieldWriter().compactArray(inOrder, FieldWriter::int32)));
        }
    }

    static Target readTarget(FieldReader in, GroupType type) {
        return new Target(readSet(in, type, new HashMap<>()));
    }

    static Current readCurrent(FieldReader in, GroupType type) {
        Map<UUID, Map<Integer, Integer>> since = new HashMap<>();
        return new Current(
                in.int32(),
                in.int32(),
                Progress.of(type, in.int8()),
                readSet(in, type, since),
                type == GroupType.SHARE ? PartitionSet.EMPTY : readSet(in, type, since),
                since);
    }

    private static PartitionSet readSet(FieldReader in, GroupType type, Map<UUID, Map<Integer, Integer>> since) {
        if (type != GroupType.STREAMS) {
            return readArray(in, in::uuid, since);
        }
        Supplier<UUID> standbyId = () -> TaskTopics.standby(in.compactString());
        PartitionSet active = readArray(in, () -> TaskTopics.active(in.compactString()), since);
        PartitionSet standby = readArray(in, standbyId, since);
        PartitionSet warmUp = readArray(in, standbyId, since);
        return active.plus(standby).plus(warmUp);
    }

    private static PartitionSet readArray(
            FieldReader in, Supplier<UUID> readId, Map<UUID, Map<Integer, Integer>> since) {
        PartitionSet.Builder partitions = new PartitionSet.Builder();
        for (int left = in.unsignedVarint() - 1; left > 0; left--) {
            UUID topicId = readId.get();
            List<Integer> numbers = in.compactArray(FieldReader::int32);
            partitions.addAll(topicId, numbers);
            FieldReader tag = in.tags().get(SINCE_TAG);
            List<Integer> epochs = tag == null ? List.of() : tag.compactArray(FieldReader::int32);
            if (epochs.size() == numbers.size()) {
                for (int i = 0; i < numbers.size(); i++) {
                    since.computeIfAbsent(topicId, id -> new HashMap<>()).put(numbers.get(i), epochs.get(i));
                }
            }
        }
        return partitions.build();
    }
}
