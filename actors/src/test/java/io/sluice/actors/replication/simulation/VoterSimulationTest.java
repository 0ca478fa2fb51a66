/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.Mistake;
import io.sluice.actors.simulation.SeededRuns;
import io.sluice.actors.simulation.Violation;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The voters change during all kinds of trouble. It has the options of {@link ReplicationSimulationTest}. */
class VoterSimulationTest {
    private static final long CI_SEEDS = 500;
    private static final long SEEDS = Long.getLong("sluice.simulation.seeds", CI_SEEDS);
    private static final Long ONLY = Long.getLong("sluice.simulation.seed");

    @Test
    void nothingCommittedIsLostAndNoElectionIsUnclean() {
        Census census = new Census();
        SeededRuns runs = new SeededRuns(
                VoterSimulationTest.class,
                (seed, trace) -> new VoterSimulation(seed, VoterMistake.NONE, census, trace).run());
        if (ONLY != null) {
            runs.show(ONLY);
            return;
        }

        LongStream.range(0, SEEDS).forEach(runs::mustHold);

        System.out.printf("voters: %,d runs, %s%n", SEEDS, census.counts());
        assertThat(census.setChanges).isGreaterThan(SEEDS);
    }

    @Test
    void aReplicaThatAwaitsItsAdmissionGetsItWhenTheLeaderIsLeftAlone() {
        // Given an observer whose admission the other voter never confirms
        Simulation simulation = new Simulation(2, 1, Mistake.NONE);
        simulation.campaign(simulation.node(0));
        simulation.settleAmong(0, 1);
        simulation.follow(simulation.node(2), simulation.node(0));
        simulation.settleAmong(0, 2);
        assertThat(simulation.node(2).core.isSuspect()).isTrue();

        // When
        simulation.propose(0);
        simulation.learnSet(simulation.node(0));
        simulation.settleAmong(0, 2);

        // Then
        assertThat(simulation.node(2).core.isSuspect()).as(simulation::story).isFalse();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aMistakeIsFound(VoterMistake mistake) {
        Optional<String> found = LongStream.range(0, CI_SEEDS)
                .mapToObj(seed -> violation(seed, mistake))
                .flatMap(Optional::stream)
                .findFirst();

        assertThat(found).as("%s stays hidden", mistake).isPresent();
        System.out.printf("voters: %s shows in %s%n", mistake, found.orElseThrow());
    }

    private static Optional<String> violation(long seed, VoterMistake mistake) {
        try {
            new VoterSimulation(seed, mistake, new Census(), null).run();
            return Optional.empty();
        } catch (Violation violation) {
            return violation.getMessage().lines().findFirst().map(line -> "run " + seed + ": " + line);
        } catch (IllegalArgumentException refused) {
            // A replica has refused an impossible change, which shows no harm.
            return Optional.empty();
        }
    }
}
