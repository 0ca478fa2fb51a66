/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import io.sluice.node.Node;
import java.util.function.BiFunction;
import org.apache.kafka.common.protocol.ApiMessage;

/** Decides on a decoded request before its handler runs, and removes from it the items that are denied. */
interface Guard<Q extends ApiMessage, R extends ApiMessage> {
    Verdict<R> decide(Node node, Check check, Q request);

    /** This is not part of {@link ApiRule}, so that a broker without an authorizer loads the guards only when it needs one. */
    static Guard<?, ?> of(ApiRule rule) {
        return switch (rule) {
            case LIST_OFFSETS -> guard(TopicGuards::listOffsets);
            case CREATE_TOPICS -> guard(TopicGuards::create);
            case DELETE_TOPICS -> guard(TopicGuards::delete);
            case DELETE_RECORDS -> guard(TopicGuards::deleteRecords);
            case OFFSET_FOR_LEADER_EPOCH -> guard(TopicGuards::offsetForLeaderEpoch);
            case CREATE_PARTITIONS -> guard(TopicGuards::createPartitions);
            case DESCRIBE_PRODUCERS -> guard(TopicGuards::describeProducers);
            case DESCRIBE_CONFIGS -> guard(ConfigGuards::describe);
            case ALTER_CONFIGS -> withNode(ConfigGuards::alter);
            case INCREMENTAL_ALTER_CONFIGS -> withNode(ConfigGuards::alterIncrementally);
            case LIST_CONFIG_RESOURCES -> guard(ConfigGuards::listResources);
            case OFFSET_COMMIT -> guard(OffsetGuards::commit);
            case OFFSET_FETCH -> guard(OffsetGuards::fetch);
            case OFFSET_DELETE -> guard(OffsetGuards::delete);
            case FIND_COORDINATOR -> guard(GroupGuards::findCoordinator);
            case JOIN_GROUP -> guard(GroupGuards::join);
            case HEARTBEAT -> guard(GroupGuards::heartbeat);
            case LEAVE_GROUP -> guard(GroupGuards::leave);
            case SYNC_GROUP -> guard(GroupGuards::sync);
            case DESCRIBE_GROUPS -> guard(GroupGuards::describe);
            case LIST_GROUPS -> guard(GroupGuards::list);
            case DELETE_GROUPS -> guard(GroupGuards::delete);
            case CONSUMER_GROUP_HEARTBEAT -> guard(ConsumerGroupGuards::heartbeat);
            case CONSUMER_GROUP_DESCRIBE -> guard(ConsumerGroupGuards::describe);
            case SHARE_GROUP_HEARTBEAT -> guard(ShareGroupGuards::heartbeat);
            case SHARE_GROUP_DESCRIBE -> guard(ShareGroupGuards::describe);
            case DESCRIBE_SHARE_GROUP_OFFSETS -> guard(ShareGroupGuards::describeOffsets);
            case ALTER_SHARE_GROUP_OFFSETS -> guard(ShareGroupGuards::alterOffsets);
            case DELETE_SHARE_GROUP_OFFSETS -> guard(ShareGroupGuards::deleteOffsets);
            case STREAMS_GROUP_HEARTBEAT -> guard(StreamsGroupGuards::heartbeat);
            case STREAMS_GROUP_DESCRIBE -> guard(StreamsGroupGuards::describe);
            case INIT_PRODUCER_ID -> guard(TransactionGuards::initProducerId);
            case ADD_PARTITIONS_TO_TXN -> guard(TransactionGuards::addPartitions);
            case ADD_OFFSETS_TO_TXN -> guard(TransactionGuards::addOffsets);
            case END_TXN -> guard(TransactionGuards::end);
            case WRITE_TXN_MARKERS -> guard(TransactionGuards::writeMarkers);
            case TXN_OFFSET_COMMIT -> guard(TransactionGuards::commitOffsets);
            case DESCRIBE_TRANSACTIONS -> guard(TransactionGuards::describe);
            case LIST_TRANSACTIONS -> guard(TransactionGuards::list);
            case DESCRIBE_ACLS -> guard(SecurityGuards::describeAcls);
            case CREATE_ACLS -> guard(SecurityGuards::createAcls);
            case DELETE_ACLS -> guard(SecurityGuards::deleteAcls);
            case DESCRIBE_CLIENT_QUOTAS -> guard(SecurityGuards::describeQuotas);
            case ALTER_CLIENT_QUOTAS -> guard(SecurityGuards::alterQuotas);
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> guard(SecurityGuards::describeUsers);
            case ALTER_USER_SCRAM_CREDENTIALS -> guard(SecurityGuards::alterUsers);
            case DESCRIBE_LOG_DIRS -> guard(ClusterGuards::describeLogDirs);
            case ELECT_LEADERS -> guard(ClusterGuards::electLeaders);
            case ALTER_PARTITION_REASSIGNMENTS -> guard(ClusterGuards::alterReassignments);
            case LIST_PARTITION_REASSIGNMENTS -> guard(ClusterGuards::listReassignments);
            case DESCRIBE_QUORUM -> guard(ClusterGuards::describeQuorum);
            case UPDATE_FEATURES -> guard(ClusterGuards::updateFeatures);
            case UNREGISTER_BROKER -> guard(ClusterGuards::unregisterBroker);
            case ADD_RAFT_VOTER -> guard(ClusterGuards::addRaftVoter);
            case REMOVE_RAFT_VOTER -> guard(ClusterGuards::removeRaftVoter);
            default -> throw new IllegalArgumentException(rule + " has no guard");
        };
    }

    private static <Q extends ApiMessage, R extends ApiMessage> Guard<Q, R> guard(
            BiFunction<Check, Q, Verdict<R>> rule) {
        return (node, check, request) -> rule.apply(check, request);
    }

    private static <Q extends ApiMessage, R extends ApiMessage> Guard<Q, R> withNode(Guard<Q, R> guard) {
        return guard;
    }
}
