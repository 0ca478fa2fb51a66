/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import static io.sluice.node.group.EpochGroupCodec.writeOptional;

import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.record.GroupPart.StoredTopology;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The description of a streams group. {@link GroupCodec} writes the request, which names only the group, and the error.
 *
 * <pre>
 *  15 DescribeStreamsGroup   string? message, string state, i32 groupEpoch, i32 assignmentEpoch,
 *                            optional bytes topology, list of (string status, string detail), list of member
 *
 *  member   string id, string? instance, string? rack, i32 epoch, string client, string host, i32 topologyEpoch, string process,
 *           optional (string host, i32 port), map tags, tasks assigned, tasks target
 *  tasks    active, standby: list of (string subtopology, list of i32)
 * </pre>
 */
final class StreamsGroupCodec {
    private StreamsGroupCodec() {}

    static void write(ByteWriter out, StreamsGroupDescribed group) {
        out.string(group.message())
                .string(group.state())
                .i32(group.groupEpoch())
                .i32(group.assignmentEpoch());
        writeOptional(out, group.topology(), (w, topology) -> w.bytes(StoredTopology.encode(topology)));
        out.list(group.statuses(), (w, status) -> w.string(status.code().name()).string(status.detail()));
        out.list(group.members(), StreamsGroupCodec::writeMember);
    }

    static StreamsGroupDescribed described(ByteReader in, ErrorCode error) {
        return new StreamsGroupDescribed(
                error,
                in.string(),
                in.string(),
                in.i32(),
                in.i32(),
                in.i8() == 0 ? null : StoredTopology.decode(in.bytes()),
                in.list(r -> new Status(Status.Code.valueOf(r.string()), r.string())),
                in.list(StreamsGroupCodec::member));
    }

    private static void writeMember(ByteWriter out, StreamsMemberDescribed member) {
        StreamsProfile profile = member.profile();
        out.string(member.memberId())
                .string(member.instanceId())
                .string(member.rackId())
                .i32(member.memberEpoch())
                .string(member.clientId())
                .string(member.clientHost())
                .i32(profile.topologyEpoch())
                .string(profile.processId());
        writeOptional(out, profile.endpoint(), (w, at) -> w.string(at.host()).i32(at.port()));
        out.map(profile.tags());
        for (Tasks tasks : List.of(member.assignment(), member.target())) {
            writeRole(out, tasks.active());
            writeRole(out, tasks.standby());
        }
    }

    private static StreamsMemberDescribed member(ByteReader in) {
        return new StreamsMemberDescribed(
                in.string(),
                in.string(),
                in.string(),
                in.i32(),
                in.string(),
                in.string(),
                new StreamsProfile(
                        in.i32(), in.string(), in.i8() == 0 ? null : new Endpoint(in.string(), in.i32()), in.map()),
                new Tasks(role(in), role(in)),
                new Tasks(role(in), role(in)));
    }

    private static void writeRole(ByteWriter out, Map<String, List<Integer>> tasks) {
        out.i32(tasks.size());
        tasks.forEach((subtopology, partitions) -> out.string(subtopology).i32List(partitions));
    }

    private static Map<String, List<Integer>> role(ByteReader in) {
        Map<String, List<Integer>> tasks = new TreeMap<>();
        for (int left = in.count(); left > 0; left--) {
            tasks.put(in.string(), in.i32List());
        }
        return tasks;
    }
}
