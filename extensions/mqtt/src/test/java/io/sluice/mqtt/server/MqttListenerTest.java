/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MqttListenerTest {
    @Test
    void socketsLeaveOpenFilesForTheLogs() {
        assertThat(MqttListener.socketsMax(100_000, 20_000)).isEqualTo(18_000);
    }

    @Test
    void clientsAboveTheLimitGetASocketForTheirRefusal() {
        assertThat(MqttListener.socketsMax(100_000, Long.MAX_VALUE)).isEqualTo(101_000);
    }
}
