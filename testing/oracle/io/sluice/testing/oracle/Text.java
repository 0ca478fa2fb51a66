/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.oracle;

import java.util.function.Function;
import java.util.regex.Pattern;

/** One piece of a query, in our dialect and in standard SQL. */
public record Text(String ours, String standard) {
    static Text same(Object text) {
        return new Text(text.toString(), text.toString());
    }

    /** Puts the parts into both patterns, where {@code $1} stands for the first. */
    static Text of(String ours, String standard, Text... parts) {
        return new Text(fill(ours, parts, Text::ours), fill(standard, parts, Text::standard));
    }

    static Text both(String pattern, Text... parts) {
        return of(pattern, pattern, parts);
    }

    private static String fill(String pattern, Text[] parts, Function<Text, String> dialect) {
        return Pattern.compile("\\$(\\d)")
                .matcher(pattern)
                .replaceAll(place -> dialect.apply(parts[Integer.parseInt(place.group(1)) - 1]));
    }
}
