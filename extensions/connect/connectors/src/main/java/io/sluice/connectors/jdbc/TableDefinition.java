/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.OldRow;
import io.sluice.connectors.TableProblem;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;

/** The columns of a new table, from the schemas of a record. The types are wide: a schema knows no lengths. */
record TableDefinition(Dialect dialect) {
    /** The column for a key without fields. */
    private static final String RECORD_KEY = "record_key";

    private static final int POSTGRES_NAME_BYTES = 63;

    /** MySQL limits the length of a key, and by default takes "a" and "A" for the same one. */
    static String keyText(Dialect dialect) {
        return dialect.type("text", "varchar(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_bin");
    }

    static String text(Dialect dialect) {
        return dialect.type("text", "longtext CHARACTER SET utf8mb4");
    }

    /** The names of the key's columns. Without a schema, fields have no order of their own. */
    static List<String> keys(Change change) {
        if (change.key() instanceof Map<?, ?> fields) {
            Stream<String> names = fields.keySet().stream().map(Object::toString);
            return (fields instanceof LinkedHashMap ? names : names.sorted()).toList();
        }
        return change.key() == null || change.key() instanceof OldRow ? List.of() : List.of(RECORD_KEY);
    }

    String of(Change change, Options options) {
        List<String> keys = keys(change);
        Set<String> fields = Evolution.fields(change);
        Stream<String> ofRow =
                Projection.rowSchema(change).fields().stream().map(Field::name).filter(fields::contains);
        String columns = Stream.concat(ofRow, keys.stream())
                .distinct()
                .map(field -> name(options.names.fold(field)) + " "
                        + type(options.projection.schema(change, field), keys.contains(field)))
                .collect(joining(", "));
        return keys.isEmpty()
                ? columns
                : columns
                        + keys.stream()
                                .map(options.names::fold)
                                .map(this::name)
                                .collect(joining(", ", ", PRIMARY KEY (", ")"));
    }

    /** Quotes the name of a new column. PostgreSQL would shorten a long one without an error. */
    String name(String field) {
        if (field.isEmpty()
                || (dialect instanceof PostgresDialect && field.getBytes(UTF_8).length > POSTGRES_NAME_BYTES)) {
            throw new TableProblem("No column can have the name \"" + field + "\". Rename the field, or remove it");
        }
        return dialect.quote(field);
    }

    /** A type that holds this value of JSON. */
    String guess(Object value) {
        if (value instanceof Boolean) {
            return "boolean";
        } else if (value instanceof BigDecimal) {
            return dialect.type("numeric", "decimal(65,30)");
        } else if (value instanceof Number) {
            return value instanceof Double ? "double precision" : "bigint";
        }
        return value instanceof Map || value instanceof List ? dialect.type("jsonb", "json") : text(dialect);
    }

    String type(Schema schema, boolean key) {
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
            case STRING -> key ? keyText(dialect) : text(dialect);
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
            throw new TableProblem(
                    "The parameter \"" + name + "\" of the schema " + schema.name() + " is not a number");
        }
    }
}
