/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** What every value can do: be ordered, and be shown as text. */
public final class Values {
    private Values() {}

    /**
     * Orders two values of one type that is not nested. Neither is null. As in PostgreSQL, NaN is the largest double, and
     * text and bytes have the order of their unsigned bytes in UTF-8.
     */
    @SuppressWarnings("unchecked") // the class of every such type is comparable to itself
    public static int compare(Object a, Object b) {
        return switch (a) {
            case Double x -> Double.compare(x + 0.0, (Double) b + 0.0);
            case String text -> compareCodePoints(text, (String) b);
            case ByteBuffer _ -> Arrays.compareUnsigned(bytes(a), bytes(b));
            default -> ((Comparable<Object>) a).compareTo(b);
        };
    }

    private static int compareCodePoints(String a, String b) {
        for (int i = 0; i < Math.min(a.length(), b.length()); i++) {
            if (a.charAt(i) != b.charAt(i)) {
                return Integer.compare(a.codePointAt(i), b.codePointAt(i));
            }
        }
        return Integer.compare(a.length(), b.length());
    }

    /** Of two values with one type. Null equals null. */
    public static boolean equal(Object a, Object b) {
        return Objects.equals(canonical(a), canonical(b));
    }

    /** The form in which equal values are equal objects: -0.0 becomes 0.0. */
    public static Object canonical(Object value) {
        return value instanceof Double x && x == 0 ? (Object) 0.0 : value;
    }

    /** The elements of an array, or the fields of a struct. */
    @SuppressWarnings("unchecked") // see Kind
    public static List<Object> list(Object value) {
        return (List<Object>) value;
    }

    @SuppressWarnings("unchecked") // see Kind
    public static Map<Object, Object> map(Object value) {
        return (Map<Object, Object>) value;
    }

    /** The array behind a value of the type {@code BYTES}. Do not change it. */
    @SuppressWarnings("ByteBufferBackingArray") // see Kind
    public static byte[] bytes(Object value) {
        return ((ByteBuffer) value).array();
    }

    /** The result of a cast to {@code STRING}. */
    public static String text(Object value, SqlType type) {
        if (value == null) {
            return "null";
        }
        return switch (type.kind()) {
            case DECIMAL -> ((BigDecimal) value).toPlainString();
            case BYTES -> Base64.getEncoder().encodeToString(bytes(value));
            case TIMESTAMP -> Times.format((Instant) value);
            case ARRAY ->
                list(value).stream()
                        .map(element -> text(element, type.element()))
                        .collect(Collectors.joining(", ", "[", "]"));
            case MAP ->
                map(value).entrySet().stream()
                        .map(entry -> text(entry.getKey(), type.key()) + "=" + text(entry.getValue(), type.value()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case STRUCT -> structText(list(value), type.fields());
            default -> value.toString();
        };
    }

    private static String structText(List<Object> values, List<Field> fields) {
        StringJoiner text = new StringJoiner(",", "Struct{", "}");
        for (int i = 0; i < fields.size(); i++) {
            if (values.get(i) != null) {
                text.add(fields.get(i).name() + "="
                        + text(values.get(i), fields.get(i).type()));
            }
        }
        return text.toString();
    }
}
