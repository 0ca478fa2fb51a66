/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.SettingsSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretConfigsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String JAAS = "listener.name.plaintext.plain.sasl.jaas.config";

    @ParameterizedTest
    @ValueSource(strings = {JAAS, "sasl.jaas.config", "ssl.key.password"})
    void aSecretCanNeitherBeReadNorGuessed(String key) {
        String value = PLAIN + "user_a=MARK;";
        var source = new SettingsSource("file", Map.of(key, value));
        BrokerSettings settings = BrokerSettings.parse(List.of(source));
        assertThat(List.of(
                                source,
                                settings.security().listener("PLAINTEXT").passwords(),
                                new ConfigResolver(settings).broker(FakeImage.EMPTY))
                        .toString())
                .doesNotContain("MARK");
        assertThat(Stream.of(value, "wrong")
                        .map(guess -> new ConfigChanges(settings)
                                .broker(
                                        Map.of(),
                                        false,
                                        List.of(new Controller.ConfigOp(key, Controller.Operation.SET, guess))))
                        .distinct())
                .map(ConfigChanges.Outcome::error)
                .containsExactly(ErrorCode.INVALID_REQUEST);
    }
}
