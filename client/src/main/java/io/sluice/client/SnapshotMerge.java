/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Turns the snapshots of successive connections into one stream of changes. It leaves out the records that the
 * subscriber has, and adds removals for keys that did not come again. Those need demand too, so records may wait here.
 * Not thread-safe.
 */
final class SnapshotMerge {
    /** The identity of a key, as the node sees it. */
    record Key(String topic, int partition, OptionalInt schema, ByteBuffer bytes) {
        static Key of(Record record) {
            byte[] key = record.key();
            return new Key(
                    record.topic(), record.partition(), record.keySchema(), key == null ? null : ByteBuffer.wrap(key));
        }
    }

    /** The delivered record of a key, and the number of the last snapshot that had it. */
    private record Version(Record removal, String topicId, long offset, long timestampMs, long snapshot) {}

    private sealed interface Step {}

    private record Change(Record record) implements Step {}

    private enum Mark implements Step {
        SNAPSHOT_END,
        CAUGHT_UP
    }

    private final Map<Key, Version> delivered = new HashMap<>();
    private final Deque<Step> waiting = new ArrayDeque<>();
    private Map<String, String> topicIds = Map.of();
    private long snapshot;
    private boolean caughtUp;

    /** The keys of a replaced topic are removed first, because they may come again in other partitions. */
    void onSubscribed(Map<String, String> ids) {
        snapshot++;
        topicIds = ids;
        removeFirst(version -> !version.topicId().equals(topicId(version.removal())));
    }

    void onRecord(Record record) {
        waiting.add(new Change(record));
    }

    void onCaughtUp() {
        waiting.add(Mark.SNAPSHOT_END);
    }

    /** The next snapshot replaces what still waits. */
    void onDisconnected() {
        waiting.clear();
        caughtUp = false;
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    boolean isCaughtUp() {
        return caughtUp;
    }

    boolean isReloading() {
        return snapshot > 1 && !caughtUp;
    }

    /** Passes on what waits, until the subscriber returns false for a record. */
    void drain(Predicate<Record> subscriber, Runnable onCaughtUp) {
        for (Step step = waiting.poll(); step != null; step = waiting.poll()) {
            if (step instanceof Change change) {
                if (!offer(change.record(), subscriber)) {
                    waiting.addFirst(step);
                    return;
                }
            } else if (step == Mark.SNAPSHOT_END) {
                waiting.addFirst(Mark.CAUGHT_UP);
                removeFirst(version -> version.snapshot() < snapshot);
            } else {
                caughtUp = true;
                onCaughtUp.run();
            }
        }
    }

    private boolean offer(Record record, Predicate<Record> subscriber) {
        Key key = Key.of(record);
        Version known = delivered.get(key);
        boolean changes = record.isRemoved()
                ? known != null
                : known == null || known.offset() != record.offset() || known.timestampMs() != record.timestampMs();
        if (changes && !subscriber.test(record)) {
            return false;
        }
        if (record.isRemoved()) {
            delivered.remove(key);
        } else {
            delivered.put(
                    key,
                    new Version(
                            record.removalOfKey(), topicId(record), record.offset(), record.timestampMs(), snapshot));
        }
        return true;
    }

    private void removeFirst(Predicate<Version> gone) {
        delivered.values().stream().filter(gone).forEach(version -> waiting.addFirst(new Change(version.removal())));
    }

    private String topicId(Record record) {
        return topicIds.getOrDefault(record.topic(), "");
    }
}
