/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.replication.Mistake;
import io.sluice.actors.simulation.Violation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs in which any number of replicas may lose power, so that many elections have no trusted majority. */
class LostMajorityTest {
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", 3_000);

    private final Census census = new Census();

    @Test
    void noElectionCutsOffTheLastCopyOfACommittedRecord() {
        run(Mistake.NONE);

        assertThat(census.uncleanElections).isGreaterThan(SEEDS / 10);
    }

    @ParameterizedTest
    @EnumSource(names = {"IGNORES_COPIES_WITHOUT_A_VOTE", "BELIEVES_THE_STATE_OF_A_TORN_LOG"})
    void aMistakeIsFound(Mistake mistake) {
        assertThatThrownBy(() -> run(mistake)).hasMessageContaining("without committed record");
    }

    private void run(Mistake mistake) {
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                new Simulation(seed, random -> new Weather(random, Weather.Kind.LOST_MAJORITIES), mistake, census, null)
                        .run();
            } catch (Violation found) {
                throw new AssertionError("seed " + seed + ": " + found.getMessage(), found);
            }
        }
    }
}
