/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.Json;
import io.sluice.connectors.OldRow;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.jdbc.Write.Action;
import java.util.ArrayList;
import java.util.Collection;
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
    private final List<Capacity> capacities;
    private final Map<String, Integer> positions = new HashMap<>();
    private final int firstKey;

    Table(TableName name, List<Column> columns, Dialect dialect) {
        this.name = name;
        this.dialect = dialect;
        this.columns =
                columns.stream().sorted(Comparator.comparing(Column::key)).toList();
        capacities = this.columns.stream()
                .map(column -> new Capacity(column, dialect))
                .toList();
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

    List<Column> columns() {
        return columns;
    }

    boolean has(String field) {
        return position(field) != null;
    }

    boolean isKey(String field) {
        return position(field) >= firstKey;
    }

    String quotedColumn(String field) {
        return quoted(columns.get(position(field)));
    }

    /** The columns that none of these fields fills. */
    List<String> columnsWithout(Collection<String> fields) {
        List<Column> filled = columnsOf(fields);
        return columns.subList(0, firstKey).stream()
                .filter(column -> !column.generated() && !filled.contains(column))
                .map(Column::name)
                .toList();
    }

    /** If a field has no column, the result has no key: a part of one would match too many rows. */
    Table withKey(List<String> fields) {
        List<Column> key = fields.stream().allMatch(this::has) ? columnsOf(fields) : List.of();
        List<Column> keyed = columns.stream()
                .map(column -> Column.of(column.name(), column.type(), key.contains(column), column.generated()))
                .toList();
        return new Table(name, keyed, dialect);
    }

    /**
     * Returns null if there is nothing to write. Throws a {@link Refusal} if the change does not fit.
     *
     * @param mode what to do with a row that has a key
     * @param misfits gets what the table lacks, also before a refusal
     */
    Write plan(Change change, Action mode, List<Misfit> misfits) {
        List<Object> fields = place(change, change.isDelete() ? Map.of() : change.row(), misfits);
        change.unavailable().forEach(field -> require(field, misfits));
        OldRow old = change.key() instanceof OldRow row ? row : null;
        if (old == null) {
            placeKey(fields, change.key());
        }
        List<Object> key = fields.subList(firstKey, fields.size());
        Action action = action(change, mode, change.key() != null && !key.isEmpty() && !key.contains(ABSENT), misfits);
        var conversion = Conversion.of(change, dialect.origin());
        var used = new ArrayList<Column>(columns.size());
        var values = new ArrayList<Object>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            boolean isFixed = column.generated() || (column.identity() && action == Action.UPDATE);
            if (!ABSENT.equals(fields.get(i)) && (!isFixed || (column.key() && old == null))) {
                used.add(column);
                values.add(convert(conversion, i, fields.get(i), misfits));
            }
        }
        if (action == Action.UPDATE && used.size() == (old == null ? keySize() : 0)) {
            return null;
        } else if (old != null && action != Action.INSERT) {
            Match match = match(conversion, place(change, old.fields(), misfits), misfits);
            String sql = sql(action, used, match);
            used.addAll(match.columns());
            values.addAll(match.values());
            return new Write(change, new Write.Shape(this, action, used, sql), values);
        } else if (used.isEmpty()) {
            throw new Refusal("it has no field to write");
        }
        return new Write(change, new Write.Shape(this, action, used), values);
    }

    /** The primary key of a change as text, or null if it has none. */
    String keyOf(Change change) {
        List<Object> key = keyFields(change);
        // A key may have as text what a value has as a number.
        return key.isEmpty() ? null : Json.write(key.stream().map(Json::text).toList());
    }

    /** Empty unless the change has a key. */
    List<KeyFolder.Part> keyPartsOf(Change change) {
        List<Object> key = keyFields(change);
        var conversion = Conversion.of(change, dialect.origin());
        var parts = new ArrayList<KeyFolder.Part>();
        for (int i = 0; i < key.size(); i++) {
            parts.add(KeyFolder.Part.of(name, columns.get(firstKey + i), conversion, key.get(i)));
        }
        return parts;
    }

    String sql(Write.Shape shape) {
        if (shape.byOldRow() != null) {
            return shape.byOldRow();
        }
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
            // MySQL's TRUNCATE would commit, and the offsets belong into the same transaction.
            case TRUNCATE -> "DELETE FROM " + table;
        };
    }

    private String sql(Action action, List<Column> assigned, Match match) {
        String table = name.quoted(dialect);
        String start = action == Action.DELETE
                ? "DELETE FROM " + table
                : "UPDATE " + table + " SET "
                        + assignments(assigned.stream().map(this::quoted).toList(), ", ");
        return start + dialect.whereOne(table, match.sql());
    }

    /** Puts the fields of a row into the order of the columns. */
    private List<Object> place(Change change, Map<?, ?> row, List<Misfit> misfits) {
        var fields = new ArrayList<Object>(Collections.nCopies(columns.size(), ABSENT));
        row.forEach((field, value) -> {
            int position = require(field.toString(), misfits);
            if (!ABSENT.equals(fields.set(position, value))) {
                throw ambiguous(change, row, columns.get(position).name(), misfits);
            }
        });
        return fields;
    }

    private Match match(Conversion conversion, List<Object> fields, List<Misfit> misfits) {
        var match = new Match();
        for (int i = 0; i < columns.size(); i++) {
            if (!ABSENT.equals(fields.get(i)) && !columns.get(i).generated()) {
                match.add(dialect, columns.get(i), convert(conversion, i, fields.get(i), misfits));
            }
        }
        if (match.conditions().isEmpty()) {
            misfits.add(new Misfit.MissingKey());
            throw new Refusal(OldRow.NEEDS_KEY);
        }
        return match;
    }

    /** Empty unless the change has all of them. */
    private List<Object> keyFields(Change change) {
        if (change.key() == null || change.key() instanceof OldRow) {
            return List.of();
        }
        var fields = new ArrayList<Object>(Collections.nCopies(columns.size(), ABSENT));
        placeKey(fields, change.row());
        placeKey(fields, change.key());
        List<Object> key = fields.subList(firstKey, fields.size());
        return key.contains(ABSENT) ? List.of() : key;
    }

    private Object convert(Conversion conversion, int position, Object field, List<Misfit> misfits) {
        Column column = columns.get(position);
        Capacity capacity = capacities.get(position);
        Misfit misfit = null;
        try {
            Object value = conversion.convert(column, field);
            misfit = capacity.check(field, value);
            return value;
        } catch (Refusal e) {
            misfit = capacity.check(field, null);
            if (misfit == null && capacity.isOtherKind(field)) {
                misfit = new Misfit.OtherType(column, e.getMessage());
            }
            throw new Refusal("table " + name + ": " + e.getMessage());
        } finally {
            if (misfit != null) {
                misfits.add(misfit);
            }
        }
    }

    private Action action(Change change, Action mode, boolean hasKey, List<Misfit> misfits) {
        boolean updates = mode == Action.UPDATE || (mode == Action.UPSERT && change.update());
        if (change.key() instanceof OldRow && (change.isDelete() || updates)) {
            return change.isDelete() ? Action.DELETE : Action.UPDATE;
        } else if (!hasKey && (change.isDelete() || updates)) {
            misfits.add(new Misfit.MissingKey());
            throw new Refusal(
                    keySize() == 0
                            ? "the table " + name + " needs a primary key for updates and deletes"
                            : "its key lacks a column of the primary key of the table " + name);
        } else if (change.isDelete()) {
            return Action.DELETE;
        } else if (updates && !change.unavailable().isEmpty()) {
            return Action.UPDATE;
        }
        change.requireWholeRow();
        return hasKey ? mode : Action.INSERT;
    }

    private int require(String field, List<Misfit> misfits) {
        Integer position = position(field);
        if (position == null) {
            misfits.add(new Misfit.MissingColumn(field));
            throw new Refusal("the table " + name + " has no column \"" + field + "\"; add it, or remove the field");
        }
        return position;
    }

    /** A table of PostgreSQL can have both "a" and "A". */
    private static Refusal ambiguous(Change change, Map<?, ?> row, String column, List<Misfit> misfits) {
        row.keySet().stream()
                .map(Object::toString)
                .filter(field ->
                        SourceTable.isRelational(change) && field.equalsIgnoreCase(column) && !field.equals(column))
                .forEach(field -> misfits.add(new Misfit.MissingColumn(field)));
        return new Refusal("two fields belong to the column \"" + column + "\"");
    }

    private List<Column> columnsOf(Collection<String> fields) {
        return fields.stream()
                .filter(this::has)
                .map(this::position)
                .map(columns::get)
                .toList();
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
