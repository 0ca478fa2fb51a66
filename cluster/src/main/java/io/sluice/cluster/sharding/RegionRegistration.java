/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.sharding;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.cluster.Cluster;
import akka.cluster.sharding.ShardRegion;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this node's shard region again if the coordinator has forgotten it. Akka's death watch goes by address, so it can take the region of a restarted node
 * for dead just after it has registered. The region does not learn of that, and the node would never lead again.
 *
 * <p>This is a classic actor, because only the sender of the answer tells where the coordinator is.
 */
final class RegionRegistration extends AbstractActorWithTimers {
    private static final Logger LOG = LoggerFactory.getLogger(RegionRegistration.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private enum Tick {
        INSTANCE
    }

    private final ActorRef region;
    private final Object register;

    private RegionRegistration(ActorRef region) throws ReflectiveOperationException {
        this.region = region;
        // Java has no name for a class within Scala's nested objects.
        this.register = Class.forName("akka.cluster.sharding.ShardCoordinator$Internal$Register")
                .getConstructor(ActorRef.class)
                .newInstance(region);
    }

    static Props props(ActorRef region) {
        return Props.create(RegionRegistration.class, () -> new RegionRegistration(region));
    }

    @Override
    public void preStart() {
        getContext().watch(region);
        getTimers().startTimerWithFixedDelay(Tick.INSTANCE, Tick.INSTANCE, INTERVAL);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tick.class, tick -> region.tell(ShardRegion.getCurrentRegionsInstance(), getSelf()))
                .match(ShardRegion.CurrentRegions.class, this::onRegions)
                .match(Terminated.class, terminated -> getContext().stop(getSelf()))
                .build();
    }

    private void onRegions(ShardRegion.CurrentRegions known) {
        // A region that has no coordinator answers by itself, and is registering already.
        if (!getSender().equals(region)
                && !known.regions()
                        .contains(Cluster.get(getContext().getSystem()).selfAddress())) {
            LOG.info("the sharding coordinator does not know this node; registering again");
            getSender().tell(register, region);
        }
    }
}
