/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * What a record asks a sink to do. The record is a plain object, Debezium's envelope or a tombstone.
 *
 * @param key the decoded key, an {@link OldRow}, or null
 * @param row the fields to write, or null to delete the key, or without a key to empty the table
 * @param origin the kind of database that an envelope names, such as {@code postgresql}; empty without an envelope
 * @param update whether an envelope or a placeholder says that the row exists already
 * @param unavailable the fields that are left out of the row, because their values are {@link Unavailable}
 */
public record Change(
        SinkRecord record, Object key, Map<?, ?> row, String origin, boolean update, List<String> unavailable) {
    private static final Set<String> OPERATIONS = Set.of("r", "c", "u", "d", "t", "m");

    /** Where an envelope says that its row is from. What it does not name is empty. */
    public record Source(String database, String schema, String table) {}

    /** Returns null for a tombstone without a key, which asks for nothing. Throws a {@link Refusal}. */
    public static Change of(SinkRecord record) {
        Object key;
        Object value;
        try {
            key = Values.decode(record.keySchema(), record.key());
            value = Values.decode(record.valueSchema(), record.value());
        } catch (RuntimeException e) { // decoding depends only on the record, so every restart would fail again
            throw new Refusal("a value does not fit the name of its schema: " + e.getMessage());
        }
        if (value == null) {
            return key == null ? null : new Change(record, key, null, "", false, List.of());
        }
        if (!(value instanceof Map<?, ?> fields)) {
            throw new Refusal("its value is not an object with fields; check value.converter");
        }
        if (fields.get("op") instanceof String operation
                && OPERATIONS.contains(operation)
                && fields.get("source") instanceof Map<?, ?> source
                && source.get("connector") instanceof String origin) {
            if (key == null && (operation.equals("u") || operation.equals("d"))) {
                key = OldRow.of(fields.get("before"));
            }
            return ofEnvelope(record, key, operation, origin, fields.get("after"));
        }
        return new Change(record, key, fields, "", false, List.of()).withoutPlaceholders();
    }

    public boolean isDelete() {
        return row == null && key != null;
    }

    public boolean isTruncate() {
        return row == null && key == null;
    }

    public Source source() {
        Object source = origin.isEmpty() ? null : field(record.value(), "source");
        return new Source(
                text(source, "db"),
                text(source, "schema"),
                text(source, origin.equals("mongodb") ? "collection" : "table"));
    }

    /** The key as one value: an object with one field stands for that field. */
    public Object id() {
        if (key instanceof OldRow) {
            throw new Refusal(OldRow.NEEDS_KEY);
        }
        return key instanceof Map<?, ?> fields && fields.size() == 1 && !isExtendedJson(fields)
                ? fields.values().iterator().next()
                : key;
    }

    /** Where the record is, such as {@code orders-0@17}. */
    public static String position(SinkRecord record) {
        return record.originalTopic() + "-" + record.originalKafkaPartition() + "@" + record.originalKafkaOffset();
    }

    /** For a sink other than MongoDB's. A tombstone names no origin, so the key is unwrapped in any case. */
    public Change withoutExtendedJson() {
        Map<?, ?> plain = row != null && origin.equals("mongodb") ? ExtendedJson.unwrapFields(row) : row;
        return new Change(record, ExtendedJson.unwrap(key), plain, origin, update, unavailable);
    }

    /** For a write that cannot keep the values that the target has. */
    public void requireWholeRow() {
        if (!unavailable.isEmpty()) {
            throw new Refusal(Unavailable.reason(unavailable.get(0)));
        }
    }

    private static boolean isKey(Object key, Object field) {
        return key instanceof Map<?, ?> fields && fields.containsKey(field);
    }

    private static boolean isExtendedJson(Map<?, ?> fields) {
        return fields.keySet().iterator().next().toString().startsWith("$");
    }

    private static Change ofEnvelope(SinkRecord record, Object key, String operation, String origin, Object after) {
        boolean delete = operation.equals("d");
        boolean update = operation.equals("u");
        if (delete) {
            return new Change(record, key, null, origin, false, List.of());
        } else if (operation.equals("t")) {
            return new Change(record, null, null, origin, false, List.of());
        }
        if (!(after instanceof Map<?, ?> row)) {
            throw new Refusal("the field \"after\" of its envelope is not an object");
        }
        var change = new Change(record, key, row, origin, update, List.of());
        // These rows are always whole, so what resembles a placeholder is data.
        boolean whole = origin.equals("mongodb")
                || (operation.equals("r") && (origin.equals("postgresql") || origin.equals("mysql")));
        return whole ? change : change.withoutPlaceholders();
    }

    private Change withoutPlaceholders() {
        if (!Unavailable.isAmong(row.values())) {
            return this;
        }
        var available = new LinkedHashMap<Object, Object>(row);
        List<String> missing = row.entrySet().stream()
                .filter(field -> Unavailable.is(field.getValue()) && !isKey(key, field.getKey()))
                .map(field -> field.getKey().toString())
                .toList();
        missing.forEach(available::remove);
        boolean exists = origin.isEmpty() ? key != null && !missing.isEmpty() : update;
        return new Change(record, key, available, origin, exists, missing);
    }

    private static String text(Object object, String name) {
        return field(object, name) instanceof String text ? text : "";
    }

    private static Object field(Object object, String name) {
        if (object instanceof Struct struct) {
            return struct.schema().field(name) == null ? null : struct.get(name);
        }
        return object instanceof Map<?, ?> fields ? fields.get(name) : null;
    }
}
