/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import akka.actor.typed.Behavior;
import io.sluice.actors.partition.LeaderService;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.settings.BrokerSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A feature that keeps its state in internal topics, and may run a coordinator at each of their leaders. A node knows its services only from its options.
 *
 * <p>A service's settings are in the resources {@code META-INF/sluice/broker.keys} and {@code topic.keys} of its module; see {@link io.sluice.settings.ConfigKeys}.
 */
public interface Service {
    /** The controller creates them on first use, and reserves their names unless they have an owner setting. */
    default List<InternalTopic> topics() {
        return List.of();
    }

    /**
     * Checks the settings without a node, for {@code sluice start --check}.
     *
     * @throws io.sluice.settings.InvalidConfigException if {@link #open} would refuse them
     */
    default void check(BrokerSettings settings) {}

    /**
     * Dynamic broker settings that must be the same on all nodes, and that only the service can judge. Each has a
     * function that says in one line what is wrong with a value. The controller calls it, so it must not block.
     */
    default Map<String, Function<String, Optional<String>>> clusterSettings() {
        return Map.of();
    }

    /** Builds the service for one node. The node is complete, but has not entered its cluster yet. */
    Instance open(Node node, ServiceContext context);

    /** A service on one node. Others find it with {@link Node#service}. It is asked only about the partitions of its own topics. */
    interface Instance extends LeaderService {
        @Override
        default Optional<Behavior<Void>> at(PartitionHandle leader) {
            return Optional.empty();
        }

        /** What {@link Node#service} searches. */
        default List<?> parts() {
            return List.of(this);
        }

        /** Called once, when the node is ready. */
        default void started(Scheduler scheduler) {}

        /**
         * Ends work that needs the node's partitions. The node hands them over when the stage completes. A node that
         * stops by itself does not call this first.
         */
        default CompletionStage<Void> drain() {
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Repeats tasks until the node stops. */
    @FunctionalInterface
    interface Scheduler {
        /** @param task must not block */
        void every(Duration interval, Runnable task);
    }
}
