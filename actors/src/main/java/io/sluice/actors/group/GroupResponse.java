/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.Response;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** What a coordinator answers. */
public sealed interface GroupResponse extends Response {
    ErrorCode error();

    @Override
    GroupResponse failed(ErrorCode error);

    /** All that there is to say. */
    record Outcome(ErrorCode error) implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new Outcome(failure);
        }
    }

    /**
     * A member's place in a new generation.
     *
     * @param generation -1 on error
     * @param protocolType null on error
     * @param protocolName the assignor that all members share; null on error
     * @param leader member id of the leader; empty on error
     * @param skipAssignment the leader keeps the assignment that there is (KIP-814)
     * @param memberId the id that the member has now
     * @param members everybody, for the leader only
     */
    record Joined(
            ErrorCode error,
            int generation,
            String protocolType,
            String protocolName,
            String leader,
            boolean skipAssignment,
            String memberId,
            List<JoinedMember> members)
            implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return refused(failure, memberId);
        }

        public static Joined refused(ErrorCode error, String memberId) {
            return new Joined(error, -1, null, null, "", false, memberId, List.of());
        }
    }

    /** A member, as the leader sees it. */
    record JoinedMember(String memberId, String instanceId, Bytes metadata) {}

    /** A member's assignment; protocol type and name are null on error. */
    record Synced(ErrorCode error, String protocolType, String protocolName, Bytes assignment)
            implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new Synced(failure, null, null, Bytes.EMPTY);
        }

        public static Synced refused(ErrorCode error) {
            return new Synced(error, null, null, Bytes.EMPTY);
        }
    }

    /** @param members in the order of the request */
    record Left(ErrorCode error, List<LeftMember> members) implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new Left(failure, List.of());
        }
    }

    /** What became of one that leaves. */
    record LeftMember(String memberId, String instanceId, ErrorCode error) {}

    /**
     * What became of each offset.
     *
     * @param error of all of them; the map is empty then
     */
    record Committed(ErrorCode error, Map<PartitionKey, ErrorCode> partitions) implements GroupResponse {
        /** Returns {@code NONE} only if every partition has succeeded. */
        public ErrorCode firstError() {
            return partitions.values().stream().reduce(error, (first, next) -> first == ErrorCode.NONE ? next : first);
        }

        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new Committed(failure, Map.of());
        }
    }

    /**
     * Committed offsets; a partition that has none is missing.
     *
     * @param unstable partitions that are missing because stable offsets were required and a transaction is open; ask again
     */
    record FetchedOffsets(ErrorCode error, Map<PartitionKey, CommittedOffset> offsets, Set<PartitionKey> unstable)
            implements GroupResponse {
        public FetchedOffsets(ErrorCode error, Map<PartitionKey, CommittedOffset> offsets) {
            this(error, offsets, Set.of());
        }

        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new FetchedOffsets(failure, Map.of());
        }
    }

    /**
     * A committed offset.
     *
     * @param topicId the topic's id when it was committed; all zero if it wasn't known
     * @param leaderEpoch -1 if unknown
     * @param metadata never null
     * @param expireTimeMs set by old clients; -1 otherwise
     */
    record CommittedOffset(
            long offset, int leaderEpoch, String metadata, long commitTimeMs, long expireTimeMs, UUID topicId) {}

    /**
     * A group.
     *
     * @param state the label of a {@link GroupState}
     * @param protocolType empty if the group never had a member
     * @param protocolName empty unless stable
     */
    record Described(
            ErrorCode error,
            String groupId,
            String state,
            String protocolType,
            String protocolName,
            List<DescribedMember> members,
            GroupType type)
            implements GroupResponse {
        /** A classic group. */
        public Described(
                ErrorCode error,
                String groupId,
                String state,
                String protocolType,
                String protocolName,
                List<DescribedMember> members) {
            this(error, groupId, state, protocolType, protocolName, members, GroupType.CLASSIC);
        }

        @Override
        public GroupResponse failed(ErrorCode failure) {
            return refused(failure, groupId);
        }

        public static Described refused(ErrorCode error, String groupId) {
            return new Described(error, groupId, "", "", "", List.of());
        }
    }

    /** A member; metadata and assignment are empty unless the group is stable. */
    record DescribedMember(
            String memberId, String instanceId, String clientId, String clientHost, Bytes metadata, Bytes assignment) {}

    /** ListGroups of this node. */
    record Listed(ErrorCode error, List<ListedGroup> groups) implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new Listed(failure, List.of());
        }
    }

    /**
     * One group of the list.
     *
     * @param type the label of a {@link GroupType}
     */
    record ListedGroup(String groupId, String protocolType, String state, String type) {}

    /**
     * The response to a heartbeat in a consumer or share group. After {@code UNKNOWN_MEMBER_ID} or {@code FENCED_MEMBER_EPOCH} the member joins again.
     *
     * @param message explains the error; may be null
     * @param assignment all partitions that the member may read now; null if they are unchanged
     */
    record Assigned(
            ErrorCode error,
            String message,
            String memberId,
            int memberEpoch,
            int heartbeatIntervalMs,
            PartitionSet assignment)
            implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return refused(failure, null);
        }

        public static Assigned refused(ErrorCode error, String message) {
            return new Assigned(error, message, null, 0, 0, null);
        }
    }

    /**
     * A consumer or share group.
     *
     * @param message explains the error; may be null
     * @param initialized the partitions for which a share group has delivery state
     */
    record EpochGroupDescribed(
            ErrorCode error,
            String message,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            String assignor,
            List<EpochMemberDescribed> members,
            PartitionSet initialized)
            implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return refused(failure, null);
        }

        public static EpochGroupDescribed refused(ErrorCode error, String message) {
            return new EpochGroupDescribed(error, message, "", 0, 0, "", List.of(), PartitionSet.EMPTY);
        }
    }

    /** A member of a consumer or share group. Instance id and rack may be null. */
    record EpochMemberDescribed(
            String memberId,
            String instanceId,
            String rackId,
            int memberEpoch,
            String clientId,
            String clientHost,
            List<String> topics,
            String regex,
            PartitionSet assignment,
            PartitionSet target,
            boolean classic) {}

    /**
     * The response to a heartbeat in a streams group.
     *
     * @param message explains the error; may be null
     * @param tasks all tasks that the member may run now; null if they are unchanged
     * @param endpoints null if the member knows those of {@code endpointsEpoch}
     * @param missingTopics the internal topics to create with the member's rights
     */
    record TasksAssigned(
            ErrorCode error,
            String message,
            String memberId,
            int memberEpoch,
            int heartbeatIntervalMs,
            List<Status> statuses,
            Tasks tasks,
            int endpointsEpoch,
            List<Endpoint.Partitions> endpoints,
            List<Topology.InternalTopic> missingTopics)
            implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return refused(failure, null);
        }

        public static TasksAssigned refused(ErrorCode error, String message) {
            return new TasksAssigned(error, message, "", 0, 0, List.of(), null, 0, null, List.of());
        }
    }

    /**
     * A streams group.
     *
     * @param message explains the error; may be null
     * @param topology with the planned numbers of partitions if the group is ready; null after an error
     * @param statuses those that all members get
     */
    record StreamsGroupDescribed(
            ErrorCode error,
            String message,
            String state,
            int groupEpoch,
            int assignmentEpoch,
            Topology topology,
            List<Status> statuses,
            List<StreamsMemberDescribed> members)
            implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return refused(failure, null);
        }

        public static StreamsGroupDescribed refused(ErrorCode error, String message) {
            return new StreamsGroupDescribed(error, message, "", 0, 0, null, List.of(), List.of());
        }
    }

    /** A member of a streams group. Instance id and rack may be null. */
    record StreamsMemberDescribed(
            String memberId,
            String instanceId,
            String rackId,
            int memberEpoch,
            String clientId,
            String clientHost,
            StreamsProfile profile,
            Tasks assignment,
            Tasks target) {}

    /** The outcome for each topic; the map is empty if the whole request failed. */
    record ShareOffsetsDeleted(ErrorCode error, Map<String, ErrorCode> topics) implements GroupResponse {
        @Override
        public GroupResponse failed(ErrorCode failure) {
            return new ShareOffsetsDeleted(failure, Map.of());
        }
    }
}
