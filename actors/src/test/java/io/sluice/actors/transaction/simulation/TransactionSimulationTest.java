/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.simulation.SeededRuns;
import io.sluice.actors.simulation.Violation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dsluice.simulation.seeds=N} sets the number of runs, and {@code -Dsluice.simulation.seed=N} prints the trace of one. */
class TransactionSimulationTest {
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", 50);
    private static final long SEEDS_FOR_A_MISTAKE = 2_000;
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");

    /** Where the rare mistakes showed last. The search begins there, so a stale entry only costs time. */
    private static final Map<Mistake, Long> FIRST_SEEDS = Map.of(Mistake.VERIFIES_FROM_MEMORY, 68L);

    private final Map<Occurrence, Long> census = new EnumMap<>(Occurrence.class);

    @Test
    void transactionsStayAtomicDuringFaults() {
        SeededRuns runs =
                new SeededRuns(getClass(), (seed, trace) -> Simulation.run(seed, Mistake.NONE, census, trace));
        if (ONLY != null) {
            runs.show(ONLY);
            return;
        }

        LongStream.range(0, SEEDS).forEach(runs::mustHold);

        System.out.printf("transactions: %,d runs, %s%n", SEEDS, census);
        assertThat(Occurrence.values()).allMatch(occurrence -> census.getOrDefault(occurrence, 0L) > 0);
    }

    @Test
    void aSeedRepeatsItsRun() {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        Simulation.run(1, Mistake.NONE, census, first);

        Simulation.run(1, Mistake.NONE, census, second);

        assertThat(second).isNotEmpty().isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(Mistake mistake) {
        long first = FIRST_SEEDS.getOrDefault(mistake, 0L);
        for (long run = 0; run < SEEDS_FOR_A_MISTAKE; run++) {
            long seed = (first + run) % SEEDS_FOR_A_MISTAKE;
            try {
                Simulation.run(seed, mistake, census, null);
            } catch (Violation found) {
                System.out.printf("transactions: %s shows in run %d: %s%n", mistake, seed, found.getMessage());
                // The same run must pass without the mistake.
                Simulation.run(seed, Mistake.NONE, census, null);
                return;
            }
        }
        throw new AssertionError(mistake + " stays hidden for " + SEEDS_FOR_A_MISTAKE + " runs");
    }
}
