/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.mqtt.state.SessionState;

/** What a node asks of another. Each request but {@link Connect} may be repeated. */
public sealed interface SessionRequest {
    /** A request to the coordinator of one client id. */
    sealed interface OfClient extends SessionRequest {
        String clientId();
    }

    /** @param will null for none */
    record Connect(String clientId, Owner owner, Client client, boolean cleanStart, long expirySeconds, Will will)
            implements OfClient {}

    /**
     * Asks what has become of a {@link Connect} whose answer was lost. Sending that again could take the session back
     * from a later connection, and publish the will twice.
     */
    record Confirm(String clientId, Owner owner) implements OfClient {}

    /** @param version rises with each state of the connection */
    record Save(String clientId, Owner owner, long version, SessionState state) implements OfClient {}

    /**
     * Follows every {@link Connect}, also one that was not answered.
     *
     * @param state null if it has not changed
     */
    record Disconnect(String clientId, Owner owner, SessionState state, long expirySeconds, boolean withWill)
            implements OfClient {}

    record Remove(String clientId) implements OfClient {}

    record Describe(int partition, String prefix, String search, String after, int limit) implements SessionRequest {}

    /** The filters that the coordinator has stored. */
    record StoredFilters(String clientId) implements OfClient {}

    /** To the node of a connection, which alone knows the filters of a session that is not stored. */
    record LiveFilters(int node, String clientId) implements SessionRequest {}

    /** From a coordinator to the node of a connection, which closes it with this reason code. */
    record Evict(Owner owner, int reasonCode) implements SessionRequest {}
}
