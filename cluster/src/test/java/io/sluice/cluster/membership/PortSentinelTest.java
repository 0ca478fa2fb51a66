/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortSentinelTest {
    private static final Duration AT_ONCE = Duration.ofMillis(1);

    @ParameterizedTest
    @ValueSource(strings = {"Connection refused", "Verbindungsaufbau abgelehnt"})
    void aRefusalIsRecognisedInAnyLanguage(String message) {
        assertThat(PortSentinel.isRefusal(new ConnectException(message), AT_ONCE))
                .isTrue();
    }

    @Test
    void aNodeThatIsCutOffDoesNotCountAsEnded() {
        assertThat(PortSentinel.isRefusal(new ConnectException("timeout"), Duration.ofSeconds(2)))
                .isFalse();
        assertThat(PortSentinel.isRefusal(new NoRouteToHostException(), AT_ONCE))
                .isFalse();
        assertThat(PortSentinel.isRefusal(null, AT_ONCE)).isFalse();
    }
}
