/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.SchemaException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.stream.Stream;

/** Equality and arithmetic of JSON values. Nothing here writes out the zeros of a number such as 1e999999999. */
final class Values {
    private static final int QUOTE_MAX = 120;

    private Values() {}

    /** Equal for equal values, such as 1 and 1.0. A set of strings stays fast when hash codes collide. */
    static String key(JsonNode value, Steps steps) {
        StringBuilder key = new StringBuilder();
        append(value, key, steps);
        steps.read(key);
        return key.toString();
    }

    private static void append(JsonNode value, StringBuilder key, Steps steps) {
        steps.take(value.size());
        switch (value.getNodeType()) {
            case OBJECT -> {
                key.append('{');
                value.propertyStream().sorted(Map.Entry.comparingByKey()).forEach(member -> {
                    key.append(member.getKey().length()).append(':').append(member.getKey());
                    append(member.getValue(), key, steps);
                });
            }
            case ARRAY -> {
                key.append('[');
                value.forEach(item -> append(item, key, steps));
            }
            case NUMBER -> appendNumber(value.decimalValue(), key);
            case STRING -> key.append(value.asText().length()).append(':').append(value.asText());
            default -> key.append(value.asText());
        }
        key.append(';');
    }

    private static void appendNumber(BigDecimal number, StringBuilder key) {
        String digits = number.unscaledValue().toString();
        int end = digits.length();
        while (end > 0 && digits.charAt(end - 1) == '0') {
            end--;
        }
        key.append(digits, 0, end).append('e').append(end == 0 ? 0 : (long) digits.length() - end - number.scale());
    }

    static boolean isMultiple(BigDecimal number, BigDecimal divisor, Steps steps) {
        steps.take((number.precision() + divisor.precision()) / 8);
        BigInteger above = number.unscaledValue();
        BigInteger below = divisor.unscaledValue();
        long shift = (long) divisor.scale() - number.scale();
        // More factors of ten than the other side has bits cannot change the result.
        if (shift >= 0) {
            above = above.multiply(BigInteger.TEN.pow((int) Math.min(shift, below.bitLength())));
        } else {
            below = below.multiply(
                    BigInteger.TEN.pow((int) Math.min(-shift, above.abs().bitLength())));
        }
        return above.mod(below).signum() == 0;
    }

    static Stream<JsonNode> oneOrMany(JsonNode value) {
        return value.isArray() ? value.valueStream() : Stream.of(value);
    }

    static String brief(Object value) {
        String text = value.toString();
        return (text.length() > QUOTE_MAX ? text.substring(0, QUOTE_MAX) + "..." : text)
                .replace('\n', ' ')
                .replace('\r', ' ');
    }

    static SchemaException exponentTooLarge() {
        return new SchemaException("It has a number whose exponent is too large");
    }
}
