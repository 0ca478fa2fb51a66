/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.sharding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.tree.Branch;
import io.sluice.cluster.leadership.Successors;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataPublisher;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The one entity type: the claim to lead a partition. */
public final class PartitionSharding {
    private static final EntityTypeKey<ClaimCommand> KEY = EntityTypeKey.create(ClaimCommand.class, "partition");

    private final ActorRef<ClaimCommand> starts;

    private PartitionSharding(ActorRef<ClaimCommand> starts) {
        this.starts = starts;
    }

    /**
     * Registers the entity type: the shard region starts to look for its coordinator.
     *
     * @param voters brokers that may lead the metadata partition
     */
    public static PartitionSharding init(
            ActorSystem<?> system,
            int self,
            Successors successors,
            LocalPartitions partitions,
            MetadataPublisher images,
            Supplier<List<Integer>> voters) {
        PlacementRule rule = new PlacementRule(voters, () -> images.image().placementGroups());
        Entity<ClaimCommand, ClaimCommand> entity = Entity.of(
                        KEY,
                        context -> LeadershipClaim.create(
                                EntityIds.parse(context.getEntityId()),
                                partitions,
                                id -> proposal(images.image(), id, self, successors)))
                .withMessageExtractor(new StartExtractor())
                .withAllocationStrategy(new ReplicaAllocationStrategy(Cluster.get(system), rule))
                .withStopMessage(ClaimCommand.Stop.INSTANCE);
        return new PartitionSharding(ClusterSharding.get(system).init(entity));
    }

    /** For a node that has others around it: see {@link RegionRegistration}. */
    public static void keepRegistered(Branch membership) {
        var region =
                akka.cluster.sharding.ClusterSharding.get(membership.system()).shardRegion(KEY.name());
        Behavior<Void> parentOfClassic = Behaviors.setup(context -> {
            Adapter.actorOf(context, RegionRegistration.props(region));
            return Behaviors.empty();
        });
        membership.spawnAndWait(parentOfClassic, "region-registration", Props.empty());
    }

    /** Has the entity started where it belongs, unless it runs there. */
    public void start(EntityIds entity) {
        starts.tell(new ClaimCommand.Start(entity.entityId()));
    }

    /** Empty if the metadata that this node has says that the partition has moved to another shard. */
    private static Optional<PartitionCommand> proposal(
            MetadataImage image, EntityIds entity, int self, Successors successors) {
        PartitionInfo partition = image.topic(entity.topicId())
                .filter(topic -> entity.partition() < topic.partitions().size())
                .map(topic -> topic.partitions().get(entity.partition()))
                .orElse(null);
        if (partition != null && !Integer.toString(partition.group()).equals(entity.shard())) {
            return Optional.empty();
        }
        int leader = partition == null || partition.expected().get(0) == self
                ? self
                : successors.of(image, entity.topicId(), partition).orElse(self);
        return Optional.of(leader == self ? PartitionCommand.Campaign.INSTANCE : new PartitionCommand.Nominate(leader));
    }
}
