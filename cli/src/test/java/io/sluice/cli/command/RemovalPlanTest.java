/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class RemovalPlanTest {
    private static final int LOST = 9;
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final List<Node> RUNNING =
            List.of(new Node(1, "h", 1, "a"), new Node(2, "h", 2, "a"), new Node(3, "h", 3, "b"));

    @Test
    void anotherRackComesBeforeAnEmptierNode() {
        assertThat(RemovalPlan.of(LOST, Map.of(FIRST, List.of(LOST, 1), SECOND, List.of(3)), RUNNING, Set.of()))
                .isEqualTo(Map.of(FIRST, List.of(1, 3)));
    }

    @Test
    void theReplicasAreSpreadOverTheNodes() {
        var assigned = Map.of(FIRST, List.of(3, LOST), SECOND, List.of(3, LOST));

        assertThat(RemovalPlan.of(LOST, assigned, RUNNING, Set.of()).values())
                .containsExactlyInAnyOrder(List.of(3, 1), List.of(3, 2));
    }

    @Test
    void aNodeThatIsBeingDrainedTakesNoReplica() {
        assertThat(RemovalPlan.of(LOST, Map.of(FIRST, List.of(1, LOST, 2)), RUNNING, Set.of(3)))
                .isEqualTo(Map.of(FIRST, List.of(1, 2)));
    }

    @Test
    void aDrainNeverCostsASecondReplica() {
        assertThatThrownBy(() -> RemovalPlan.of(LOST, Map.of(FIRST, List.of(1, 2, 3, LOST)), RUNNING, Set.of(3)))
                .hasMessageContaining("orders-0 needs a node that is being drained");
    }
}
