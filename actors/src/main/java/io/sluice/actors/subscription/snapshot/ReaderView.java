/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.IndexedFilter;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionEvent.Progress;
import io.sluice.actors.subscription.SubscriptionEvent.Records;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Turns records into the changes of one reader's map. With a filter it remembers the reader's keys, so that only those
 * are reported as removed.
 *
 * <p>The engine filters ahead of delivery, and may filter a record twice. So {@link #matches} only selects what may
 * matter, and {@link #changes}, which sees each selected record once, decides. Not thread-safe.
 */
final class ReaderView implements IndexedFilter {
    /** An entry of a tree, a buffer, its array and a {@link KeyState}. */
    private static final int KEY_OVERHEAD_BYTES = 140;

    private static final long NO_TIMESTAMP = -1;

    private static final class KeyState {
        private long lastMatch;
        private boolean delivered;
    }

    private final RecordFilter filter;
    private final LongConsumer memory;
    private final Predicate<String> tombstoneExpiry;
    private final Map<PartitionName, Map<ByteBuffer, KeyState>> keys = new HashMap<>();

    /** @param tombstoneExpiry whether tombstones of a topic that follow the snapshot may be gone by now */
    ReaderView(RecordFilter filter, LongConsumer memory, Predicate<String> tombstoneExpiry) {
        this.filter = filter;
        this.memory = memory;
        this.tombstoneExpiry = tombstoneExpiry;
    }

    @Override
    public Optional<RequiredValues> required(String topic) {
        return filter instanceof IndexedFilter indexed ? indexed.required(topic) : Optional.empty();
    }

    @Override
    public Optional<Collection<ByteBuffer>> followedKeys(String topic, int partition) {
        return required(topic)
                .filter(required -> !required.field().equals(RecordField.KEY))
                .map(required -> keysOf(new PartitionName(topic, partition)).keySet());
    }

    @Override
    public void compacted(PartitionName partition, long belowOffset) {
        if (tombstoneExpiry.test(partition.topic())) {
            throw SnapshotFailures.compacted(partition);
        }
    }

    @Override
    public boolean matches(String topic, int partition, Record record) {
        if (record.key() == null || filter == RecordFilter.ALL) {
            return record.key() != null;
        }
        PartitionName name = new PartitionName(topic, partition);
        if (accepts(name, record)) {
            remember(name, record);
            return true;
        }
        return keysOf(name).containsKey(record.key()) || RecordField.isUndecided(record);
    }

    /** What the reader gets for these records. Without a difference, it is the same event with its shared encodings. */
    SubscriptionEvent changes(Records event) {
        PartitionName name = new PartitionName(event.topic(), event.partition());
        List<Record> changes = new ArrayList<>(event.records().size());
        boolean same = true;
        for (Record record : event.records()) {
            SnapshotFailures.requireDecoded(name.topic(), record);
            if (accepts(name, record)) {
                changes.add(record);
                if (filter != RecordFilter.ALL) {
                    remember(name, record).delivered = true;
                }
            } else {
                same = false;
                if (filter == RecordFilter.ALL || forget(name, record)) {
                    changes.add(removal(record));
                }
            }
        }
        if (changes.isEmpty()) {
            return new Progress(name.topic(), name.partition(), event.nextOffset());
        }
        return same ? event : new Records(name.topic(), name.partition(), changes, event.nextOffset());
    }

    private boolean accepts(PartitionName name, Record record) {
        try {
            return record.value() != null && filter.matches(name.topic(), name.partition(), record);
        } catch (SubscriptionException known) {
            throw known;
        } catch (RuntimeException failure) {
            throw new SubscriptionException(
                    Code.FILTER_FAILED,
                    "the filter failed at offset " + record.offset() + " of " + name + ": " + failure.getMessage(),
                    failure);
        }
    }

    /** A tree stays fast when the hashes of keys collide, which a hash map of buffers does not. */
    private Map<ByteBuffer, KeyState> keysOf(PartitionName name) {
        return keys.computeIfAbsent(name, absent -> new TreeMap<>());
    }

    private KeyState remember(PartitionName name, Record record) {
        KeyState state = keysOf(name).get(record.key());
        if (state == null) {
            state = new KeyState();
            keysOf(name)
                    .put(
                            ByteBuffer.allocate(record.key().remaining())
                                    .put(record.key().duplicate())
                                    .flip(),
                            state);
            memory.accept(keyBytes(record));
        }
        state.lastMatch = Math.max(state.lastMatch, record.offset());
        return state;
    }

    /** Returns whether the reader had the key. */
    private boolean forget(PartitionName name, Record record) {
        KeyState state = keysOf(name).get(record.key());
        if (state == null) {
            return false;
        }
        boolean delivered = state.delivered;
        state.delivered = false;
        if (state.lastMatch <= record.offset()) {
            keysOf(name).remove(record.key());
            memory.accept(-keyBytes(record));
        }
        return delivered;
    }

    private static long keyBytes(Record record) {
        return (long) KEY_OVERHEAD_BYTES + record.key().remaining();
    }

    private static Record removal(Record record) {
        List<Record.Header> none =
                record.headers() instanceof RecordDecoder.Attempt notes ? notes.ofKeyOnly() : List.of();
        return new Record(record.offset(), NO_TIMESTAMP, record.key(), null, none);
    }

    /** Frees the keys. Somebody may hold the subscription's control for long after its end. */
    void clear() {
        keys.clear();
    }
}
