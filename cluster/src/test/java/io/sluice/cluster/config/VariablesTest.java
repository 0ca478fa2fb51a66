/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.testing.LogLines;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {
    @TempDir
    private Path folder;

    private String resolve(String content, Charset charset, String key) throws IOException {
        Path file = Files.writeString(folder.resolve("secret"), content, charset);
        return Variables.resolve("here", "${file:" + file + key + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNoPartOfAPasswordOrOfTheFirstKey(Charset charset) throws IOException {
        assertThat(resolve("\uFEFFKöln\r\n", charset, "")).isEqualTo("Köln");
        assertThat(resolve("\uFEFFfirst=Köln\r\n", charset, ":first")).isEqualTo("Köln");
    }

    @Test
    void latin1IsReportedOnlyIfTheValueDependsOnIt() throws IOException {
        try (LogLines log = new LogLines(Variables.class.getName())) {
            String content = "# für alle\nplain=secret\nother=Köln\n";

            assertThat(resolve(content, ISO_8859_1, ":plain")).isEqualTo("secret");
            assertThat(resolve(content, ISO_8859_1, ":other")).isEqualTo("Köln");

            assertThat(log.containing("Latin-1"))
                    .singleElement()
                    .asString()
                    .contains(":other}")
                    .doesNotContain("Köln");
        }
    }

    @Test
    void whatCannotBeReadIsRefusedWithItsCause() {
        assertThatThrownBy(() -> resolve("secret", UTF_16LE, ""))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("UTF-16 without a byte-order mark");
        assertThatThrownBy(() -> resolve("key=C:\\users", ISO_8859_1, ":key"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("four hexadecimal digits");
    }
}
