/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.Mistake;
import io.sluice.actors.simulation.Violation;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A simulation that finds nothing must be able to find something: each known mistake shows within a bounded number of runs. Those left out are too rare for that:
 * see {@link WipedReplicaTest}, {@link ForcedSimulationTest} and {@link LostMajorityTest}.
 */
class SimulationBitesTest {
    /** As many as {@link ReplicationSimulationTest} runs, so that it would find each mistake too. */
    private static final long SEEDS_MAX = Long.getLong("sluice.simulation.bites", 3_000);

    /** Where the rare mistakes showed last. The search begins there, so a stale entry only costs time. */
    private static final Map<Mistake, Long> FIRST_SEEDS = Map.of(
            Mistake.TAKES_LATE_ANSWERS, 1_142L,
            Mistake.HELPS_OLDER_SETS, 1_402L,
            Mistake.REDUCES_A_SET_THAT_IS_NOT_IN_FORCE, 807L,
            Mistake.REDUCES_TO_WHOEVER_IS_LEFT, 807L);

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "NONE",
                "COUNTS_UNFORCED_RECORDS",
                "DOES_NOT_CONFIRM_PROMISES",
                "IGNORES_COPIES_WITHOUT_A_VOTE",
                "BELIEVES_THE_STATE_OF_A_TORN_LOG"
            })
    void aMistakeIsFound(Mistake mistake) {
        // Given
        long first = FIRST_SEEDS.getOrDefault(mistake, 0L);
        long seed = -1;
        Violation found = null;

        // When
        for (long run = 0; found == null && run < SEEDS_MAX; run++) {
            seed = (first + run) % SEEDS_MAX;
            found = Runs.violation(seed, mistake);
        }

        // Then
        assertThat(found).as("%s stays hidden for %d runs", mistake, SEEDS_MAX).isNotNull();
        System.out.printf(
                "replication: %s shows in run %d: %s%n",
                mistake, seed, found.getMessage().lines().findFirst().orElse(""));
    }
}
