/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.Json;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Values;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Converts the values of one record for their columns. A result is text that the database parses, a number, bytes, a
 * {@link BigInteger} for bits, or a list of these for an array.
 *
 * @param origin the database that the record's envelope names, or the empty string
 * @param target the kind of database that is written to
 */
record Conversion(String origin, String target, SourceTypes types) {
    /** Above what either database stores. The text 1e999999999 must not be expanded. */
    private static final int MAX_DIGITS = 150_000;

    /** Debezium sends Java's name for each inner array of a matrix of texts. */
    private static final Pattern INNER_ARRAY = Pattern.compile("\\[+L(java|org)\\.[\\w.]+;@\\p{XDigit}+");

    static Conversion of(Change change, String target) {
        return new Conversion(change.origin(), target, SourceTypes.of(change.record()));
    }

    Object convert(Column column, Object value) {
        if (value == null) {
            return null;
        } else if (column.array() && value instanceof List<?> items) {
            return items.stream().map(item -> convert(column, item)).toList();
        } else if (column.array()
                && value instanceof String item
                && INNER_ARRAY.matcher(item).matches()) {
            throw new Refusal("Debezium has lost the elements of \"" + column.name()
                    + "\", because the array has several dimensions; store it as jsonb");
        }
        try {
            return switch (column.kind()) {
                case INTEGER -> integer(column, value);
                case DECIMAL, FLOAT -> number(column, value);
                case DATE -> Times.date(value);
                case TIME -> Times.time(value, types.unit(column), timeMayBeMillis(column));
                case TIMESTAMP -> Times.timestamp(value, types.unit(column), millisBelow(column));
                case INTERVAL -> Times.interval(value);
                case BINARY -> bytes(value);
                case BITS -> bits(column, value);
                case JSON -> json(column, value);
                case HSTORE -> hstore(value);
                case GEOMETRY -> value instanceof Map<?, ?> shape ? geometry(shape) : Json.text(value);
                case YEAR -> year(Json.text(value));
                case TEXT -> Json.text(value);
                case OTHER -> other(column, value);
            };
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new Refusal("the column \"" + column.name() + "\" needs " + expected(column));
        }
    }

    private String expected(Column column) {
        return switch (column.kind()) {
            case INTEGER -> "a whole number";
            case DECIMAL, FLOAT ->
                origin.isEmpty() ? "a number" : "a number; set decimal.handling.mode=string in the source";
            case BINARY, BITS, OTHER -> "bytes in base64";
            case GEOMETRY -> "a geometry";
            default -> "a valid date or time";
        };
    }

    /** If a record names no unit, the precision of the target's column is the best hint at that of the source. */
    private long millisBelow(Column column) {
        if (column.precision() <= 3) {
            return Times.MILLIS_OF_YEAR_10000;
        }
        return origin.equals(target) ? 0 : Times.MILLIS_OF_YEAR_2286;
    }

    private boolean timeMayBeMillis(Column column) {
        return !origin.equals("mysql") && (column.precision() <= 3 || origin.isEmpty());
    }

    private Object integer(Column column, Object value) {
        if (value instanceof Long number) {
            // Debezium puts a BIGINT UNSIGNED into a signed long.
            boolean wrapped = number < 0 && column.unsigned() && origin.equals("mysql");
            return wrapped ? new BigDecimal(Long.toUnsignedString(number)) : value;
        } else if (value instanceof Boolean yes) {
            return yes ? 1L : 0L;
        }
        // MySQL would round a fraction, and compare any text as the number 0.
        return decimal(value).setScale(0, RoundingMode.UNNECESSARY);
    }

    private static Object number(Column column, Object value) {
        String text = value instanceof Map || value instanceof List ? "" : value.toString();
        if (value instanceof Number number
                && column.kind() == Column.Kind.FLOAT
                && column.type().startsWith("float")
                && text.endsWith("3.4028235E38")) {
            // MySQL reads a double, and the shortest text of the largest float is above that float.
            return Double.toString(number.floatValue());
        }
        return switch (text) {
            case "NaN", "NAN" -> "NaN";
            case "Infinity", "POSITIVE_INFINITY" -> "Infinity";
            case "-Infinity", "NEGATIVE_INFINITY" -> "-Infinity";
            default -> column.kind() == Column.Kind.FLOAT && value instanceof Number ? text : decimal(text);
        };
    }

    private static BigDecimal decimal(Object value) {
        String text = value.toString();
        if (text.length() <= MAX_DIGITS) {
            var number = new BigDecimal(text);
            if (Math.abs((long) number.scale()) <= MAX_DIGITS) {
                return number;
            }
        }
        throw new ArithmeticException("too many digits");
    }

    static byte[] bytes(Object value) {
        if (value instanceof String base64) {
            return Base64.getDecoder().decode(base64);
        } else if (value instanceof byte[] bytes) {
            return bytes;
        }
        throw new IllegalArgumentException("no bytes");
    }

    private BigInteger bits(Column column, Object value) {
        if (value instanceof Boolean set) {
            return set ? BigInteger.ONE : BigInteger.ZERO;
        } else if (value instanceof Number number) {
            return decimal(number).toBigIntegerExact();
        }
        return origin.isEmpty() && !types.isBytes(column) && value instanceof String digits && digits.matches("[01]+")
                ? new BigInteger(digits, 2)
                : Values.bits(bytes(value));
    }

    private Object geometry(Map<?, ?> shape) {
        return target.equals("mysql") ? Geometry.mysql(shape) : Geometry.postgres(shape);
    }

    /** The binary log counts from 1900, which stands for the year 0000. MySQL would read the text "0" as 2000. */
    private String year(String year) {
        return origin.equals("mysql") && (year.equals("1900") || year.equals("0")) ? "0000" : year;
    }

    /** For a type that it does not know, Debezium sends PostgreSQL's text as bytes. */
    private String other(Column column, Object value) {
        return value instanceof byte[] || types.isBytes(column) ? new String(bytes(value), UTF_8) : Json.text(value);
    }

    private static String hstore(Object value) {
        Object parsed = value instanceof String text ? Json.read(text) : value;
        if (!(parsed instanceof Map<?, ?> pairs)) {
            return Json.text(value);
        }
        return pairs.entrySet().stream()
                .map(pair -> quoted(pair.getKey()) + "=>" + quoted(pair.getValue()))
                .collect(joining(","));
    }

    private static String quoted(Object item) {
        return item == null
                ? "NULL"
                : '"' + Json.text(item).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Debezium sends JSON inside a string. A string from elsewhere is JSON only if it holds an object or an array. */
    private String json(Column column, Object value) {
        if (value instanceof String text) {
            if (origin.equals("postgresql") || origin.equals("mysql") || types.isJson(column)) {
                return text;
            }
            Object parsed = Json.read(text);
            if (parsed instanceof Map || parsed instanceof List) {
                return text;
            }
        }
        return Json.write(value);
    }
}
