/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.security.acl.Acl;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Logouts;
import io.sluice.security.user.Revocation;
import io.sluice.security.user.ScramCredential;
import io.sluice.settings.value.Principal;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * One change of the cluster's metadata, as it is in {@code __cluster_metadata-0}. Records of one batch belong together: they are
 * replayed as one. Each states the whole new value of what it names, so that later a snapshot can be a list of the same records.
 */
public sealed interface MetadataRecord {
    /** The first record of a cluster. */
    record ClusterCreated(String clusterId, int placementGroups) implements MetadataRecord {}

    /**
     * A broker has started, or its address has changed.
     *
     * @param rack null if it has none
     * @param endpoints where clients reach it, one for each listener; none in old metadata
     */
    record BrokerRegistered(
            int id,
            String host,
            int port,
            String rack,
            long epoch,
            UUID directoryId,
            MetadataLevels levels,
            List<MetadataImage.Endpoint> endpoints)
            implements MetadataRecord {
        /** A broker that tells one address only. */
        public BrokerRegistered(
                int id, String host, int port, String rack, long epoch, UUID directoryId, MetadataLevels levels) {
            this(id, host, port, rack, epoch, directoryId, levels, List.of());
        }
    }

    /** The ordered broker list of each placement group. */
    record PlacementGroupsSet(List<List<Integer>> groups) implements MetadataRecord {}

    /** A topic, with all of its partitions. */
    record TopicCreated(
            UUID id,
            String name,
            boolean internal,
            List<MetadataImage.PartitionInfo> partitions,
            Map<String, String> configs)
            implements MetadataRecord {}

    /** Partitions behind those that the topic has. */
    record PartitionsAdded(UUID topicId, List<MetadataImage.PartitionInfo> partitions) implements MetadataRecord {}

    /** What partitions of a topic are from now on: other replicas, on the way to other replicas, or in another group. */
    record PartitionsChanged(UUID topicId, List<MetadataImage.PartitionInfo> partitions) implements MetadataRecord {}

    /** A broker is not part of the cluster any more. */
    record BrokerUnregistered(int id) implements MetadataRecord {}

    record TopicDeleted(UUID topicId) implements MetadataRecord {}

    /**
     * All that is set for a resource from now on.
     *
     * @param name the topic's id as text, so that a topic of the same name later does not inherit it; group id; broker id; empty for all brokers
     */
    record ConfigSet(Controller.ResourceType type, String name, Map<String, String> configs)
            implements MetadataRecord {}

    /** Producer ids below this are given out. */
    record ProducerIdsAllocated(long nextProducerId) implements MetadataRecord {}

    record FeatureLevelSet(String feature, short level) implements MetadataRecord {}

    /** The cluster maps groups to partitions by Kafka's rule. This is only written when a cluster is created. */
    record KafkaGroupPlacement() implements MetadataRecord {}

    /** The replica set of the metadata itself, once this is committed. */
    record VotersSet(ReplicaSet set) implements MetadataRecord {}

    /** A change of the {@linkplain MetadataImage#security security image}. */
    sealed interface SecurityRecord extends MetadataRecord {}

    record AclAdded(Acl acl) implements SecurityRecord {}

    /** Names the whole ACL, so no other ACL of the same resource is affected. */
    record AclRemoved(Acl acl) implements SecurityRecord {}

    /** All credentials of a user from now on. Without any, the user is deleted. */
    record UserSet(String user, List<ScramCredential> credentials) implements SecurityRecord {}

    record ClientQuotaSet(QuotaChange change) implements SecurityRecord {}

    record ClusterSecretSet(ClusterSecret secret) implements SecurityRecord {}

    /** All logouts of a principal from now on. */
    record LogoutsSet(Principal principal, Logouts logouts) implements SecurityRecord {}

    /** Ends the earlier grants of a subject. */
    record SubjectRevoked(SubjectId subject, long sequence, long atMs) implements SecurityRecord {
        public Revocation revocation() {
            return new Revocation(subject, sequence, atMs);
        }
    }

    /** Removes the revocations up to this one, and ends all grants that were issued before it. */
    record RevocationsExpired(long sequence) implements SecurityRecord {}

    /** A change of the {@linkplain MetadataImage#tier tier image}. */
    sealed interface TierRecord extends MetadataRecord {}

    record TierStoreSet(UUID id) implements TierRecord {}

    /** The generation of a topic from now on. It is in the batch that sets {@code remote.storage.enable}. */
    record TierEnabled(UUID topicId, int generation) implements TierRecord {}

    /** The objects of a generation are to be deleted. */
    record TierEnded(TierImage.Ended ended) implements TierRecord {}

    /** The objects of a generation are deleted. */
    record TierForgotten(TierImage.Ended ended) implements TierRecord {}

    /** A restore from a backup begins or ends. No node becomes ready in between. */
    record RestoringSet(boolean restoring) implements TierRecord {}
}
