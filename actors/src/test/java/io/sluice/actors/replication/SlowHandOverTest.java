/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import static io.sluice.actors.replication.ReplicaRig.THREE;
import static io.sluice.actors.replication.ReplicaRig.sent;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A voter has promised epoch 7 to broker 2. On a busy machine, messages about epoch 6 come after that. */
class SlowHandOverTest {
    private static final int CANDIDATE = 2;
    private static final int OTHER = 3;
    private static final ReplicaMessage.Prepare PREPARE = new ReplicaMessage.Prepare(7, 99, 0);

    private ReplicaCore core;
    private ReplicaMessage.Promise promise;

    @BeforeEach
    void aVoterThatHasPromised() {
        var rig = new ReplicaRig();
        rig.log.grow(6, 5);
        core = rig.core(THREE, 1, new ReplicaState(6, 6));
        core.receive(CANDIDATE, PREPARE);
        promise = (ReplicaMessage.Promise) sent(core.persisted(new ReplicaState(7, 6)), CANDIDATE);
    }

    @Test
    void aLateRequestToTakeOverDoesNotDeposeTheWinner() {
        assertThat(core.receive(OTHER, new ReplicaMessage.TakeOver(6)))
                .containsExactly(new ReplicaEffect.Send(OTHER, new ReplicaMessage.Refuse(7, 0)));
    }

    @Test
    void aRequestThatKnowsOfTheCandidacyCounts() {
        assertThat(core.receive(OTHER, new ReplicaMessage.TakeOver(7))).containsExactly(new ReplicaEffect.TakesOver(7));
    }

    @Test
    void lateNewsOfTheOldLeaderDoesNotEndTheCandidacy() {
        core.follow(OTHER, 6);

        assertThat(sent(core.receive(CANDIDATE, PREPARE), CANDIDATE)).isEqualTo(promise);
        var catchUp = new ReplicaMessage.Fetch(7, 50, 1, promise.session(), 3, 6, false, false, 0);
        assertThat(sent(core.receive(CANDIDATE, catchUp), CANDIDATE)).isInstanceOf(ReplicaMessage.Records.class);
    }

    @Test
    void aNodeThatStopsAsksOnlyItsCandidateAgain() {
        assertThat(core.handOver(List.of(OTHER, CANDIDATE)))
                .containsExactly(new ReplicaEffect.Send(CANDIDATE, new ReplicaMessage.TakeOver(7)));
    }
}
