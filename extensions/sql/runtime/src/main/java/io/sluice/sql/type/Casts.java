/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import io.sluice.sql.SqlException;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The conversions of {@code CAST}. Each is chosen once, by the two types. */
public final class Casts {
    private Casts() {}

    /**
     * The conversion keeps null, and throws {@link RowException} for a value that has no counterpart.
     *
     * @throws SqlException if no value of the first type can be converted
     */
    public static UnaryOperator<Object> between(SqlType from, SqlType to) {
        if (from.equals(to) || from.is(Kind.NULL)) {
            return UnaryOperator.identity();
        }
        UnaryOperator<Object> cast = from.is(Kind.STRING) ? fromText(to) : fromOther(from, to);
        if (cast == null) {
            throw new SqlException("A value of the type " + from + " cannot be cast to " + to);
        }
        return value -> value == null ? null : cast.apply(value);
    }

    private static UnaryOperator<Object> fromOther(SqlType from, SqlType to) {
        if (to.is(Kind.STRING)) {
            return from.is(Kind.BYTES) ? null : value -> Values.text(value, from);
        }
        if (from.kind().isNumber()) {
            return toNumber(to);
        }
        if (from.is(Kind.DATE) && to.is(Kind.TIMESTAMP)) {
            return value -> ((LocalDate) value).atStartOfDay(ZoneOffset.UTC).toInstant();
        }
        if (from.is(Kind.TIMESTAMP)) {
            return switch (to.kind()) {
                case DATE ->
                    value -> Times.dateOfDays(
                            LocalDate.ofInstant((Instant) value, ZoneOffset.UTC).toEpochDay());
                case TIME -> value -> LocalTime.ofInstant((Instant) value, ZoneOffset.UTC);
                default -> null;
            };
        }
        return from.kind() == to.kind() ? nested(from, to) : null;
    }

    private static UnaryOperator<Object> fromText(SqlType to) {
        Function<String, Object> parse = switch (to.kind()) {
            case BOOLEAN -> Casts::parseBoolean;
            case INTEGER -> Integer::valueOf;
            case BIGINT -> Long::valueOf;
            case DOUBLE -> Casts::parseDouble;
            case DECIMAL -> text -> Decimals.parse(text, to, RoundingMode.HALF_UP);
            case DATE -> Times::parseDate;
            case TIME -> Times::parseTime;
            case TIMESTAMP -> Times::parseTimestamp;
            default -> null;
        };
        if (parse == null) {
            return null;
        }
        return value -> {
            try {
                return parse.apply(((String) value).trim());
            } catch (IllegalArgumentException malformed) {
                throw new RowException(RowException.quote(value) + " is no " + to);
            }
        };
    }

    /** Whether a text is a word, or its first letters, in any case. */
    public static boolean startsWord(String text, String word) {
        return !text.isEmpty() && word.regionMatches(true, 0, text, 0, text.length());
    }

    /** The cast of any number that is not null. Null if the type is no number. */
    public static UnaryOperator<Object> toNumber(SqlType to) {
        return switch (to.kind()) {
            case INTEGER -> value -> Numbers.toInt(Numbers.toLong((Number) value));
            case BIGINT -> value -> Numbers.toLong((Number) value);
            case DOUBLE -> value -> Numbers.toDouble((Number) value);
            case DECIMAL -> value -> Decimals.fit(Decimals.of((Number) value), to, RoundingMode.HALF_UP);
            default -> null;
        };
    }

    public static boolean parseBoolean(String text) {
        boolean isTrue =
                startsWord(text, "true") || startsWord(text, "yes") || text.equalsIgnoreCase("on") || text.equals("1");
        if (isTrue
                || startsWord(text, "false")
                || startsWord(text, "no")
                || text.equalsIgnoreCase("off")
                || text.equals("0")) {
            return isTrue;
        }
        throw new IllegalArgumentException();
    }

    /** Java would read 7d and 70F as numbers, and 1e999 as infinity. */
    public static double parseDouble(String text) {
        double value = Double.parseDouble(text);
        boolean isWord = text.endsWith("Infinity") || text.endsWith("NaN");
        if (!isWord && (!Double.isFinite(value) || Character.isLetter(text.charAt(text.length() - 1)))) {
            throw new NumberFormatException();
        }
        return value;
    }

    private static UnaryOperator<Object> nested(SqlType from, SqlType to) {
        if (from.is(Kind.ARRAY)) {
            UnaryOperator<Object> element = between(from.element(), to.element());
            return value -> Values.list(value).stream().map(element).toList();
        }
        if (from.is(Kind.MAP)) {
            UnaryOperator<Object> keys = between(from.key(), to.key());
            UnaryOperator<Object> values = between(from.value(), to.value());
            return value -> {
                Map<Object, Object> result = new HashMap<>();
                Values.map(value).forEach((k, v) -> result.put(keys.apply(k), values.apply(v)));
                if (result.size() < Values.map(value).size()) {
                    throw new RowException("Two keys of the map are the same " + to.key());
                }
                return result;
            };
        }
        List<UnaryOperator<Object>> fields =
                to.fields().stream().map(field -> field(from, field)).toList();
        return value -> fields.stream().map(field -> field.apply(value)).toList();
    }

    /** Takes one field from a struct, by its name. It is null if the struct has none. */
    private static UnaryOperator<Object> field(SqlType struct, Field wanted) {
        int index = Field.indexOf(struct.fields(), wanted.name());
        if (index < 0) {
            return value -> null;
        }
        UnaryOperator<Object> cast = between(struct.fields().get(index).type(), wanted.type());
        return value -> cast.apply(Values.list(value).get(index));
    }
}
