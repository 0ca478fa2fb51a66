/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.actor.setup.Setup;
import io.sluice.cluster.voters.KnownVoters;

/** Gives a node's voters to its actor system, because Akka itself creates the {@link VoterDowningProvider}. */
public final class VoterSetup extends Setup {
    private final KnownVoters voters;

    public VoterSetup(KnownVoters voters) {
        this.voters = voters;
    }

    KnownVoters voters() {
        return voters;
    }
}
