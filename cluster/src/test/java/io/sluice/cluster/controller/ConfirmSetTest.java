/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.PossibleLoss;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConfirmSetTest {
    private final TieredMetadata cluster = new TieredMetadata().start(1, 2, 3);
    private final UUID topic = cluster.create("t").id();

    @Test
    void onlyTheCurrentVersionOfTheReplicasIsConfirmed() {
        assertThat(cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 0, -1)))
                .isEqualTo(ErrorCode.NONE);
        assertThat(cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 1, 7)))
                .isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        assertThat(cluster.image().possibleLosses()).isEmpty();
    }

    @Test
    void eachLossGetsAHigherJumpAndARepeatedRequestTheSame() {
        cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 0, 7));
        cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 0, 7));
        cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 0, 9));

        assertThat(cluster.image().possibleLosses()).containsExactly(new PossibleLoss(topic, 0, 2, 9, 2));
    }

    @Test
    void aDeletedTopicLeavesTheVerdictButTheNextRestoreStillPassesItsJump() {
        cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 0, 7));

        cluster.run(new ControllerRequest.DeleteTopics(List.of(topic)));

        assertThat(cluster.image().possibleLosses()).isEmpty();
        assertThat(PossibleLoss.highestJump(cluster.image())).isOne();
    }
}
