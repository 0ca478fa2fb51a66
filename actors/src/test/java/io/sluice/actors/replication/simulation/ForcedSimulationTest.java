/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.replication.Mistake;
import io.sluice.actors.simulation.SeededRuns;
import io.sluice.actors.simulation.Violation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Replicas that force their writes lose power, also all at once, and {@code log.flush} changes while they run. It has the options
 * of {@link ReplicationSimulationTest}.
 */
class ForcedSimulationTest {
    private static final long CI_SEEDS = 1_000;
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", CI_SEEDS);
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");

    @Test
    void nothingCommittedIsLostAndNoElectionIsUnclean() {
        Census census = new Census();
        SeededRuns runs =
                new SeededRuns(ForcedSimulationTest.class, (seed, trace) -> run(seed, Mistake.NONE, census, trace));
        if (ONLY != null) {
            runs.show(ONLY);
            return;
        }

        LongStream.range(0, SEEDS).forEach(runs::mustHold);

        System.out.printf("forced: %,d runs, %,d blackouts, %s%n", SEEDS, census.blackouts, census.counts());
        assertThat(census.blackouts).isGreaterThan(SEEDS);
        assertThat(census.records).isGreaterThan(SEEDS);
    }

    @Test
    void countingUnforcedRecordsIsFound() {
        assertThatThrownBy(() -> LongStream.range(0, CI_SEEDS)
                        .forEach(seed -> run(seed, Mistake.COUNTS_UNFORCED_RECORDS, new Census(), null)))
                .isInstanceOf(Violation.class);
    }

    private static void run(long seed, Mistake mistake, Census census, List<String> trace) {
        new Simulation(seed, random -> new Weather(random, Weather.Kind.POWER_CUTS), mistake, census, trace).run();
    }
}
