/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cli.command.TextFile;
import io.sluice.schemas.lookup.SchemaType;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.AVSC | \"int\" | AVRO",
                "a.proto | message A {} | PROTOBUF",
                "a.json | {\"type\": \"string\"} | JSON",
                "a.json | /* Avro */ {\"type\": \"record\"} | AVRO"
            })
    void theEndingShowsTheType(String name, String text, SchemaType type) throws IOException {
        assertThat(read(name, text, UTF_8).type()).isEqualTo(type);
    }

    @Test
    void aCommentMayHaveAnyEncoding() throws IOException {
        assertThat(read("a.proto", "// Köln", ISO_8859_1).text()).isEqualTo("// K\uFFFDln");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.avsc | '' | UTF-8 | it is empty",
                "a.avsc | \"int\" | UTF-16LE | line 1 is not UTF-8",
                "a.avsc | \"€\" | windows-1252 | line 1 is not UTF-8",
                "a.txt | \"int\" | UTF-8 | add --type",
                "a.avdl | protocol A {} | UTF-8 | Avro IDL",
                "a.json | {\"schema\": \"{}\"} | UTF-8 | jq -r .schema"
            })
    void aFileThatWouldBeMisreadIsRefusedWithTheCause(String name, String text, Charset charset, String cause) {
        assertThatThrownBy(() -> read(name, text, charset)).hasMessageContainingAll(name, cause);
    }

    @Test
    void theSizeIsLimited() throws IOException {
        String largest = "x".repeat(TextFile.MAX_BYTES);

        assertThat(read("a.avsc", largest, UTF_8).text()).hasSameSizeAs(largest);
        assertThatThrownBy(() -> read("a.avsc", largest + "x", UTF_8)).hasMessageContaining("larger than 16 MiB");
    }

    private SchemaFile read(String name, String text, Charset charset) throws IOException {
        return SchemaFile.read(
                Files.writeString(folder.resolve(name), text, charset).toString(), null);
    }
}
