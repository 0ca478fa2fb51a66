/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads and writes the values of JSON as CBOR, without rounding a number. */
final class CborJson {
    /** Nodes send deeper values as text. */
    private static final int DEPTH_MAX = 500;

    private static final int BIGNUM = 2;
    private static final int NEGATIVE_BIGNUM = 3;
    private static final int DECIMAL_FRACTION = 4;

    private CborJson() {}

    static byte[] read(CborReader in) throws CborException {
        return JsonText.of(value(in, 0)).getBytes(StandardCharsets.UTF_8);
    }

    /** A copy that {@link #write} takes. Times become ISO text, and bytes base64. */
    static Object copy(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> copy = new LinkedHashMap<>();
            map.forEach((name, member) -> copy.put(name.toString(), copy(member)));
            return copy;
        } else if (value instanceof Collection<?> elements) {
            return elements.stream().map(CborJson::copy).toList();
        } else if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        } else if (value instanceof ZonedDateTime time) {
            return time.toInstant().toString();
        } else if (value instanceof Temporal || value instanceof CharSequence || value instanceof UUID) {
            return value.toString();
        } else if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            return ((Number) value).longValue();
        } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return new BigDecimal(number.toString());
        } else if (value == null || value instanceof Boolean) {
            return value;
        }
        throw new IllegalArgumentException("a parameter can't be "
                + (value instanceof Number ? value : "a " + value.getClass().getName()));
    }

    static void write(CborWriter out, Object value) {
        if (value instanceof Map<?, ?> map) {
            out.map(map.size());
            map.forEach((name, member) -> write(out.text(name.toString()), member));
        } else if (value instanceof List<?> elements) {
            out.array(elements.size());
            elements.forEach(element -> write(out, element));
        } else if (value instanceof BigDecimal decimal) {
            BigInteger digits = decimal.unscaledValue();
            boolean negative = digits.signum() < 0;
            out.tag(DECIMAL_FRACTION).array(2).number(-(long) decimal.scale());
            out.tag(negative ? NEGATIVE_BIGNUM : BIGNUM).bytes((negative ? digits.not() : digits).toByteArray());
        } else if (value instanceof Long number) {
            out.number(number);
        } else if (value instanceof Boolean flag) {
            out.bool(flag);
        } else if (value == null) {
            out.nothing();
        } else {
            out.text((String) value);
        }
    }

    static Object value(CborReader in, int depth) throws CborException {
        if (depth > DEPTH_MAX) {
            throw new CborException("more than " + DEPTH_MAX + " nested values");
        }
        return switch (in.major()) {
            case CborReader.UNSIGNED, CborReader.NEGATIVE -> in.number();
            case CborReader.TEXT -> in.text();
            case CborReader.ARRAY -> array(in, depth);
            case CborReader.MAP -> object(in, depth);
            case CborReader.TAG -> tagged(in);
            default -> in.simple();
        };
    }

    private static List<Object> array(CborReader in, int depth) throws CborException {
        List<Object> array = new ArrayList<>();
        for (int left = in.beginArray(); in.hasNext(left); left--) {
            array.add(value(in, depth + 1));
        }
        return array;
    }

    private static Map<String, Object> object(CborReader in, int depth) throws CborException {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int left = in.beginMap(); in.hasNext(left); left--) {
            object.put(in.text(), value(in, depth + 1));
        }
        return object;
    }

    private static Number tagged(CborReader in) throws CborException {
        long tag = in.tag();
        if (tag != DECIMAL_FRACTION) {
            return bignum(in, tag);
        } else if (in.beginArray() != 2) {
            throw new CborException("a decimal fraction must have an exponent and a mantissa");
        }
        int scale = (int) -in.number();
        return new BigDecimal(
                in.major() == CborReader.TAG ? bignum(in, in.tag()) : BigInteger.valueOf(in.number()), scale);
    }

    private static BigInteger bignum(CborReader in, long tag) throws CborException {
        if ((tag != BIGNUM && tag != NEGATIVE_BIGNUM) || in.major() != CborReader.BYTES) {
            throw new CborException("expected a number, got the tag " + tag);
        }
        BigInteger magnitude = new BigInteger(1, in.bytesOrNull());
        return tag == BIGNUM ? magnitude : magnitude.not();
    }
}
