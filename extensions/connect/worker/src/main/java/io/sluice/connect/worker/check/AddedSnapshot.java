/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;

/**
 * The snapshot of tables that were added to a source, taken by a second task of Debezium that sees no offsets.
 *
 * <p>Design note: Debezium's blocking snapshots are forgotten at a kill and only log their errors. Its incremental ones
 * need keys, and a signal table or MySQL's GTIDs.
 */
final class AddedSnapshot {
    private static final String HEARTBEAT = "io.debezium.connector.common.Heartbeat";

    private final SourceTask task;
    private final Map<String, String> settings;
    private final Map<String, ?> offset;
    private final AtomicLong uncommitted = new AtomicLong();
    private boolean isRunning;
    private boolean hasEnded;

    /** @param offset the source's position, which the rows must leave as it is */
    AddedSnapshot(SourceTask task, Map<String, String> ofSource, List<Table> tables, Map<String, ?> offset) {
        this.task = task;
        this.offset = offset;
        settings = new HashMap<>(ofSource);
        settings.keySet().removeIf(key -> key.matches("(heartbeat|signal|notification|schema\\.history)\\..*"));
        settings.put("snapshot.mode", "initial_only");
        settings.put(DebeziumSettings.SNAPSHOT_LIST, NameList.of(tables));
        // Locks would only tie the snapshot to a position in the log.
        settings.put("snapshot.locking.mode", "none");
        settings.put("schema.history.internal", "io.debezium.relational.history.MemorySchemaHistory");
        settings.put("schema.history.internal.store.only.captured.tables.ddl", "true");
        // A heartbeat marks the end, also if the tables are empty.
        settings.put("heartbeat.interval.ms", Integer.toString(Integer.MAX_VALUE));
    }

    /** Whether Debezium has yet to finish its first snapshot at this offset, which may be null. */
    static boolean isBeforeStream(Map<String, ?> offset) {
        return offset == null
                || (String.valueOf(offset.get("snapshot")).matches("(?i)true|initial")
                        && !Boolean.TRUE.equals(offset.get("snapshot_completed")));
    }

    List<SourceRecord> poll(SourceTaskContext context) throws InterruptedException {
        if (!isRunning) {
            isRunning = true;
            task.initialize(new WithoutOffsets(settings, context.pluginMetrics()));
            task.start(settings);
        }
        List<SourceRecord> rows = new ArrayList<>();
        for (SourceRecord record : task.poll()) {
            String kind = record.valueSchema() == null
                    ? ""
                    : String.valueOf(record.valueSchema().name());
            if (kind.equals(HEARTBEAT)) {
                hasEnded |= !isBeforeStream(record.sourceOffset());
            } else if (kind.endsWith(".Envelope")) {
                rows.add(new Row(record, offset, uncommitted));
            }
        }
        uncommitted.addAndGet(rows.size());
        if (hasEnded) {
            stop();
        }
        return rows;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    boolean isCommitted() {
        return hasEnded && uncommitted.get() == 0;
    }

    void stop() {
        if (isRunning) {
            isRunning = false;
            task.stop();
        }
    }

    /** No two are equal, because Connect reports the commit of equal records only once. */
    static final class Row extends SourceRecord {
        private final AtomicLong uncommitted;

        private Row(SourceRecord row, Map<String, ?> offset, AtomicLong uncommitted) {
            super(
                    row.sourcePartition(),
                    offset,
                    row.topic(),
                    row.kafkaPartition(),
                    row.keySchema(),
                    row.key(),
                    row.valueSchema(),
                    row.value(),
                    row.timestamp(),
                    row.headers());
            this.uncommitted = uncommitted;
        }

        void committed() {
            uncommitted.decrementAndGet();
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }
}
