/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.binary;

import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Times;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Rows in internal topics and stores. Every later release must read these bytes, so the layout never changes without a
 * new version. Equal rows have equal bytes, so a row can be a key. Thread-safe.
 *
 * <pre>
 * row   = version (one byte, 1), then one value for each column
 * value = tag (one byte), then what the tag says:
 *
 *    0 null       nothing
 *    1 BOOLEAN    one byte, 0 or 1
 *    2 INTEGER    number
 *    3 BIGINT     number
 *    4 DECIMAL    number (the type's scale), bytes (the unscaled value: two's complement, big-endian, shortest)
 *    5 DOUBLE     eight bytes of IEEE 754, big-endian, with one form of NaN
 *    6 STRING     bytes (UTF-8)
 *    7 BYTES      bytes
 *    8 DATE       number (days since 1970)
 *    9 TIME       number (milliseconds since midnight)
 *   10 TIMESTAMP  number (milliseconds since 1970)
 *   11 ARRAY      number (of elements), a value for each
 *   12 MAP        number (of entries), two values for each, in the unsigned order of the keys' bytes
 *   13 STRUCT     number (of fields), a value for each
 *
 * number = a zigzag varint, as in Protobuf's sint64
 * bytes  = number (the length), then the bytes
 * </pre>
 *
 * A reader takes null for the columns and fields that a shorter row or struct lacks, and ignores further ones. It reads
 * an INTEGER as a BIGINT, and the reverse if it fits, because a query and its replacement may run side by side for a moment.
 */
public final class BinaryRows {
    private static final int VERSION = 1;

    private final SqlType[] types;

    public BinaryRows(List<SqlType> types) {
        this.types = types.toArray(SqlType[]::new);
    }

    public byte[] write(Object[] row) {
        ByteBuilder out = new ByteBuilder();
        out.add(VERSION);
        for (int i = 0; i < types.length; i++) {
            write(row[i], types[i], out);
        }
        return out.toArray();
    }

    /** @throws RowException if the data is damaged, or has another version or other types */
    public Object[] read(byte[] data) {
        if (data.length == 0 || data[0] != VERSION) {
            throw new RowException("An internal row has a version that this release does not know");
        }
        ByteBuffer in = ByteBuffer.wrap(data, 1, data.length - 1);
        Object[] row = new Object[types.length];
        try {
            for (int i = 0; i < types.length && in.hasRemaining(); i++) {
                row[i] = read(types[i], in);
            }
        } catch (BufferUnderflowException | NumberFormatException cut) {
            throw damaged();
        }
        return row;
    }

    /** Not the ordinal, because the order of the kinds may change. */
    private static int tag(Kind kind) {
        return switch (kind) {
            case NULL -> 0;
            case BOOLEAN -> 1;
            case INTEGER -> 2;
            case BIGINT -> 3;
            case DECIMAL -> 4;
            case DOUBLE -> 5;
            case STRING -> 6;
            case BYTES -> 7;
            case DATE -> 8;
            case TIME -> 9;
            case TIMESTAMP -> 10;
            case ARRAY -> 11;
            case MAP -> 12;
            case STRUCT -> 13;
        };
    }

    private static void write(Object value, SqlType type, ByteBuilder out) {
        Kind kind = value == null ? Kind.NULL : type.kind();
        out.add(tag(kind));
        switch (kind) {
            case NULL -> {}
            case BOOLEAN -> out.add((Boolean) value ? 1 : 0);
            case INTEGER, BIGINT -> writeNumber(((Number) value).longValue(), out);
            case DECIMAL -> {
                BigDecimal scaled = ((BigDecimal) value).setScale(type.scale(), RoundingMode.HALF_UP);
                writeNumber(scaled.scale(), out);
                writeBytes(scaled.unscaledValue().toByteArray(), out);
            }
            case DOUBLE -> {
                long bits = Double.doubleToLongBits((Double) value);
                for (int shift = 56; shift >= 0; shift -= 8) {
                    out.add((int) (bits >>> shift));
                }
            }
            case STRING -> writeBytes(((String) value).getBytes(StandardCharsets.UTF_8), out);
            case BYTES -> writeBytes(Values.bytes(value), out);
            case DATE -> writeNumber(((LocalDate) value).toEpochDay(), out);
            case TIME -> writeNumber(Times.toMillis((LocalTime) value), out);
            case TIMESTAMP -> writeNumber(((Instant) value).toEpochMilli(), out);
            case ARRAY -> {
                writeNumber(Values.list(value).size(), out);
                Values.list(value).forEach(element -> write(element, type.element(), out));
            }
            case MAP -> writeMap(Values.map(value), type, out);
            case STRUCT -> {
                writeNumber(type.fields().size(), out);
                for (int i = 0; i < type.fields().size(); i++) {
                    write(Values.list(value).get(i), type.fields().get(i).type(), out);
                }
            }
        }
    }

