/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import io.sluice.cluster.StartupException;
import io.sluice.settings.BrokerSettings;
import java.net.InetSocketAddress;

/**
 * A way for clients to reach a node, beside Kafka's protocol. That one is not among them, because the nodes need it to reach each other.
 *
 * <p>A protocol's settings are in the resource {@code META-INF/sluice/broker.keys} of its module; see {@link io.sluice.settings.ConfigKeys}.
 */
public interface Protocol {
    /** As in {@code http}. */
    String name();

    /** Whether the settings ask for it. If not, no other method is called. */
    boolean isEnabled(BrokerSettings settings);

    /**
     * Called before the node enters its cluster, so that a node which can't serve does not disturb the others.
     *
     * @throws StartupException if the address is in use
     */
    void checkAddress(BrokerSettings settings);

    /**
     * Starts to listen while the node enters its cluster. Clients must be refused until the node is ready.
     *
     * @throws StartupException if the address is in use
     * @throws IllegalStateException if the node has stopped
     */
    Server start(SluiceNode node);

    /** A protocol on one node. Its methods may block. */
    interface Server extends AutoCloseable {
        /** Where it is bound. */
        InetSocketAddress address();

        /** Asks clients to move to other nodes, and keeps serving. Called before the node hands its partitions over. */
        void drain();

        /** Called after the handover and before the node stops. No thread or port is left afterwards. */
        @Override
        void close();
    }
}
