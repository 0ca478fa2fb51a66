/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.BrokerSettings;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LoginMethodTest {
    private static Set<LoginMethod> enabled(String protocol, String setting) {
        return LoginMethod.enabled(BrokerSettings.parse(Map.of(
                "listeners",
                protocol + "://127.0.0.1:0",
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-256",
                LoginMethod.SETTING,
                setting)));
    }

    @Test
    void httpFollowsTheKafkaListenersUnlessItIsSet() {
        assertThat(enabled("PLAINTEXT", "auto")).isEmpty();
        assertThat(enabled("SASL_PLAINTEXT", "auto")).containsExactly(LoginMethod.BASIC);
        assertThat(enabled("SASL_PLAINTEXT", "none")).isEmpty();
        assertThat(enabled("PLAINTEXT", "basic")).containsExactly(LoginMethod.BASIC);
    }
}
