/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.merge.Simulation.Mistake;
import io.sluice.testing.Seed;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MergeTest {
    @Test
    void noRowIsOvertakenAndNoWatermarkPassesOne() {
        assertThat(firstFailure(Mistake.NONE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aPlantedMistakeIsFound(Mistake mistake) {
        assertThat(firstFailure(mistake)).isPresent();
    }

    private static Optional<String> firstFailure(Mistake mistake) {
        for (long seed : new Random(Seed.get())
                .longs(Integer.getInteger("sluice.sql.merges", 2_000))
                .toArray()) {
            try {
                new Simulation(seed, mistake).run();
            } catch (AssertionError failure) {
                return Optional.of("seed " + seed + ": " + failure.getMessage());
            }
        }
        return Optional.empty();
    }
}
