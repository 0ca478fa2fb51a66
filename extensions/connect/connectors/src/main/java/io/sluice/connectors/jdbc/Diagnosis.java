/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import io.sluice.connectors.TableProblem;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;

/** Finds out whether a refused write shows a problem of its whole table, and then throws a {@link TableProblem}. */
record Diagnosis(Database database, Options options) {
    /** These have the type of their column, but lie outside the range that one of the databases gives it. */
    private static final Pattern EXTREME =
            Pattern.compile("(?i)NaN|-?infinity|after the year.*|\\d{4,}-\\d\\d-\\d\\d.*|-?\\d{4,}:.*|P-?\\d+Y.*");

    /** Debezium garbles the values of these types, so the source's own type cannot read them either. */
    private static final Set<String> GARBLED =
            Set.of("box[]", "int2vector", "oidvector", "int2vector[]", "oidvector[]");

    void explain(Write write, SQLException error) throws SQLException {
        if (SqlErrors.isNullViolation(error)) {
            explainNull(write, SqlErrors.reason(error));
        } else if (SqlErrors.isMissingPartition(error) && options.waitsForColumns) {
            TableName table = SqlErrors.table(error, write.shape().table().name());
            throw new TableProblem(
                    "The table " + table + " has no partition for the record " + position(write.change())
                            + ". Add one, best with the bounds that it has in the source",
                    database.dialect().addPartition(database, table, SqlErrors.reason(error)));
        } else if (SqlErrors.isUnreadableValue(error) && options.waitsForValuesOf(write.change())) {
            explainValue(write, SqlErrors.reason(error));
        }
    }

    /** The copy differs already, and every later change of the row would be refused too. */
    void explainMissingRow(Write write) {
        if (options.waitsForValuesOf(write.change())) {
            throw new TableProblem("The table " + write.shape().table().name() + " has no row that equals \"before\" in"
                    + " the record " + position(write.change()) + ", whose source table has no primary key. Deliver the"
                    + " refused records, or correct the row. If the topic has several partitions, the row may come"
                    + " later: set table.mismatch=refuse, and deliver the record afterwards");
        }
    }

    /** Only a schema tells the new type. */
    void explainType(TableName table, Column column, Change change, String reason) throws SQLException {
        if (!options.waitsForValuesOf(change)) {
            return;
        }
        Schema schema = options.projection.schema(change, column.name());
        String type = schema == null ? null : new TableDefinition(database.dialect()).type(schema, column.key());
        String statement = null;
        if (type != null && Column.of("", type, false, false).kind() != column.kind()) {
            String using = " USING " + database.dialect().quote(column.name()) + "::text::" + type;
            statement = alter(table)
                    + database.dialect().retype(database, table, column, type)
                    + database.dialect().type(using, "");
        }
        throw new TableProblem(
                "The column " + table + "." + column.name() + " cannot read the record " + position(change)
                        + ". Give it the type that it has in the source, or set table.mismatch=refuse (" + reason + ")",
                statement);
    }

    /** Only the database knows whether a trigger fills a column, so this follows its refusal of a NULL. */
    private void explainNull(Write write, String error) throws SQLException {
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
                                + position(write.change()) + " has no value for it",
                        alter(table) + database.dialect().allowNull(database, table, column));
            }
        }
    }

    private void explainValue(Write write, String error) throws SQLException {
        TableName table = write.shape().table().name();
        for (int i = 0; i < write.values().size(); i++) {
            Column column = write.shape().columns().get(i);
            Object value = write.values().get(i);
            if (value != null
                    && !GARBLED.contains(column.type())
                    && !isExtreme(column, value)
                    && database.dialect().isCause(database, column, value, error)) {
                explainLabel(table, column, value, write.change());
                // The error quotes the value, and more users may see a task's state than its records.
                explainType(table, column, write.change(), "it is " + column.type());
            }
        }
    }

    private void explainLabel(TableName table, Column column, Object value, Change change) throws SQLException {
        for (Object item : value instanceof List<?> items ? items : Collections.singletonList(value)) {
            String statement = column.kind() == Column.Kind.OTHER && item instanceof String label
                    ? database.dialect().addLabel(database, table, column, label)
                    : null;
            if (statement != null) {
                throw new TableProblem(
                        "The column " + table + "." + column.name() + " lacks a label of the record " + position(change)
                                + ". Add or rename it as in the source",
                        statement);
            }
        }
    }

    /** MySQL stores an invalid label as the empty text, which the same type refuses in a strict mode. */
    private static boolean isExtreme(Column column, Object value) {
        if (value instanceof List<?> items) {
            return items.stream().anyMatch(item -> item != null && isExtreme(column, item));
        }
        return switch (column.kind()) {
            case DECIMAL, FLOAT, DATE, TIMESTAMP, INTERVAL ->
                EXTREME.matcher(value.toString()).matches();
            default -> column.type().startsWith("enum(") && value.equals("");
        };
    }

    private static String position(Change change) {
        return Change.position(change.record());
    }

    private String alter(TableName table) {
        return "ALTER TABLE " + table.quoted(database.dialect()) + " ";
    }
}
