/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Batch;
import io.sluice.connectors.BatchSinkTask;
import io.sluice.connectors.Settings;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes each poll in one database transaction, together with its {@link Offsets}. */
public final class JdbcSinkTask extends BatchSinkTask {
    private Settings settings;
    private Offsets offsets;
    private Database database;
    private Tables tables;

    @Override
    protected ConfigDef definition() {
        return JdbcSinkConnector.definition();
    }

    @Override
    protected void start(Settings settings) {
        this.settings = settings;
        offsets = new Offsets(settings);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        try {
            connect();
            context.offset(offsets.open(database, partitions));
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }

    @Override
    protected void write(Collection<SinkRecord> records) {
        boolean written = false;
        try {
            connect();
            while (!tryToWrite(offsets.unwritten(records))) {
                database.connection().rollback();
                offsets.reload(database, records);
            }
            written = true;
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        } finally {
            if (!written) {
                stop(); // releases the locks, whatever state the transaction is in
            }
        }
    }

    @Override
    public void stop() {
        if (database != null) {
            database.close();
            database = null;
        }
    }

    /** Returns false if the stored offsets are not the expected ones. */
    private boolean tryToWrite(List<SinkRecord> records) throws SQLException {
        if (records.isEmpty()) {
            return true;
        }
        Batch batch = batch(records);
        // This may create a table, which ends a transaction in MySQL.
        List<Write> writes = tables.plan(batch);
        database.begin();
        if (!offsets.advance(database, records)) {
            return false;
        }
        if (!new Writer(database, batch).write(writes)) {
            tables.forget();
        }
        // Before the commit: after it, nobody would read a refused record again.
        batch.reportRefusals();
        database.connection().commit();
        offsets.committed(records);
        return true;
    }

    private void connect() throws SQLException {
        if (database == null || !database.isAlive()) {
            stop();
            database = Database.connect(settings);
            tables = new Tables(database, settings);
        }
    }
}
