/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import io.sluice.actors.replication.Mistake;
import io.sluice.actors.simulation.SeededRuns;
import io.sluice.actors.simulation.Violation;
import java.util.List;

/** Runs seeds, and tells what happened in one that failed. */
final class Runs {
    private Runs() {}

    static void run(long seed, Mistake mistake, Census census, List<String> trace) {
        new Simulation(seed, mistake, census, trace).run();
    }

    /** Fails with the end of the trace, and how to see all of it. */
    static void mustHold(long seed, Census census) {
        correct(census).mustHold(seed);
    }

    /** What the simulation's own checks find in a run; null if they find nothing. */
    static Violation violation(long seed, Mistake mistake) {
        try {
            run(seed, mistake, new Census(), null);
            return null;
        } catch (Violation violation) {
            return violation;
        } catch (IllegalArgumentException refused) {
            // A replica has refused something impossible. That ends the run, and no harm has been shown.
            return null;
        }
    }

    /** Prints all that happens in a run. */
    static void show(long seed) {
        correct(new Census()).show(seed);
    }

    private static SeededRuns correct(Census census) {
        return new SeededRuns(ReplicationSimulationTest.class, (seed, trace) -> run(seed, Mistake.NONE, census, trace));
    }
}
