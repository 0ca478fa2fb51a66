/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;

/** The columns of a new table, from the schemas of a record. The types are wide: a schema knows no lengths. */
record TableDefinition(Dialect dialect) {
    /** The column for a key without fields. */
    private static final String RECORD_KEY = "record_key";

    /** MySQL limits the length of a key, and by default takes "a" and "A" for the same one. */
    static String keyText(Dialect dialect) {
        return dialect.type("text", "varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin");
    }

    String of(Change change) {
        Schema value = change.record().valueSchema();
        Schema row = change.origin().isEmpty() ? value : value.field("after").schema();
        if (row.type() != Schema.Type.STRUCT) {
            throw new Refusal("its schema has no fields from which a table can be created");
        }
        var keys = new LinkedHashMap<String, Schema>();
        Schema key = change.key() == null ? null : change.record().keySchema();
        if (key != null && key.type() == Schema.Type.STRUCT) {
            key.fields().forEach(field -> keys.put(field.name(), field.schema()));
        } else if (change.key() instanceof Map<?, ?> fields) {
            // Only the value has a schema.
            fields.keySet().stream().map(Object::toString).sorted().forEach(name -> keys.put(name, null));
        } else if (change.key() != null) {
            keys.put(RECORD_KEY, key);
        }
        var columns = new LinkedHashMap<String, Schema>();
        row.fields().forEach(field -> columns.put(field.name(), field.schema()));
        keys.forEach(columns::putIfAbsent);
        var parts = new ArrayList<String>();
        columns.forEach((name, schema) -> parts.add(dialect.quote(name) + " " + type(schema, keys.containsKey(name))));
        if (!keys.isEmpty()) {
            parts.add(keys.keySet().stream().map(dialect::quote).collect(joining(", ", "PRIMARY KEY (", ")")));
        }
        return String.join(", ", parts);
    }

    private String type(Schema schema, boolean key) {
        if (schema == null) {
            return keyText(dialect);
        }
        String name = schema.name() == null ? "" : schema.name();
        return switch (name.replaceFirst("^(org\\.apache\\.kafka\\.connect|io\\.debezium)\\.(data|time)\\.", ":")) {
            case ":Date", ":IsoDate" -> "date";
            case ":Time", ":MicroTime", ":NanoTime", ":IsoTime" -> "time(6)";
            case ":ZonedTime" -> dialect.type("timetz", "time(6)");
            case ":Timestamp", ":MicroTimestamp", ":NanoTimestamp", ":IsoTimestamp" ->
                dialect.type("timestamp", "datetime(6)");
            case ":ZonedTimestamp" -> dialect.type("timestamptz", "datetime(6)");
            case ":MicroDuration", ":NanoDuration", ":Interval" -> dialect.type("interval", "text");
            case ":Decimal" -> dialect.type("numeric", "decimal(65, " + scale(schema) + ")");
            case ":VariableScaleDecimal" -> dialect.type("numeric", "decimal(65, 30)");
            case ":Uuid" -> dialect.type("uuid", "char(36)");
            case ":Json" -> dialect.type("jsonb", "json");
            case ":Bits" -> bits(parameter(schema, "length"));
            default -> plainType(schema, key);
        };
    }

    private String plainType(Schema schema, boolean key) {
        return switch (schema.type()) {
            case BOOLEAN -> "boolean";
            case INT8, INT16 -> "smallint";
            case INT32 -> "integer";
            case INT64 -> "bigint";
            case FLOAT32 -> dialect.type("real", "float");
            case FLOAT64 -> "double precision";
            case STRING -> key ? keyText(dialect) : dialect.type("text", "longtext CHARACTER SET utf8mb4");
            case BYTES -> dialect.type("bytea", key ? "varbinary(255)" : "longblob");
            case ARRAY -> dialect.type(type(schema.valueSchema(), false) + "[]", "json");
            case MAP, STRUCT -> dialect.type("jsonb", "json");
        };
    }

    private String bits(int length) {
        return dialect.type(length == Integer.MAX_VALUE ? "varbit" : "bit(" + length + ")", "bit(64)");
    }

    private static int scale(Schema schema) {
        return Math.max(0, Math.min(parameter(schema, "scale"), 30));
    }

    /** A parameter comes with the record, so only a number may go into the statement. */
    private static int parameter(Schema schema, String name) {
        try {
            return Integer.parseInt(
                    schema.parameters() == null ? "" : schema.parameters().get(name));
        } catch (NumberFormatException e) {
            throw new Refusal("the parameter \"" + name + "\" of the schema " + schema.name() + " is not a number");
        }
    }
}
