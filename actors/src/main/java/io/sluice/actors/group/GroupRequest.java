/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.EventFormat;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.partition.Enrolment;
import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * What can be asked of the coordinator of one group, free of the wire: versions are already told apart by their meaning.
 *
 * @param <R> the answer
 */
public sealed interface GroupRequest<R extends GroupResponse> {
    /** The group. */
    String groupId();

    /** The answer that says only that it went wrong. */
    R failed(ErrorCode error);

    /** The same with an explanation, if the answer has a field for one. */
    default R failed(ErrorCode error, String message) {
        return failed(error);
    }

    /**
     * A protocol (assignor) that a member offers.
     *
     * @param name such as {@code range}
     * @param metadata the member's subscription, opaque to the broker
     */
    record Protocol(String name, Bytes metadata) {}

    /**
     * JoinGroup.
     *
     * @param memberId empty at first
     * @param instanceId {@code group.instance.id} of a static member (KIP-345), or null
     * @param memberIdRequired a new dynamic member must come again with the id that it is given (KIP-394; version 4 and later)
     * @param skipAssignment the client understands to skip the assignment (KIP-814; version 9 and later)
     * @param rebalanceTimeoutMs version 0 has none: its session timeout
     * @param protocols in the order of preference
     * @param reason for the log (KIP-800), or null
     */
    record Join(
            String groupId,
            String memberId,
            String instanceId,
            String clientId,
            String clientHost,
            boolean memberIdRequired,
            boolean skipAssignment,
            int sessionTimeoutMs,
            int rebalanceTimeoutMs,
            String protocolType,
            List<Protocol> protocols,
            String reason)
            implements GroupRequest<GroupResponse.Joined> {
        @Override
        public GroupResponse.Joined failed(ErrorCode error) {
            return GroupResponse.Joined.refused(error, memberId);
        }
    }

    /**
     * SyncGroup.
     *
     * @param protocolType null before version 5
     * @param protocolName null before version 5
     * @param assignments by member id; only the leader sends them
     */
    record Sync(
            String groupId,
            int generation,
            String memberId,
            String instanceId,
            String protocolType,
            String protocolName,
            Map<String, Bytes> assignments)
            implements GroupRequest<GroupResponse.Synced> {
        @Override
        public GroupResponse.Synced failed(ErrorCode error) {
            return GroupResponse.Synced.refused(error);
        }
    }

    /** Heartbeat. */
    record Heartbeat(String groupId, int generation, String memberId, String instanceId)
            implements GroupRequest<GroupResponse.Outcome> {
        @Override
        public GroupResponse.Outcome failed(ErrorCode error) {
            return new GroupResponse.Outcome(error);
        }
    }

    /** LeaveGroup, of one member or (by an administrator, version 3 and later) of several. */
    record Leave(String groupId, List<Leaver> members) implements GroupRequest<GroupResponse.Left> {
        @Override
        public GroupResponse.Left failed(ErrorCode error) {
            return new GroupResponse.Left(error, List.of());
        }
    }

    /**
     * One that leaves.
     *
     * @param memberId empty: whoever has the instance id
     * @param instanceId null for a dynamic member
     * @param reason for the log, or null
     */
    record Leaver(String memberId, String instanceId, String reason) {}

    /**
     * OffsetCommit.
     *
     * @param generation -1 of a consumer without a group membership
     * @param retentionTimeMs only versions 2 to 4 can say it; -1 otherwise
     * @param missingGroupIsNotFound a commit with a generation to a group that isn't there answers {@code GROUP_ID_NOT_FOUND} (version 9 and
     *     later) instead of {@code ILLEGAL_GENERATION}
     */
    record Commit(
            String groupId,
            int generation,
            String memberId,
            String instanceId,
            long retentionTimeMs,
            boolean missingGroupIsNotFound,
            List<NewOffset> offsets)
            implements GroupRequest<GroupResponse.Committed> {
        @Override
        public GroupResponse.Committed failed(ErrorCode error) {
            return new GroupResponse.Committed(error, Map.of());
        }
    }

