/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import io.sluice.mqtt.PartitionId;
import java.util.List;
import java.util.Map;

/**
 * What a connection saves, so that the next one can go on at any node. Immutable.
 *
 * @param positions every match before them is done with, or in flight
 */
public record SessionState(
        List<Subscription> subscriptions,
        Map<PartitionId, Long> positions,
        List<InFlight> inFlight,
        Receipts receipts) {
    public static final SessionState EMPTY = new SessionState(List.of(), Map.of(), List.of(), Receipts.NONE);

    public SessionState withPositions(Map<PartitionId, Long> others) {
        return new SessionState(subscriptions, others, inFlight, receipts);
    }
}
