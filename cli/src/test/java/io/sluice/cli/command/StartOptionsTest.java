/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.SettingsSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartOptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 1 | PLAINTEXT://127.0.0.1:1",
                "INSIDE://:9 | a:1 | PLAINTEXT://a:1",
                "SASL_SSL://:9 | a:1 | SASL_SSL://a:1",
                "INSIDE://:8, OUTSIDE://:9 | a:1 | OUTSIDE://a:1",
                "SSL://:9 | PLAINTEXT://a:1 | PLAINTEXT://a:1"
            })
    void anotherKafkaAddressKeepsTheProtection(String inFile, String typed, String expected) {
        StartOptions options =
                after(Map.of("listeners", inFile, "listener.security.protocol.map", "INSIDE:PLAINTEXT,OUTSIDE:SSL"));

        options.setListener("--kafka", "listeners", typed);

        assertThat(options.sources().get(0).values()).containsEntry("listeners", expected);
    }

    @ParameterizedTest
    @CsvSource({"a:9, 1, 127.0.0.1:1", "https://a:9, 1, https://127.0.0.1:1", "https://a:9, none, none"})
    void anotherHttpAddressKeepsTls(String inFile, String typed, String expected) {
        StartOptions options = after(Map.of("sluice.http.listen", inFile));

        options.setAddress("--http", "sluice.http.listen", typed);

        assertThat(options.sources().get(0).values()).containsEntry("sluice.http.listen", expected);
    }

    @ParameterizedTest
    @CsvSource({"listeners, ${env:A}", "listener.security.protocol.map, A:${env:A}", "sluice.http.listen, ${env:A}"})
    void anAddressNeedsItsProtocolIfAReferenceHidesTheProtection(String key, String inFile) {
        StartOptions options = after(Map.of(key, inFile))
                .setListener("--kafka", "listeners", "A://a:1")
                .setAddress("--http", "sluice.http.listen", "none");

        assertThatThrownBy(() -> options.setListener("--kafka", "listeners", "a:1")
                        .setAddress("--http", "sluice.http.listen", "a:2"))
                .hasMessageContaining("comes from a reference");
    }

    private static StartOptions after(Map<String, String> file) {
        return new StartOptions(List.of(new SettingsSource("file", file)));
    }
}
