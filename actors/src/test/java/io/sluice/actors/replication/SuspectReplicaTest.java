/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import static io.sluice.actors.replication.ReplicaRig.FLOOR;
import static io.sluice.actors.replication.ReplicaRig.THREE;
import static io.sluice.actors.replication.ReplicaRig.campaign;
import static io.sluice.actors.replication.ReplicaRig.fetch;
import static io.sluice.actors.replication.ReplicaRig.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.TierMark;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that may have lost what they had acknowledged. */
class SuspectReplicaTest {
    private static final UUID DISK = new UUID(0, 7);
    private static final UUID MONDAY = new UUID(0, 8);
    private static final UUID TUESDAY = new UUID(0, 9);

    private final ReplicaRig rig = new ReplicaRig();
    private final ListLog log = rig.log;

    @Test
    void aReplicaIsSuspectAfterAPowerLossAndTrustedAgainWhenALeaderSaysSo() {
        // Given
        log.grow(0, 5);
        ReplicaState monday = new ReplicaState(0, 0, 0, DISK, MONDAY);
        ReplicaCore core = rig.core(THREE, 1, monday, new ReplicaOrigin(DISK, TUESDAY, true, false));
        assertThat(core.isSuspect()).isTrue();
        ReplicaMessage.Fetch fetch =
                (ReplicaMessage.Fetch) sent(core.receive(2, new ReplicaMessage.Leading(0, 0, 0)), 2);
        assertThat(fetch.suspect()).isTrue();
        core.receive(2, new ReplicaMessage.Records(0, fetch.number(), 5, 5, 0, true, TierMark.NONE));

        // When
        List<ReplicaEffect> effects = core.appended(5);

        // Then
        assertThat(effects)
                .contains(
                        new ReplicaEffect.Admitted(0),
                        new ReplicaEffect.Persist(new ReplicaState(0, 0, 0, DISK, TUESDAY)));
    }

    @Test
    void aLeaderReadmitsOnceAMajorityHasConfirmedItsEpochAndTheLogIsCaughtUp() {
        // Given
        ReplicaCore core = rig.leader(1);
        log.grow(0, 10);
        core.appended(10);
        ReplicaMessage.Confirm confirm = (ReplicaMessage.Confirm) sent(core.receive(3, fetch(1, 4, true, true)), 2);

        // When
        core.receive(2, new ReplicaMessage.Confirmed(0, confirm.number(), 50, 0, false));

        // Then
        assertThat(core.receive(3, fetch(2, 9, true, true)))
                .containsExactly(
                        new ReplicaEffect.Send(3, new ReplicaMessage.Records(0, 2, 9, 0, 0, false, TierMark.NONE)));
        assertThat(core.receive(3, fetch(3, 10, true, true)))
                .containsExactly(
                        new ReplicaEffect.Send(3, new ReplicaMessage.Records(0, 3, 10, 0, 0, true, TierMark.NONE)));
    }

    @Test
    void whereAllOthersHaveForgottenTheLeaderAdmitsNobodyAndStepsDown() {
        // Given
        ReplicaCore core = rig.leader(1);
        log.grow(0, 10);
        core.appended(10);
        ReplicaMessage.Confirm confirm = (ReplicaMessage.Confirm) sent(core.receive(3, fetch(1, 4, true, true)), 2);

        // When
        List<ReplicaEffect> effects = core.receive(2, new ReplicaMessage.Confirmed(0, confirm.number(), 50, 0, true));

        // Then
        assertThat(effects).isEmpty();
        assertThat(core.retry()).contains(new ReplicaEffect.StepDown(0));
    }

    @Test
    void whereAllAreSuspectAndAllAnswerTheBestLogIsTakenWithAnError() {
        // Given
        log.grow(0, 5);
        ReplicaState monday = new ReplicaState(0, 0, 0, DISK, MONDAY);
        ReplicaCore core = rig.core(THREE, 1, monday, new ReplicaOrigin(DISK, TUESDAY, true, false));
        ReplicaMessage.Prepare low = campaign(core, new ReplicaState(1, 0, 0, DISK, MONDAY));
        core.receive(2, new ReplicaMessage.Promise(1, low.number(), 50, 0, 3, true));
        core.receive(3, new ReplicaMessage.Promise(1, low.number(), 50, 0, 4, true));
        ReplicaMessage.Prepare prepare =
                (ReplicaMessage.Prepare) sent(core.persisted(new ReplicaState(FLOOR, 0, 0, DISK, MONDAY)), 2);
        core.receive(2, new ReplicaMessage.Promise(FLOOR, prepare.number(), 50, 0, 3, true));
        core.receive(3, new ReplicaMessage.Promise(FLOOR, prepare.number(), 50, 0, 4, true));
        long number = prepare.number() + 1;
        core.receive(2, new ReplicaMessage.Confirmed(FLOOR, number, 50, 0, true));

        assertThat(core.receive(3, new ReplicaMessage.Confirmed(FLOOR, number, 50, 0, true)))
                .containsExactly(new ReplicaEffect.ConfirmSet(FLOOR, 0, Loss.POSSIBLE));

        // When
        List<ReplicaEffect> effects = core.setConfirmed(FLOOR, 0, -1);

        // Then
        assertThat(effects)
                .startsWith(new ReplicaEffect.UncleanElection(FLOOR, 1, 5), new ReplicaEffect.BecomeLeader(FLOOR, 5));
    }

    /** With its stored epoch it would lose to a torn log that has only the first of its records. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnfinishedCopyCompetesWithTheEpochOfItsLastRecord(boolean suspect) {
        // Given a follower that has copied epoch 2, but not yet reached the start of epoch 5
        log.grow(0, 1);
        ReplicaState monday = new ReplicaState(5, 0, 0, DISK, MONDAY);
        UUID today = suspect ? TUESDAY : MONDAY;
        ReplicaCore core = rig.core(THREE, 1, monday, new ReplicaOrigin(DISK, today, true, false));
        ReplicaMessage.Fetch fetch =
                (ReplicaMessage.Fetch) sent(core.receive(2, new ReplicaMessage.Leading(5, 9, 0)), 2);
        core.receive(2, new ReplicaMessage.Records(5, fetch.number(), 1, 3, 0, false, TierMark.NONE));
        log.grow(2, 2);
        core.appended(3);

        // When
        core.receive(3, new ReplicaMessage.Prepare(6, 99, 0));

        // Then
        assertThat(sent(core.persisted(core.state()), 3))
                .isEqualTo(new ReplicaMessage.Promise(6, 99, 0, 2, 3, suspect));
    }

    @Test
    void aCleanStopIsTrustedAfterTheNextBoot() {
        // Given
        log.grow(0, 5);
        ReplicaState monday = new ReplicaState(0, 0, 0, DISK, MONDAY);
        ReplicaState stopped = new ReplicaState(0, 0, 0, DISK, ReplicaState.NONE);
        ReplicaCore before = rig.core(THREE, 1, monday, new ReplicaOrigin(DISK, MONDAY, true, false));
        assertThat(before.stop()).containsExactly(new ReplicaEffect.Persist(stopped));

        // When
        ReplicaCore core = rig.core(THREE, 1, stopped, new ReplicaOrigin(DISK, TUESDAY, true, false));

        // Then
        assertThat(core.isSuspect()).isFalse();
        assertThat(core.start()).containsExactly(new ReplicaEffect.Persist(new ReplicaState(0, 0, 0, DISK, TUESDAY)));
    }
}
