/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns MongoDB's Extended JSON, such as {@code {"$oid": "65a1..."}}, into plain values for other targets. */
final class ExtendedJson {
    private ExtendedJson() {}

    static Object unwrap(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(ExtendedJson::unwrap).toList();
        }
        if (!(value instanceof Map<?, ?> fields)) {
            return value;
        }
        Object scalar = fields.size() == 1 ? scalar(fields.entrySet().iterator().next()) : null;
        return scalar == null ? unwrapFields(fields) : scalar;
    }

    static Map<?, ?> unwrapFields(Map<?, ?> fields) {
        var plain = new LinkedHashMap<Object, Object>();
        fields.forEach((name, field) -> plain.put(name, unwrap(field)));
        return plain;
    }

    private static Object scalar(Map.Entry<?, ?> field) {
        Object value = field.getValue();
        return switch (field.getKey().toString()) {
            case "$oid", "$numberDecimal", "$numberDouble", "$numberLong" -> value;
            case "$binary" -> value instanceof Map<?, ?> binary ? binary.get("base64") : null;
            case "$date" -> value instanceof Map<?, ?> millis ? instant(millis.get("$numberLong")) : value;
            default -> null;
        };
    }

    private static Instant instant(Object millis) {
        return millis instanceof String text && text.matches("-?\\d{1,18}")
                ? Instant.ofEpochMilli(Long.parseLong(text))
                : null;
    }
}
