/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import java.util.List;

/**
 * What the sender of a {@link DoorMessage} knows about the voters.
 *
 * @param clusterId of the cluster that they belong to; null if the sender knows none
 * @param ids empty if the sender knows none
 * @param isStored false if they come from a flag
 * @param hearsAll whether each of them is waiting to join, with the same set
 * @param hasMetadata whether the sender has started with metadata of its own
 */
public record VoterView(
        String clusterId, List<Integer> ids, int version, boolean isStored, boolean hearsAll, boolean hasMetadata) {
    boolean isForeignTo(VoterView own) {
        return clusterId != null && own.clusterId != null && !clusterId.equals(own.clusterId);
    }

    boolean agreesWith(VoterView own) {
        boolean same = ids.size() == own.ids.size() && ids.containsAll(own.ids);
        return !isForeignTo(own) && version == own.version && !own.ids.isEmpty() && same;
    }

    ReplicaSet set() {
        return new ReplicaSet(version, ids);
    }
}
