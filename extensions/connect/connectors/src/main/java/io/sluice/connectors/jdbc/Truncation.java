/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.RetriableException;

/**
 * Empties the truncated tables of a batch before its rows are written. A source truncates the tables of a foreign key
 * together, but their topics arrive in any order.
 */
final class Truncation {
    private final Database database;
    private final Routes routes;
    private final Map<TableName, Write> pending = new HashMap<>();

    private Truncation(Database database, Routes routes) {
        this.database = database;
        this.routes = routes;
    }

    /** Works inside the batch's transaction. Returns the writes that follow the last TRUNCATE of their table. */
    static List<Write> apply(Database database, Routes routes, List<Write> writes) throws SQLException {
        return writes.stream().anyMatch(Truncation::isTruncate)
                ? new Truncation(database, routes).emptyAll(writes)
                : writes;
    }

    private static boolean isTruncate(Write write) {
        return write.shape().action() == Write.Action.TRUNCATE;
    }

    private List<Write> emptyAll(List<Write> writes) throws SQLException {
        List<Write> remaining = new ArrayList<>();
        for (int i = writes.size() - 1; i >= 0; i--) {
            Write write = writes.get(i);
            TableName table = write.shape().table().name();
            if (isTruncate(write)) {
                pending.put(table, write);
            } else if (!pending.containsKey(table)) {
                remaining.add(write);
            }
        }
        Collections.reverse(remaining);
        for (TableName table : List.copyOf(pending.keySet())) {
            empty(table);
        }
        return remaining;
    }

    private void empty(TableName table) throws SQLException {
        Write write = pending.remove(table);
        if (write == null) {
            return;
        }
        SourceTable source = SourceTable.of(write.change());
        for (ForeignKey key : ForeignKey.to(table, database)) {
            empty(key.child());
            // A copied child may have passed its own TRUNCATE already, so a cascade would reach its new rows.
            if ((key.restricts() || !routes.others(source, key.child()).isEmpty()) && key.isInUse(database)) {
                throw new TableProblem(
                        waiting(table) + "rows of " + key.child() + " refer to it. They may be newer than the TRUNCATE,"
                                + " so drop the foreign key until the sink has caught up",
                        key.drop(database.dialect()));
            }
        }
        try {
            database.execute(write.shape().table().sql(write.shape()));
        } catch (SQLException e) {
            throw SqlErrors.isRefusal(e)
                    ? new TableProblem(
                            waiting(table) + SqlErrors.reason(e), "TRUNCATE TABLE " + table.quoted(database.dialect()))
                    : database.failure(e, table);
        }
        // A task commits its route before its first row, so the route of each deleted row is visible now.
        if (!routes.others(source, table).isEmpty()) {
            throw new RetriableException("Another source has begun to write " + table + ", so its TRUNCATE is undone");
        }
    }

    private static String waiting(TableName table) {
        return "The table " + table + " cannot follow a TRUNCATE: ";
    }
}
