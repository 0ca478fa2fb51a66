/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.Optional;

/**
 * The keys with which the members of a cluster recognise each other on the ports that clients use too. Each node gives each other node a key of its own,
 * over the cluster port. A key is valid until one of the two leaves the cluster. Any thread.
 */
public interface LinkKeys {
    /** The keys of a node without peers: it accepts nobody as a node. */
    LinkKeys NONE = new LinkKeys() {};

    /** The key with which this node proves itself to a broker; empty if it has not arrived. */
    default Optional<LinkKey> toward(int broker) {
        return Optional.empty();
    }

    /** The key with which a broker proves itself to this node; empty unless the broker is a member of the cluster. */
    default Optional<LinkKey> from(int broker) {
        return Optional.empty();
    }
}
