/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * The sliding frame of one group of {@code OVER}. Not every aggregate can take a row back, so this uses the algorithm
 * "two stacks", which only merges. Each older row has a suffix: its state merged with those of all older rows after it.
 * The newer rows share one state. When the frame has no older row left, all its rows become older ones. A row thus costs
 * a few merges on average, however long the frame is. A late row costs as many as its frame has rows.
 *
 * <pre>
 * group                                        ->  count, newest position, highest dropped position, state of the newer rows
 * group, position (8 bytes), count (8 bytes)   ->  the row's state, its suffix
 * </pre>
 *
 * The position is the time for {@code RANGE}, and the count for {@code ROWS}. The values are {@link BinaryRows}.
 */
final class Frames {
    private static final BinaryRows HEADER =
            new BinaryRows(List.of(SqlType.BIGINT, SqlType.BIGINT, SqlType.BIGINT, SqlType.BYTES));
    private static final BinaryRows ENTRY = new BinaryRows(List.of(SqlType.BYTES, SqlType.BYTES));

    private final KeyValueStore<Bytes, byte[]> store;
    private final byte[] group;
    private final Node.Over frame;
    private final BinaryOperator<byte[]> merge;

    Frames(KeyValueStore<Bytes, byte[]> store, byte[] group, Node.Over frame, BinaryOperator<byte[]> merge) {
        this.store = store;
        this.group = group;
        this.frame = frame;
        this.merge = merge;
    }

    /** @return the state of the row's frame, or nothing if a part of that has been dropped */
    Optional<byte[]> add(byte[] state, long time) {
        byte[] stored = store.get(Bytes.wrap(group));
        Object[] header = stored == null ? new Object[] {0L, 0L, -1L, null} : HEADER.read(stored);
        long count = (long) header[0];
        long position = frame.isRange() ? time : count;
        long newest = Math.max(position, (long) header[1]);
        long dropped = (long) header[2];
        byte[] newer = merged(bytes(header[3]), state);
        byte[] result = newer;
        if (frame.preceding().isPresent()) {
            long length = frame.preceding().getAsLong();
            // a row that is late by up to the length of a RANGE still finds all of its frame
            long kept = newest - (frame.isRange() ? 2 * length : length);
            dropped = Math.max(drop(dropped, kept), position < kept ? position : -1);
            if (position >= kept) {
                store.put(key(position, count), entry(state, null));
            }
            byte[] older = position < newest ? null : firstSuffix(newest - length);
            if (older == null) {
                older = makeAllOlder(newest - length);
                newer = null;
            }
            result = position == newest
                    ? merged(older, newer)
                    : dropped >= Math.max(0, position - length) ? null : scan(position - length, position);
        }
        store.put(
                Bytes.wrap(group),
                HEADER.write(new Object[] {count + 1, newest, dropped, newer == null ? null : ByteBuffer.wrap(newer)}));
        return Optional.ofNullable(result);
    }

    /** Starts after what was dropped before, because RocksDB would pass over each deleted key again. */
    private long drop(long dropped, long kept) {
        long highest = dropped;
        if (kept - 1 > dropped) {
            try (KeyValueIterator<Bytes, byte[]> old = range(dropped + 1, kept - 1)) {
                while (old.hasNext()) {
                    Bytes key = old.next().key;
                    highest = ByteBuffer.wrap(key.get()).getLong(group.length);
                    store.put(key, null);
                }
            }
        }
        return highest;
    }

    private byte[] firstSuffix(long from) {
        try (KeyValueIterator<Bytes, byte[]> rows = range(from, Long.MAX_VALUE)) {
            return bytes(ENTRY.read(rows.next().value)[1]);
        }
    }

    private byte[] makeAllOlder(long from) {
        byte[] suffix = null;
        try (KeyValueIterator<Bytes, byte[]> rows = store.reverseRange(key(from, 0), key(Long.MAX_VALUE, 0))) {
            while (rows.hasNext()) {
                KeyValue<Bytes, byte[]> row = rows.next();
                byte[] own = bytes(ENTRY.read(row.value)[0]);
                suffix = merged(own, suffix);
                store.put(row.key, entry(own, suffix));
            }
        }
        return suffix;
    }

    private byte[] scan(long from, long to) {
        byte[] state = null;
        try (KeyValueIterator<Bytes, byte[]> rows = range(from, to)) {
            while (rows.hasNext()) {
                state = merged(state, bytes(ENTRY.read(rows.next().value)[0]));
            }
        }
        return state;
    }

    private KeyValueIterator<Bytes, byte[]> range(long from, long to) {
        return store.range(key(from, 0), key(to, Long.MAX_VALUE));
    }

    private Bytes key(long position, long count) {
        return Bytes.wrap(ByteBuffer.allocate(group.length + 16)
                .put(group)
                .putLong(Math.max(0, position))
                .putLong(count)
                .array());
    }

    private byte[] merged(byte[] earlier, byte[] later) {
        return earlier == null ? later : later == null ? earlier : merge.apply(earlier, later);
    }

    private static byte[] entry(byte[] own, byte[] suffix) {
        return ENTRY.write(new Object[] {ByteBuffer.wrap(own), suffix == null ? null : ByteBuffer.wrap(suffix)});
    }

    private static byte[] bytes(Object value) {
        return value == null ? null : Values.bytes(value);
    }
}
