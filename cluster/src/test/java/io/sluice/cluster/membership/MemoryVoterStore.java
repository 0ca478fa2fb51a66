/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import java.util.List;
import java.util.Optional;

/** Voters on a disk whose writes end when the test says so. */
final class MemoryVoterStore implements VoterStore {
    private Optional<ReplicaSet> current = Optional.empty();
    private boolean stored;
    private ReplicaSet writing;

    static MemoryVoterStore ofFlag(List<Integer> voters) {
        MemoryVoterStore store = new MemoryVoterStore();
        if (!voters.isEmpty()) {
            store.assume(voters);
        }
        return store;
    }

    @Override
    public Optional<ReplicaSet> current() {
        return current;
    }

    @Override
    public boolean isStored() {
        return stored;
    }

    @Override
    public void assume(List<Integer> founders) {
        if (!stored) {
            current = Optional.of(ReplicaSet.first(founders));
        }
    }

    @Override
    public void learn(ReplicaSet set) {
        if (writing == null) {
            writing = set;
        }
    }

    void finishWrite() {
        if (writing != null) {
            write(writing);
            writing = null;
        }
    }

    void write(ReplicaSet set) {
        if (!stored || set.version() > current.orElseThrow().version()) {
            current = Optional.of(set);
            stored = true;
        }
    }
}
