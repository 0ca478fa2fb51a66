/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The latest record of each key of one partition, in the order of the log. A replaced row stays while a cursor may need
 * it, so each cursor sees the state at one offset without a copy. Not thread-safe.
 */
final class PartitionTable {
    /** The index that was used least recently makes room for another. */
    static final int MAX_INDEXES = 8;

    /** Replaced rows are removed when they make up this fraction of the table. */
    private static final int SWEEP_DIVISOR = 16;

    /** Rows that a cursor passes in one step, so that other readers get their turn. */
    private static final int STEP_ROWS = 256 << 10;

    /** Some rows of a cursor, perhaps none, and the offset at which it continues. */
    record Chunk(List<Row> rows, long nextOffset) {}

    private final LongConsumer memory;
    private final Map<RecordField, FieldIndex> indexes = new LinkedHashMap<>(2, 0.75f, true);
    private final NavigableMap<Long, Integer> cursorsByEnd = new TreeMap<>();
    private Map<Row, Row> latest = new HashMap<>();
    private List<Row> rows = new ArrayList<>();
    private int mostKeys;
    private long start;
    private long end;
    private long rowBytes;
    private long replacedBytes;
    private long pinnedBytes;
    private long countedBytes;

    /** @param memory is told by how many bytes the table grows or shrinks */
    PartitionTable(LongConsumer memory) {
        this.memory = memory;
    }

    long end() {
        return end;
    }

    /** The memory of replaced rows that the last sweep had to keep for cursors. */
    long pinnedBytes() {
        return pinnedBytes;
    }

    /** Takes the next records of the log. */
    void append(List<Record> records, long nextOffset) {
        for (Record record : records) {
            if (record.key() != null && record.offset() >= end) {
                Row row = new Row(record);
                remove(row, record.offset());
                if (record.value() != null) {
                    latest.put(row, row);
                    rows.add(row);
                    rowBytes += row.sizeInBytes();
                }
            }
        }
        end = Math.max(end, nextOffset);
        mostKeys = Math.max(mostKeys, latest.size());
        maintain();
    }

    private void remove(Row key, long offset) {
        Row old = latest.remove(key);
        if (old != null) {
            old.replaceAt(offset);
            replacedBytes += old.sizeInBytes();
        }
    }

    /** Forgets what the log has deleted. Open cursors still see it. */
    void deleteBefore(long logStart) {
        if (logStart > start) {
            between(start, logStart).stream().filter(Row::isLatest).forEach(row -> remove(row, end));
            start = logStart;
            end = Math.max(end, start);
            maintain();
        }
    }

    /** Whether each latest row in [from, to) is among these records. */
    boolean isCoveredBy(List<Record> records, long from, long to) {
        long[] offsets = records.stream().mapToLong(Record::offset).toArray();
        return between(from, to).stream()
                .filter(Row::isLatest)
                .allMatch(row -> Arrays.binarySearch(offsets, row.offset) >= 0);
    }

    /** Their cursors continue with a scan. */
    void dropIndexes() {
        indexes.clear();
        maintain();
    }

    private List<Row> between(long from, long to) {
        return rows.subList(indexOf(rows, from), indexOf(rows, to));
    }

    /** The index of the first row at or after an offset. */
    private static int indexOf(List<Row> sorted, long offset) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).offset < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void maintain() {
        if (cursorsByEnd.isEmpty()) {
            pinnedBytes = 0;
        }
        if (replacedBytes - pinnedBytes > rowBytes / SWEEP_DIVISOR) {
            sweep();
        }
        long bytes = rowBytes;
        for (FieldIndex index : indexes.values()) {
            bytes += index.sizeInBytes();
        }
        memory.accept(bytes - countedBytes);
        countedBytes = bytes;
    }

    private void sweep() {
        BitSet kept = new BitSet(rows.size());
        List<Row> remaining = new ArrayList<>(latest.size() + latest.size() / 8);
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            if (row.isLatest() || isPinned(row)) {
                kept.set(i);
                remaining.add(row);
            } else {
                rowBytes -= row.sizeInBytes();
                replacedBytes -= row.sizeInBytes();
            }
        }
        rows = remaining;
        pinnedBytes = replacedBytes;
        indexes.values().forEach(index -> index.retain(kept));
        if (latest.size() < mostKeys / 4) {
            // A hash map never shrinks by itself.
            latest = new HashMap<>(latest);
            mostKeys = latest.size();
        }
    }

    private boolean isPinned(Row row) {
        Long cursorEnd = cursorsByEnd.higherKey(row.offset);
        return cursorEnd != null && row.wasLatestAt(cursorEnd);
    }

    /** The current state. It has at least the rows with the required values. */
    Cursor open(Optional<RequiredValues> required) {
        Cursor cursor = new Cursor();
        required.ifPresent(cursor::narrow);
        cursorsByEnd.merge(end, 1, Integer::sum);
        return cursor;
    }

    /** Reads the state at one offset in small steps. */
    final class Cursor {
        private final long until = end;
        private long position = start;
        private List<Row> byKey;
        private RecordField field;
        private int[] hashes;

        private void narrow(RequiredValues required) {
            if (required.field().equals(RecordField.KEY)) {
                byKey = required.values().stream()
                        .filter(Objects::nonNull)
                        .map(key -> latest.get(Row.ofKey((ByteBuffer) key)))
                        .filter(Objects::nonNull)
                        .sorted(Comparator.comparingLong(row -> row.offset))
                        .toList();
                return;
            }
            field = required.field();
            hashes = FieldIndex.sortedHashes(required);
            indexes.computeIfAbsent(field, FieldIndex::new);
            if (indexes.size() > MAX_INDEXES) {
                indexes.remove(indexes.keySet().iterator().next());
            }
        }

        long until() {
            return until;
        }

        /** The last chunk ends at {@link #until}. */
        Chunk next(int maxBytes) {
            List<Row> source = byKey == null ? rows : byKey;
            FieldIndex index = indexes.get(field);
            int at = indexOf(source, position);
            int last = indexOf(source, until);
            int limit = Math.min(Math.min(last, at + STEP_ROWS), index == null ? last : index.extend(rows));
            List<Row> found = new ArrayList<>();
            long bytes = 0;
            while (at < limit && bytes < maxBytes) {
                at = index == null ? at : index.find(hashes, at, limit);
                if (at < limit) {
                    Row row = source.get(at++);
                    if (row.wasLatestAt(until)) {
                        found.add(row);
                        bytes += row.sizeInBytes();
                    }
                }
            }
            position = at < last ? source.get(at).offset : until;
            maintain();
            return new Chunk(found, position);
        }

        /** Must be called exactly once. */
        void close() {
            cursorsByEnd.compute(until, (offset, count) -> count == 1 ? null : count - 1);
            maintain();
        }
    }
}
