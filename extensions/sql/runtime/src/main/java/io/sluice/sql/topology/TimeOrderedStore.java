/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Entries in the order of a time, so that the oldest are found and deleted from the front. The window stores of Streams
 * open a database for each period, and delete by the newest row instead of the slowest partition.
 *
 * <pre>
 * time (8 bytes), key  ->  value
 * 0 (8 bytes)          ->  a number that the operator keeps (8 bytes)
 * </pre>
 */
final class TimeOrderedStore {
    private static final Bytes NUMBER = Bytes.wrap(new byte[8]);

    private final KeyValueStore<Bytes, byte[]> store;

    /** No entry is before this, or null if there is none. RocksDB would otherwise pass over each deleted key again. */
    private Bytes first = Bytes.wrap(new byte[9]);

    private long lastTime;

    @FunctionalInterface
    interface Visitor {
        void visit(long time, byte[] key, byte[] value);
    }

    TimeOrderedStore(KeyValueStore<Bytes, byte[]> store) {
        this.store = store;
        try (KeyValueIterator<Bytes, byte[]> all = store.reverseAll()) {
            lastTime = all.hasNext() ? prefix(all.next().key.get()) : -1;
        }
    }

    static byte[] prefixed(long number, byte[] rest) {
        return ByteBuffer.allocate(8 + rest.length).putLong(number).put(rest).array();
    }

    static long prefix(byte[] prefixed) {
        return ByteBuffer.wrap(prefixed).getLong();
    }

    static byte[] rest(byte[] prefixed) {
        return Arrays.copyOfRange(prefixed, 8, prefixed.length);
    }

    /** No entry is after this time. */
    long lastTime() {
        return lastTime;
    }

    private boolean mayHave(long time) {
        return time <= lastTime && first != null && time >= prefix(first.get());
    }

    byte[] get(long time, byte[] key) {
        return mayHave(time) ? store.get(Bytes.wrap(prefixed(time, key))) : null;
    }

    /** @param value null deletes the entry */
    void put(long time, byte[] key, byte[] value) {
        Bytes whole = Bytes.wrap(prefixed(time, key));
        store.put(whole, value);
        first = first == null || whole.compareTo(first) < 0 ? whole : first;
        lastTime = Math.max(lastTime, time);
    }

    /** Both keys are included. */
    void forEach(long time, byte[] from, byte[] to, Visitor visitor) {
        if (mayHave(time)) {
            try (KeyValueIterator<Bytes, byte[]> entries =
                    store.range(Bytes.wrap(prefixed(time, from)), Bytes.wrap(prefixed(time, to)))) {
                entries.forEachRemaining(entry -> visitor.visit(time, rest(entry.key.get()), entry.value));
            }
        }
    }

    /** The entries of {@link #forEach} by their keys, or null if they have more than these bytes. */
    List<KeyValue<byte[], byte[]>> list(long time, byte[] from, byte[] to, int bytesMax) {
        List<KeyValue<byte[], byte[]>> found = new ArrayList<>(1);
        if (mayHave(time)) {
            try (KeyValueIterator<Bytes, byte[]> entries =
                    store.range(Bytes.wrap(prefixed(time, from)), Bytes.wrap(prefixed(time, to)))) {
                for (long bytes = 0; entries.hasNext(); ) {
                    KeyValue<Bytes, byte[]> entry = entries.next();
                    bytes += entry.key.get().length + entry.value.length;
                    if (bytes > bytesMax) {
                        return null;
                    }
                    found.add(KeyValue.pair(rest(entry.key.get()), entry.value));
                }
            }
        }
        return found;
    }

    void removeUpTo(long time, BooleanSupplier mayContinue) {
        removeUpTo(time, mayContinue, (at, key, value) -> {});
    }

    /** The visitor may add entries after this time. */
    void removeUpTo(long time, BooleanSupplier mayContinue, Visitor visitor) {
        if (first == null || prefix(first.get()) > time) {
            return;
        }
        try (KeyValueIterator<Bytes, byte[]> entries = store.range(first, null)) {
            first = null;
            while (entries.hasNext()) {
                KeyValue<Bytes, byte[]> entry = entries.next();
                long at = prefix(entry.key.get());
                if (at > time || !mayContinue.getAsBoolean()) {
                    first = first == null || entry.key.compareTo(first) < 0 ? entry.key : first;
                    return;
                }
                visitor.visit(at, rest(entry.key.get()), entry.value);
                store.put(entry.key, null);
            }
        }
    }

    long number() {
        byte[] stored = store.get(NUMBER);
        return stored == null ? 0 : prefix(stored);
    }

    void keepNumber(long number) {
        store.put(NUMBER, prefixed(number, new byte[0]));
    }
}
