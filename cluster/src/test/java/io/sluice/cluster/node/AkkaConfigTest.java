/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import com.typesafe.config.Config;
import io.sluice.cluster.config.BrokerSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AkkaConfigTest {
    @Test
    void akkaWaitsUntilANodeThatWasDeclaredDeadHasClosedItsPartitions() {
        Config config = AkkaConfig.of(BrokerSettings.defaults(), "127.0.0.1", 0);

        Duration phase = config.getDuration(
                "akka.coordinated-shutdown.phases." + CoordinatedShutdown.PhaseBeforeServiceUnbind() + ".timeout");

        assertThat(phase).isGreaterThan(Duration.ofMillis(RunningNode.CLOSE_PARTITIONS_TIMEOUT_MS));
    }
}
