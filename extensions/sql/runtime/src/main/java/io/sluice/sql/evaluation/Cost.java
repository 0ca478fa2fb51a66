/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Charges a row for work on large values, which a lambda could otherwise repeat a million times. */
public final class Cost {
    private static final int LENGTH_PER_STEP = 256;
    private static final int COMPARISONS_PER_STEP = 4_096;

    private Cost() {}

    /** The operand's evaluator, which also pays for the length of its value. */
    public static Evaluator metered(Operand operand) {
        Evaluator evaluator = operand.evaluator();
        ToIntFunction<Object> length = switch (operand.type().kind()) {
            case STRING -> value -> ((String) value).length();
            case BYTES -> value -> Values.bytes(value).length;
            case ARRAY -> value -> Values.list(value).size();
            case MAP -> value -> Values.map(value).size();
            default -> null;
        };
        if (length == null) {
            return evaluator;
        }
        return evaluation -> {
            Object value = evaluator.evaluate(evaluation);
            if (value != null) {
                evaluation.spend(length.applyAsInt(value) / LENGTH_PER_STEP);
            }
            return value;
        };
    }

    /** At worst, a search compares the whole part at each position. */
    public static void search(Evaluation evaluation, String text, String part) {
        evaluation.spend((long) Math.max(0, text.length() - part.length()) * part.length() / COMPARISONS_PER_STEP);
    }

    /**
     * Call it before converting a nested value. The types can add any amount to each element: names of fields in a text,
     * null fields, and digits.
     *
     * @throws RowException if the result would be too large
     */
    public static void conversion(Evaluation evaluation, Object value, SqlType from, SqlType to) {
        evaluation.spend(addConverted(evaluation, 0, value, from, to) / LENGTH_PER_STEP);
    }

    /** The parts of a value that becomes a text become texts. */
    private static long addConverted(Evaluation evaluation, long before, Object value, SqlType from, SqlType to) {
        boolean toText = to.is(Kind.STRING);
        long size = before + 1;
        if (value == null) {
            return size;
        } else if (from.is(Kind.ARRAY)) {
            for (Object element : Values.list(value)) {
                size = addConverted(evaluation, size, element, from.element(), toText ? to : to.element());
            }
        } else if (from.is(Kind.MAP)) {
            for (Map.Entry<Object, Object> entry : Values.map(value).entrySet()) {
                size = addConverted(evaluation, size, entry.getKey(), from.key(), toText ? to : to.key());
                size = addConverted(evaluation, size, entry.getValue(), from.value(), toText ? to : to.value());
            }
        } else if (from.is(Kind.STRUCT)) {
            evaluation.spend(
                    toText ? 0 : (long) from.fields().size() * to.fields().size() / LENGTH_PER_STEP);
            size += toText ? 0 : to.fields().size();
            for (int i = 0; i < from.fields().size(); i++) {
                Field field = from.fields().get(i);
                int index = toText ? i : Field.indexOf(to.fields(), field.name());
                size += toText ? field.name().text().length() : 0;
                if (index >= 0) {
                    SqlType wanted = toText ? to : to.fields().get(index).type();
                    size = addConverted(evaluation, size, Values.list(value).get(i), field.type(), wanted);
                }
            }
        } else {
            size = addSize(evaluation, before + (to.is(Kind.DECIMAL) ? to.scale() : 0), value);
            size += value instanceof BigDecimal decimal ? Math.max(0, decimal.scale() - decimal.precision()) : 0;
        }
        evaluation.requireSize(size);
        return size;
    }

    /**
     * Adds the size of a value to that of the collection that will hold it. A shared part counts each time, as it does
     * when it is written.
     *
     * @throws RowException as soon as the sum is too large
     */
    public static long addSize(Evaluation evaluation, long before, Object value) {
        long size = before + 1;
        if (value instanceof String text) {
            size += text.length();
        } else if (value instanceof ByteBuffer bytes) {
            size += bytes.remaining();
        } else if (value instanceof BigDecimal decimal) {
            size += decimal.precision();
        } else if (value instanceof Map<?, ?> map) {
            size = addSize(evaluation, addSize(evaluation, before, map.keySet()), map.values());
        } else if (value instanceof Collection<?> elements) {
            evaluation.spend(elements.size() / LENGTH_PER_STEP);
            for (Object element : elements) {
                size = addSize(evaluation, size, element);
            }
        }
        evaluation.requireSize(size);
        return size;
    }
}
