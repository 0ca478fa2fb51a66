/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Removes the schema from a value, so that sinks handle one form. The result is what JSON without a schema gives
 * (maps, lists, strings, numbers and booleans), and these types where the schema says more:
 *
 * <pre>
 * byte[]      bytes                      LocalDate  a date
 * BigDecimal  a decimal                  Instant    a timestamp; one without a zone counts as UTC
 * BigInteger  a string of bits           Duration   a time of day, or an interval
 * </pre>
 */
public final class Values {
    /** Debezium sends PostgreSQL's infinite timestamps as numbers near the end of a long, in every unit. */
    private static final long INFINITE_TIMESTAMP = 9_223_372_036_000_000_000L;

    /** The same for dates, near the end of an int. */
    private static final long INFINITE_DAYS = 2_146_000_000L;

    private Values() {}

    public static Object decode(Schema schema, Object value) {
        if (schema == null || value == null) {
            return value;
        }
        Object plain = value instanceof ByteBuffer buffer ? bytes(buffer) : value;
        return switch (schema.name() == null ? "" : schema.name()) {
            case "org.apache.kafka.connect.data.Date" -> date(ChronoUnit.DAYS.between(Instant.EPOCH, instant(value)));
            case "org.apache.kafka.connect.data.Time" -> Duration.between(Instant.EPOCH, instant(value));
            case "org.apache.kafka.connect.data.Timestamp" ->
                timestamp(instant(value).toEpochMilli(), ChronoUnit.MILLIS);
            case "io.debezium.time.Date" -> date(number(value));
            case "io.debezium.time.Time" -> Duration.ofMillis(number(value));
            case "io.debezium.time.MicroTime", "io.debezium.time.MicroDuration" ->
                Duration.of(number(value), ChronoUnit.MICROS);
            case "io.debezium.time.NanoTime", "io.debezium.time.NanoDuration" -> Duration.ofNanos(number(value));
            case "io.debezium.time.Timestamp" -> timestamp(number(value), ChronoUnit.MILLIS);
            case "io.debezium.time.MicroTimestamp" -> timestamp(number(value), ChronoUnit.MICROS);
            case "io.debezium.time.NanoTimestamp" -> timestamp(number(value), ChronoUnit.NANOS);
            case "io.debezium.data.Bits" -> bits((byte[]) plain);
            case "io.debezium.data.VariableScaleDecimal" ->
                new BigDecimal(new BigInteger(((Struct) value).getBytes("value")), ((Struct) value).getInt32("scale"));
            default -> decodeParts(schema, plain);
        };
    }

    /** A date, or the text of an infinite one. */
    public static Object date(long days) {
        if (days >= INFINITE_DAYS || days <= -INFINITE_DAYS) {
            return days > 0 ? "infinity" : "-infinity";
        }
        return LocalDate.ofEpochDay(days);
    }

    /** A timestamp, or the text of an infinite one. */
    public static Object timestamp(long sinceEpoch, ChronoUnit unit) {
        if (unit == ChronoUnit.MICROS && sinceEpoch > Long.MIN_VALUE && sinceEpoch < Long.MIN_VALUE + 1_000_000) {
            // Debezium has added a fraction of a second to the largest long. No target takes this text for a time.
            return "after the year 294246";
        } else if (sinceEpoch >= INFINITE_TIMESTAMP || sinceEpoch <= -INFINITE_TIMESTAMP) {
            return sinceEpoch > 0 ? "infinity" : "-infinity";
        }
        return Instant.EPOCH.plus(sinceEpoch, unit);
    }

    /** Debezium puts the lowest byte first. */
    public static BigInteger bits(byte[] littleEndian) {
        byte[] reversed = new byte[littleEndian.length];
        for (int i = 0; i < reversed.length; i++) {
            reversed[i] = littleEndian[reversed.length - 1 - i];
        }
        return new BigInteger(1, reversed);
    }

    /** Such as {@code 08:30:00.25}. MySQL's times may be negative, or longer than a day. */
    public static String timeText(Duration time) {
        Duration length = time.abs();
        String text = (time.isNegative() ? "-" : "") + twoDigits(length.toHours()) + ":"
                + twoDigits(length.toMinutesPart()) + ":" + twoDigits(length.toSecondsPart());
        BigDecimal fraction = BigDecimal.valueOf(length.toNanosPart(), 9).stripTrailingZeros();
        return text + fraction.toPlainString().substring(1);
    }

    private static String twoDigits(long number) {
        return number < 10 ? "0" + number : Long.toString(number);
    }

    private static Object decodeParts(Schema schema, Object value) {
        if (value instanceof List<?> list) {
            // The placeholder for an array of dates would become 28 dates.
            return Unavailable.is(list)
                    ? list
                    : list.stream()
                            .map(item -> decode(schema.valueSchema(), item))
                            .toList();
        }
        if (value instanceof Struct struct) {
            var fields = new LinkedHashMap<String, Object>();
            for (Field field : schema.fields()) {
                // "get" would replace a NULL by the column's default
                fields.put(field.name(), decode(field.schema(), struct.getWithoutDefault(field.name())));
            }
            return fields;
        }
        if (value instanceof Map<?, ?> map) {
            var entries = new LinkedHashMap<String, Object>();
            map.forEach((key, item) ->
                    entries.put(Json.text(decode(schema.keySchema(), key)), decode(schema.valueSchema(), item)));
            return entries;
        }
        return value;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    private static long number(Object value) {
        return ((Number) value).longValue();
    }

    private static Instant instant(Object value) {
        return ((Date) value).toInstant();
    }
}
