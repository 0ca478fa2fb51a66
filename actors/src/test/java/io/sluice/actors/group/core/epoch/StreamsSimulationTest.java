/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.core.epoch.StreamsSimulation.Mistake;
import io.sluice.testing.Seed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamsSimulationTest {
    private static final int SEEDS = Integer.getInteger("sluice.simulation.seeds", 60);

    /** Returns how many targets came from the background. */
    private static int run(long first, int seeds, int extraTasks, Mistake mistake) {
        int backgroundResults = 0;
        for (long seed = first; seed < first + seeds; seed++) {
            StreamsSimulation simulation = new StreamsSimulation(seed, extraTasks, mistake);
            try {
                simulation.run();
            } catch (AssertionError | RuntimeException violation) {
                throw new AssertionError("seed " + seed + ": " + violation.getMessage(), violation);
            }
            backgroundResults += simulation.backgroundResults;
        }
        return backgroundResults;
    }

    @Test
    void smallGroupKeepsItsInvariants() {
        run(Seed.get(), SEEDS, 0, Mistake.NONE);
    }

    @Test
    void groupThatIsAssignedInTheBackgroundKeepsItsInvariants() {
        assertThat(run(Seed.get(), 1 + SEEDS / 10, 1_000, Mistake.NONE)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "IGNORING_PROCESSES,twice in one process",
        "NOT_REPEATING_LOST_ASSIGNMENTS,active twice|running copies|an owner's",
        "ACCEPTING_STALE_COMMITS_OF_STANDBYS,a former owner's"
    })
    void plantedMistakeIsFound(Mistake mistake, String violation) {
        // These seeds are fixed, because others might miss a mistake by chance.
        assertThatThrownBy(() -> run(0, 200, 0, mistake)).hasMessageFindingMatch(violation);
    }
}
