/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A database may not log a large value (TOAST, LOB) that an update leaves alone. Debezium sends a placeholder instead,
 * in a form that fits the column's type. Writing it would destroy the value in the target.
 */
public final class Unavailable {
    private static final String TEXT = "__debezium_unavailable_value";
    private static final byte[] BYTES = TEXT.getBytes(UTF_8);

    /** A set would compute the hash of every text of every row. */
    private static final List<String> TEXTS = List.of(
            TEXT,
            Base64.getEncoder().encodeToString(BYTES),
            UUID.nameUUIDFromBytes(BYTES).toString(),
            Json.write(Map.of(TEXT, TEXT)));

    private static final String NUMBERS = Arrays.toString(BYTES);

    private Unavailable() {}

    static boolean isAmong(Collection<?> values) {
        for (Object value : values) {
            if (is(value)) {
                return true;
            }
        }
        return false;
    }

    static boolean is(Object value) {
        if (value instanceof List<?> list) {
            return list.size() == 1 ? is(list.get(0)) : list.size() == BYTES.length && NUMBERS.equals(list.toString());
        } else if (value instanceof Map<?, ?> map) {
            return map.size() == 1 && map.containsKey(TEXT);
        } else if (value instanceof byte[] bytes) {
            return Arrays.equals(bytes, BYTES);
        }
        return value instanceof String text && TEXTS.contains(text);
    }

    /** For a target that cannot keep the value that it has. */
    public static String reason(String field) {
        return "the source did not send the large value of \"" + field
                + "\"; in PostgreSQL, run ALTER TABLE ... REPLICA IDENTITY FULL on the source table";
    }
}
