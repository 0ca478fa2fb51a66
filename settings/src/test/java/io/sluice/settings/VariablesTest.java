/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void whatCannotBeReadIsRefusedWithItsCause() {
        assertThatThrownBy(() -> resolve("secret", UTF_16LE, ""))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("secret} can't be read: line 1 is not UTF-8");
        assertThatThrownBy(() -> resolve("key=C:\\users", ISO_8859_1, ":key"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("four hexadecimal digits");
    }
}
