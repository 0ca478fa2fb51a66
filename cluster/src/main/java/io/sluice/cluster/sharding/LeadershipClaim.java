/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.sharding;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.sluice.actors.partition.PartitionCommand;
import java.util.Optional;
import java.util.function.Function;

/**
 * A partition as sharding sees it: where this entity runs, the replica on the same node is to lead, or to nominate the leader. It holds no data: sharding proposes
 * a leader by starting it, and takes the proposal back by stopping it; the replicas decide. A leader whose claim ends leads on until
 * another replica takes over.
 */
final class LeadershipClaim extends AbstractOnMessageBehavior<ClaimCommand> {
    private final EntityIds entity;
    private final LocalPartitions partitions;
    private final Function<EntityIds, Optional<PartitionCommand>> proposals;
    private PartitionCommand proposed;

    private LeadershipClaim(
            ActorContext<ClaimCommand> context,
            EntityIds entity,
            LocalPartitions partitions,
            Function<EntityIds, Optional<PartitionCommand>> proposals) {
        super(context);
        this.entity = entity;
        this.partitions = partitions;
        this.proposals = proposals;
    }

    /** @param proposals what to tell the replica; empty if the partition has left the entity's shard */
    static Behavior<ClaimCommand> create(
            EntityIds entity, LocalPartitions partitions, Function<EntityIds, Optional<PartitionCommand>> proposals) {
        return Behaviors.setup(context -> proposals.apply(entity).isPresent()
                ? new LeadershipClaim(context, entity, partitions, proposals)
                : Behaviors.stopped());
    }

    @Override
    public Behavior<ClaimCommand> onMessage(ClaimCommand message) {
        if (message == ClaimCommand.Stop.INSTANCE) {
            return Behaviors.stopped();
        }
        // Replicas ask again while nobody leads, and the nominee may have died since.
        proposals.apply(entity).filter(proposal -> !proposal.equals(proposed)).ifPresent(proposal -> {
            proposed = proposal;
            partitions.claimed(entity, getContext().getSelf(), proposal);
        });
        return this;
    }

    @Override
    public Behavior<ClaimCommand> onSignal(Signal signal) {
        if (signal == PostStop.instance()) {
            partitions.unclaimed(
                    entity.topicId(), entity.partition(), getContext().getSelf());
        }
        return this;
    }
}
