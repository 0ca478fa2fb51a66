/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TieredRestartTest {
    @ParameterizedTest
    @CsvSource({
        "delete leader-epochs, 20",
        "replace tier, 20",
        "replace log-start, 40",
        "delete 00000000000000000000.log, 40"
    })
    void aFailedRestartStopsAppendsAndLosesNoRecord(String operation, int records) throws IOException {
        TieredRig leader = new TieredRig();
        leader.append(40);
        leader.tiered.roll();
        leader.upload();
        Trailer trailer = leader.objects().trailerAt(leader.objects().load().manifest(), 40);
        TieredRig follower = new TieredRig();
        follower.append(20);
        follower.faults.failOn(operation::equals);

        assertThatThrownBy(() -> follower.tiered.restartAt(0, leader.tiered.mark(), trailer))
                .hasMessageContaining(operation);

        assertThatThrownBy(() -> follower.append(1)).hasMessageContaining("must be reopened");
        follower.log.close();
        follower.open(follower.files, leader.store);
        follower.log.advanceHighWatermark(Long.MAX_VALUE);
        assertThat(follower.readCommitted()).hasSize(records);
        assertThat(follower.log.view().epochAt(0)).isEqualTo(1);
    }
}
