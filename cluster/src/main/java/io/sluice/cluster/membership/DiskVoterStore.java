/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.actor.ActorSystem;
import io.sluice.actors.DispatcherNames;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.voters.KnownVoters;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Writes the {@link KnownVoters} in the background, because heartbeats share their threads with the callers. */
final class DiskVoterStore implements VoterStore {
    private final KnownVoters known;
    private final Executor background;
    private final AtomicBoolean writing = new AtomicBoolean();

    DiskVoterStore(ActorSystem system) {
        this.known =
                system.settings().setup().get(VoterSetup.class).orElseThrow().voters();
        this.background = system.dispatchers().lookup(DispatcherNames.BACKGROUND);
    }

    @Override
    public Optional<ReplicaSet> current() {
        return known.current();
    }

    @Override
    public boolean isStored() {
        return known.isStored();
    }

    @Override
    public void assume(List<Integer> founders) {
        known.assume(founders);
    }

    @Override
    public void learn(ReplicaSet set) {
        if (writing.compareAndSet(false, true)) {
            background.execute(() -> {
                try {
                    known.learn(set);
                } finally {
                    writing.set(false);
                }
            });
        }
    }
}
