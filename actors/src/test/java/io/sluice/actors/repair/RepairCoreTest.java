/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.Damage;
import io.sluice.log.epoch.LeaderEpochHistory;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairCoreTest {
    private static final List<Damage> DAMAGE = List.of(range(10, 50));

    private final RepairCore core = new RepairCore(List.of(2, 3), new RepairRules());

    @Test
    void piecesOfSeveralSourcesAreInstalledTogether() {
        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Ask(2, 10, 50));
        core.copied(20);
        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Ask(2, 20, 50));
        core.lacks(30);
        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Ask(3, 20, 50));
        core.copied(50);

        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Install());
        assertThat(core.next(List.of())).isEqualTo(new RepairCore.Done());
    }

    @Test
    void onlyWhatAllSourcesLackIsMissing() {
        core.next(DAMAGE);
        core.lacks(20);
        core.next(DAMAGE);
        core.lacks(40);

        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Missing(10, 20));
        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Ask(2, 20, 50));
        assertThat(core.awaited()).isEmpty();
    }

    @Test
    void aSourceThatIsThereMustAnswerBeforeAnythingIsGivenUp() {
        core.next(DAMAGE);
        core.unknown(RepairAnswer.Unknown.AWAY);
        core.next(DAMAGE);
        core.unknown(RepairAnswer.Unknown.BUSY);

        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Missing(10, 50));
        assertThat(core.awaited()).containsExactly(2, 3);
        assertThat(core.preventingGivingUp()).containsExactly(3);
    }

    @Test
    void aRefusedCopyPreventsGivingUpAndItsSourceIsAskedForTheRest() {
        core.next(DAMAGE);
        core.refused(20);
        core.next(DAMAGE);
        core.lacks(50);

        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Missing(10, 20));
        assertThat(core.preventingGivingUp()).containsExactly(2);
        assertThat(core.next(DAMAGE)).isEqualTo(new RepairCore.Ask(2, 20, 50));
    }

    @Test
    void logsMatchUntilOneLeavesTheirLastCommonEpoch() {
        LeaderEpochHistory common = LeaderEpochHistory.EMPTY.assign(0, 0).assign(1, 20);

        long end = new RepairRules()
                .matchingEnd(Epochs.of(common.assign(2, 40), 10, 90), Epochs.of(common.assign(3, 30), 10, 90));

        assertThat(end).isEqualTo(30);
    }

    @Test
    void aCopyMustNotBringDeletedRecordsBack() {
        CompactionMarks behind = new CompactionMarks(15, 0);
        CompactionMarks ahead = new CompactionMarks(90, 70);
        CompactionMarks cleaned = new CompactionMarks(80, 0);

        assertThat(fit(behind, ahead)).isFalse();
        assertThat(fit(ahead, behind)).isFalse();
        assertThat(fit(cleaned, ahead)).isTrue();
        assertThat(fit(ahead, cleaned)).isTrue();
        assertThat(fit(behind, cleaned)).isTrue();
    }

    private static boolean fit(CompactionMarks asker, CompactionMarks source) {
        return new RepairRules().compactionsFit(new RepairRequest.Read(10, 50, List.of(), asker), source);
    }

    @Test
    void aPartialRepairIsReportedExactly() {
        assertThat(Ranges.without(List.of(range(10, 50), range(60, 70)), List.of(range(20, 30), range(45, 65))))
                .containsExactly(range(10, 20), range(30, 45), range(65, 70));
    }

    private static Damage range(long from, long to) {
        return new Damage(from, to, "wrong CRC");
    }
}
