/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Batch;
import io.sluice.connectors.Unavailable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import org.apache.kafka.connect.sink.SinkRecord;

/** Executes writes in their order, inside the current transaction, and finds those that the database refuses. */
final class Writer {
    /** SQL's "data exception", which makes a statement that finds no row a refusal like any other. */
    private static final String NO_ROW = "22000";

    private static final String NO_OLD_ROW = "no row equals its old row, and the source table has no primary key";

    private final Database database;
    private final Batch batch;
    private final Options options;
    private final boolean redelivers;
    private SinkRecord unwritten;

    /** A redelivery does not wait here, because one record would keep all others from being delivered. */
    Writer(Database database, Batch batch, Options options, boolean redelivers) {
        this.database = database;
        this.batch = batch;
        this.options = options;
        this.redelivers = redelivers;
    }

    /** The record at which {@link #write} has found a problem of its table, or null. */
    SinkRecord unwritten() {
        return unwritten;
    }

    /** Returns whether the database took all of them. A refusal halves the list until one write is left to blame. */
    boolean write(List<Write> writes) throws SQLException {
        Connection connection = database.connection();
        Savepoint before = connection.setSavepoint();
        int start = 0;
        try {
            while (start < writes.size()) {
                int limit = start + Math.min(options.batchSize, writes.size() - start);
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
                refuse(writes.get(0), e);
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

    private void refuse(Write write, SQLException error) throws SQLException {
        if (!redelivers) {
            unwritten = write.change().record();
            var diagnosis = new Diagnosis(database, options);
            if (NO_OLD_ROW.equals(error.getMessage())) {
                diagnosis.explainMissingRow(write);
            } else {
                diagnosis.explain(write, error);
            }
            unwritten = null;
        }
        batch.refuse(write.change().record(), "table " + write.shape().table().name() + ": " + SqlErrors.reason(error));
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
            if (shape.byOldRow() != null && Arrays.stream(counts).anyMatch(count -> count == 0)) {
                throw new SQLException(NO_OLD_ROW, NO_ROW);
            }
            for (int i = 0; shape.action() == Write.Action.UPDATE && i < counts.length; i++) {
                if (counts[i] == 0 && !run.get(i).change().unavailable().isEmpty()) {
                    String field = run.get(i).change().unavailable().get(0);
                    throw new SQLException("the row is missing, and " + Unavailable.reason(field), NO_ROW);
                }
            }
        }
    }
}
