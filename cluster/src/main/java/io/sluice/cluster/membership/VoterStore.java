/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import java.util.List;
import java.util.Optional;

/** The voters of one node, for rules that must not wait for a disk. */
interface VoterStore {
    Optional<ReplicaSet> current();

    boolean isStored();

    /** Takes these for the founding voters, in memory and only while none are stored. */
    void assume(List<Integer> founders);

    /** Starts to store a committed set, which becomes current afterwards. This may fail, so callers repeat it. */
    void learn(ReplicaSet set);
}
