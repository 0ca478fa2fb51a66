/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.jdbc.Write.Action;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/** Follows the changes of a source's columns: it alters the table, waits for a user to do so, or warns. */
record Evolution(Database database, Options options, Routes routes, Warnings warnings) {
    /** Returns true if the table has changed, and false to go on as it is. Throws a {@link TableProblem} to wait. */
    boolean resolve(Table table, Change change, List<Misfit> misfits) throws SQLException {
        for (Misfit misfit : misfits) {
            if (misfit instanceof Misfit.MissingColumn missing) {
                return add(table, change, missing.field());
            } else if (misfit instanceof Misfit.Narrow narrow && widen(table, change, narrow)) {
                return true;
            } else if (misfit instanceof Misfit.MissingKey) {
                requireKey(table, change);
            }
        }
        return false;
    }

    /** Warns of dropped columns. Partitions have no common order, so the change may be older than the stored fields. */
    void compareFields(SourceTable source, Table table, Change change) throws SQLException {
        var seen =
                new Routes.Fields(fields(change), readAtMicros(change.record().value()));
        Routes.Fields stored = routes.fields(source).orElse(new Routes.Fields(Set.of(), Long.MIN_VALUE));
        boolean isNewer = seen.micros() >= stored.micros();
        for (String field : (isNewer ? stored : seen).names()) {
            if (!(isNewer ? seen : stored).names().contains(field) && table.has(field)) {
                warnings.add("The column " + table.name() + "." + field + " keeps old values, because the source has"
                        + " dropped or renamed it. Drop it, or move its values");
            }
        }
        for (String field : TableDefinition.keys(change)) {
            if (options.mode != Action.INSERT && table.keySize() > 0 && table.has(field) && !table.isKey(field)) {
                warnings.add("The column " + table.name() + "." + field + " is in the source's key, but not in the"
                        + " table's, so rows may overwrite each other. Give both tables the same primary key");
            }
        }
        if (isNewer) {
            routes.store(source, seen);
        }
        database.connection().commit();
    }

    /** Only the database knows whether a trigger fills a column, so this follows its refusal of a NULL. */
    void explainNull(Write write, String error) throws SQLException {
        TableName table = write.shape().table().name();
        List<String> written =
                write.shape().columns().stream().map(Column::name).toList();
        for (List<String> row : database.query(database.dialect().notNullQuery(), table.schema(), table.table())) {
            String column = row.get(0);
            int index = written.indexOf(column);
            boolean waits = index < 0
                    ? options.waitsForColumns
                    : write.values().get(index) == null && options.waitsForValuesOf(write.change());
            if (waits && SqlErrors.isAbout(error, column)) {
                throw new TableProblem(
                        "The column " + table + "." + column + " is NOT NULL, but the record "
                                + Change.position(write.change().record()) + " has no value for it",
                        alter(table) + database.dialect().allowNull(database, table, column));
            }
        }
    }

    /** Follows the database's refusal of a value, and waits if the source's enum has got a label. */
    void explainLabel(Write write, String error) throws SQLException {
        TableName table = write.shape().table().name();
        for (int i = 0;
                options.waitsForValuesOf(write.change()) && i < write.values().size();
                i++) {
            Column column = write.shape().columns().get(i);
            Object value = write.values().get(i);
            for (Object item : value instanceof List<?> items ? items : Collections.singletonList(value)) {
                String statement = column.kind() == Column.Kind.OTHER && item instanceof String label
                        ? database.dialect().addLabel(database, table, column, label, error)
                        : null;
                if (statement != null) {
                    throw new TableProblem(
                            "The column " + table + "." + column.name() + " lacks a label of the record "
                                    + Change.position(write.change().record()) + ". Add or rename it as in the source",
                            statement);
                }
            }
        }
    }

    static Set<String> fields(Change change) {
        var fields = new HashSet<String>(change.unavailable());
        change.row().keySet().forEach(field -> fields.add(field.toString()));
        return fields;
    }

