/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt;

import io.sluice.actors.replication.ReplicaKey;
import java.util.UUID;

/** A partition of a routed topic. A topic that is created again has other ones, so no old offset applies to it. */
public record PartitionId(UUID topicId, int partition) {
    public ReplicaKey key() {
        return new ReplicaKey(topicId, partition);
    }
}
