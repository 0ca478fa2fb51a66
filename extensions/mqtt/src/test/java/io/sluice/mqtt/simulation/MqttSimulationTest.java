/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Connections and their coordinator under random faults. {@code -Dsluice.simulation.seed=N} shows one run step by step,
 * and {@code -Dsluice.simulation.seeds=N} makes N runs.
 */
class MqttSimulationTest {
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", 400);
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");
    private static final long SEARCHED_SEEDS = 10_000;

    @Test
    void everyAcknowledgementKeepsItsPromise() {
        if (ONLY != null) {
            List<String> trace = new ArrayList<>();
            try {
                new Simulation(ONLY, Mistake.NONE, trace).run();
            } finally {
                trace.forEach(System.out::println);
            }
            return;
        }

        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                new Simulation(seed, Mistake.NONE, null).run();
            } catch (Violation | RuntimeException broken) {
                throw new AssertionError(broken + "; see it with -Dsluice.simulation.seed=" + seed, broken);
            }
        }
    }

    /** Only a broken promise counts. An exception fails this test, and so does a run that fails without the mistake. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(Mistake mistake) {
        for (long seed = 0; seed < SEARCHED_SEEDS; seed++) {
            try {
                new Simulation(seed, mistake, null).run();
            } catch (Violation found) {
                new Simulation(seed, Mistake.NONE, null).run();
                System.out.printf("mqtt: %s shows in run %d: %s%n", mistake, seed, found.getMessage());
                return;
            }
        }
        throw new AssertionError(mistake + " stays hidden for " + SEARCHED_SEEDS + " runs");
    }
}
