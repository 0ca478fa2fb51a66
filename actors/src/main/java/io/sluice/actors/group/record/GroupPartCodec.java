/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.FieldReader;
import io.sluice.actors.coordinator.FieldWriter;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.Matches;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.ShareTopics;
import io.sluice.actors.group.record.GroupPart.StoredTopology;
import io.sluice.actors.group.record.GroupPart.Target;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The values of the records of consumer, share and streams groups, in Kafka's formats. Each starts with an int16 version of 0. Strings and arrays are compact,
 * and every structure ends with tagged fields.
 *
 * <pre>
 *  3          group         int32 epoch | tag 0: int64 hash
 *  11, 17     group         int32 epoch | int64 hash
 *  6, 12, 20  target epoch  int32 epoch | tag 0: int64 time
 *  16         matches       string[] topics | int64 metadata offset | int64 time
 *  15         share topics  initializing, initialized: array of (uuid, string name, int32[] partitions)
 *                           deleting: array of (uuid, string name)
 * </pre>
 *
 * {@link ProfileCodec} has the types 5 and 10, {@link StreamsCodec} 19 and 23, and {@link AssignmentCodec} the others.
 */
final class GroupPartCodec {
    private static final int VERSION = 0;

    private GroupPartCodec() {}

    static byte[] value(GroupType type, GroupPart part) {
        FieldWriter out = new FieldWriter().int16(VERSION);
        if (part instanceof Current current) {
            AssignmentCodec.write(out, type, current);
        } else if (part instanceof Profile profile && type == GroupType.STREAMS) {
            StreamsCodec.writeMember(out, profile);
        } else if (part instanceof Profile profile) {
            ProfileCodec.write(out, type, profile);
        } else if (part instanceof Target target) {
            AssignmentCodec.write(out, type, target);
        } else if (part instanceof GroupEpoch group && type != GroupType.CONSUMER) {
            out.int32(group.epoch()).int64(group.topicsHash()).noTags();
        } else if (part instanceof GroupEpoch group) {
            out.int32(group.epoch()).tags(asTag(group.topicsHash()));
        } else if (part instanceof TargetEpoch target) {
            out.int32(target.epoch()).tags(asTag(target.timeMs()));
        } else if (part instanceof Matches matches) {
            out.compactArray(new TreeSet<>(matches.topics()), FieldWriter::compactString)
                    .int64(matches.metadataOffset())
                    .int64(matches.timeMs())
                    .noTags();
        } else if (part instanceof ShareTopics topics) {
            write(out, topics);
        } else if (part instanceof StoredTopology stored) {
            StreamsCodec.writeTopology(out, stored.topology());
        }
        return out.toByteArray();
    }

    /** Returns null if the type or the version is unknown. */
    static GroupEvent read(int recordType, FieldReader keyFields, ByteBuffer value) {
        PartKey key = PartKey.read(recordType, keyFields);
        if (key == null) {
            return null;
        } else if (value == null) {
            return new PartSaved(key, null);
        }
        FieldReader in = new FieldReader(value);
        return in.int16() == VERSION ? new PartSaved(key, part(key, in)) : null;
    }

    private static GroupPart part(PartKey key, FieldReader in) {
        return switch (key.kind()) {
            case GROUP -> new GroupEpoch(in.int32(), key.type() != GroupType.CONSUMER ? in.int64() : taggedLong(in));
            case MEMBER ->
                key.type() == GroupType.STREAMS ? StreamsCodec.readMember(in) : ProfileCodec.read(in, key.type());
            case TARGET_EPOCH -> new TargetEpoch(in.int32(), taggedLong(in));
            case TARGET -> AssignmentCodec.readTarget(in, key.type());
            case CURRENT -> AssignmentCodec.readCurrent(in, key.type());
            case REGEX ->
                new Matches(new HashSet<>(in.compactArray(FieldReader::compactString)), in.int64(), in.int64());
            case SHARE_TOPICS -> shareTopics(in);
            case TOPOLOGY -> new StoredTopology(StreamsCodec.readTopology(in));
        };
    }

    private static void write(FieldWriter out, ShareTopics topics) {
        for (PartitionSet partitions : List.of(topics.initializing(), topics.initialized())) {
            out.compactArray(
                    partitions.byTopic().keySet(),
                    (w, id) -> w.uuid(id)
                            .compactString(topics.names().get(id))
                            .compactArray(partitions.partitions(id), FieldWriter::int32)
                            .noTags());
        }
        out.compactArray(
                        new TreeSet<>(topics.deleting()),
                        (w, id) ->
                                w.uuid(id).compactString(topics.names().get(id)).noTags())
                .noTags();
    }

    private static ShareTopics shareTopics(FieldReader in) {
        Map<UUID, String> names = new HashMap<>();
        Consumer<UUID> readName = topicId -> names.put(topicId, in.compactString());
        PartitionSet initializing = partitions(in, readName);
        PartitionSet initialized = partitions(in, readName);
        Set<UUID> deleting = new HashSet<>();
        for (int left = in.unsignedVarint() - 1; left > 0; left--) {
            UUID topicId = in.uuid();
            readName.accept(topicId);
            deleting.add(topicId);
            in.tags();
        }
        return new ShareTopics(initializing, initialized, deleting, names);
    }

    private static PartitionSet partitions(FieldReader in, Consumer<UUID> afterTopicId) {
        PartitionSet.Builder partitions = new PartitionSet.Builder();
        for (int left = in.unsignedVarint() - 1; left > 0; left--) {
            UUID topicId = in.uuid();
            afterTopicId.accept(topicId);
            partitions.addAll(topicId, in.compactArray(FieldReader::int32));
            in.tags();
        }
        return partitions.build();
    }

    private static Map<Integer, FieldWriter> asTag(long value) {
        return value == 0 ? Map.of() : Map.of(0, new FieldWriter().int64(value));
    }

    private static long taggedLong(FieldReader in) {
        FieldReader field = in.tags().get(0);
        return field == null ? 0 : field.int64();
    }
}
