/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Batch;
import io.sluice.connectors.Change;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.TopicIds;
import io.sluice.connectors.redelivery.RedeliveringTask;
import io.sluice.connectors.redelivery.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes each poll in one database transaction, together with its {@link Offsets}. */
public final class JdbcSinkTask extends RedeliveringTask {
    private static final Logger LOG = LoggerFactory.getLogger(JdbcSinkTask.class);

    private final Set<String> mergedTopics = new HashSet<>();
    private Settings settings;
    private Options options;
    private Warnings warnings;
    private RefusedOffsets refused;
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
        options = new Options(settings);
        warnings = new Warnings(offsets.connector(), this::notice);
        if (!options.ignored.isEmpty()) {
            notice(
                    "ignored",
                    "The sink ignores " + String.join(", ", options.ignored) + ", as when it was created."
                            + " Remove these settings, or create the sink again");
        }
    }

    @Override
    protected long retryTimeoutMs(Settings settings) {
        return new Options(settings).retryTimeoutMs;
    }

    /** Connect also calls this while no records arrive, so a warning that a user has deleted goes away. */
    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> positions) {
        try {
            if (database != null && !warnings.isEmpty()) {
                connect();
                warnings.reload();
            }
        } catch (SQLException | ConnectException e) {
            LOG.debug("The warnings cannot be read; the next write reports why", e);
            stop();
        }
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        try {
            connect();
            tables.forget();
            Map<TopicPartition, Long> positions = offsets.open(database, partitions);
            refused.rewind(partitions, positions);
            context.offset(positions);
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
                tables.forget();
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
    protected Row rowOf(Change change) {
        try {
            return tables.rowOf(change, mergedTopics);
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }

    @Override
    protected List<String> foldKeys(List<Row> rows) {
        try {
            connect();
            return KeyFolder.fold(database, rows);
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }

    @Override
    protected Set<String> mergedTopics() {
        return mergedTopics;
    }

    @Override
    protected Set<Long> unwritten(TopicPartition partition, long first, long last) {
        try {
            connect();
            return refused.between(partition, first, last);
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }

    @Override
    protected void forgetRefusals() {
        try {
            connect();
            refused.clear();
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }

    @Override
    protected void rewrite(List<SinkRecord> records, Map<TopicPartition, Long> next) {
        // Offsets move behind records, so an empty one stands for each of them.
        List<SinkRecord> marks = new ArrayList<>();
        next.forEach((at, offset) ->
                marks.add(new SinkRecord(at.topic(), at.partition(), null, null, null, null, offset - 1)));
        try {
            connect();
            Batch batch = batch(records);
            if (!execute(batch, new Writer(database, batch, options, true), marks)) {
                throw new ConnectException("Another task has written to the target during the redelivery");
            }
            commit(batch, marks);
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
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
        var writer = new Writer(database, batch, options, false);
        try {
            if (!execute(batch, writer, records)) {
                return false;
            }
        } catch (TableProblem e) {
            // The records before a problem are written first. They might not fit after its cure, such as a rename.
            SinkRecord cause = tables.unplanned() == null ? writer.unwritten() : tables.unplanned();
            int before = cause == null ? 0 : records.indexOf(cause);
            if (before > 0) {
                stop();
                write(records.subList(0, before));
            }
            throw e;
        }
        refused.add(batch.refusedRecords());
        commit(batch, records);
        return true;
    }

    private boolean execute(Batch batch, Writer writer, List<SinkRecord> records) throws SQLException {
        // This may create a table, which ends a transaction in MySQL.
        List<Write> writes = tables.plan(batch);
        database.begin();
        if (!offsets.advance(database, records)) {
            return false;
        }
        if (!writer.write(tables.truncate(writes))) {
            tables.forget();
        }
        return true;
    }

    private void commit(Batch batch, List<SinkRecord> records) throws SQLException {
        // Before the commit: after it, nobody would read a refused record again.
        batch.reportRefusals();
        database.connection().commit();
        offsets.committed(records);
    }

    private void connect() throws SQLException {
        if (database == null || !database.isAlive()) {
            stop();
            database = Database.connect(settings);
            warnings.open(database, !options.rules.needsOwnTables());
            var routes = new Routes(database, offsets.connector(), !options.rules.needsOwnTables());
            notice(
                    "routes",
                    routes.isAvailable()
                            ? null
                            : "The sink may not create or write the table sluice_tables,"
                                    + " so it notices neither merged tables nor dropped columns. Grant it this right, and restart it");
            Object deadLetters = settings.originals().get("errors.deadletterqueue.topic.name");
            refused = new RefusedOffsets(
                    database, offsets.connector(), deadLetters instanceof String topic && !topic.isBlank());
            var evolution = new Evolution(database, options, routes, warnings, redelivers());
            tables = new Tables(evolution, new TopicIds(settings));
        }
    }
}
