/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RequiredValues;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** One reader's use of a {@link TopicTable}: it waits for the table, and then holds cursors. Only for the tables' executor. */
final class TableRead {
    final TopicTable.Key key;
    final Map<Integer, Long> logStarts;
    private final NavigableMap<Integer, Long> awaitedEnds;
    private final Optional<RequiredValues> required;
    private final Listener listener;
    private final Map<Integer, PartitionTable.Cursor> cursors = new HashMap<>();
    private TopicTable table;
    private long openedMs = Long.MAX_VALUE;

    /** Is called on the tables' executor. */
    interface Listener {
        void opened(Map<PartitionName, Long> ends);

        void read(PartitionName partition, PartitionTable.Chunk chunk);

        void failed(Throwable cause);
    }

    TableRead(
            TopicTable.Key key,
            Map<Integer, Long> logStarts,
            Map<Integer, Long> leaderEnds,
            Optional<RequiredValues> required,
            Listener listener) {
        this.key = key;
        this.logStarts = logStarts;
        this.awaitedEnds = new TreeMap<>(leaderEnds);
        this.required = required;
        this.listener = listener;
    }

    void join(TopicTable joined) {
        table = joined;
        joined.add(this);
    }

    /** Whether the table has all that was written before the request. */
    boolean isReady() {
        while (!awaitedEnds.isEmpty() && table.hasReached(awaitedEnds.firstEntry())) {
            awaitedEnds.pollFirstEntry();
        }
        return awaitedEnds.isEmpty();
    }

    void open(long nowMs) {
        openedMs = nowMs;
        Map<PartitionName, Long> ends = new TreeMap<>();
        for (int partition : logStarts.keySet()) {
            PartitionTable.Cursor cursor = table.partition(partition).open(required);
            cursors.put(partition, cursor);
            ends.put(new PartitionName(key.topic(), partition), cursor.until());
        }
        listener.opened(ends);
    }

    boolean wasOpenAt(long timeMs) {
        return openedMs <= timeMs;
    }

    void next(PartitionName partition, int maxBytes) {
        if (table == null) {
            return;
        }
        PartitionTable.Cursor cursor = cursors.get(partition.partition());
        PartitionTable.Chunk chunk = cursor.next(maxBytes);
        if (chunk.nextOffset() == cursor.until()) {
            cursors.remove(partition.partition()).close();
        }
        if (cursors.isEmpty()) {
            close();
        }
        listener.read(partition, chunk);
    }

    void fail(Throwable cause) {
        close();
        listener.failed(cause);
    }

    void close() {
        cursors.values().forEach(PartitionTable.Cursor::close);
        cursors.clear();
        if (table != null) {
            table.remove(this);
            table = null;
        }
    }
}
