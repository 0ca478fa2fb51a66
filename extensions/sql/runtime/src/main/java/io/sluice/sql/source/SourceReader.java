/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/** Reads the records of a stream or table as rows with the columns of {@link Source#row}. One thread uses it. */
public final class SourceReader {
    private final Windowing window;
    private final RowReader keys;
    private final RowReader values;
    private final int keyCount;
    private final boolean hasNullKey;
    private final int firstKey;
    private final int firstValue;
    private final int width;
    private final List<ColumnDefinition> headerColumns;
    private final int timeColumn;
    private final ToLongFunction<Object> eventTime;

    /** @param needed by the position in the row; other value columns may stay null */
    public SourceReader(Source source, Formats formats, IntPredicate needed) {
        List<Field> row = source.row();
        window = source.window().orElse(null);
        keyCount = source.fields(Role.KEY).size();
        hasNullKey = source.hasNullKey();
        headerColumns = source.columns().stream()
                .filter(column -> column.role() == Role.HEADERS)
                .toList();
        width = row.size();
        firstValue = width - source.fields(Role.VALUE).size();
        firstKey = firstValue - headerColumns.size() - keyCount;
        timeColumn = source.eventTime()
                .map(time -> Field.indexOf(row, time.column()))
                .orElse(-1);
        eventTime = source.eventTime().map(time -> time.converter(row)).orElse(null);
        keys = keyCount == 0
                ? null
                : formats.of(source.key().format()).reader(source.keyLayout(), columns(0, keyCount, i -> true));
        values = formats.of(source.value().format())
                .reader(source.valueLayout(), columns(firstValue, width, i -> i == timeColumn || needed.test(i)));
    }

    private static BitSet columns(int from, int to, IntPredicate needed) {
        BitSet columns = new BitSet();
        IntStream.range(from, to).filter(needed).forEach(i -> columns.set(i - from));
        return columns;
    }

    /** Names a record in a message. */
    public static String place(String topic, int partition, long offset) {
        return topic + "-" + partition + " at offset " + offset;
    }

    /** @return null for a null key, and for a stream without key columns */
    public Key key(byte[] data) {
        if (data == null || keys == null) {
            return null;
        }
        Object[] columns = new Object[keyCount];
        if (!keys.read(window == null ? data : window.strip(data), columns, 0) && !hasNullKey) {
            return null;
        }
        return window == null ? Key.of(columns) : new Key(Arrays.asList(columns), window.start(data), window.end(data));
    }

    /** @return null for a null value. Otherwise a row that has only the value columns yet */
    public Object[] value(byte[] data) {
        Object[] row = new Object[width];
        return data != null && values.read(data, row, firstValue) ? row : null;
    }

    /** The time of a record. A null value has no column, so it keeps the record's timestamp. */
    public long time(Key key, Object[] row, long timestamp) {
        long time = uncheckedTime(key, row, timestamp);
        // the end of its window or grace period would overflow
        if (time > Long.MAX_VALUE / 2) {
            throw new RowException("The time " + time + " is too far in the future");
        }
        return time;
    }

    boolean hasTimeInValue() {
        return timeColumn >= firstValue;
    }

    private long uncheckedTime(Key key, Object[] row, long timestamp) {
        if (eventTime != null && timeColumn < firstKey + keyCount) {
            return eventTime.applyAsLong(key == null ? null : key.part(timeColumn - firstKey));
        } else if (eventTime != null && row != null) {
            return eventTime.applyAsLong(row[timeColumn]);
        } else if (timestamp < 0) {
            throw new RowException("The record has no timestamp");
        }
        return timestamp;
    }

    /** Adds the columns that do not come from the value. */
    public void complete(Object[] row, Key key, long time, int partition, long offset, Headers headers) {
        row[0] = time;
        row[1] = partition;
        row[2] = offset;
        if (key != null) {
            if (window != null) {
                row[3] = key.start();
                row[4] = key.end();
            }
            for (int i = 0; i < keyCount; i++) {
                row[firstKey + i] = key.values().get(i);
            }
        }
        for (int i = 0; i < headerColumns.size(); i++) {
            Optional<String> name = headerColumns.get(i).header();
            row[firstKey + keyCount + i] = name.isPresent()
                    ? bytes(headers.lastHeader(name.get()))
                    : Arrays.stream(headers.toArray())
                            .map(header -> Arrays.<Object>asList(header.key(), bytes(header)))
                            .toList();
        }
    }

    private static ByteBuffer bytes(Header header) {
        return header == null || header.value() == null ? null : ByteBuffer.wrap(header.value());
    }
}
