/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.BrokerSettings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpLimitsTest {
    @ParameterizedTest
    @CsvSource({"auto, , 8192", "basic, , 8192", "bearer, , 66560", "bearer, 8192, 8192", "basic, 20000, 20000"})
    void headersHaveRoomForTokensOnlyWhereTokensAreAccepted(String methods, String given, int limit) {
        Map<String, String> values = new HashMap<>(Map.of(
                "sluice.http.authentication", methods,
                "sasl.oauthbearer.jwks.endpoint.url", "file:///jwks.json",
                "sasl.oauthbearer.expected.issuer", "issuer",
                "sasl.oauthbearer.expected.audience", "sluice"));
        if (given != null) {
            values.put("sluice.http.header.max.bytes", given);
        }

        assertThat(HttpLimits.of(BrokerSettings.parse(values)).headerBytesMax()).isEqualTo(limit);
    }
}
