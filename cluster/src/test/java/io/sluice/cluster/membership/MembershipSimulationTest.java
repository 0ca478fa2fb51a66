/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Seed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dsluice.simulation.seeds=N} runs more seeds, and {@code -Dsluice.simulation.seed=N} prints the steps of one. */
class MembershipSimulationTest {
    private static final int SEEDS = Integer.getInteger("sluice.simulation.seeds", 500);
    private static final int SEEDS_FOR_A_MISTAKE = 10_000;

    /** Few seeds show these mistakes, so the search starts at one that does. */
    private static final Map<MembershipMistake, Long> FIRST_SEEDS = Map.of(
            MembershipMistake.A_CHANGE_STARTS_BEFORE_THE_LAST_IS_IN_FORCE, 5_662L,
            MembershipMistake.MEMBERS_DO_NOT_REPEAT_THEIR_SET, 1_104L);

    private final LongAdder changes = new LongAdder();

    @Test
    void thereIsOneClusterWhileTheVotersChangeAndItHeals() {
        // Given
        Long only = Long.getLong("sluice.simulation.seed");
        if (only != null) {
            new MembershipSimulation(only, MembershipMistake.NONE, true).run();
            return;
        }

        // When
        List<String> failures = LongStream.range(Seed.get(), Seed.get() + SEEDS)
                .mapToObj(seed -> failure(seed, MembershipMistake.NONE))
                .flatMap(Optional::stream)
                .limit(5)
                .toList();

        // Then
        assertThat(failures).isEmpty();
        assertThat(changes.sum()).as("changes of the voters").isGreaterThan(3L * SEEDS);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedMistakeIsFound(MembershipMistake mistake) {
        long first = FIRST_SEEDS.getOrDefault(mistake, 0L);
        LongStream seeds = LongStream.range(first, first + SEEDS_FOR_A_MISTAKE);

        boolean found = seeds.anyMatch(seed -> failure(seed, mistake).isPresent());

        assertThat(found).as("%s is found", mistake).isTrue();
    }

    private Optional<String> failure(long seed, MembershipMistake mistake) {
        try {
            changes.add(new MembershipSimulation(seed, mistake, false).run());
            return Optional.empty();
        } catch (AssertionError failure) {
            return Optional.of(failure.getMessage());
        }
    }
}
