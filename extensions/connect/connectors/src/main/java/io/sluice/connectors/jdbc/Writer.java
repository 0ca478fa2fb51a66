/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Batch;
import io.sluice.connectors.Unavailable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.HashSet;
import java.util.List;

/** Executes writes in their order, inside the current transaction, and finds those that the database refuses. */
record Writer(Database database, Batch batch, Evolution evolution) {
    /** SQL's "data exception", which makes an UPDATE that finds no row a refusal like any other. */
    private static final String NO_ROW = "22000";

    /** Returns whether the database took all of them. A refusal halves the list until one write is left to blame. */
    boolean write(List<Write> writes) throws SQLException {
        Connection connection = database.connection();
        Savepoint before = connection.setSavepoint();
        int start = 0;
        try {
            while (start < writes.size()) {
                int limit = start + Math.min(evolution.options().batchSize, writes.size() - start);
                int end = endOfRun(writes.subList(0, limit), start);
                execute(writes.subList(start, end));
                start = end;
            }
            connection.releaseSavepoint(before);
            return true;
        } catch (SQLException e) {
            if (!SqlErrors.isRefusal(e)) {
                throw start < writes.size()
                        ? database.failure(e, writes.get(start).shape().table().name())
                        : SqlErrors.failure(e);
            }
            connection.rollback(before);
            connection.releaseSavepoint(before);
            if (writes.size() == 1) {
                if (SqlErrors.isNullViolation(e)) {
                    evolution.explainNull(writes.get(0), SqlErrors.reason(e));
                } else if (SqlErrors.mayBeUnknownLabel(e)) {
                    evolution.explainLabel(writes.get(0), SqlErrors.reason(e));
                }
                String table = writes.get(0).shape().table().name().toString();
                batch.refuse(writes.get(0).change().record(), "table " + table + ": " + SqlErrors.reason(e));
            } else {
                write(writes.subList(0, writes.size() / 2));
                write(writes.subList(writes.size() / 2, writes.size()));
            }
            return false;
        }
    }

    /** The drivers join a run into few statements. One statement of PostgreSQL cannot upsert the same key twice. */
    static int endOfRun(List<Write> writes, int start) {
        Write.Shape shape = writes.get(start).shape();
        var keys = new HashSet<List<Object>>();
        int end = start;
        while (end < writes.size()
                && writes.get(end).shape().equals(shape)
                && (shape.action() != Write.Action.UPSERT
                        || keys.add(writes.get(end).key()))) {
            end++;
        }
        return end;
    }

    private void execute(List<Write> run) throws SQLException {
        Write.Shape shape = run.get(0).shape();
        try (PreparedStatement statement =
                database.connection().prepareStatement(shape.table().sql(shape))) {
            for (Write write : run) {
                for (int i = 0; i < shape.columns().size(); i++) {
                    Object value = write.values().get(i);
                    database.dialect().bind(statement, i + 1, shape.columns().get(i), value);
                }
                statement.addBatch();
            }
            int[] counts = statement.executeBatch();
            for (int i = 0; shape.action() == Write.Action.UPDATE && i < counts.length; i++) {
                if (counts[i] == 0 && !run.get(i).change().unavailable().isEmpty()) {
                    String field = run.get(i).change().unavailable().get(0);
                    throw new SQLException("the row is missing, and " + Unavailable.reason(field), NO_ROW);
                }
            }
        }
    }
}
