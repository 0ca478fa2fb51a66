/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/** Folds changes into the record of each key. If several partitions have a key, the newest wins. Not thread-safe. */
final class TableRows {
    private static final Comparator<Record> BY_TIME = Comparator.comparingLong(Record::timestampMs)
            .thenComparing(Record::topic)
            .thenComparingInt(Record::partition)
            .thenComparingLong(Record::offset);

    private final DoubleSupplier random;
    private final Consumer<SluiceException> warn;
    private final Map<String, List<Record>> duplicates = new HashMap<>();
    private PersistentMap<Record> rows = new PersistentMap<>();
    private boolean warned;

    TableRows(DoubleSupplier random, Consumer<SluiceException> warn) {
        this.random = random;
        this.warn = warn;
    }

    Map<String, Record> current() {
        return rows;
    }

    void apply(Record change) {
        // A key that its schema decodes to JSON's null arrives without bytes.
        String key = change.key() == null ? "null" : TablePublisher.key(change.key());
        Record shown = rows.get(key);
        List<Record> versions =
                new ArrayList<>(shown == null ? List.of() : duplicates.getOrDefault(key, List.of(shown)));
        versions.removeIf(version -> SnapshotMerge.Key.of(version).equals(SnapshotMerge.Key.of(change)));
        if (!change.isRemoved()) {
            versions.add(change);
        }
        rows = versions.isEmpty()
                ? rows.without(key)
                : rows.with(key, Collections.max(versions, BY_TIME), (int) (random.getAsDouble() * Integer.MAX_VALUE));
        if (versions.size() < 2) {
            duplicates.remove(key);
            return;
        }
        duplicates.put(key, versions);
        if (!warned) {
            warned = true;
            warn.accept(new SluiceException(
                    SluiceException.DUPLICATE_KEY,
                    versions + " have the same key, and the table shows the newest. Keep each key in one partition"));
        }
    }
}
