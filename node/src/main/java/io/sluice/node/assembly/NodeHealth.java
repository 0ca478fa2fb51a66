/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.node.Health;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Finds out whether a node is ready, from what its parts publish. Any thread may call it; it sends no messages and holds no lock for long. */
final class NodeHealth {
    private final NodeParts parts;
    private volatile boolean caughtUp;

    NodeHealth(NodeParts parts) {
        this.parts = parts;
    }

    /** @param started whether the node has been ready before */
    Health now(boolean started) {
        Cluster cluster = Cluster.get(parts.system);
        if (cluster.selfMember().status() != MemberStatus.up()) {
            String needed = parts.directory.clusterId() == null && voters().size() > 1 ? "all" : "a majority";
            return Health.notYet("not in the cluster: waiting to join it"
                    + (voters().isEmpty() ? "" : ", or for " + needed + " of the voters " + voters()));
        }
        if (!seesMajority()) {
            return Health.notYet("cut off: can reach only " + votersSeen() + " of the voters " + voters());
        }
        Health metadata = metadata();
        if (!metadata.ready()) {
            return metadata;
        } else if (!started) {
            return Health.notYet(
                    parts.images.image().tier().restoring() ? "restoring a backup" : "opening its partitions");
        }
        Health replicas = replicas();
        return replicas.ready() ? catchingUp().orElse(replicas) : replicas;
    }

    /**
     * A rolling update stops the next node as soon as this one is ready, so its replicas must count again by then. This is asked only until they have: a node
     * that falls behind later still serves its clients. Nor does a node with a full disk wait, because operators need it to delete data.
     */
    private Optional<Health> catchingUp() {
        if (caughtUp) {
            return Optional.empty();
        }
        List<String> behind = replicasBehind();
        if (behind.isEmpty()) {
            caughtUp = true;
        }
        return behind.isEmpty() || parts.reserve.isDiskFull() || parts.peers.hasFullDisk(parts.peers.self())
                ? Optional.empty()
                : Optional.of(Health.notYet(
                        behind.size() + " replicas on this node are catching up, for example " + behind.get(0)));
    }

    private List<String> replicasBehind() {
        int self = parts.options.settings().nodeId();
        List<String> behind = new ArrayList<>();
        if (voters().contains(self) && !hasCaughtUp(EntityIds.METADATA_TOPIC_ID, 0)) {
            behind.add(TopicNames.METADATA + "-0");
        }
        for (TopicInfo topic : parts.images.image().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.expected().contains(self)
                        && !(partition.replicas().contains(self) && hasCaughtUp(topic.id(), partition.partition()))) {
                    behind.add(topic.name() + "-" + partition.partition());
                }
            }
        }
        return behind;
    }

    private boolean hasCaughtUp(UUID topicId, int partition) {
        PartitionHandle handle = replica(topicId, partition);
        return handle != null && handle.hasCaughtUp();
    }

    private List<Integer> voters() {
        return parts.voters.ids();
    }

    /** Brokers that are in the cluster and can be reached, including this one if it has joined. */
    Set<Integer> brokersSeen() {
        CurrentClusterState state = Cluster.get(parts.system).state();
        Set<Member> unreachable = state.getUnreachable();
        Set<Integer> seen = new HashSet<>();
        for (Member member : state.getMembers()) {
            if (!unreachable.contains(member)) {
                Peers.brokerOf(member).ifPresent(seen::add);
            }
        }
        return seen;
    }

    int votersSeen() {
        Set<Integer> seen = brokersSeen();
        seen.retainAll(voters());
        return seen.size();
    }

    /** Without a majority no write with acks=all is acknowledged. */
    boolean seesMajority() {
        return votersSeen() > voters().size() / 2;
    }

    private Health metadata() {
        UUID topic = EntityIds.METADATA_TOPIC_ID;
        PartitionHandle handle = replica(topic, 0);
        if (handle == null) {
            return Health.notYet("the cluster's metadata has no leader");
        }
        long behind = handle.view().highWatermark() - parts.images.image().offset();
        return behind > 0
                ? Health.notYet("reading the cluster's metadata, " + behind + " records to go")
                : Health.ready("has the cluster's metadata");
    }

    private Health replicas() {
        int leads = 0;
        int follows = 0;
        int neither = 0;
        String example = "";
        ClusterImage image = parts.images.image();
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (!partition.expected().contains(parts.options.settings().nodeId())) {
                    continue;
                }
                if (parts.partitions.leader(topic.id(), partition.partition()) != null) {
                    leads++;
                } else if (parts.partitions.follower(topic.id(), partition.partition()) != null) {
                    follows++;
                } else if (neither++ == 0) {
                    example = topic.name() + "-" + partition.partition();
                }
            }
        }
        return neither == 0
                ? Health.ready("leads " + leads + " partitions and follows " + follows)
                : Health.notYet(neither + " of " + (leads + follows + neither)
                        + " replicas on this node are neither leader nor follower, for example " + example);
    }

    private PartitionHandle replica(UUID topicId, int partition) {
        PartitionHandle leader = parts.partitions.leader(topicId, partition);
        return leader != null ? leader : parts.partitions.follower(topicId, partition);
    }
}
