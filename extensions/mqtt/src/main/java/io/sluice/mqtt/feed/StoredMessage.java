/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;

/** A message and its place in the log. */
public record StoredMessage(PartitionId partition, long offset, long timestampMs, Message message) {
    /** When it may no longer be delivered; {@link Long#MAX_VALUE} if it does not expire. */
    public long expiresAtMs() {
        Long seconds = message.properties().expirySeconds();
        return seconds == null || timestampMs > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : timestampMs + seconds * 1000;
    }
}
