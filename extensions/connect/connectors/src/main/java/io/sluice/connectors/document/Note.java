/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.connectors.Json;
import io.sluice.connectors.SourceTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** What a sink remembers in its target: a source, its columns or start, or a warning. */
public record Note(Map<String, ?> fields) {
    /** With this before its target, a note of columns does not count as a claim. */
    static final String COLUMNS_OF = "columns of ";

    static Note ofSource(String connector, SourceTable source, String target) {
        return new Note(Map.of(
                "kind",
                "source",
                "connector",
                connector,
                "target",
                target,
                "topic",
                source.topic(),
                "schema",
                source.schema(),
                "table",
                source.table()));
    }

    static Note ofColumns(String connector, SourceTable source, String target, Set<?> columns) {
        var fields = new HashMap<String, Object>(
                ofSource(connector, source, COLUMNS_OF + target).fields());
        fields.put("kind", "columns");
        fields.put("columns", columns.stream().map(Object::toString).sorted().toList());
        return new Note(fields);
    }

    /** It names no connector, because the documents outlast a reset of the offsets too. */
    static Note ofFirstRecord(String position, Long timestamp, String target) {
        return new Note(
                Map.of("kind", "start", "target", position + " in " + target, "timestamp", String.valueOf(timestamp)));
    }

    static Note ofWarning(String connector, String message) {
        return new Note(Map.of("kind", "warning", "connector", connector, "message", message));
    }

    /** Equal notes have the same id, so a repeat adds nothing. */
    public String id() {
        return UUID.nameUUIDFromBytes(Json.write(fields).getBytes(UTF_8)).toString();
    }

    String text(String field) {
        return Objects.toString(fields.get(field), "");
    }

    Set<?> columns() {
        return fields.get("columns") instanceof List<?> names ? Set.copyOf(names) : Set.of();
    }

    SourceTable source() {
        return new SourceTable(text("topic"), text("topic"), text("schema"), text("table"));
    }

    /** Another connector may well have the same rows in another topic. */
    boolean isRivalOf(Note other) {
        return source().differsFrom(other.source()) || (shares("connector", other) && !shares("topic", other));
    }

    boolean shares(String field, Note other) {
        return text(field).equals(other.text(field));
    }
}
