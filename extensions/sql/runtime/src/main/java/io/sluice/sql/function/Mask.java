/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.type.RowException;
import java.util.function.IntPredicate;

/** Hides characters, with one replacement for each class of them. The masks are the last four arguments of a call. */
final class Mask {
    private static final int MASKS = 4;

    /** Chooses the characters to hide. */
    @FunctionalInterface
    interface Range {
        boolean contains(int index, int length, int count);
    }

    private Mask() {}

    static Implementation all() {
        return Implementation.nullable((evaluation, v) -> v[0] == null ? null : apply(v, index -> true));
    }

    static Implementation where(Range range) {
        return Implementation.nullable((evaluation, v) -> {
            if (!(v[0] instanceof String text) || !(v[1] instanceof Integer count)) {
                return null;
            }
            if (count < 0) {
                throw new RowException("The number of characters is " + count + ", and must not be negative");
            }
            int length = text.codePointCount(0, text.length());
            return apply(v, index -> range.contains(index, length, count));
        });
    }

    private static String apply(Object[] values, IntPredicate hidden) {
        String text = (String) values[0];
        StringBuilder result = new StringBuilder(text.length());
        int[] characters = text.codePoints().toArray();
        for (int index = 0; index < characters.length; index++) {
            int character = characters[index];
            String mask = hidden.test(index) ? (String) values[values.length - MASKS + maskOf(character)] : null;
            if (mask != null && mask.isEmpty()) {
                throw new RowException("A mask must not be empty. Use NULL to keep characters");
            }
            result.appendCodePoint(mask == null ? character : mask.codePointAt(0));
        }
        return result.toString();
    }

    private static int maskOf(int character) {
        return switch (Character.getType(character)) {
            case Character.UPPERCASE_LETTER -> 0;
            case Character.LOWERCASE_LETTER -> 1;
            case Character.DECIMAL_DIGIT_NUMBER -> 2;
            default -> 3;
        };
    }
}
