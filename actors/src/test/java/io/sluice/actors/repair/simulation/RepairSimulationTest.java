/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.sluice.actors.repair.RepairMistake;
import io.sluice.actors.simulation.SeededRuns;
import io.sluice.actors.simulation.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * Replicas whose segments are damaged at random. {@code -Dsluice.simulation.seed=N} shows one run step by step, and
 * {@code -Dsluice.simulation.seeds=N} makes N runs.
 */
class RepairSimulationTest {
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", 400);
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");
    private static final long SEARCHED_SEEDS = 20_000;

    /** Where the rare mistakes showed last. The search begins there, so a stale entry only costs time. */
    private static final Map<RepairMistake, Long> FIRST_SEEDS = Map.of(
            RepairMistake.DOES_NOT_FORCE_THE_LIST,
            440L,
            RepairMistake.REPLICATES_GAPS_WITHOUT_A_CHECK,
            1229L,
            RepairMistake.LEARNS_EPOCHS_FROM_BATCHES,
            1576L,
            RepairMistake.REPLICATES_WITHOUT_A_CHECK,
            353L,
            RepairMistake.GIVES_UP_WHAT_ANY_SOURCE_LACKS,
            706L,
            RepairMistake.GIVES_UP_WITHOUT_ALL_ANSWERS,
            2473L);

    private static final Map<Logger, Level> USUAL_LEVELS = new HashMap<>();

    private final Map<Occurrence, Long> counts = new EnumMap<>(Occurrence.class);

    /** Thousands of logs find damage, and each would say so. */
    @BeforeAll
    static void silence() {
        for (String name : List.of("io.sluice", "io.sluice.log")) {
            Logger logger = (Logger) LoggerFactory.getLogger(name);
            USUAL_LEVELS.put(logger, logger.getLevel());
            logger.setLevel(ONLY == null ? Level.OFF : Level.INFO);
        }
    }

    @AfterAll
    static void logAgain() {
        USUAL_LEVELS.forEach(Logger::setLevel);
    }

    private void run(long seed, RepairMistake mistake, List<String> trace) {
        try {
            new Simulation(seed, mistake, counts, trace).run();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void nothingIsLostOfWhichAGoodCopyExists() {
        SeededRuns runs =
                new SeededRuns(RepairSimulationTest.class, (seed, trace) -> run(seed, RepairMistake.NONE, trace));
        if (ONLY != null) {
            runs.show(ONLY);
            return;
        }
        for (long seed = 0; seed < SEEDS; seed++) {
            runs.mustHold(seed);
        }
        System.out.printf("repair: %,d runs, %s%n", SEEDS, counts);
        assertThat(counts.keySet()).containsAll(EnumSet.complementOf(EnumSet.of(Occurrence.UNDECIDABLE_RANGE)));
    }

    /** A change of the simulation's random choices needs new seeds for these cases. */
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "11417, a changed epoch beyond the recovery point",
        "8065, a changed epoch in a log that had not stored its epochs",
        "9017, a changed offset between two damaged batches",
        "2110, a changed offset between a damaged batch and the end",
        "3810, a changed offset after known damage",
        "9682, an intact batch between a wrong length and a cut",
        "27279, a raised offset in the last unlisted batch after other damage",
        "43241, a raised length in the last unlisted batch",
        "85172, a raised offset in the last batch and a torn history",
        "50633, a changed epoch in a log whose start a power loss has undone",
        "2140, a file that ends within a marker",
        "70831, a repaired gap of compaction right after other damage",
        "37130, damage at the start of a first segment that follows a gap",
        "50079, a truncation within a range that was given up",
        "87612, raised offsets in the last two unlisted batches",
        "112780, a wrong length that leads to a producer id which equals the next offset",
        "124837, a truncation within the batch after unnoticed damage",
        "166156, a truncation within the batch after a wrong CRC",
        "174813, two unlisted offsets in a row that are raised alike",
        "17163, a lost marker while two transactions are open",
        "122072, a damaged last listed batch before one whose epoch a power loss has taken",
        "134710, changed epochs and a power loss after a clean stop",
        "138549, a raised offset in the last batch in the life after a torn history",
        "170971, an intact last batch after two different raised offsets",
        "202194, a raised offset of a marker at the end of a segment with a gap",
        "215831, a raised offset in the last batch of a listed segment without a fingerprint",
        "82319, a lowered offset right after a raised one in a listed segment without a fingerprint"
    })
    void rareDamageIsRepaired(long seed, String damage) {
        assertThatCode(() -> run(seed, RepairMistake.NONE, null)).as(damage).doesNotThrowAnyException();
    }

    /** Only the invariants count. An exception fails this test, and so does a run that fails without the mistake. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(RepairMistake mistake) {
        for (long run = 0; run < SEARCHED_SEEDS; run++) {
            long seed = (FIRST_SEEDS.getOrDefault(mistake, 0L) + run) % SEARCHED_SEEDS;
            try {
                run(seed, mistake, null);
            } catch (Violation found) {
                assertThatCode(() -> run(seed, RepairMistake.NONE, null))
                        .as("run %d without the mistake", seed)
                        .doesNotThrowAnyException();
                System.out.printf("repair: %s shows in run %d: %s%n", mistake, seed, found.getMessage());
                return;
            }
        }
        throw new AssertionError(mistake + " stays hidden for " + SEARCHED_SEEDS + " runs");
    }
}
