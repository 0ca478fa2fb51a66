/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cli.connection.ClusterNodes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

/** Nodes 0 to 3 run, and nodes 4 to 6 are missing. */
class VoterPlanTest {
    private static final int RUNNING = 4;
    private static final int ALL = 7;
    private static final ClusterNodes NODES = new ClusterNodes(IntStream.range(0, ALL)
            .mapToObj(id -> new Node(id, "localhost", 1, null, id >= RUNNING))
            .toList());

    @Test
    void everyPlanKeepsARunningMajorityOrIsRefused() {
        List<List<Integer>> sets = IntStream.range(1, 1 << ALL)
                .mapToObj(bits -> IntStream.range(0, ALL)
                        .filter(id -> ((bits >> id) & 1) == 1)
                        .boxed()
                        .toList())
                .toList();
        sets.stream().filter(VoterPlanTest::hasMajority).forEach(from -> sets.forEach(to -> check(from, to)));
    }

    private static void check(List<Integer> from, List<Integer> to) {
        if (!hasMajority(to) || to.stream().anyMatch(id -> id >= RUNNING && !from.contains(id))) {
            assertThatThrownBy(() -> VoterPlan.steps(from, from.get(0), to, NODES))
                    .hasMessageContaining("missing");
            return;
        }
        Set<Integer> voters = new HashSet<>(from);
        for (VoterPlan.Step step : VoterPlan.steps(from, from.get(0), to, NODES)) {
            assertThat(step.adds() ? voters.add(step.node()) : voters.remove(step.node()))
                    .isTrue();
            assertThat(hasMajority(List.copyOf(voters)))
                    .as("%s between %s and %s", voters, from, to)
                    .isTrue();
        }
        assertThat(voters).hasSameElementsAs(to);
    }

    private static boolean hasMajority(List<Integer> voters) {
        return voters.stream().mapToInt(id -> id < RUNNING ? 1 : -1).sum() > 0;
    }

    @Test
    void aMissingVoterGoesFirstAndTheControllerLast() {
        assertThat(VoterPlan.steps(List.of(0, 1, 4), 0, List.of(2), NODES))
                .extracting(VoterPlan.Step::node)
                .containsExactly(4, 1, 2, 0);
    }

    @Test
    void theStatusWarnsIfNoVoterCanBeSpared() {
        assertThat(Redundancy.aboutVoters(List.of(0, 1, 2, 3, 4), NODES)).isEmpty();
        assertThat(Redundancy.aboutVoters(List.of(0, 1, 2, 4), NODES))
                .singleElement()
                .asString()
                .contains("start node 4");
        assertThat(Redundancy.aboutVoters(List.of(2, 3), NODES))
                .containsExactly("the cluster stops if voter 2 or 3 is lost: sluice cluster voters 2,3,0");
    }
}
