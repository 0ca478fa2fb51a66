/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The documents and mappings under the class name of Confluent's sink. An envelope stays an envelope there, and a time
 * stays a number, because the indexes and their readers expect that.
 */
record Verbatim(Options options) {
    private static final Map<String, ?> TEXT =
            Map.of("type", "text", "fields", Map.of("keyword", Map.of("type", "keyword", "ignore_above", 256)));

    /** Returns null for a tombstone without a key. Throws a {@link Refusal}. */
    Change read(SinkRecord record) {
        Object key = options.ignoresKey(record) ? null : plain(record.keySchema(), record.key());
        Object value = plain(record.valueSchema(), record.value());
        if (value != null && key == null && !options.ignoresKey(record)) {
            throw new Refusal("it has no key for the document's id; set key.ignore=true");
        } else if (value instanceof Map<?, ?> fields
                && (key == null || (fields.containsKey("op") && fields.get("source") instanceof Map))) {
            return new Change(record, key, fields, "", false, List.of());
        }
        // This finds the placeholders that would replace a stored value.
        Change change = Change.of(new SinkRecord(record.topic(), 0, null, key, null, value, 0));
        return change == null ? null : new Change(record, key, change.row(), "", change.update(), change.unavailable());
    }

    Map<String, ?> mapping(Schema schema) {
        return switch (schema.type()) {
            case BOOLEAN -> type("boolean");
            case INT8 -> type("byte");
            case INT16 -> type("short");
            case INT32 -> type("integer");
            case INT64 -> type(Timestamp.LOGICAL_NAME.equals(schema.name()) ? "date" : "long");
            case FLOAT32 -> type("float");
            case FLOAT64 -> type("double");
            case BYTES -> type(Decimal.LOGICAL_NAME.equals(schema.name()) ? "double" : "binary");
            case STRING -> TEXT;
            case ARRAY -> mapping(schema.valueSchema());
            case MAP ->
                Map.of(
                        "properties",
                        isCompact(schema)
                                ? Map.of()
                                : Map.of("key", mapping(schema.keySchema()), "value", mapping(schema.valueSchema())));
            case STRUCT -> {
                var properties = new HashMap<String, Object>();
                schema.fields().forEach(field -> properties.put(field.name(), mapping(field.schema())));
                yield Map.of("properties", properties);
            }
        };
    }

    private Object plain(Schema schema, Object value) {
        if (schema == null) {
            return value;
        } else if (value instanceof Struct struct) {
            var fields = new HashMap<String, Object>();
            schema.fields()
                    .forEach(field ->
                            fields.put(field.name(), plain(field.schema(), struct.getWithoutDefault(field.name()))));
            return fields;
        } else if (value instanceof List<?> items) {
            return items.stream().map(item -> plain(schema.valueSchema(), item)).toList();
        } else if (value instanceof Map<?, ?> entries) {
            return plainMap(schema, entries);
        } else if (value instanceof Date date) {
            long millis = date.toInstant().toEpochMilli();
            return "org.apache.kafka.connect.data.Date".equals(schema.name())
                    ? Duration.ofMillis(millis).toDays()
                    : millis;
        }
        return schema.type() == Schema.Type.BYTES ? Values.decode(Schema.BYTES_SCHEMA, value) : value;
    }

    private Object plainMap(Schema schema, Map<?, ?> entries) {
        if (isCompact(schema)) {
            var fields = new HashMap<String, Object>();
            entries.forEach((key, item) -> fields.put(String.valueOf(key), plain(schema.valueSchema(), item)));
            return fields;
        }
        var pairs = new ArrayList<Object>();
        entries.forEach((key, item) -> {
            var pair = new HashMap<String, Object>();
            pair.put("key", plain(schema.keySchema(), key));
            pair.put("value", plain(schema.valueSchema(), item));
            pairs.add(pair);
        });
        return pairs;
    }

    private boolean isCompact(Schema map) {
        return options.compactMaps && map.keySchema().type() == Schema.Type.STRING;
    }

    private static Map<String, ?> type(String name) {
        return Map.of("type", name);
    }
}