    private static void writeMap(Map<Object, Object> map, SqlType type, ByteBuilder out) {
        SortedMap<byte[], Object> sorted = new TreeMap<>(Arrays::compareUnsigned);
        ByteBuilder keyBytes = new ByteBuilder();
        map.forEach((key, value) -> {
            keyBytes.clear();
            write(key, type.key(), keyBytes);
            sorted.put(keyBytes.toArray(), value);
        });
        writeNumber(sorted.size(), out);
        sorted.forEach((key, value) -> {
            out.add(key);
            write(value, type.value(), out);
        });
    }

    private static void writeBytes(byte[] bytes, ByteBuilder out) {
        writeNumber(bytes.length, out);
        out.add(bytes);
    }

    private static void writeNumber(long number, ByteBuilder out) {
        out.addVarint((number << 1) ^ (number >> 63));
    }

    private static Object read(SqlType type, ByteBuffer in) {
        int tag = in.get();
        if (tag != 0 && tag != tag(type.kind()) && !(isWhole(tag) && isWhole(tag(type.kind())))) {
            throw new RowException("An internal row has a value that is no " + type);
        }
        return switch (tag == 0 ? Kind.NULL : type.kind()) {
            case NULL -> null;
            case BOOLEAN -> in.get() != 0;
            case INTEGER -> Numbers.toInt(readNumber(in));
            case BIGINT -> readNumber(in);
            case DECIMAL -> {
                int scale = (int) readNumber(in);
                yield new BigDecimal(new BigInteger(readBytes(in)), scale);
            }
            case DOUBLE -> in.getDouble();
            case STRING -> new String(readBytes(in), StandardCharsets.UTF_8);
            case BYTES -> ByteBuffer.wrap(readBytes(in));
            case DATE -> Times.dateOfDays(readNumber(in));
            case TIME -> Times.timeOfMillis(readNumber(in));
            case TIMESTAMP -> Instant.ofEpochMilli(readNumber(in));
            case ARRAY -> {
                Object[] elements = new Object[readCount(in)];
                Arrays.setAll(elements, i -> read(type.element(), in));
                yield Arrays.asList(elements);
            }
            case MAP -> {
                Map<Object, Object> map = new HashMap<>();
                for (int left = readCount(in); left > 0; left--) {
                    map.put(read(type.key(), in), read(type.value(), in));
                }
                yield map;
            }
            case STRUCT -> readStruct(type, in);
        };
    }

    private static List<Object> readStruct(SqlType type, ByteBuffer in) {
        Object[] fields = new Object[type.fields().size()];
        int count = readCount(in);
        for (int i = 0; i < Math.min(count, fields.length); i++) {
            fields[i] = read(type.fields().get(i).type(), in);
        }
        skip(count - fields.length, in);
        return Arrays.asList(fields);
    }

    private static boolean isWhole(int tag) {
        return tag == tag(Kind.INTEGER) || tag == tag(Kind.BIGINT);
    }

    private static void skip(int values, ByteBuffer in) {
        for (long left = values; left > 0; left--) {
            int tag = in.get();
            Kind kind = Arrays.stream(Kind.values())
                    .filter(each -> tag(each) == tag)
                    .findFirst()
                    .orElseThrow(BinaryRows::damaged);
            switch (kind) {
                case NULL -> {}
                case BOOLEAN, INTEGER, BIGINT, DATE, TIME, TIMESTAMP -> readNumber(in);
                case DECIMAL -> {
                    readNumber(in);
                    readBytes(in);
                }
                case DOUBLE -> in.getDouble();
                case STRING, BYTES -> readBytes(in);
                case ARRAY, STRUCT -> left += readCount(in);
                case MAP -> left += 2L * readCount(in);
            }
        }
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[readCount(in)];
        in.get(bytes);
        return bytes;
    }

    /** Whatever is counted takes at least one byte, so a damaged count cannot fill the memory. */
    private static int readCount(ByteBuffer in) {
        long count = readNumber(in);
        if (count < 0 || count > in.remaining()) {
            throw damaged();
        }
        return (int) count;
    }

    private static long readNumber(ByteBuffer in) {
        long zigzag = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = in.get();
            zigzag |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw damaged();
    }

    private static RowException damaged() {
        return new RowException("An internal row is damaged");
    }
}
