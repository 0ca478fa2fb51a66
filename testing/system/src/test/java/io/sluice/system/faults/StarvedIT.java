/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes share a machine that has no time for them: nobody is declared dead, and nobody stops. */
@Tag("soak")
class StarvedIT {
    private static final Duration WITHIN = Duration.ofMinutes(4);

    /** Longer than the silence that means gone. */
    private static final Duration STILL = Duration.ofSeconds(4);

    private static final Duration TURN = Duration.ofMillis(1_300);
    private static final int TURNS = Integer.getInteger("sluice.turns", 15);

    @RegisterExtension
    final Clusters clusters = new Clusters();

    @Test
    @Timeout(600)
    void nodesThatStandStillWhileTheyStartAreWaitedFor() {
        // Given
        TestCluster cluster = clusters.make(3, builder -> builder.set("sluice.cluster.start.pause.ms", 120_000));

        // When
        cluster.nodes().forEach(TestNode::launch);
        inTurns(STILL, () -> cluster.nodes().stream().allMatch(TestNode::isReady), turn -> {
            cluster.nodes().forEach(TestNode::resume);
            cluster.node(turn % 3 + 1).pause();
        });

        // Then
        assertTogether(cluster);
    }

    @Test
    @Timeout(600)
    void nodesOfWhichOneRunsAtATimeStayTogether() {
        // Given
        TestCluster cluster = clusters.start(3, builder -> builder.set("sluice.cluster.start.pause.ms", 10_000));

        // When
        AtomicInteger turns = new AtomicInteger();
        inTurns(TURN, () -> turns.get() == TURNS, turn -> {
            turns.set(turn);
            cluster.nodes().forEach(TestNode::pause);
            cluster.node(turn % 3 + 1).resume();
        });

        // Then
        assertTogether(cluster);
    }

    private static void inTurns(Duration each, BooleanSupplier done, IntConsumer next) {
        AtomicInteger turn = new AtomicInteger();
        await("turns").pollInSameThread().pollInterval(each).atMost(WITHIN).until(() -> {
            if (!done.getAsBoolean()) {
                next.accept(turn.incrementAndGet());
            }
            return done.getAsBoolean();
        });
    }

    private static void assertTogether(TestCluster cluster) {
        cluster.heal();
        for (TestNode node : cluster.nodes()) {
            await("health of " + node)
                    .atMost(WITHIN)
                    .untilAsserted(() -> assertThat(node.health()).contains("ready=yes"));
            assertThat(node.starts()).as("starts of %s", node).isEqualTo(1);
        }
        assertThat(cluster.log()).doesNotContain("a majority of the voters can't reach it", "was declared dead");
    }
}
