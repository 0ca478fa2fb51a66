/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

/**
 * A session as administrators see it.
 *
 * @param user the principal that owns it
 * @param node the broker of its connection; -1 while it is offline
 * @param address of the latest connection
 * @param listener {@code mqtt} or {@code mqtts}
 * @param version of the protocol: 4 for 3.1.1, or 5
 * @param sinceMs when it connected or, if it is offline, when it left
 * @param expirySeconds how long it outlives its connection
 * @param subscriptions -1 for a session that ends with its connection, whose coordinator does not know them
 * @param waiting whether stored messages may wait for it; known up to a few seconds ago
 */
public record ClientSummary(
        String clientId,
        String user,
        int node,
        String address,
        String listener,
        int version,
        long sinceMs,
        long expirySeconds,
        int subscriptions,
        boolean waiting,
        boolean hasWill) {}
