/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A row of a SQL query. An {@code INTEGER} or {@code BIGINT} is a {@code Long}, a {@code DOUBLE} a {@code Double}, a
 * {@code DECIMAL} a {@code BigDecimal}, and {@code BYTES} are a {@code byte[]}. Times are ISO text. Arrays are lists,
 * and maps and structs are maps; inside them, values are as in JSON.
 */
public final class Row {
    /**
     * A column of a query's result.
     *
     * @param name as it is written in the query or its source
     * @param type as in SQL, such as {@code DECIMAL(10, 2)}
     * @param key whether it is a part of the key
     */
    public record Column(String name, String type, boolean key) {}

    private final List<Column> columns;
    private final List<Object> values;
    private final String key;
    private final boolean deleted;

    Row(List<Column> columns, List<?> received, String key, boolean deleted) {
        List<Object> typed = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            Object value = i < received.size() ? received.get(i) : null;
            typed.add(value == null ? null : typed(columns.get(i).type(), value));
        }
        this.columns = columns;
        this.values = Collections.unmodifiableList(typed);
        this.key = key;
        this.deleted = deleted;
    }

    /** The node sends as text what JSON or JavaScript can't represent. */
    private static Object typed(String type, Object value) {
        return switch (type) {
            case "BIGINT" -> value instanceof String text ? Long.valueOf(text) : value;
            case "DOUBLE" -> value instanceof Double ? value : Double.valueOf(value.toString());
            case "BYTES" -> Base64.getDecoder().decode(value.toString());
            default -> type.startsWith("DECIMAL") ? new BigDecimal(value.toString()) : value;
        };
    }

    /** The columns, which are the same for all rows of a query. */
    public List<Column> columns() {
        return columns;
    }

    /** The values in the order of the columns; each may be null. */
    public List<Object> values() {
        return values;
    }

    /**
     * The value of a column, or null. If no column has exactly this name, case is ignored.
     *
     * @throws IllegalArgumentException if there is no such column
     */
    public Object get(String name) {
        int found = -1;
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(name)) {
                return values.get(i);
            } else if (found < 0 && columns.get(i).name().equalsIgnoreCase(name)) {
                found = i;
            }
        }
        if (found < 0) {
            throw new IllegalArgumentException("there is no column '" + name + "' in "
                    + columns.stream().map(Column::name).toList());
        }
        return values.get(found);
    }

    /** Identifies a row of a live table: a later row with the same key replaces it. Empty for other rows. */
    public Optional<String> key() {
        return Optional.ofNullable(key);
    }

    /** Whether the row with this {@link #key} has left the table. */
    public boolean isDeleted() {
        return deleted;
    }

    @Override
    public String toString() {
        return (deleted ? "deleted " : "") + values;
    }
}
