/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.plain;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.SqlException;
import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.RowReader;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.Utf8;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** The format {@code KAFKA}: one column, as the serializers of Kafka's Java client write it. */
public final class KafkaFormat implements RowFormat {
    private static final Set<Kind> KINDS = Set.of(Kind.INTEGER, Kind.BIGINT, Kind.DOUBLE, Kind.STRING, Kind.BYTES);

    @Override
    public void check(Layout layout) {
        layout.requireOptions(option -> false);
        List<Field> columns = layout.fields();
        if (columns.size() > 1
                || !columns.stream()
                        .allMatch(column -> KINDS.contains(column.type().kind()))) {
            throw new SqlException("The format KAFKA holds one INT, BIGINT, DOUBLE, STRING or BYTES, but the "
                    + layout.side() + " has " + columns + ". Set "
                    + layout.side().toUpperCase(Locale.ROOT) + "_FORMAT = 'JSON' in WITH");
        }
    }

    @Override
    public RowReader reader(Layout layout, BitSet needed) {
        if (layout.fields().isEmpty()) {
            return new NoFormat().reader(layout, needed);
        }
        Kind kind = layout.fields().get(0).type().kind();
        if (kind == Kind.STRING) {
            return needed.get(0) ? textReader(layout) : new NoFormat().reader(layout, needed);
        }
        int size = kind == Kind.INTEGER ? Integer.BYTES : Long.BYTES;
        return (data, row, offset) -> {
            if (kind.isNumber() && data.length != size) {
                throw new RowException("The " + layout.side() + " has " + data.length + " bytes, but a " + kind
                        + " in the format KAFKA has " + size);
            }
            row[offset] = switch (kind) {
                case INTEGER -> (Object) ByteBuffer.wrap(data).getInt();
                case BIGINT -> (Object) ByteBuffer.wrap(data).getLong();
                case DOUBLE -> (Object) ByteBuffer.wrap(data).getDouble();
                default -> ByteBuffer.wrap(data);
            };
            return true;
        };
    }

    @Override
    public RowWriter writer(Layout layout) {
        if (layout.fields().isEmpty()) {
            return new NoFormat().writer(layout);
        }
        Function<Object, byte[]> bytes = switch (layout.fields().get(0).type().kind()) {
            case INTEGER ->
                value -> ByteBuffer.allocate(Integer.BYTES).putInt((int) value).array();
            case BIGINT ->
                value -> ByteBuffer.allocate(Long.BYTES).putLong((long) value).array();
            case DOUBLE ->
                value -> ByteBuffer.allocate(Double.BYTES)
                        .putDouble((double) value)
                        .array();
            case STRING -> value -> ((String) value).getBytes(UTF_8);
            default -> Values::bytes;
        };
        return (row, offset) -> row[offset] == null ? null : bytes.apply(row[offset]);
    }

    private static RowReader textReader(Layout layout) {
        return (data, row, offset) -> {
            String text = new String(data, UTF_8);
            if (Utf8.isDamaged(text, data)) {
                throw new RowException("The " + layout.side() + " " + RowException.quote(text)
                        + " is not UTF-8. Check its format, or declare it as BYTES");
            }
            row[offset] = text;
            return true;
        };
    }
}
