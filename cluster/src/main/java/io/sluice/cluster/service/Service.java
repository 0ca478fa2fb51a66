/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.service;

import io.sluice.actors.partition.LeaderService;
import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.InternalTopic;
import java.time.Duration;

/**
 * A feature that keeps its state in an internal topic and runs a coordinator at each leader of it. A node knows its services only from its options.
 *
 * <p>A service's settings are in the resource {@code META-INF/sluice/broker.keys} of its module; see {@link io.sluice.cluster.config.ConfigKeys}.
 */
public interface Service {
    /** The controller reserves its name, and creates it on first use. */
    InternalTopic topic();

    /** Builds the service for one node. The node is complete, but has not entered its cluster yet. */
    Instance open(Node node, ServiceContext context);

    /** A service on one node. Others find it with {@link Node#service}. It is asked only about the partitions of its own topic. */
    interface Instance extends LeaderService {
        /** Called once, when the node is ready. */
        default void started(Scheduler scheduler) {}
    }

    /** Repeats tasks until the node stops. */
    @FunctionalInterface
    interface Scheduler {
        /** @param task must not block */
        void every(Duration interval, Runnable task);
    }
}
