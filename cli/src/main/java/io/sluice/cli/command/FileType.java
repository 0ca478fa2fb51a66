/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What the first bytes of a file show about it. */
final class FileType {
    /** Enough for a few records of the usual largest size. */
    static final int BEGINNING_BYTES = 4 << 20;

    /** A comment, a title or a damaged record may come before the first good one. */
    private static final int LINES = 20;

    /** Of the seven fields of a record. Logs and other tools use up to four of the same names. */
    private static final int TELLING_FIELDS = 5;

    private static final Map<String, String> MAGIC_NUMBERS = Map.of(
            "\u001f\u008b\b", "gzip",
            "(\u00b5/\u00fd", "zstd",
            "\u0004\"M\u0018", "lz4",
            "\u00fd7zXZ\0", "xz",
            "BZh91AY&SY", "bzip2",
            "PK\u0003\u0004", "zip");

    /** The names of the fields are ASCII, so an export in a wrong encoding is recognised, and then refused. */
    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x01-\\x7F]");

    /** The start of a line with text, up to where an object would begin. */
    private static final Pattern LINE = Pattern.compile("(?<![^\\r\\n])[ \\t]*+(?=\\S)[\\[, \\t]*+");

    private static final JsonFactory LENIENT = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .build();

    private FileType() {}

    /** The name of the compression, if there is one. */
    static Optional<String> compression(byte[] beginning) {
        String text = new String(beginning, ISO_8859_1);
        return MAGIC_NUMBERS.keySet().stream()
                .filter(text::startsWith)
                .findAny()
                .map(MAGIC_NUMBERS::get);
    }

    /** Whether {@code consume --json} has probably written it, whatever editors and tools have done to it since. */
    static boolean isExport(byte[] beginning) {
        String text = NOT_ASCII.matcher(new String(beginning, ISO_8859_1)).replaceAll("");
        return LINE.matcher(text)
                .results()
                .limit(LINES)
                .anyMatch(line -> text.startsWith("{", line.end()) && beginsWithRecord(text.substring(line.end())));
    }

    /** Somebody's own JSON may have a value and an offset too, but then it has other fields as well. */
    private static boolean beginsWithRecord(String text) {
        Set<String> fields = new HashSet<>();
        boolean complete = collectFields(text, fields);
        boolean foreign = fields.retainAll(JsonLine.MEMBERS);
        return fields.size() >= TELLING_FIELDS
                || (complete && !foreign && fields.contains("value") && fields.contains("offset"));
    }

    /** False if the object is damaged; the names before the damage are collected. */
    private static boolean collectFields(String object, Set<String> names) {
        try (JsonParser json = LENIENT.createParser(object)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                names.add(json.currentName());
                json.nextToken();
                json.skipChildren();
            }
            return true;
        } catch (IOException damaged) {
            return false;
        }
    }
}
