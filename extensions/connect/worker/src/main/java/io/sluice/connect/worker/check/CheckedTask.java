/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Finding.Refuses;
import io.sluice.connect.worker.truncate.TruncateFilter;
import io.sluice.connect.worker.truncate.TruncateSettings;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task of Debezium, which then never changes the publication itself. A kill after any step loses nothing:
 *
 * <ol>
 *   <li>Store which tables lack a snapshot.
 *   <li>Publish the tables that pass the check.
 *   <li>Wait for the transactions that wrote to them before, whose changes the stream lacks.
 *   <li>Take their snapshot.
 *   <li>Continue the stream at its old position, which is before the snapshot.
 *   <li>Store that the tables are complete, once their rows are committed.
 * </ol>
 */
final class CheckedTask extends SourceTask {
    private static final Logger LOG = LoggerFactory.getLogger(CheckedTask.class);
    private static final long WRITERS_INTERVAL_MS = 500;
    private static final long RECONNECT_INTERVAL_MS = 1000;
    private static final int SNAPSHOT_ATTEMPTS_MAX = 3;

    /** The SQL states of a PostgreSQL that does not answer, is starting or stopping, or has too many clients. */
    private static final Set<String> UNAVAILABLE = Set.of("08001", "57P03", "53300");

    private final Supplier<SourceTask> tasks;
    private final SourceTask stream;
    private final CoverageStore store;
    private final SourceMonitor monitor;
    private final UnsentRecords unsent;
    private final TruncateFilter truncates;
    private final boolean isRestored;
    private final Map<String, String> forDebezium = new HashMap<>();
    private final Set<String> writers = new HashSet<>();

    private DebeziumSettings settings;
    private List<Table> added = List.of();
    private AddedSnapshot snapshot;
    private Coverage afterSnapshot;
    private NewTables newTables;
    private WholeChanges changes;
    private boolean isPrepared;
    private boolean hasSentRecords;
    private boolean isInFirstSnapshot;
    private int failedSnapshots;
    private volatile boolean isStreaming;
    private volatile List<SourceRecord> uncommitted = List.of();

    CheckedTask(
            Supplier<SourceTask> tasks,
            CoverageStore store,
            SourceMonitor monitor,
            UnsentRecords unsent,
            TruncateFilter truncates,
            boolean isRestored) {
        this.tasks = tasks;
        this.stream = tasks.get();
        this.store = store;
        this.monitor = monitor;
        this.unsent = unsent;
        this.truncates = truncates;
        this.isRestored = isRestored;
    }

    @Override
    public String version() {
        return stream.version();
    }

    @Override
    public void start(Map<String, String> given) {
        settings = new DebeziumSettings(given);
        forDebezium.putAll(given);
        // A vendor's connector may use Debezium's task with a database that the check does not know.
        isPrepared = !settings.isDebezium() || tryToPrepare();
        if (!isPrepared) {
            LOG.warn("The database of {} accepts no connection; the task waits for it", settings.name());
            monitor.refresh(settings.name());
        } else if (snapshot == null && writers.isEmpty()) {
            startStream();
        }
    }

    /** Like Debezium's task, this one outlasts an outage, because the restart of a failed task can take minutes. */
    private boolean tryToPrepare() {
        try (SourceDatabase database = open()) {
            prepare(database);
        } catch (SQLException e) {
            if (isUnavailable(e)) {
                return false;
            }
            throw new ConnectException("The tables could not be checked and published: " + e.getMessage(), e);
        }
        monitor.refresh(settings.name());
        return true;
    }

