/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupResponse;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.EpochMemberDescribed;
import io.sluice.actors.group.GroupResponse.ShareOffsetsDeleted;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.TopicRights;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The fields of the messages about consumer and share groups. {@link GroupCodec} writes what precedes them: the group of a request, and the error of a response.
 *
 * <pre>
 *                          request                                              response
 *  11 EpochHeartbeat       string type, string member, i32 epoch,               string? message, string? member, i32 epoch,
 *                          string? instance, string? rack, string client,       i32 intervalMs, optional partitions
 *                          string host, i32 rebalanceTimeoutMs,
 *                          optional list of string topic, string? regex,
 *                          string? assignor, optional partitions
 *  12 DescribeEpochGroup   string type                                          string? message, string state, i32 groupEpoch,
 *                                                                               i32 assignmentEpoch, string assignor,
 *                                                                               list of member, partitions
 *  13 AlterShareOffsets    list of (string topic, i32 partition, i64 offset)    as for Commit
 *  14 DeleteShareOffsets   list of string topic                                 list of (string topic, i16 error)
 *
 *  member       string id, string? instance, string? rack, i32 epoch, string client, string host, list of string topic,
 *               string? regex, partitions assigned, partitions target, i8 classic
 *  partitions   list of (uuid topic, list of i32)
 *  optional x   i8 present, then x
 * </pre>
 *
 * <p>Rights are not sent, so a regular expression finds no topics through the relay.
 */
final class EpochGroupCodec {
    private EpochGroupCodec() {}

    static void write(ByteWriter out, GroupRequest<?> request) {
        if (request instanceof EpochHeartbeat heartbeat) {
            out.string(heartbeat.type().name())
                    .string(heartbeat.memberId())
                    .i32(heartbeat.memberEpoch())
                    .string(heartbeat.instanceId())
                    .string(heartbeat.rackId())
                    .string(heartbeat.clientId())
                    .string(heartbeat.clientHost())
                    .i32(heartbeat.rebalanceTimeoutMs());
            writeOptional(out, heartbeat.topics(), (w, topics) -> w.list(List.copyOf(topics), ByteWriter::string));
            out.string(heartbeat.regex()).string(heartbeat.assignor());
            writeOptional(out, heartbeat.owned(), EpochGroupCodec::writePartitions);
        } else if (request instanceof DescribeEpochGroup describe) {
            out.string(describe.type().name());
        } else if (request instanceof AlterShareOffsets alter) {
            out.list(
                    List.copyOf(alter.startOffsets().keySet()),
                    (w, key) -> w.string(key.topic())
                            .i32(key.partition())
                            .i64(alter.startOffsets().get(key)));
        } else if (request instanceof DeleteShareOffsets delete) {
            out.list(delete.topics(), ByteWriter::string);
        }
    }

    static void write(ByteWriter out, GroupResponse response) {
        if (response instanceof Assigned assigned) {
            out.string(assigned.message())
                    .string(assigned.memberId())
                    .i32(assigned.memberEpoch())
                    .i32(assigned.heartbeatIntervalMs());
            writeOptional(out, assigned.assignment(), EpochGroupCodec::writePartitions);
        } else if (response instanceof EpochGroupDescribed group) {
            out.string(group.message())
                    .string(group.state())
                    .i32(group.groupEpoch())
                    .i32(group.assignmentEpoch())
                    .string(group.assignor())
                    .list(group.members(), EpochGroupCodec::writeMember);
            writePartitions(out, group.initialized());
        } else if (response instanceof ShareOffsetsDeleted deleted) {
            out.list(
                    List.copyOf(deleted.topics().entrySet()),
                    (w, topic) -> w.string(topic.getKey()).i16(topic.getValue().code()));
        }
    }

    static EpochHeartbeat heartbeat(ByteReader in, String group) {
        return new EpochHeartbeat(
                GroupType.valueOf(in.string()),
                group,
                in.string(),
                in.i32(),
                in.string(),
                in.string(),
                in.string(),
                in.string(),
                in.i32(),
                in.i8() == 0 ? null : new HashSet<>(in.list(ByteReader::string)),
                in.string(),
                in.string(),
                in.i8() == 0 ? null : partitions(in),
                TopicRights.NONE);
    }

    static Assigned assigned(ByteReader in, ErrorCode error) {
        return new Assigned(error, in.string(), in.string(), in.i32(), in.i32(), in.i8() == 0 ? null : partitions(in));
    }

    static EpochGroupDescribed described(ByteReader in, ErrorCode error) {
        return new EpochGroupDescribed(
                error,
                in.string(),
                in.string(),
                in.i32(),
                in.i32(),
                in.string(),
                in.list(EpochGroupCodec::member),
                partitions(in));
    }

    private static void writeMember(ByteWriter out, EpochMemberDescribed member) {
        out.string(member.memberId())
                .string(member.instanceId())
                .string(member.rackId())
                .i32(member.memberEpoch())
                .string(member.clientId())
                .string(member.clientHost())
                .list(member.topics(), ByteWriter::string)
                .string(member.regex());
        writePartitions(out, member.assignment());
        writePartitions(out, member.target());
        out.i8(member.classic() ? 1 : 0);
    }

    private static EpochMemberDescribed member(ByteReader in) {
        return new EpochMemberDescribed(
                in.string(),
                in.string(),
                in.string(),
                in.i32(),
                in.string(),
                in.string(),
                in.list(ByteReader::string),
                in.string(),
                partitions(in),
                partitions(in),
                in.i8() != 0);
    }

    static <T> void writeOptional(ByteWriter out, T value, BiConsumer<ByteWriter, T> fields) {
        out.i8(value == null ? 0 : 1);
        if (value != null) {
            fields.accept(out, value);
        }
    }

    private static void writePartitions(ByteWriter out, PartitionSet partitions) {
        out.i32(partitions.byTopic().size());
        partitions.byTopic().forEach((topicId, numbers) -> out.uuid(topicId).i32List(numbers));
    }

    private static PartitionSet partitions(ByteReader in) {
        PartitionSet.Builder partitions = new PartitionSet.Builder();
        for (int left = in.count(); left > 0; left--) {
            partitions.addAll(in.uuid(), in.list(ByteReader::i32));
        }
        return partitions.build();
    }
}
