/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.sluice.settings.BrokerSettings;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AkkaConfigTest {
    /** If one of these runs out, the process ends. */
    @ParameterizedTest
    @ValueSource(strings = {"logger-startup-timeout", "actor.creation-timeout", "remote.artery.bind.bind-timeout"})
    void aStartMayBeSlow(String timeout) {
        Config config = AkkaConfig.of(BrokerSettings.defaults(), "127.0.0.1", 0);

        assertThat(config.getDuration("akka." + timeout)).isGreaterThanOrEqualTo(Duration.ofMinutes(1));
    }
}