    /**
     * TxnOffsetCommit. The offsets are pending until the transaction ends. If the transaction's coordinator refuses, the answer is {@code
     * PRODUCER_FENCED}, {@code INVALID_PRODUCER_ID_MAPPING} or {@code TRANSACTION_ABORTABLE}, or {@code COORDINATOR_NOT_AVAILABLE} if a retry may help.
     *
     * @param generation -1, with an empty member id and a null instance id, to commit without a check of membership
     */
    record TransactionalCommit(
            String groupId,
            Enrolment enrolment,
            int generation,
            String memberId,
            String instanceId,
            List<NewOffset> offsets)
            implements GroupRequest<GroupResponse.Committed> {
        public EventFormat.Producer producer() {
            return new EventFormat.Producer(enrolment.producerId(), enrolment.producerEpoch());
        }

        @Override
        public GroupResponse.Committed failed(ErrorCode error) {
            return new GroupResponse.Committed(error, Map.of());
        }
    }

    /**
     * An offset to commit.
     *
     * @param topicId of the topic as it is now; all zero if unknown
     * @param leaderEpoch of the last record consumed, -1 if unknown
     * @param metadata may be null
     */
    record NewOffset(String topic, UUID topicId, int partition, long offset, int leaderEpoch, String metadata) {
        public PartitionKey key() {
            return new PartitionKey(topic, partition);
        }
    }

    /** A partition by name, as offsets are kept. */
    record PartitionKey(String topic, int partition) implements Comparable<PartitionKey> {
        /** Clients choose the keys. An order keeps a hash map fast when many of them have the same hash. */
        @Override
        public int compareTo(PartitionKey other) {
            return partition == other.partition
                    ? topic.compareTo(other.topic)
                    : Integer.compare(partition, other.partition);
        }
    }

    /**
     * OffsetFetch.
     *
     * @param partitions null for all that the group has
     * @param requireStable a partition whose offset an open transaction may still change is reported as unstable (KIP-447)
     * @param memberId of the member of a consumer group that asks; null for anybody else
     * @param memberEpoch -1 without a member
     */
    record FetchOffsets(
            String groupId,
            Collection<PartitionKey> partitions,
            boolean requireStable,
            String memberId,
            int memberEpoch)
            implements GroupRequest<GroupResponse.FetchedOffsets> {
        public FetchOffsets(String groupId, Collection<PartitionKey> partitions, boolean requireStable) {
            this(groupId, partitions, requireStable, null, -1);
        }

        /** Asks for the last committed offsets, regardless of open transactions. */
        public FetchOffsets(String groupId, Collection<PartitionKey> partitions) {
            this(groupId, partitions, false);
        }

        @Override
        public GroupResponse.FetchedOffsets failed(ErrorCode error) {
            return new GroupResponse.FetchedOffsets(error, Map.of());
        }
    }

    /** OffsetDelete. */
    record DeleteOffsets(String groupId, Collection<PartitionKey> partitions)
            implements GroupRequest<GroupResponse.Committed> {
        @Override
        public GroupResponse.Committed failed(ErrorCode error) {
            return new GroupResponse.Committed(error, Map.of());
        }
    }

    /** DeleteGroups, of one group. */
    record DeleteGroup(String groupId) implements GroupRequest<GroupResponse.Outcome> {
        @Override
        public GroupResponse.Outcome failed(ErrorCode error) {
            return new GroupResponse.Outcome(error);
        }
    }

    /** Describes a group of any type in the terms of DescribeGroups. */
    record Describe(String groupId) implements GroupRequest<GroupResponse.Described> {
        @Override
        public GroupResponse.Described failed(ErrorCode error) {
            return GroupResponse.Described.refused(error, groupId);
        }
    }

