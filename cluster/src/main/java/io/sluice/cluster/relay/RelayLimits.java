/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.settings.BrokerSettings;

/**
 * The limits of a {@link RequestRelay}.
 *
 * @param requests requests of this node that wait at the same time; more are not sent to other nodes
 * @param messageBytes the size of a request or response, which must fit into a frame of Akka remoting
 * @param messageBytesKey the setting behind {@code messageBytes}, for the log
 */
public record RelayLimits(int requests, int messageBytes, String messageBytesKey) {
    /** Those of requests to the coordinators of groups. */
    public static RelayLimits ofGroups(BrokerSettings settings) {
        return of(settings, "sluice.group.relay.requests.max", "sluice.group.relay.message.max.bytes");
    }

    /** Those of requests to transaction coordinators, and of markers. */
    public static RelayLimits ofTransactions(BrokerSettings settings) {
        return of(settings, "sluice.transaction.relay.requests.max", "sluice.transaction.relay.message.max.bytes");
    }

    private static RelayLimits of(BrokerSettings settings, String requestsKey, String bytesKey) {
        return new RelayLimits(settings.intValue(requestsKey), settings.intValue(bytesKey), bytesKey);
    }
}
