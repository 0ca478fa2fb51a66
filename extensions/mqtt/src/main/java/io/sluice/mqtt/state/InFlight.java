/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.state;

import io.sluice.mqtt.PartitionId;

/**
 * A message that has a packet id, and that the client has not fully acknowledged. The message itself stays in the log.
 *
 * @param released whether PUBREL is due, so that the message is never sent again
 * @param retainedTopic null unless it is a retained message, which may outlive its record
 */
public record InFlight(
        int packetId, int qos, boolean released, PartitionId partition, long offset, String retainedTopic) {
    public InFlight asReleased() {
        return new InFlight(packetId, qos, true, partition, offset, null);
    }
}
