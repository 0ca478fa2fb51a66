/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.membership.SilentNodes.Pauses;
import org.junit.jupiter.api.Test;

/** Who is taken for gone in random histories of nodes that stand still, and die without a word. */
class SilenceTest {
    private static final int SEEDS = Integer.getInteger("sluice.silence.seeds", 10);
    private static final long MINUTE_MS = 60_000;

    @Test
    void whoStandsStillTakesNobodyForGone() {
        for (long seed = 0; seed < SEEDS; seed++) {
            // Given a node that stands still for up to a minute, again and again
            SilentNodes nodes = new SilentNodes(seed);
            nodes.pause(1, new Pauses(MINUTE_MS, 2_000));

            // When
            nodes.run(10 * MINUTE_MS);

            // Then
            assertThat(nodes.missedBy(1)).as("seed %d", seed).isEmpty();
            assertThat(nodes.isCutOff(1)).as("seed %d", seed).isFalse();
        }
    }

    @Test
    void nodesThatShareAStarvedMachineStayTogether() {
        for (long seed = 0; seed < SEEDS; seed++) {
            // Given three nodes that had it quiet
            SilentNodes nodes = new SilentNodes(seed);
            nodes.run(MINUTE_MS);

            // When each runs for moments only, and stands still for up to three seconds
            for (int node = 1; node <= 3; node++) {
                nodes.pause(node, new Pauses(3_000, 500));
            }
            nodes.run(10 * MINUTE_MS);

            // Then
            assertThat(nodes.dead()).as("seed %d", seed).isEmpty();
            for (int node = 1; node <= 3; node++) {
                assertThat(nodes.isCutOff(node))
                        .as("node %d, seed %d", node, seed)
                        .isFalse();
            }
        }
    }

    @Test
    void nodesOfALaptopThatWasAsleepStayTogether() {
        for (long seed = 0; seed < SEEDS; seed++) {
            // Given
            SilentNodes nodes = new SilentNodes(seed);
            nodes.run(MINUTE_MS);

            // When
            nodes.sleep(10 * MINUTE_MS);
            nodes.run(MINUTE_MS);

            // Then
            assertThat(nodes.dead()).as("seed %d", seed).isEmpty();
            assertThat(nodes.missedBy(1)).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void whoDiesWithoutAWordIsDeclaredDeadAfterThePause() {
        for (long seed = 0; seed < SEEDS; seed++) {
            // Given
            SilentNodes nodes = new SilentNodes(seed);
            nodes.run(MINUTE_MS);

            // When
            nodes.silence(3);
            nodes.run(SilentNodes.PAUSE_MS);
            assertThat(nodes.dead()).as("too early; seed %d", seed).isEmpty();
            nodes.run(1_000);

            // Then
            assertThat(nodes.dead()).as("seed %d", seed).containsExactly(3);
            assertThat(nodes.isCutOff(1)).isFalse();
        }
    }

    @Test
    void thePausesOfOthersDelayThatButDoNotPreventIt() {
        for (long seed = 0; seed < SEEDS; seed++) {
            // Given
            SilentNodes nodes = new SilentNodes(seed);
            nodes.pause(1, new Pauses(1_000, 1_000));
            nodes.pause(2, new Pauses(1_000, 1_000));
            nodes.run(MINUTE_MS);

            // When
            nodes.silence(3);
            nodes.run(MINUTE_MS);

            // Then
            assertThat(nodes.dead()).as("seed %d", seed).containsExactly(3);
        }
    }

    @Test
    void whoHasJustComeIsGivenMoreTime() {
        // Given
        SilentNodes nodes = new SilentNodes(1);
        nodes.run(1_000);

        // When
        nodes.silence(3);

        // Then
        nodes.run(SilentNodes.START_PAUSE_MS - 3_000);
        assertThat(nodes.dead()).isEmpty();
        nodes.run(4_000);
        assertThat(nodes.dead()).containsExactly(3);
    }

    @Test
    void aVoterThatWasRestartedGivesAnOldNodeNoMoreTime() {
        // Given
        SilentNodes nodes = new SilentNodes(1);
        nodes.run(MINUTE_MS);
        nodes.restart(2);

        // When
        nodes.silence(3);
        nodes.run(SilentNodes.PAUSE_MS + 2_000);

        // Then
        assertThat(nodes.dead()).containsExactly(3);
    }

    @Test
    void neitherDoTwoThatWereRestartedOneAfterTheOther() {
        // Given
        SilentNodes nodes = new SilentNodes(1);
        nodes.run(MINUTE_MS);
        nodes.restart(1);
        nodes.run(5_000);
        nodes.restart(2);
        nodes.run(5_000);

        // When
        nodes.silence(3);
        nodes.run(SilentNodes.PAUSE_MS + 1_000);

        // Then
        assertThat(nodes.dead()).containsExactly(3);
    }

    @Test
    void whoWasRestartedIsGivenMoreTimeByOldAndNewNodes() {
        // Given
        SilentNodes nodes = new SilentNodes(1);
        nodes.run(MINUTE_MS);
        nodes.restart(3);
        nodes.run(1_000);
        nodes.restart(2);

        // When
        nodes.silence(3);

        // Then
        nodes.run(SilentNodes.START_PAUSE_MS - 3_000);
        assertThat(nodes.missedBy(1)).isEmpty();
        assertThat(nodes.missedBy(2)).isEmpty();
        nodes.run(4_000);
        assertThat(nodes.dead()).containsExactly(3);
    }

    @Test
    void whoHasJustComeDoesNotStopItselfForTheSilenceOfOldNodes() {
        // Given
        SilentNodes nodes = new SilentNodes(1);
        nodes.run(MINUTE_MS);
        nodes.restart(1);
        nodes.run(1_000);

        // When
        nodes.silence(2);
        nodes.silence(3);

        // Then
        nodes.run(SilentNodes.START_PAUSE_MS - 3_000);
        assertThat(nodes.isCutOff(1)).isFalse();
        nodes.run(6_000);
        assertThat(nodes.isCutOff(1)).isTrue();
    }

    @Test
    void aPortThatRefusesIsSeenAtOnce() {
        // Given
        SilentNodes nodes = new SilentNodes(1);
        nodes.run(1_000);

        // When
        nodes.kill(3);
        nodes.run(300);

        // Then
        assertThat(nodes.dead()).containsExactly(3);
    }
}
