/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns a value that a node has decoded from CBOR into JSON text, without rounding a number. */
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

    private static Object value(CborReader in, int depth) throws CborException {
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
