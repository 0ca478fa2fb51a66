/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.log.ErrorCode;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConfirmSetTest {
    @Test
    void onlyTheCurrentVersionOfTheReplicasIsConfirmed() {
        TieredMetadata cluster = new TieredMetadata(MetadataLevels.TIERING).start(1, 2, 3);
        UUID topic = cluster.create("t").id();

        assertThat(cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 0))).isEqualTo(ErrorCode.NONE);
        assertThat(cluster.run(new ControllerRequest.ConfirmSet(topic, 0, 1)))
                .isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    }
}
