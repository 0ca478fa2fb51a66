/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.core.epoch.MemberSimulation.Mistake;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberSimulationTest {
    private static void run(int seeds, Mistake mistake) {
        for (int seed = 0; seed < seeds; seed++) {
            try {
                new MemberSimulation(seed, mistake).run();
            } catch (AssertionError violation) {
                throw new AssertionError("seed " + seed + ": " + violation.getMessage(), violation);
            }
        }
    }

    @Test
    void noPartitionHasTwoReadersAndMembersReachTheirTargets() {
        run(Integer.getInteger("sluice.simulation.seeds", 50), Mistake.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "GIVING_BEFORE_REVOCATION,two readers",
        "ANSWERING_BEFORE_COMMIT,two readers",
        "NOT_STORING_REVOCATIONS,two readers",
        "NOT_REPEATING_LOST_ASSIGNMENTS,two readers"
    })
    void plantedMistakeIsFound(Mistake mistake, String violation) {
        assertThatThrownBy(() -> run(100, mistake))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(violation);
    }
}
