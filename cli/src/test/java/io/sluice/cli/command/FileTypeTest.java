/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileTypeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "plain\nlines\n",
                "[INFO] {started}",
                "{'value':20.5,'timestamp':7}",
                "{'value':1,'offset':7,'unit':'m'}",
                "{'key':'k','value':'v','headers':[]}",
                "{'timestamp':1,'message':'slow','topic':'t','partition':0,'offset':7}",
                "{'error':'e','record':{'topic':'t','partition':0,'offset':7,'key':'k','value':'v'}}"
            })
    void somebodysOwnLinesAreNoExport(String text) {
        assertThat(FileType.isExport(text.replace('\'', '"').getBytes(UTF_8))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'value':'v','offset':7}",
                "{'headers':[],'value':'v','key':'k','timestamp':1,'offset':7,'partition':0,'topic':'t'}",
                "{'topic':'t','partition':0,'offset':7,'timestamp':1,'key':'k','value':'longer than the begin",
                "lue':'the end of a record'}\n{'value':'v','offset':7}"
            })
    void anExportIsRecognised(String text) {
        assertThat(FileType.isExport(text.replace('\'', '"').getBytes(UTF_8))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "1f8b0800, gzip",
        "28b52ffd04, zstd",
        "04224d1864, lz4",
        "fd377a585a0000, xz",
        "425a6839314159265359, bzip2",
        "504b030414, zip",
        "504b20,"
    })
    void aCompressionIsNamed(String bytes, String name) {
        assertThat(FileType.compression(HexFormat.of().parseHex(bytes)).orElse(null))
                .isEqualTo(name);
    }
}
