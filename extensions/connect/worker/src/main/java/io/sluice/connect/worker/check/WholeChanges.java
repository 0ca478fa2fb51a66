/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/**
 * Keeps the records of one change in one poll, and so in one transaction.
 *
 * <p>Debezium sends a delete and its tombstone, and adds an insert if a key has changed. All have the same offset, and
 * its poll can end between them. A task that restarted at that offset would skip the rest.
 */
final class WholeChanges {
    /** The delete and the tombstone of a changed key have this header. */
    private static final String NEW_KEY = "__debezium.newkey";

    private final SourceTask task;
    private final boolean sendsTombstones;
    private final boolean sendsNewKeys;
    private List<SourceRecord> incomplete = List.of();

    WholeChanges(SourceTask task, DebeziumSettings settings) {
        this.task = task;
        sendsTombstones = !settings.choice("tombstones.on.delete", "true").equals("false");
        // MySQL's connector skips events of the log and not records, so it still sends the insert of a changed key.
        sendsNewKeys = !settings.isPostgres()
                || !NameList.split(settings.choice("skipped.operations", "")).contains("c");
    }

    List<SourceRecord> poll() throws InterruptedException {
        List<SourceRecord> records = new ArrayList<>(incomplete);
        // If the poll fails, Debezium continues at the committed offset and sends these again.
        incomplete = List.of();
        List<SourceRecord> polled = task.poll();
        if (polled != null) {
            records.addAll(polled);
        }
        List<SourceRecord> tail = records.subList(startOfIncomplete(records), records.size());
        incomplete = List.copyOf(tail);
        tail.clear();
        return records;
    }

    private int startOfIncomplete(List<SourceRecord> records) {
        int start = records.size();
        if (start > 0 && isContinued(records.get(start - 1))) {
            Map<String, ?> offset = records.get(--start).sourceOffset();
            while (start > 0 && offset.equals(records.get(start - 1).sourceOffset())) {
                start--;
            }
        }
        return start;
    }

    private boolean isContinued(SourceRecord record) {
        return (sendsNewKeys && record.headers().lastWithName(NEW_KEY) != null)
                || (sendsTombstones
                        && record.value() instanceof Struct envelope
                        && envelope.schema().field("op") != null
                        && "d".equals(envelope.get("op")));
    }
}
