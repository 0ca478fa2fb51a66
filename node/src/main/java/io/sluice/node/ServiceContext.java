/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import akka.actor.typed.ActorSystem;
import io.sluice.actors.group.SteadyClock;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.cluster.controller.ControllerClient;
import io.sluice.cluster.controller.ControllerDirectory;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataPublisher;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.log.tier.Tier;
import io.sluice.node.metrics.Meters;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The parts of a node that coordinators are built on, and that protocols do not see.
 *
 * @param remoteLogs reads what other nodes lead; not to be called before the first request
 * @param background for work that may block
 * @param tier opens the object store on first use
 */
public record ServiceContext(
        NodeOptions options,
        Guardian.Tree tree,
        Peers peers,
        Leaderships leaderships,
        MetadataPublisher images,
        ControllerClient controller,
        LocalPartitions partitions,
        ConfigRules rules,
        Supplier<RemoteLogs> remoteLogs,
        Executor background,
        ControllerDirectory controllers,
        Supplier<Tier> tier,
        RestoreGate restoreGate) {
    public ActorSystem<?> system() {
        return tree.services().system();
    }

    public CoordinatorLocator locator(InternalTopic topic) {
        return new CoordinatorLocator(topic, images::image, leaderships, controller);
    }

    public InstantSource steadyClock() {
        return new SteadyClock(options.clock(), System::nanoTime);
    }

    public Meters meters() {
        return new Meters(options.metrics(), peers.self());
    }
}
