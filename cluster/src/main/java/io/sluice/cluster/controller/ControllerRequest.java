/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.Controller.AclsDeleted;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.cluster.metadata.Controller.ConfigResult;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.Controller.PartitionResult;
import io.sluice.cluster.metadata.Controller.ReassignmentChange;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.AclFilter;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaChange;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/**
 * What the controller is asked.
 *
 * @param <R> its answer
 */
public sealed interface ControllerRequest<R> {
    /** The answer when the request could not be carried out as a whole. */
    R refused(ErrorCode error, String message);

    /** The first request to an empty cluster; its answer says nothing. */
    record Bootstrap(String clusterId, int placementGroups, List<Integer> brokers)
            implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /**
     * A broker starts, or has another address.
     *
     * @param endpoints of all its listeners
     */
    record RegisterBroker(
            int id,
            String host,
            int port,
            String rack,
            UUID directoryId,
            MetadataLevels levels,
            List<Endpoint> endpoints)
            implements ControllerRequest<ErrorCode> {
        /** A broker that tells one address only. */
        public RegisterBroker(int id, String host, int port, String rack, UUID directoryId, MetadataLevels levels) {
            this(id, host, port, rack, directoryId, levels, List.of());
        }

        /** A broker that runs this program. */
        public RegisterBroker(int id, String host, int port, String rack, UUID directoryId) {
            this(id, host, port, rack, directoryId, MetadataLevels.KNOWN);
        }

        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /** The cluster's metadata is to be at a higher level. */
    record RaiseLevel(short level, boolean validateOnly) implements ControllerRequest<Outcome> {
        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    /** Changes the version of a feature. */
    record SetFeature(ClusterFeature feature, short version, boolean allowDowngrade, boolean validateOnly)
            implements ControllerRequest<Outcome> {
        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    record CreateTopics(List<NewTopic> topics, boolean validateOnly) implements ControllerRequest<List<TopicResult>> {
        @Override
        public List<TopicResult> refused(ErrorCode error, String message) {
            return topics.stream()
                    .map(topic -> TopicResults.failure(topic.name(), null, error, message))
                    .toList();
        }
    }

    record CreateInternalTopic(String topic) implements ControllerRequest<TopicResult> {
        @Override
        public TopicResult refused(ErrorCode error, String message) {
            return TopicResults.failure(topic, null, error, message);
        }
    }

    record CreatePartitions(List<NewPartitions> topics, boolean validateOnly)
            implements ControllerRequest<List<TopicResult>> {
        @Override
        public List<TopicResult> refused(ErrorCode error, String message) {
            return topics.stream()
                    .map(topic -> TopicResults.failure(topic.topic(), null, error, message))
                    .toList();
        }
    }

    record DeleteTopics(List<UUID> topics) implements ControllerRequest<List<TopicResult>> {
        @Override
        public List<TopicResult> refused(ErrorCode error, String message) {
            return topics.stream()
                    .map(id -> TopicResults.failure(null, id, error, message))
                    .toList();
        }
    }

    record AlterConfigs(List<ConfigChange> changes, boolean validateOnly)
            implements ControllerRequest<List<ConfigResult>> {
        @Override
        public List<ConfigResult> refused(ErrorCode error, String message) {
            return changes.stream()
                    .map(change -> new ConfigResult(change.type(), change.name(), error, message))
                    .toList();
        }
    }

    /** Answers the first id, or -1. */
    record AllocateProducerIds(int count) implements ControllerRequest<Long> {
        @Override
        public Long refused(ErrorCode error, String message) {
            return -1L;
        }
    }

    /**
     * @param factorMayChange whether a partition may get another number of replicas than it has
     */
    record AlterReassignments(List<ReassignmentChange> changes, boolean factorMayChange)
            implements ControllerRequest<List<PartitionResult>> {
        @Override
        public List<PartitionResult> refused(ErrorCode error, String message) {
            return changes.stream()
                    .map(change -> new PartitionResult(change.topic(), change.partition(), error, message))
                    .toList();
        }
    }

    /** How far replica sets are that change, told by their leaders: the next step may come. Says nothing new when it is told again. */
    record ReportReplicas(List<ReplicaReport> reports) implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /**
     * What a leader knows of its replicas.
     *
     * @param inForce the version of the replica set that is in force in the leader's epoch; -1 if none is yet
     * @param acknowledging brokers whose replicas have all that is committed and are trusted, with a vote or without, the leader's own included
     */
    record ReplicaReport(UUID topicId, int partition, int inForce, List<Integer> acknowledging) {}

    /** Replicas are missing, and the partitions shall go on without them. Says nothing new when it is told again. */
    record ReduceSets(List<StandingReport> reports) implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /**
     * What a replica that leads, or tries to, knows of a partition of which replicas are missing.
     *
     * @param version of the replica set that it knows
     * @param inForce that version is in force in its epoch
     * @param standing brokers with a vote that it can count on, itself among them
     * @param missing brokers that have been away for too long
     */
    record StandingReport(
            UUID topicId, int partition, int version, boolean inForce, List<Integer> standing, List<Integer> missing) {}

    record UnregisterBroker(int id) implements ControllerRequest<Outcome> {
        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    /**
     * Move some more replicas and leaders, if brokers are to be empty or all is to be even. The controller asks itself.
     *
     * @param live brokers that are in the cluster now
     */
    record ContinueBalancing(List<Integer> live) implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /**
     * Adds or removes a voter. It is repeated while the answer is {@code REASSIGNMENT_IN_PROGRESS}.
     *
     * @param version of the voters when the change was first asked for, so that a repetition undoes no later change
     * @param offset of the metadata at that time. A node counts as caught up once it has fetched that far
     */
    record ChangeVoter(int id, boolean votes, int version, long offset) implements ControllerRequest<Outcome> {
        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    /** How far the replicas of the metadata are. */
    record DescribeQuorum() implements ControllerRequest<QuorumState> {
        @Override
        public QuorumState refused(ErrorCode error, String message) {
            return new QuorumState(error, -1, -1, -1, -1, List.of(), List.of());
        }
    }

    /**
     * The metadata's replicas, as their leader sees them.
     *
     * @param logEnd the leader's
     * @param followers all who follow, with a vote or without
     */
    record QuorumState(
            ErrorCode error,
            int leader,
            int leaderEpoch,
            long logEnd,
            long highWatermark,
            List<Integer> voters,
            List<Follower> followers) {
        /** Who follows, and how far it is. */
        public record Follower(int broker, long logEnd) {}
    }

    /**
     * Whether a version of a partition's replica set is the newest. The answer is as good as a record: one is written for it, so no controller that has
     * been replaced can give it.
     *
     * @param lossAttempt unless it is {@link #NO_LOSS}, the controller records a possible loss, once for each value
     */
    record ConfirmSet(UUID topicId, int partition, int version, int lossAttempt)
            implements ControllerRequest<ErrorCode> {
        public static final int NO_LOSS = -1;

        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /** Names the store of tiered topics. Only the first id is kept, and later ones get no error: read the id from the image. */
    record SetTierStore(UUID id) implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /** The objects of an ended generation are deleted. Says nothing new when it is told again. */
    record ForgetTiered(TierImage.Ended ended) implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /** A {@link Bootstrap} that also creates what the records of a backup describe. It restores nothing into a cluster that exists. */
    record Restore(Bootstrap bootstrap, List<MetadataRecord> backup) implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /** The committed offsets are restored too. Says nothing new when it is told again. */
    record FinishRestore() implements ControllerRequest<ErrorCode> {
        @Override
        public ErrorCode refused(ErrorCode error, String message) {
            return error;
        }
    }

    /** A change of users, ACLs, quotas or sessions. */
    sealed interface SecurityRequest<R> extends ControllerRequest<R> {}

    record CreateAcls(List<Acl> acls) implements SecurityRequest<Outcome> {
        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    record DeleteAcls(List<AclFilter> filters) implements SecurityRequest<AclsDeleted> {
        @Override
        public AclsDeleted refused(ErrorCode error, String message) {
            return AclsDeleted.none(new Outcome(error, message), filters);
        }
    }

    record AlterUsers(List<UserChange> changes) implements SecurityRequest<List<Outcome>> {
        @Override
        public List<Outcome> refused(ErrorCode error, String message) {
            return Collections.nCopies(changes.size(), new Outcome(error, message));
        }
    }

    /** @param nowMs the time of the node that asks: the controller's decisions have no clock */
    record LogOut(Identity session, long nowMs) implements SecurityRequest<Outcome> {

        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    /** The time and the limits are those of the node that asks. */
    record Revoke(SubjectId subject, long nowMs, long lifetimeMs, int max) implements SecurityRequest<Outcome> {

        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }

    record AlterQuotas(List<QuotaChange> changes) implements SecurityRequest<Outcome> {
        @Override
        public Outcome refused(ErrorCode error, String message) {
            return new Outcome(error, message);
        }
    }
}
