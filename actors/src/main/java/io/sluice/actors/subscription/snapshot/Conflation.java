/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionEvent.Progress;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.log.batch.Record;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** The changes that wait for a slow reader: only the latest of each key, in the order of the log. Not thread-safe. */
final class Conflation {
    private static final class Backlog {
        private final Map<Row, Row> rows = new LinkedHashMap<>();
        private long nextOffset;
    }

    private final LongConsumer memory;
    private final Map<PartitionName, Backlog> partitions = new LinkedHashMap<>();

    Conflation(LongConsumer memory) {
        this.memory = memory;
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    void add(SubscriptionEvent event) {
        Backlog backlog =
                partitions.computeIfAbsent(new PartitionName(event.topic(), event.partition()), name -> new Backlog());
        backlog.nextOffset = event.nextOffset();
        if (event instanceof Records changes) {
            long bytes = 0;
            for (Record record : changes.records()) {
                Row row = new Row(record);
                Row old = backlog.rows.remove(row);
                backlog.rows.put(row, row);
                bytes += row.sizeInBytes() - (old == null ? 0 : old.sizeInBytes());
            }
            memory.accept(bytes);
        }
    }

    /** The next event of the wanted partitions, which take turns. */
    Optional<SubscriptionEvent> poll(Predicate<PartitionName> wanted, int maxBytes) {
        return partitions.keySet().stream().filter(wanted).findFirst().map(name -> take(name, maxBytes));
    }

    private SubscriptionEvent take(PartitionName name, int maxBytes) {
        Backlog backlog = partitions.remove(name);
        List<Record> records = new ArrayList<>();
        Iterator<Row> rows = backlog.rows.keySet().iterator();
        long bytes = 0;
        while (rows.hasNext() && bytes < maxBytes) {
            Row row = rows.next();
            rows.remove();
            records.add(row.toRecord());
            bytes += row.sizeInBytes();
        }
        memory.accept(-bytes);
        long nextOffset = backlog.nextOffset;
        if (rows.hasNext()) {
            nextOffset = rows.next().offset;
            partitions.put(name, backlog);
        }
        return records.isEmpty()
                ? new Progress(name.topic(), name.partition(), nextOffset)
                : new Records(name.topic(), name.partition(), records, nextOffset);
    }

    void clear() {
        partitions.clear();
    }
}
