/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.VoterRules;
import java.util.Collection;
import java.util.List;

/** Plausible mistakes in changing the voters. Those that are not in {@link #rules} are made by {@link VoterSimulation} itself. */
enum VoterMistake {
    NONE,
    CHANGES_VOTERS_THAT_ARE_NOT_IN_FORCE,
    ADDS_A_NODE_THAT_HAS_NOT_CAUGHT_UP,
    ACTS_ON_A_VERSION_THAT_IS_NOT_STORED,
    TRUSTS_A_BLANK_FOUNDER,
    ADOPTS_VOTERS_BEFORE_THEIR_COMMIT,
    LEARNS_FROM_THE_LOG_ALONE,
    PREFERS_THE_FLAG_TO_THE_STORED_VOTERS,
    STARTS_A_BLANK_ONLY_VOTER;

    VoterRules rules() {
        VoterMistake mistake = this;
        return new VoterRules() {
            @Override
            public boolean isSettled(int newest, int inForce) {
                return mistake == CHANGES_VOTERS_THAT_ARE_NOT_IN_FORCE || super.isSettled(newest, inForce);
            }

            @Override
            public boolean canTakeOver(List<Integer> present, List<Integer> next, Collection<Integer> caughtUp) {
                return (mistake == ADDS_A_NODE_THAT_HAS_NOT_CAUGHT_UP && next.size() > present.size())
                        || super.canTakeOver(present, next, caughtUp);
            }

            @Override
            public boolean mayReceive(ReplicaMessage message, int stored) {
                return mistake == ACTS_ON_A_VERSION_THAT_IS_NOT_STORED || super.mayReceive(message, stored);
            }

            @Override
            public boolean expectsBlank(ReplicaSet known, int self) {
                return mistake == TRUSTS_A_BLANK_FOUNDER ? known.version() == 0 : super.expectsBlank(known, self);
            }
        };
    }
}
