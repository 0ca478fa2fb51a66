/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.sluice.actors.simulation.SeededRuns;
import io.sluice.actors.simulation.Violation;
import io.sluice.actors.tier.TierMistake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * Tiered replicas under random faults. {@code -Dsluice.simulation.seed=N} shows one run step by step, and
 * {@code -Dsluice.simulation.seeds=N} makes N runs.
 */
class TierSimulationTest {
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", 300);
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");
    private static final long SEARCHED_SEEDS = 10_000;

    /** Where the rare mistakes showed last. The search begins there, so a stale entry only costs time. */
    private static final Map<TierMistake, Long> FIRST_SEEDS = Map.of(
            TierMistake.SWEEPS_BEFORE_THE_CLAIM,
            194L,
            TierMistake.SWEEPS_A_HIGHER_EPOCH,
            1706L,
            TierMistake.ELECTS_UNCLEANLY_WITHOUT_THE_MANIFEST,
            114L);

    private static final Logger LOGS = (Logger) LoggerFactory.getLogger("io.sluice.log");
    private static Level usualLevel;

    private final Map<Occurrence, Long> counts = new EnumMap<>(Occurrence.class);

    /** Thousands of logs recover from power losses, and each would say so. */
    @BeforeAll
    static void silence() {
        usualLevel = LOGS.getLevel();
        LOGS.setLevel(Level.OFF);
    }

    @AfterAll
    static void logAgain() {
        LOGS.setLevel(usualLevel);
    }

    private void run(long seed, TierMistake mistake, List<String> trace) {
        try {
            new Simulation(new World(seed, mistake, counts, trace)).run();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void nothingInTheStoreIsEverLost() {
        SeededRuns runs = new SeededRuns(TierSimulationTest.class, (seed, trace) -> run(seed, TierMistake.NONE, trace));
        if (ONLY != null) {
            runs.show(ONLY);
            return;
        }

        for (long seed = 0; seed < SEEDS; seed++) {
            runs.mustHold(seed);
        }

        System.out.printf("tiering: %,d runs, %s%n", SEEDS, counts);
        assertThat(counts).containsOnlyKeys(Occurrence.values());
    }

    /** Only the invariants count. An exception fails this test, and so does a run that fails without the mistake. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(TierMistake mistake) {
        for (long run = 0; run < SEARCHED_SEEDS; run++) {
            long seed = (FIRST_SEEDS.getOrDefault(mistake, 0L) + run) % SEARCHED_SEEDS;
            try {
                run(seed, mistake, null);
            } catch (Violation found) {
                run(seed, TierMistake.NONE, null);
                System.out.printf("tiering: %s shows in run %d: %s%n", mistake, seed, found.getMessage());
                return;
            }
        }
        throw new AssertionError(mistake + " stays hidden for " + SEARCHED_SEEDS + " runs");
    }
}
