/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.VoterRules;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataLogConfig;
import io.sluice.cluster.metadata.MetadataSnapshots;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.cluster.sharding.LocalReplicas;
import io.sluice.cluster.voters.KnownVoters;

/** Keeps this node's replica of the metadata in step with the known voters. It runs whether the node has a vote or not. */
final class MetadataReplica {
    private static final VoterRules RULES = new VoterRules();

    private final KnownVoters voters;
    private final LocalPartitions partitions;

    MetadataReplica(KnownVoters voters, LocalPartitions partitions) {
        this.voters = voters;
        this.partitions = partitions;
    }

    /** Call when the node is in its cluster, and so knows voters. */
    void start(LocalReplicas replicas, MetadataSnapshots snapshots) {
        replicas.startMetadata(set(), MetadataLogConfig.create(), snapshots);
        voters.onChange(set -> tell(new PartitionCommand.ChangeSet(set)));
        // A set may have arrived since the replica was started.
        tell(new PartitionCommand.ChangeSet(set()));
    }

    ReplicaSet set() {
        return voters.current().orElseThrow();
    }

    void replayed(ClusterImage image) {
        image.voters().ifPresent(voters::learn);
    }

    /** Delivers a message of another replica, unless it is for the metadata and about other voters than this node knows. */
    void deliver(ReplicaTransport transport, int from, ReplicaKey key, ReplicaMessage message) {
        int stored = voters.current().map(ReplicaSet::version).orElse(-1);
        if (!key.topicId().equals(EntityIds.METADATA_TOPIC_ID) || RULES.mayReceive(message, stored)) {
            transport.deliver(from, key, message);
        } else {
            RULES.refusal(message, stored).ifPresent(refusal -> transport.send(from, key, refusal));
        }
    }

    /** There is no controller to ask whether a set is the newest, so what the other nodes have reported must do. */
    void confirmSet(int epoch, int version) {
        if (version == set().version()) {
            tell(new PartitionCommand.SetConfirmed(epoch, 0));
        }
    }

    private void tell(PartitionCommand command) {
        partitions.tell(EntityIds.METADATA_TOPIC_ID, 0, command);
    }
}
