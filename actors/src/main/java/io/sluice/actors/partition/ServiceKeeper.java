/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.Optional;

/** The child that some internal partitions have while they lead; see {@link LeaderService}. If it fails it is started again, with a pause. */
final class ServiceKeeper {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ActorContext<PartitionCommand> actor;
    private final LeaderService services;
    private PartitionHandle leader;
    private ActorRef<Void> child;
    private int starts;

    ServiceKeeper(ActorContext<PartitionCommand> actor, LeaderService services) {
        this.actor = actor;
        this.services = services;
    }

    /**
     * Only the actor may call this, because a disk thread can't spawn or stop its children.
     *
     * @param serving the leader that serves now, or null
     */
    void keepAt(PartitionHandle serving) {
        if (serving != leader) {
            stop();
            leader = serving;
            start();
        }
    }

    void start() {
        if (leader == null || child != null) {
            return;
        }
        Optional<Behavior<Void>> service = services.at(leader);
        if (service.isPresent()) {
            // The child of an earlier epoch may not have ended yet.
            child = actor.spawn(service.get(), "service-" + leader.leaderEpoch() + "-" + starts++);
            actor.watchWith(child, new PartitionEvent.ServiceEnded(child));
        }
    }

    void ended(ActorRef<Void> service) {
        if (service.equals(child)) {
            child = null;
            Partition.LOG.error("the service of {} has failed; restarting it", leader.partition());
            actor.scheduleOnce(PAUSE, actor.getSelf(), PartitionEvent.RestartService.INSTANCE);
        }
    }

    private void stop() {
        if (child != null) {
            actor.unwatch(child);
            actor.stop(child);
            child = null;
        }
    }
}
