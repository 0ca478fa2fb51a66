/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import io.sluice.sql.type.RowException;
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
        ToIntFunction<Object> length =
                switch (operand.type().kind()) {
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
