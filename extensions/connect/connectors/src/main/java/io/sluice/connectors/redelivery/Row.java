/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import io.sluice.connectors.Json;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a change touches in the target. Only the sink knows that, because a table's key need not be the record's.
 *
 * @param table a table, index or collection
 * @param key null if the change adds a row that no other change can replace
 * @param fields those that the change sets; null if it replaces or deletes the whole row
 * @param foldedKey the same for keys that the target may take for one
 */
public record Row(String table, String key, Set<?> fields, String foldedKey) {
    private static final Pattern IGNORABLE = Pattern.compile("[\\p{M}\\p{Cc}\\p{Cf}]");

    /** For a target that compares keys exactly. */
    public Row(String table, String key, Set<?> fields) {
        this(table, key, fields, key);
    }

    /** Leaves out what types and collations commonly ignore: the form of a number, case, accents and padding. */
    public static String fold(Object key) {
        if (key instanceof Number number && Double.isFinite(number.doubleValue())) {
            return new BigDecimal(number.toString()).stripTrailingZeros().toString();
        }
        String text = Normalizer.normalize(key == null ? "" : Json.text(key), Normalizer.Form.NFKD);
        return IGNORABLE.matcher(text).replaceAll("").toUpperCase(Locale.ROOT).stripTrailing();
    }

    /** Whether nothing of an earlier change of this row is left after this one. */
    boolean covers(Row earlier) {
        return fields == null || (earlier.fields != null && fields.containsAll(earlier.fields));
    }

    Row whole() {
        return new Row(table, key, null);
    }
}
