/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.sluice.actors.tier.TierStep;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;

/** Gives {@link Tiering} the mailbox and the timer of a partition's actor. */
final class TierHost implements Tiering.Host {
    private final ActorContext<PartitionCommand> actor;
    private final ActorRef<PartitionCommand> self;
    private final PartitionContext node;
    private final TopicPartition partition;
    private final PartitionStore store;

    TierHost(
            ActorContext<PartitionCommand> actor,
            PartitionContext node,
            TopicPartition partition,
            PartitionStore store) {
        this.actor = actor;
        this.self = actor.getSelf();
        this.node = node;
        this.partition = partition;
        this.store = store;
    }

    @Override
    public Tier tier() {
        return node.tier().get();
    }

    @Override
    public TieredLog connect() throws IOException {
        return store.tiered(tier(), partition);
    }

    @Override
    public void tell(TierStep.Completion completion) {
        self.tell(new PartitionEvent.TierStepDone(completion));
    }

    @Override
    public void tellLater(long pauseMs, TierStep.Completion completion) {
        Duration pause = Duration.ofMillis(ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs));
        actor.scheduleOnce(pause, self, new PartitionEvent.TierStepDone(completion));
    }

    @Override
    public void suspect(long offset) {
        self.tell(new PartitionCommand.Suspect(offset));
    }

    @Override
    public long nowMs() {
        return node.clock().millis();
    }

    @Override
    public Logger logger() {
        return Partition.LOG;
    }
}
