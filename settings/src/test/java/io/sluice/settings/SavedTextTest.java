/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.SavedText.Comments;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    private static final String TEXT = "broker.rack=Köln\n# für die Daten\nnum.partitions = 6\n";
    private static final Map<String, String> VALUES = Map.of("broker.rack", "Köln", "num.partitions", "6");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncoding(Charset charset) throws IOException {
        String joined = "\uFEFF# one\n\uFEFF" + TEXT;

        for (String text : List.of(TEXT, TEXT.strip(), TEXT.replace("\n", "\r\n"), joined)) {
            assertThat(SavedText.of(("\uFEFF" + text).getBytes(charset)).properties())
                    .isEqualTo(VALUES);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "Köln \uFFFD \uD83D\uDE00"})
    void textWithoutAMarkIsUtf8(String text) throws IOException {
        assertThat(SavedText.of(text.getBytes(UTF_8)).text()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "GBK", "Shift_JIS"})
    void aCommentMayHaveAnyCodePage(Charset charset) throws IOException {
        String text = "# 日志\n" + TEXT.replace("ö", "\\u00f6");

        assertThat(SavedText.of(text.getBytes(charset)).properties()).isEqualTo(VALUES);
    }

    /** Each tilde is a line end. The first line has its byte of Latin-1 in a comment. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "PROPERTIES | ! ü~a=b # ü | 2",
                "PROPERTIES | # ü\\~a=b\\~ # ü | 3",
                "PROPERTIES | # ü~a=b\\\\~ # ü~~ü | 5",
                "HASH_LINES | # ü~a # ü | 2",
                "PEM | ü~-----BEGIN A-----~ü~-----END A----- | 3",
                "SQL | a -- it's ü~/* ü~ü */ '-- ü' | 3",
                "SQL | /* ü */~`--` ü | 2",
                "SLASHES | a // it's ü~/* ü */ \"\\\"http://ü\" | 2",
                "NONE | a~# ü | 2",
            })
    void otherBytesOutsideCommentsAreRefusedWithTheirLine(Comments comments, String text, int line) throws IOException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            SavedText saved = SavedText.of(text.replace("~", end).getBytes(ISO_8859_1));

            assertThatThrownBy(() -> saved.text(comments))
                    .hasMessage("line " + line + " is not UTF-8; save the file as UTF-8");
        }
    }

    @Test
    void utf16WithoutAMarkIsRefused() {
        assertThatThrownBy(() -> SavedText.of("# a\nb=c".getBytes(UTF_16LE)).properties())
                .hasMessageStartingWith("line 1 is not UTF-8");
    }

    @Test
    void aLineThatMayBeTheRestOfASecretIsDoubtful() {
        SavedText saved = SavedText.of("# a\\\nssl.key.password=b\\\r\n  c\n\n  rest of it\n");

        assertThat(saved.doubtfulKeys()).isEqualTo(Map.of("rest", 5));
    }

    @Test
    void aSingleBackslashInAPathIsExplained() {
        assertThatThrownBy(() -> SavedText.of("log.dirs=C:\\users\\data\n").properties())
                .hasMessageContaining("a backslash of a path is written \\\\");
    }
}