    /**
     * ConsumerGroupHeartbeat and ShareGroupHeartbeat. A field that is null, or a timeout of -1, is unchanged since the last heartbeat.
     *
     * @param memberId chosen by the member; if it is empty in a join, the coordinator chooses one
     * @param memberEpoch from the last response, or {@link #JOIN}, {@link #LEAVE} or {@link #LEAVE_TEMPORARILY}
     * @param regex empty for none
     * @param owned the partitions that a consumer reads now
     */
    record EpochHeartbeat(
            GroupType type,
            String groupId,
            String memberId,
            int memberEpoch,
            String instanceId,
            String rackId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            Set<String> topics,
            String regex,
            String assignor,
            PartitionSet owned,
            TopicRights rights)
            implements GroupRequest<GroupResponse.Assigned> {
        public static final int JOIN = 0;
        public static final int LEAVE = -1;

        /** A static member leaves and keeps its partitions until its session expires. */
        public static final int LEAVE_TEMPORARILY = -2;

        /** The assignor of a share group's member that reads all partitions of its topics. It takes none away from other members. */
        public static final String ALL_PARTITIONS = "all";

        /** The heartbeat of a share group's member that reads {@link #ALL_PARTITIONS}. */
        public static EpochHeartbeat shareAll(
                String groupId,
                String memberId,
                int memberEpoch,
                String clientId,
                String clientHost,
                Set<String> topics) {
            return new EpochHeartbeat(
                    GroupType.SHARE,
                    groupId,
                    memberId,
                    memberEpoch,
                    null,
                    null,
                    clientId,
                    clientHost,
                    -1,
                    topics,
                    null,
                    ALL_PARTITIONS,
                    null,
                    TopicRights.NONE);
        }

        @Override
        public GroupResponse.Assigned failed(ErrorCode error) {
            return failed(error, null);
        }

        @Override
        public GroupResponse.Assigned failed(ErrorCode error, String message) {
            return GroupResponse.Assigned.refused(error, message);
        }
    }

    /** ConsumerGroupDescribe and ShareGroupDescribe, of one group. A group of another type is {@code GROUP_ID_NOT_FOUND}. */
    record DescribeEpochGroup(String groupId, GroupType type)
            implements GroupRequest<GroupResponse.EpochGroupDescribed> {
        @Override
        public GroupResponse.EpochGroupDescribed failed(ErrorCode error) {
            return failed(error, null);
        }

        @Override
        public GroupResponse.EpochGroupDescribed failed(ErrorCode error, String message) {
            return GroupResponse.EpochGroupDescribed.refused(error, message);
        }
    }

    /**
     * StreamsGroupHeartbeat. Epochs and unchanged fields are as in {@link EpochHeartbeat}.
     *
     * @param topology only in a join
     * @param owned the tasks that the member has now
     * @param endpointsEpoch from the last response
     * @param shutdown asks all members to stop
     */
    record StreamsHeartbeat(
            String groupId,
            String memberId,
            int memberEpoch,
            String instanceId,
            String rackId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            Topology topology,
            Tasks owned,
            String processId,
            Endpoint endpoint,
            Map<String, String> tags,
            int endpointsEpoch,
            boolean shutdown)
            implements GroupRequest<GroupResponse.TasksAssigned> {
        @Override
        public GroupResponse.TasksAssigned failed(ErrorCode error) {
            return failed(error, null);
        }

        @Override
        public GroupResponse.TasksAssigned failed(ErrorCode error, String message) {
            return GroupResponse.TasksAssigned.refused(error, message);
        }
    }

    /** StreamsGroupDescribe, of one group. A group of another type is {@code GROUP_ID_NOT_FOUND}. */
    record DescribeStreamsGroup(String groupId) implements GroupRequest<GroupResponse.StreamsGroupDescribed> {
        @Override
        public GroupResponse.StreamsGroupDescribed failed(ErrorCode error) {
            return failed(error, null);
        }

        @Override
        public GroupResponse.StreamsGroupDescribed failed(ErrorCode error, String message) {
            return GroupResponse.StreamsGroupDescribed.refused(error, message);
        }
    }

    /** AlterShareGroupOffsets. The group must have no members, and is created if it is missing. */
    record AlterShareOffsets(String groupId, Map<PartitionKey, Long> startOffsets)
            implements GroupRequest<GroupResponse.Committed> {
        @Override
        public GroupResponse.Committed failed(ErrorCode error) {
            return new GroupResponse.Committed(error, Map.of());
        }
    }

    /** DeleteShareGroupOffsets. The group must have no members. */
    record DeleteShareOffsets(String groupId, List<String> topics)
            implements GroupRequest<GroupResponse.ShareOffsetsDeleted> {
        @Override
        public GroupResponse.ShareOffsetsDeleted failed(ErrorCode error) {
            return new GroupResponse.ShareOffsetsDeleted(error, Map.of());
        }
    }
}
