/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.utils.Utils;

/** Writes rows as the records of a stream or table. One thread uses it. */
public final class SourceWriter {
    private final Windowing window;
    private final RowWriter keys;
    private final RowWriter values;
    private final int keyCount;
    private final boolean hasNullKey;
    private final int timeColumn;
    private final ToLongFunction<Object> eventTime;
    private final Limits limits;

    /** @param open {@link RowFormat#writer} or {@link RowFormat#inserter} */
    public SourceWriter(Source source, Formats formats, BiFunction<RowFormat, Layout, RowWriter> open, Limits limits) {
        this.limits = limits;
        hasNullKey = source.hasNullKey();
        List<Field> columns = new ArrayList<>(source.fields(ColumnDefinition.Role.KEY));
        keyCount = columns.size();
        columns.addAll(source.fields(ColumnDefinition.Role.VALUE));
        window = source.window().orElse(null);
        keys = keyCount == 0 ? null : open.apply(formats.of(source.key().format()), source.keyLayout());
        values = open.apply(formats.of(source.value().format()), source.valueLayout());
        timeColumn = source.eventTime()
                .map(time -> Field.indexOf(columns, time.column()))
                .orElse(-1);
        eventTime = source.eventTime().map(time -> time.converter(columns)).orElse(null);
    }

    public byte[] key(Key key) {
        byte[] data = key == null || keys == null
                ? null
                : limited(keys.write(key.values().toArray(), 0));
        data = data == null && key != null && hasNullKey ? "null".getBytes(UTF_8) : data;
        return data == null || window == null ? data : window.append(data, key.start(), key.end());
    }

    /** @param row only the value columns */
    public byte[] value(Object[] row) {
        return row == null ? null : limited(values.write(row, 0));
    }

    /** The time that the column of {@code TIMESTAMP} gives, or else the given one. */
    public long time(Key key, Object[] row, long timestamp) {
        if (eventTime == null || row == null) {
            return timestamp;
        }
        return eventTime.applyAsLong(
                timeColumn >= keyCount ? row[timeColumn - keyCount] : key == null ? null : key.part(timeColumn));
    }

    private byte[] limited(byte[] data) {
        if (data != null && data.length > limits.get(Limit.ROW_BYTES)) {
            throw new RowException("The row has " + data.length + " bytes, and " + limits.describe(Limit.ROW_BYTES));
        }
        return data;
    }

    /** The partition that Kafka's Java producer chooses. All windows of a key go to the same one. */
    public static int partition(byte[] key, Optional<Windowing> window, int partitions) {
        return Utils.toPositive(Utils.murmur2(window.isPresent() ? window.get().strip(key) : key)) % partitions;
    }
}
