/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.groupingBy;

import io.sluice.connectors.Json;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.redelivery.Row;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lets the database say which keys are equal, because that depends on the types and collations of their columns. */
final class KeyFolder {
    record Place(TableName table, Column column) {}

    /** @param value null if the column cannot read the field */
    record Part(Place place, Object field, Object value) {
        static Part of(TableName table, Column column, Conversion conversion, Object field) {
            var place = new Place(table, column);
            try {
                return new Part(place, field, conversion.convert(column, field));
            } catch (Refusal e) {
                return new Part(place, field, null);
            }
        }

        private boolean needsDatabase() {
            Column.Kind kind = place.column().kind();
            return value != null
                    && !(value instanceof Number && (kind == Column.Kind.INTEGER || kind == Column.Kind.BITS));
        }

        private String text() {
            return String.valueOf(value == null ? field : value);
        }
    }

    /** All values of a column get this if the database cannot tell, so any two of them may be equal. */
    private static final String UNKNOWN = "";

    private final Database database;
    private final Map<Part, String> folded = new HashMap<>();

    private KeyFolder(Database database) {
        this.database = database;
    }

    /** Call it between transactions. */
    static List<String> fold(Database database, List<Row> rows) throws SQLException {
        var folder = new KeyFolder(database);
        Map<Place, List<Part>> columns = rows.stream()
                .flatMap(KeyFolder::parts)
                .filter(Part::needsDatabase)
                .distinct()
                .collect(groupingBy(Part::place));
        for (Map.Entry<Place, List<Part>> entry : columns.entrySet()) {
            Place place = entry.getKey();
            folder.ask(database.dialect().fold(database, place.table(), place.column()), entry.getValue());
        }
        database.connection().rollback();
        return rows.stream()
                .map(row -> Json.write(parts(row)
                        .map(part -> folder.folded.getOrDefault(part, part.text()))
                        .toList()))
                .toList();
    }

    /** A refusal halves the list. A value that the database cannot read is the key of no row, and needs no answer. */
    private void ask(String expression, List<Part> parts) throws SQLException {
        if (expression == null) {
            parts.forEach(part -> folded.put(part, UNKNOWN));
            return;
        }
        try {
            query(expression, parts);
        } catch (SQLException e) {
            if (!SqlErrors.isRefusal(e)) {
                throw e;
            }
            database.connection().rollback();
            if (parts.size() > 1) {
                ask(expression, parts.subList(0, parts.size() / 2));
                ask(expression, parts.subList(parts.size() / 2, parts.size()));
            }
        }
    }

    private void query(String expression, List<Part> parts) throws SQLException {
        database.begin();
        String sql = "SELECT " + String.join(", ", Collections.nCopies(parts.size(), expression + " AS k"));
        try (PreparedStatement query = database.connection().prepareStatement(sql)) {
            for (int i = 0; i < parts.size(); i++) {
                database.dialect()
                        .bind(
                                query,
                                i + 1,
                                parts.get(i).place().column(),
                                parts.get(i).value());
            }
            try (ResultSet result = query.executeQuery()) {
                result.next();
                for (int i = 0; i < parts.size(); i++) {
                    folded.put(parts.get(i), String.valueOf(result.getString(i + 1)));
                }
            }
        }
    }

    private static Stream<Part> parts(Row row) {
        return row.keyParts().stream().map(Part.class::cast);
    }
}
