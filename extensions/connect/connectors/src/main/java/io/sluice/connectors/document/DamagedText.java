/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Values;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the text that a server would take, although it would then have another value than the source. */
public final class DamagedText {
    /** Debezium sends the address of an inner array in place of its elements. */
    private static final Pattern INNER_ARRAY = Pattern.compile("\\[+L(java|org)\\.[\\w.]+;@\\p{XDigit}+");

    private static final Object OVERFLOW = Values.timestamp(Long.MIN_VALUE + 1, ChronoUnit.MICROS);

    private DamagedText() {}

    /** Throws a {@link Refusal}. */
    public static void refuse(Change change) {
        // In other records, such as those of a log, an address may well be the data.
        boolean postgres = change.origin().equals("postgresql");
        change.row().forEach((field, value) -> {
            if (postgres && hasInnerArrays(value)) {
                throw new Refusal("Debezium has lost the elements of \"" + field
                        + "\", because the array has several dimensions; store it as jsonb");
            } else if (postgres && isOverflow(value)) {
                throw new Refusal("Debezium has lost the time of \"" + field + "\", which is " + OVERFLOW
                        + "; store it as timestamptz");
            } else if (hasLoneSurrogate(value)) {
                throw new Refusal("the text of \"" + field + "\" is not valid Unicode");
            }
        });
    }

    private static boolean hasInnerArrays(Object value) {
        return value instanceof List<?> items
                && !items.isEmpty()
                && items.get(0) instanceof String first
                && INNER_ARRAY.matcher(first).matches();
    }

    private static boolean isOverflow(Object value) {
        return value instanceof List<?> items ? items.contains(OVERFLOW) : OVERFLOW.equals(value);
    }

    private static boolean hasLoneSurrogate(Object value) {
        if (value instanceof String text) {
            for (int i = 0; i < text.length(); i++) {
                if (Character.isSurrogate(text.charAt(i))) {
                    return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
                }
            }
        } else if (value instanceof Map<?, ?> fields) {
            return hasLoneSurrogate(fields.values());
        } else if (value instanceof Iterable<?> items) {
            for (Object item : items) {
                if (hasLoneSurrogate(item)) {
                    return true;
                }
            }
        }
        return false;
    }
}
