/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.OldRow;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.Values;
import io.sluice.connectors.WrongSetting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;

/** Chooses the key and the fields of each change, as {@code pk.mode} and the lists of fields say. */
final class Projection {
    private static final List<String> COORDINATES =
            List.of("__connect_topic", "__connect_partition", "__connect_offset");
    private static final List<Schema> COORDINATE_SCHEMAS =
            List.of(Schema.STRING_SCHEMA, Schema.INT32_SCHEMA, Schema.INT64_SCHEMA);

    /** Empty if the table's primary key decides. */
    private final String keyMode;

    private final List<String> keyFields;
    private final Set<String> included;
    private final Set<String> excluded;
    private final boolean deletes;
    private final boolean skipsDeletes;
    private final boolean usesDefaults;
    private final boolean keepsRow;

    Projection(ForeignSettings given) {
        boolean confluent = given.isConfluent();
        keyMode = given.choice(
                "none|kafka|record_key|record_value", confluent ? "none" : "", "pk.mode", "primary.key.mode");
        List<String> fields = given.list("pk.fields", "primary.key.fields");
        keyFields = keyMode.equals("kafka") && fields.isEmpty() ? COORDINATES : fields;
        included = Set.copyOf(given.list("fields.whitelist", "field.include.list"));
        excluded = Set.copyOf(given.list("field.exclude.list"));
        boolean byRecordKey = keyMode.isEmpty() || keyMode.equals("record_key");
        deletes = given.flag("delete.enabled", byRecordKey && !confluent);
        skipsDeletes = !confluent && !given.flag("delete.enabled", true);
        usesDefaults = given.flag("replace.null.with.default", confluent);
        keepsRow = included.isEmpty() && excluded.isEmpty() && !usesDefaults;
        if (deletes && !byRecordKey) {
            throw new WrongSetting("delete.enabled", "delete.enabled=true needs pk.mode=record_key");
        } else if (keyMode.isEmpty() && !keyFields.isEmpty()) {
            throw new WrongSetting("pk.mode", "pk.fields needs pk.mode=record_key, record_value or kafka");
        } else if (keyMode.equals("kafka") && Set.copyOf(keyFields).size() != COORDINATES.size()) {
            throw new WrongSetting("pk.fields", "With pk.mode=kafka, pk.fields has 3 names: topic, partition, offset");
        }
    }

    boolean hasKey() {
        return !keyMode.equals("none");
    }

    boolean deletes() {
        return deletes;
    }

    /** Whether the fields of a projected key identify a row, whatever the table's primary key is. */
    boolean namesKey() {
        return !keyMode.isEmpty() && hasKey();
    }

    /** Returns null if there is nothing to write. */
    Change apply(Change change) {
        if (change.isDelete() && skipsDeletes) {
            return null;
        } else if (change.isDelete() && !deletes) {
            throw new Refusal("a delete needs delete.enabled=true and pk.mode=record_key");
        } else if (change.isTruncate() || (keepsRow && keyMode.isEmpty())) {
            return change;
        }
        Object key = key(change);
        String topic = change.record().topic();
        List<String> unavailable = change.unavailable().stream()
                .filter(field -> includes(topic, field))
                .toList();
        Map<?, ?> row = change.isDelete() ? null : row(change, change.row(), key);
        return new Change(change.record(), key, row, change.origin(), change.update() && hasKey(), unavailable);
    }

    /** The schema of a field of a projected change, or null. */
    Schema schema(Change change, String name) {
        if (keyMode.equals("kafka") && keyFields.contains(name)) {
            return COORDINATE_SCHEMAS.get(keyFields.indexOf(name));
        }
        Schema ofValue = field(rowSchema(change), name);
        Schema key = change.record().keySchema();
        if (ofValue != null || key == null || !TableDefinition.keys(change).contains(name)) {
            return ofValue;
        }
        return key.type() == Schema.Type.STRUCT ? field(key, name) : key;
    }

    /** Null unless the row has a schema with fields. */
    static Schema rowSchema(Change change) {
        Schema value = change.record().valueSchema();
        Schema row = change.origin().isEmpty() ? value : field(value, "after");
        return row != null && row.type() == Schema.Type.STRUCT ? row : null;
    }

    private Map<?, ?> row(Change change, Map<?, ?> fields, Object key) {
        var row = new LinkedHashMap<Object, Object>();
        fields.forEach((name, value) -> {
            if (includes(change.record().topic(), name.toString())) {
                Schema schema = value == null && usesDefaults ? field(rowSchema(change), name.toString()) : null;
                row.put(name, schema == null ? value : Values.decode(schema, schema.defaultValue()));
            }
        });
        if (namesKey()) {
            row.putAll((Map<?, ?>) key);
        }
        return row;
    }

    private boolean includes(String topic, String field) {
        return (included.isEmpty() || lists(included, topic, field)) && !lists(excluded, topic, field);
    }

    private static boolean lists(Set<String> list, String topic, String field) {
        return !list.isEmpty() && (list.contains(field) || list.contains(topic + ":" + field));
    }

    private Object key(Change change) {
        SinkRecord record = change.record();
        return switch (keyMode) {
            case "none" -> null;
            case "kafka" -> named(List.of(record.topic(), record.kafkaPartition(), record.kafkaOffset()));
            case "record_value" -> select(change.row(), record.valueSchema(), "value");
            case "record_key" -> recordKey(change.key(), record.keySchema());
            default -> change.key() instanceof OldRow old ? new OldRow(row(change, old.fields(), null)) : change.key();
        };
    }

    private Map<?, ?> recordKey(Object key, Schema schema) {
        if (key instanceof Map<?, ?> fields && !fields.isEmpty()) {
            return select(fields, schema, "key");
        } else if (key == null || key instanceof Map || key instanceof OldRow) {
            throw new Refusal("it has no key, which pk.mode=record_key needs");
        } else if (keyFields.size() != 1) {
            throw new TableProblem("The keys have no fields. Name their one column in pk.fields");
        }
        return named(List.of(key));
    }

    private Map<?, ?> select(Map<?, ?> fields, Schema schema, String part) {
        for (String name : keyFields) {
            if (schema != null && !fields.containsKey(name)) {
                throw new TableProblem(
                        "The schema of the " + part + "s has no field \"" + name + "\". Correct pk.fields");
            } else if (fields.get(name) == null) {
                throw new Refusal("its " + part + " lacks the field \"" + name + "\" of pk.fields");
            }
        }
        return keyFields.isEmpty()
                ? fields
                : named(keyFields.stream().map(fields::get).toList());
    }

    private Map<?, ?> named(List<?> values) {
        var key = new LinkedHashMap<String, Object>();
        for (int i = 0; i < values.size(); i++) {
            key.put(keyFields.get(i), values.get(i));
        }
        return key;
    }

    private static Schema field(Schema struct, String name) {
        Field field = struct != null && struct.type() == Schema.Type.STRUCT ? struct.field(name) : null;
        return field == null ? null : field.schema();
    }
}
