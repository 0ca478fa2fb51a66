/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Arrays;
import java.util.List;

/** Describes columns in JSON Schema, with the attributes from which Kafka Connect's converters take the exact types. */
final class ToJsonSchema {
    static final String CONNECT_TYPES = "org.apache.kafka.connect.data.";

    private ToJsonSchema() {}

    static ObjectNode of(SqlType type) {
        return switch (type.kind()) {
            case BOOLEAN -> object("boolean");
            case NULL, STRING -> object("string");
            case INTEGER -> object("integer", "int32");
            case BIGINT -> object("integer", "int64");
            case DOUBLE -> object("number", "float64");
            case BYTES -> object("string", "bytes");
            case DATE -> logical(object("integer", "int32"), "Date");
            case TIME -> logical(object("integer", "int32"), "Time");
            case TIMESTAMP -> logical(object("integer", "int64"), "Timestamp");
            case DECIMAL -> {
                ObjectNode json = logical(object("number", "bytes"), "Decimal");
                json.putObject("connect.parameters")
                        .put("scale", Integer.toString(type.scale()))
                        .put("connect.decimal.precision", Integer.toString(type.precision()));
                yield json;
            }
            case ARRAY -> object("array").set("items", nullable(type.element()));
            // the keys of an object cannot be null
            case MAP -> object("array", "map").set("items", of(entry(type)));
            case STRUCT -> {
                ObjectNode json = object("object");
                ObjectNode properties = json.putObject("properties");
                type.fields()
                        .forEach(field -> properties.set(
                                field.name().text(), nullable(field.type()).put("connect.index", properties.size())));
                yield json;
            }
        };
    }

    static SqlType entry(SqlType map) {
        return SqlType.struct(List.of(Field.of("key", map.key()), Field.of("value", map.value())));
    }

    static List<?> entries(Object map) {
        return Values.map(map).entrySet().stream()
                .map(entry -> Arrays.asList(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static ObjectNode nullable(SqlType type) {
        ObjectNode json = Json.MAPPER.createObjectNode();
        json.putArray("oneOf").add(object("null")).add(of(type));
        return json;
    }

    private static ObjectNode logical(ObjectNode json, String name) {
        return json.put("title", CONNECT_TYPES + name).put("connect.version", 1);
    }

    private static ObjectNode object(String type, String connectType) {
        return object(type).put("connect.type", connectType);
    }

    private static ObjectNode object(String type) {
        return Json.MAPPER.createObjectNode().put("type", type);
    }
}
