/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.sql.api.process.SqlProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The three forms in which ksqlDB's routes stream rows. */
enum RowWriter {
    /** {@code /query}: one array of objects. */
    OBJECTS,
    /** {@code /query-stream} with {@code Accept: application/json}: one array of arrays. */
    ARRAYS,
    /** {@code /query-stream}: an array in each line. */
    LINES;

    ByteString header(String id, JsonNode columns) {
        ObjectNode header = SqlProcess.JSON.createObjectNode().put("queryId", id);
        if (this == OBJECTS) {
            header.put(
                    "schema",
                    columns.valueStream()
                            .map(column -> ColumnType.quoted(column.path("name").asText()) + " "
                                    + column.path("type").asText()
                                    + (column.path("key").asBoolean() ? " KEY" : ""))
                            .collect(Collectors.joining(", ")));
        } else {
            header.putArray("columnNames").addAll(columns.findValues("name"));
            header.putArray("columnTypes").addAll(columns.findValues("type"));
        }
        return this == LINES
                ? Wire.line(header)
                : text("[").concat(this == OBJECTS ? next(Map.of("header", header)) : json(header));
    }

    /** Only {@link #OBJECTS} can say that a row was deleted, so the others leave it out. */
    ByteString rows(List<ByteString> rows) {
        ByteString all = ByteString.emptyByteString();
        for (ByteString bytes : rows) {
            JsonNode row = parse(bytes);
            boolean deleted = row.path("deleted").asBoolean();
            if (this == OBJECTS) {
                ObjectNode shown = SqlProcess.JSON.createObjectNode().set("columns", row.get("values"));
                all = all.concat(next(Map.of("row", deleted ? shown.put("tombstone", true) : shown)));
            } else if (!deleted) {
                all = all.concat(next(row.get("values")));
            }
        }
        return all;
    }

    ByteString end() {
        return this == OBJECTS
                ? last(Map.of("finalMessage", "The query has ended."))
                : text(this == LINES ? "" : "]\n");
    }

    ByteString error(Problem problem) {
        return last(this == OBJECTS ? Map.of("errorMessage", Wire.error(problem)) : Wire.error(problem));
    }

    /** Clients of {@code /query} read lines, so a row can't wait for the next to end its line. That form always has a last element. */
    private ByteString next(Object element) {
        return switch (this) {
            case OBJECTS -> json(element).concat(text(",\n"));
            case ARRAYS -> text(",").concat(json(element));
            case LINES -> Wire.line(element);
        };
    }

    private ByteString last(Object element) {
        return this == LINES ? next(element) : (this == OBJECTS ? json(element) : next(element)).concat(text("]\n"));
    }

    private static JsonNode parse(ByteString row) {
        try {
            return SqlProcess.JSON.readTree(row.toArrayUnsafe());
        } catch (IOException e) {
            throw new UncheckedIOException("the SQL process has written invalid JSON", e);
        }
    }

    private static ByteString json(Object value) {
        return ByteString.fromArrayUnsafe(Json.bytes(value));
    }

    private static ByteString text(String text) {
        return ByteString.fromString(text);
    }
}
