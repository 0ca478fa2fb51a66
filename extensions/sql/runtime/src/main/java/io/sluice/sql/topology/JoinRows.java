/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.state.StoreBuilder;

/**
 * Caches what a scan of {@link StreamJoin} has found for one side, key and period, until that gets another row. Where many
 * rows match the same few, as bids do their auction, most of them need no scan. Expired periods are never read again, so
 * they stay until they are pushed out.
 */
final class JoinRows {
    /** A key with more in a period is scanned each time, which costs little beside its matches. */
    private static final int CACHED_BYTES_MAX = 2048;

    private static final int ROW_OVERHEAD_BYTES = 64;

    /** An entry ends with its time and its sequence number. */
    private static final int POSITION_BYTES = 16;

    private final TimeOrderedStore store;
    private final long span;
    private final CommitCache<CacheKey, Found> cache;

    private static final class Found extends CommitCache.Change {
        /** Null if they are too many. */
        final List<KeyValue<byte[], byte[]>> rows;

        Found(List<KeyValue<byte[], byte[]>> rows) {
            this.rows = rows;
        }
    }

    static List<StoreBuilder<?>> stores(String name, Environment environment) {
        return List.of(environment.byteStore(name), new CommitCache.Builder<>(name + "-found"));
    }

    /** @param span from the first time of a period to its last */
    JoinRows(String name, TimeOrderedStore store, long span, ProcessorContext<?, ?> context) {
        this.store = store;
        this.span = span;
        cache = context.getStateStore(name + "-found");
        cache.open(context, change -> {});
    }

    void put(long period, byte[] entry, byte[] row) {
        store.put(period, entry, row);
        CacheKey group = group(period, entry);
        Found found = cache.get(group);
        if (found != null && found.rows != null) {
            cache.remove(group);
        }
    }

    /** Both entries are included. They differ only in their times and sequence numbers. */
    void forEach(long period, byte[] from, byte[] to, TimeOrderedStore.Visitor visitor) {
        CacheKey group = group(period, from);
        Found known = cache.get(group);
        Found found = known == null ? scan(period, from, group) : known;
        if (found.rows == null) {
            store.forEach(period, from, to, visitor);
            return;
        }
        for (KeyValue<byte[], byte[]> row : found.rows) {
            if (Arrays.compareUnsigned(row.key, from) >= 0 && Arrays.compareUnsigned(row.key, to) <= 0) {
                visitor.visit(period, row.key, row.value);
            }
        }
    }

    private Found scan(long period, byte[] entry, CacheKey group) {
        byte[] first = at(entry, Math.max(0, period - span), 0);
        Found found = new Found(store.list(period, first, at(entry, period, Long.MAX_VALUE), CACHED_BYTES_MAX));
        long bytes = group.bytes.length;
        if (found.rows != null) {
            for (KeyValue<byte[], byte[]> row : found.rows) {
                bytes += ROW_OVERHEAD_BYTES + row.key.length + row.value.length;
            }
        }
        cache.keep(group, found, CommitCache.bytes(bytes));
        return found;
    }

    private static CacheKey group(long period, byte[] entry) {
        return new CacheKey(at(entry, period, 0));
    }

    private static byte[] at(byte[] entry, long time, long sequence) {
        return ByteBuffer.allocate(entry.length)
                .put(entry, 0, entry.length - POSITION_BYTES)
                .putLong(time)
                .putLong(sequence)
                .array();
    }
}
