/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.deliver;

import io.sluice.mqtt.feed.StoredMessage;
import java.util.List;

/**
 * One PUBLISH for a client.
 *
 * @param packetId 0 with QoS 0
 * @param identifiers of the subscriptions that match
 */
public record Outgoing(
        StoredMessage stored, int qos, boolean retain, boolean duplicate, int packetId, List<Integer> identifiers) {}
