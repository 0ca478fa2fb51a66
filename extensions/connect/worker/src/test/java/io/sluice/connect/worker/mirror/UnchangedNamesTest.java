/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnchangedNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"orders", "heartbeats", "device-heartbeats", "east.heartbeats"})
    void aTopicKeepsItsName(String topic) {
        UnchangedNames policy = new UnchangedNames();
        policy.configure(Map.of("source.cluster.alias", "old"));

        assertThat(policy.formatRemoteTopic("old", topic)).isEqualTo(topic);
        assertThat(policy.upstreamTopic(topic)).isEqualTo(topic);
        assertThat(policy.isHeartbeatsTopic(topic)).isFalse();
    }
}