    private static boolean isUnavailable(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause ->
                        cause instanceof SQLException sql && UNAVAILABLE.contains(String.valueOf(sql.getSQLState())));
    }

    private void prepare(SourceDatabase database) throws SQLException {
        requireUsableSlot(database);
        // The slot follows the offset, so it is read first.
        Optional<SourceDatabase.Slot> restoredSlot = isRestored ? database.slot() : Optional.empty();
        // These reads can take long, and the plan must be fresh when it is carried out.
        Optional<Coverage> stored = store.read(settings.name());
        Map<String, ?> offset = storedOffset();
        restoredSlot.ifPresent(slot -> SlotCheck.requireNoGap(settings, slot, offset));
        Plan plan = database.plan();
        if (!plan.canStart()) {
            throw new ConnectException("Nothing was published: "
                    + plan.findings().stream()
                            .filter(finding -> finding.refuses() != Refuses.NEVER)
                            .min(Comparator.comparing(Finding::refuses))
                            .map(Finding::line)
                            .orElse("no table matches the source's filters"));
        }
        isInFirstSnapshot = AddedSnapshot.isBeforeStream(offset);
        List<Table> incomplete = isInFirstSnapshot
                ? hidingRows(plan.copied())
                : stored.orElseGet(() -> Coverage.of(settings, plan, List.of())).incomplete(settings, plan);
        Coverage coverage = Coverage.of(settings, plan, incomplete);
        if (!stored.equals(Optional.of(coverage))) {
            store.write(settings.name(), coverage);
        }
        database.execute(plan.statements());
        restrict(plan);
        List<Table> readable = incomplete.stream().filter(Table::showsAllRows).toList();
        // The creation of a slot waits for open transactions itself.
        added = isInFirstSnapshot && database.slot().isPresent() ? plan.copied() : readable;
        if (!added.isEmpty()) {
            writers.addAll(database.writers(added));
            LOG.info("The snapshot of {} begins after {} open transactions", Finding.names(added), writers.size());
        }
        afterSnapshot = Coverage.of(settings, plan, hidingRows(incomplete));
        if (!readable.isEmpty()) {
            snapshot = new AddedSnapshot(tasks.get(), forDebezium, readable, offset);
        }
        if (plan.followsNewTables()) {
            newTables = monitor.newTables(settings, this::hasNewTables);
        }
    }

    private Map<String, ?> storedOffset() {
        return context.offsetStorageReader().offset(Map.of("server", settings.get("topic.prefix", "")));
    }

    private boolean hasNewTables() throws SQLException {
        Thread.currentThread().setContextClassLoader(stream.getClass().getClassLoader());
        try (SourceDatabase database = open()) {
            return afterSnapshot.incomplete(settings, database.plan()).stream().anyMatch(Table::showsAllRows);
        }
    }

    /** Debezium would wait half an hour for a lost slot, while its task seems to run and can't be stopped. */
    private void requireUsableSlot(SourceDatabase database) throws SQLException {
        Optional<SourceDatabase.Slot> slot = database.slot();
        if (slot.isEmpty() && settings.isPostgres() && settings.streams()) {
            SlotCheck.requireNoPosition(settings, storedOffset());
        }
        Optional<SourceDatabase.Slot> lost = slot.filter(SourceDatabase.Slot::lost);
        if (lost.isPresent()) {
            monitor.refresh(settings.name());
            throw new ConnectException("The replication slot is lost, and so are changes; run SELECT"
                    + " pg_drop_replication_slot('" + lost.get().name() + "'), empty the copies, and take a new"
                    + " snapshot with sluice connect offsets --reset");
        }
    }

    private static List<Table> hidingRows(List<Table> tables) {
        return tables.stream().filter(table -> !table.showsAllRows()).toList();
    }

    private void restrict(Plan plan) {
        if (settings.isPostgres()) {
            forDebezium.put(DebeziumSettings.PUBLICATION_MODE, "disabled");
        }
        var truncate = new TruncateSettings(settings.all());
        if (truncate.sends() && truncate.isOutbox()) {
            forDebezium.put(TruncateSettings.SKIPPED, truncate.skipping());
        }
        if (!plan.leftOut().isEmpty()) {
            List<Table> read = plan.tables().stream()
                    .filter(settings.tableFilter().and(settings.snapshotFilter()))
                    .filter(table -> !plan.leftOut().contains(table))
                    .toList();
            // An empty list would stand for all tables.
            forDebezium.put(DebeziumSettings.SNAPSHOT_LIST, read.isEmpty() ? "(?!)" : NameList.of(read));
        }
    }

    private void startStream() {
        stream.initialize(context);
        changes = new WholeChanges(stream, settings);
        isStreaming = true;
        stream.start(forDebezium);
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        try {
            List<SourceRecord> records = nextRecords();
            if (records != null && !records.isEmpty()) {
                uncommitted = records;
                hasSentRecords = true;
                isInFirstSnapshot = isInFirstSnapshot
                        && AddedSnapshot.isBeforeStream(
                                records.get(records.size() - 1).sourceOffset());
            }
            // The snapshot of empty tables has no record that tells its end.
            if (newTables != null && isStreaming && snapshot == null && !(isInFirstSnapshot && hasSentRecords)) {
                newTables.poll();
            }
            return records;
        } catch (RetriableException e) {
            // Debezium would repeat a snapshot for ever after any SQL error, while its task seems to run.
            if ((isInFirstSnapshot || !isStreaming)
                    && !isUnavailable(e)
                    && ++failedSnapshots >= SNAPSHOT_ATTEMPTS_MAX) {
                throw new ConnectException("The snapshot has failed " + failedSnapshots + " times", e);
            }
            if (settings.isDebezium() && settings.isPostgres()) {
                try (SourceDatabase database = open()) {
                    requireUsableSlot(database);
                } catch (SQLException unchecked) {
                    monitor.refresh(settings.name());
                }
            }
            throw e;
        }
    }

    private List<SourceRecord> nextRecords() throws InterruptedException {
        if (!isStreaming) {
            if (!isPrepared) {
                Utils.sleep(RECONNECT_INTERVAL_MS);
                isPrepared = tryToPrepare();
                return List.of();
            } else if (!haveWritersEnded()) {
                return List.of();
            } else if (snapshot != null && !snapshot.hasEnded()) {
                return snapshot.poll(context);
            }
            startStream();
        }
        recordSnapshot();
        return truncates.apply(forDebezium, changes.poll());
    }

    private boolean haveWritersEnded() {
        if (!writers.isEmpty()) {
            Utils.sleep(WRITERS_INTERVAL_MS);
            try (SourceDatabase database = open()) {
                writers.retainAll(database.writers(added));
            } catch (SQLException e) {
                if (!isUnavailable(e)) {
                    throw new ConnectException(DatabaseCheck.notChecked(e), e);
                }
            }
        }
        return writers.isEmpty();
    }

    private void recordSnapshot() {
        if (snapshot != null && snapshot.isCommitted()) {
            store.write(settings.name(), afterSnapshot);
            snapshot = null;
            monitor.refresh(settings.name());
        }
    }

    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) throws InterruptedException {
        if (record instanceof AddedSnapshot.Row row) {
            row.committed();
        } else {
            stream.commitRecord(record, metadata);
        }
    }

    @Override
    public void commit() throws InterruptedException {
        uncommitted = List.of();
        if (isStreaming) {
            stream.commit();
        }
    }

    @Override
    public void stop() {
        if (!uncommitted.isEmpty()) {
            unsent.remember(settings.name(), uncommitted);
            // Debezium reads its offsets when it stops, which would wait for this task's own failed transaction.
            stream.initialize(new WithoutOffsets(forDebezium, context.pluginMetrics()));
        }
        if (isStreaming) {
            stream.stop();
        } else if (snapshot != null) {
            snapshot.stop();
        }
        recordSnapshot();
    }

    private SourceDatabase open() throws SQLException {
        return SourceDatabase.open(settings, stream.getClass().getClassLoader());
    }
}
