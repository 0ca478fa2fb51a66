/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# a comment\ntopic=grüße\nrate = 1.50\n",
                "{\n\"topic\": \"grüße\",\n\"rate\": 1.50,\n\"unset\": null\n}\n",
                "\n// a comment\n{\"name\": \"n\", \"config\": {\"topic\": \"grüße\", \"rate\": \"1.50\",}, \"tasks\": []}"
            })
    void everyFormAndEncodingGivesTheSameSettings(String text) throws IOException {
        String windows = "\uFEFF" + text.replace("\n", "\r\n");

        for (byte[] bytes : List.of(text.getBytes(UTF_8), windows.getBytes(UTF_8), windows.getBytes(UTF_16LE))) {
            assertThat(read(bytes)).isEqualTo(Map.of("topic", "grüße", "rate", "1.50"));
        }

        assertThatThrownBy(() -> read(text.getBytes(ISO_8859_1)))
                .hasMessageMatching(".*settings: line [23] is not UTF-8.*");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"password\": hush} | not valid JSON at line 1",
                "{\"path\": \"C:\\hush\"} | write a backslash as",
                "{\"a\": \"hush\"} {\"b\": 1} | not valid JSON",
                "[{\"a\": \"hush\"}] | one JSON object",
                "{\"topics\": [\"hush\"]} | topics must be text",
                "{\"config\": {\"a\": \"hush\"}, \"initial_state\": \"STOPPED\"} | initial_state",
                "path=C:\\users\\hush | a backslash of a path",
            })
    void aWrongFileNamesTheCauseAndNoValue(String text, String cause) {
        assertThatThrownBy(() -> read(text.getBytes(UTF_8)))
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hush");
    }

    private Map<String, String> read(byte[] bytes) throws IOException {
        return SettingsFile.read(Files.write(folder.resolve("settings"), bytes)).settings();
    }
}
