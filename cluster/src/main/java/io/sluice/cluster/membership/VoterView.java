/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import java.util.List;

/**
 * What the sender of a {@link DoorMessage} knows about the voters.
 *
 * @param clusterId of the cluster that they belong to; null if the sender knows none
 * @param ids empty if the sender knows none
 * @param hearsAll whether each of them is waiting to join, with the same set
 * @param hasMetadata whether the sender has started with metadata of its own
 */
public record VoterView(
        String clusterId, List<Integer> ids, int version, Source source, boolean hearsAll, boolean hasMetadata) {
    /** Where the voters come from. */
    public enum Source {
        /** The flag of a build that can't change its voters. It names them only when it asks to join. */
        OLDER_BUILD,
        FLAG,
        STORED
    }

    /** Such a build founds a cluster with any majority, so nobody needs to wait for all voters. */
    public static VoterView ofOlderBuild(String clusterId, List<Integer> ids) {
        return new VoterView(clusterId, ids, 0, Source.OLDER_BUILD, true, clusterId != null);
    }

    boolean isStored() {
        return source == Source.STORED;
    }

    boolean isOlderBuild() {
        return source == Source.OLDER_BUILD;
    }

    boolean isForeignTo(VoterView own) {
        return clusterId != null && own.clusterId != null && !clusterId.equals(own.clusterId);
    }

    /** An older build answers only nodes with the same voters. */
    boolean agreesWith(VoterView own) {
        boolean same = ids.size() == own.ids.size() && ids.containsAll(own.ids);
        return !isForeignTo(own)
                && version == own.version
                && !own.ids.isEmpty()
                && (same || (isOlderBuild() && ids.isEmpty()));
    }

    ReplicaSet set() {
        return new ReplicaSet(version, ids);
    }
}
