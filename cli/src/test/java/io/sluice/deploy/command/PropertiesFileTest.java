/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PropertiesFileTest {
    private static final String TEXT = "# für die Daten\nbroker.rack=Köln\nnum.partitions = 6\n";

    static Stream<Arguments> saved() {
        return Stream.of(
                Arguments.of("UTF-8", TEXT, UTF_8),
                Arguments.of("UTF-8 with a byte-order mark", "\uFEFF" + TEXT, UTF_8),
                Arguments.of("the same, and no comment before the first key", "\uFEFF" + TEXT.substring(16), UTF_8),
                Arguments.of("two files joined, each with a mark", "\uFEFF# one\n\uFEFF" + TEXT, UTF_8),
                Arguments.of("UTF-16 as Windows writes it", "\uFEFF" + TEXT, UTF_16LE),
                Arguments.of("UTF-16, the other way round", "\uFEFF" + TEXT, UTF_16BE),
                Arguments.of("Windows line ends", TEXT.replace("\n", "\r\n"), UTF_8),
                Arguments.of("Latin-1", TEXT, ISO_8859_1),
                Arguments.of("Latin-1 with escapes", TEXT.replace("Köln", "K\\u00f6ln"), ISO_8859_1));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("saved")
    void aFileIsReadAsItWasMeant(String unused, String text, Charset charset) {
        PropertiesFile read = PropertiesFile.of(text.getBytes(charset));

        assertThat(read.values()).isEqualTo(Map.of("broker.rack", "Köln", "num.partitions", "6"));
        boolean guessed = charset.equals(ISO_8859_1) && !text.contains("\\u");
        assertThat(read.readAsLatin1()).isEqualTo(guessed ? List.of("broker.rack") : List.of());
    }

    @Test
    void aCommentInAnyCodePageIsNoMatter() {
        PropertiesFile read = PropertiesFile.of("# 日志\nnum.partitions=6\n".getBytes(Charset.forName("GBK")));

        assertThat(read).isEqualTo(new PropertiesFile(Map.of("num.partitions", "6"), List.of(), List.of(), Map.of()));
    }

    @Test
    void aLatin1LineInAFileWithAMarkConcernsThisLineOnly() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes("\uFEFFbroker.rack=Köln\n".getBytes(UTF_8));
        file.writeBytes("# für die Daten\nlog.dirs=/größe\n".getBytes(ISO_8859_1));

        PropertiesFile read = PropertiesFile.of(file.toByteArray());

        assertThat(read)
                .isEqualTo(new PropertiesFile(
                        Map.of("broker.rack", "Köln", "log.dirs", "/größe"), List.of("log.dirs"), List.of(), Map.of()));
    }

    @Test
    void aLatin1LineThatMayBeTheRestOfASecretIsNamedByItsNumber() {
        PropertiesFile read = PropertiesFile.of("ssl.key.password=süß\ngrößer\n".getBytes(ISO_8859_1));

        assertThat(read.namesOfLatin1Lines()).isEqualTo("line 2, ssl.key.password");
    }

    @Test
    void whatCannotBeReadIsExplained() {
        assertThatThrownBy(() -> PropertiesFile.of(TEXT.getBytes(UTF_16LE)))
                .hasMessageContaining("UTF-16 without a byte-order mark");
        assertThatThrownBy(() -> PropertiesFile.of("log.dirs=C:\\users\\data\n".getBytes(UTF_8)))
                .hasMessageContaining("a backslash of a path is written \\\\");
    }
}
