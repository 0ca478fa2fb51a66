/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.jdbc.Write.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns changes into statements for one table. Their names come from the database's catalog, never from a record. */
final class Table {
    private static final Object ABSENT = new Object();

    private final TableName name;
    private final Dialect dialect;
    private final List<Column> columns;
    private final Map<String, Integer> positions = new HashMap<>();
    private final int firstKey;

    Table(TableName name, List<Column> columns, Dialect dialect) {
        this.name = name;
        this.dialect = dialect;
        this.columns =
                columns.stream().sorted(Comparator.comparing(Column::key)).toList();
        firstKey = (int) columns.stream().filter(column -> !column.key()).count();
        for (int i = 0; i < columns.size(); i++) {
            String column = this.columns.get(i).name();
            positions.put(column, i);
            positions.putIfAbsent(column.toLowerCase(Locale.ROOT), i);
        }
    }

    TableName name() {
        return name;
    }

    int keySize() {
        return columns.size() - firstKey;
    }

    /** Returns null if there is nothing to write. Throws a {@link Refusal} if the change does not fit. */
    Write plan(Change change) {
        var fields = new ArrayList<Object>(Collections.nCopies(columns.size(), ABSENT));
        if (!change.isDelete()) {
            change.row().forEach((field, value) -> place(fields, field.toString(), value));
        }
        placeKey(fields, change.key());
        List<Object> key = fields.subList(firstKey, fields.size());
        Action action = action(change, change.key() != null && !key.isEmpty() && !key.contains(ABSENT));
        var conversion = Conversion.of(change, dialect.origin());
        var used = new ArrayList<Column>(columns.size());
        var values = new ArrayList<Object>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            boolean isFixed = column.generated() || (column.identity() && action == Action.UPDATE);
            if (!ABSENT.equals(fields.get(i)) && (!isFixed || column.key())) {
                used.add(column);
                values.add(conversion.convert(column, fields.get(i)));
            }
        }
        if (action == Action.UPDATE && used.size() == keySize()) {
            return null;
        } else if (used.isEmpty()) {
            throw new Refusal("it has no field to write");
        }
        return new Write(change, new Write.Shape(this, action, used), values);
    }

    String sql(Write.Shape shape) {
        List<String> all = shape.columns().stream().map(this::quoted).toList();
        List<String> keys =
                shape.columns().stream().filter(Column::key).map(this::quoted).toList();
        List<String> others = shape.columns().stream()
                .filter(column -> !column.key() && !column.identity())
                .map(this::quoted)
                .toList();
        String table = name.quoted(dialect);
        String insert = "INSERT INTO " + table + " (" + String.join(", ", all) + ")" + dialect.insertOption()
                + " VALUES (" + String.join(", ", Collections.nCopies(all.size(), "?")) + ")";
        String where = " WHERE " + assignments(keys, " AND ");
        return switch (shape.action()) {
            case INSERT -> insert;
            case UPSERT -> insert + dialect.onConflict(keys, others);
            case UPDATE -> "UPDATE " + table + " SET " + assignments(others, ", ") + where;
            case DELETE -> "DELETE FROM " + table + where;
        };
    }

    private Action action(Change change, boolean hasKey) {
        if (!hasKey && (change.isDelete() || change.update())) {
            throw new Refusal(
                    keySize() == 0
                            ? "the table " + name + " needs a primary key for updates and deletes"
                            : "its key lacks a column of the primary key of the table " + name);
        } else if (change.isDelete()) {
            return Action.DELETE;
        } else if (change.update() && !change.unavailable().isEmpty()) {
            return Action.UPDATE;
        }
        change.requireWholeRow();
        return hasKey ? Action.UPSERT : Action.INSERT;
    }

    private void place(List<Object> fields, String field, Object value) {
        Integer position = position(field);
        if (position == null) {
            throw new Refusal("the table " + name + " has no column \"" + field + "\"; add it, or remove the field");
        } else if (!ABSENT.equals(fields.set(position, value))) {
            throw new Refusal(
                    "two fields belong to the column \"" + columns.get(position).name() + "\"");
        }
    }

    /** The key fills the columns of the primary key that the value lacks. */
    private void placeKey(List<Object> fields, Object key) {
        if (key instanceof Map<?, ?> parts) {
            parts.forEach((field, value) -> {
                Integer position = position(field.toString());
                if (position != null && position >= firstKey && ABSENT.equals(fields.get(position))) {
                    fields.set(position, value);
                }
            });
        } else if (key != null && keySize() == 1 && ABSENT.equals(fields.get(firstKey))) {
            fields.set(firstKey, key);
        }
    }

    private Integer position(String field) {
        Integer exact = positions.get(field);
        return exact != null ? exact : positions.get(field.toLowerCase(Locale.ROOT));
    }

    private String quoted(Column column) {
        return dialect.quote(column.name());
    }

    private static String assignments(List<String> names, String separator) {
        return names.stream().map(column -> column + " = ?").collect(joining(separator));
    }
}
