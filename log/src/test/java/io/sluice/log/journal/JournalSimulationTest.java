/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dsluice.simulation.seeds=N} makes it N runs, and {@code -Dsluice.simulation.seed=N} shows run N. */
class JournalSimulationTest {
    private static final long CI_SEEDS = 600;
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", CI_SEEDS);
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");

    @Test
    void whatIsAcknowledgedSurvivesAndNoLogIsSuspect() {
        Map<String, Long> census = new TreeMap<>();
        if (ONLY != null) {
            run(ONLY, 1, Mistake.NONE, census);
            return;
        }

        run(0, SEEDS, Mistake.NONE, census);

        System.out.printf("journal: %,d runs, power losses during %s%n", SEEDS, census);
        assertThat(census)
                .containsKeys("a checkpoint or a large append", "a truncation", "a replay", "a failed force", "a stop");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "6774, a killed truncation of a log that does not force",
        "9058, a large append after a gap and before a torn history",
        "53770, a truncation below the recovery point",
        "68977, a gap after an empty first segment",
        "29923, an append to a segment whose deletion was interrupted"
    })
    void aRareFaultLosesNothing(long seed, String fault) {
        run(seed, 1, Mistake.NONE, new TreeMap<>());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(Mistake mistake) {
        assertThatThrownBy(() -> run(0, CI_SEEDS, mistake, new TreeMap<>())).isInstanceOf(AssertionError.class);
    }

    private static void run(long first, long seeds, Mistake mistake, Map<String, Long> census) {
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                new Simulation(
                                seed,
                                mistake,
                                census,
                                ONLY == null ? line -> {} : line -> System.out.println(line.get()))
                        .run();
            } catch (AssertionError | IOException | RuntimeException broken) {
                throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
            }
        }
    }
}