    private boolean add(Table table, Change change, String field) throws SQLException {
        Schema schema = options.projection.schema(change, field);
        boolean adds = schema != null && (options.addsToAnyTable || isOwn(table));
        if (!adds && !options.waitsForColumns) {
            return false;
        }
        String name = options.names.fold(field);
        String column = "The column " + table.name() + "." + name;
        var definition = new TableDefinition(database.dialect());
        String statement = alter(table.name()) + "ADD COLUMN " + definition.name(name) + " "
                + (schema == null ? definition.guess(change.row().get(field)) : definition.type(schema, false));
        if (!adds) {
            List<String> unused = table.columnsWithout(fields(change));
            throw new TableProblem(
                    column + " is missing. Give it the source's default"
                            + (schema == null ? " and type; the records have no schema, so this type is a guess" : "")
                            + (unused.isEmpty()
                                    ? ""
                                    : ". If it is a new name for " + String.join(" or ", unused)
                                            + ", rename that instead"),
                    statement);
        }
        // A schema's default does not say what existing rows got: it may be newer than the column, or stand for now().
        warnings.add(column + " was added, and is NULL in older rows. If the source gave them values, by a default or"
                + " a rename, set these in the target");
        database.alter(table, statement, column + " is missing");
        return true;
    }

    private boolean widen(Table table, Change change, Misfit.Narrow narrow) throws SQLException {
        Column column = narrow.column();
        String name = "The column " + table.name() + "." + column.name();
        String reason = name + " is too narrow as " + column.type();
        boolean widens = Projection.rowSchema(change) != null && isOwn(table);
        if (narrow.type() == null
                || narrow.type().equals(column.type())
                || !(widens || options.waitsForValuesOf(change))) {
            if (narrow.rounds()) {
                warnings.add(reason + ", so values were rounded or cut. Change its type, and write these rows again");
            }
            return false;
        }
        String statement =
                alter(table.name()) + database.dialect().retype(database, table.name(), column, narrow.type());
        if (!widens) {
            throw new TableProblem(reason + " for the record " + Change.position(change.record()), statement);
        } else if (column.kind() == Column.Kind.FLOAT) {
            warnings.add(name + " was widened, and older rows have only the digits of a float. Write them again");
        }
        database.alter(table, statement, reason);
        return true;
    }

    private void requireKey(Table table, Change change) {
        if (!options.waitsForColumns || change.key() == null) {
            return;
        }
        List<String> keys = TableDefinition.keys(change);
        String reason = "The table " + table.name() + " needs a primary key for updates and deletes";
        if (table.keySize() == 0 && !keys.isEmpty() && keys.stream().allMatch(table::has)) {
            String columns = keys.stream().map(table::quotedColumn).collect(joining(", "));
            throw new TableProblem(reason, alter(table.name()) + "ADD PRIMARY KEY (" + columns + ")");
        } else if (table.keySize() == 0 || !change.origin().isEmpty()) {
            throw new TableProblem(reason + ", with the columns of the records' key: " + String.join(", ", keys));
        }
    }

    private static long readAtMicros(Object envelope) {
        long micros = number(envelope, "ts_us");
        return micros > 0 ? micros : 1_000 * number(envelope, "ts_ms");
    }

    private static long number(Object envelope, String name) {
        Object value = envelope instanceof Map<?, ?> fields ? fields.get(name) : null;
        if (envelope instanceof Struct struct && struct.schema().field(name) != null) {
            value = struct.get(name);
        }
        return value instanceof Number number ? number.longValue() : 0;
    }

    private boolean isOwn(Table table) throws SQLException {
        return options.altersOwnTables && database.wasCreatedBySink(table.name());
    }

    private String alter(TableName table) {
        return "ALTER TABLE " + table.quoted(database.dialect()) + " ";
    }
}
