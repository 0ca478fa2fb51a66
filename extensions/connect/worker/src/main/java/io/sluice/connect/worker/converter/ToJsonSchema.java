/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Translates one schema of Connect into JSON Schema, draft 7. */
final class ToJsonSchema {
    private final Set<Schema> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

    private ToJsonSchema() {}

    /** @param schema null allows everything */
    static JsonNode of(Schema schema) {
        return schema == null ? Json.MAPPER.createObjectNode() : new ToJsonSchema().required(schema);
    }

    /** Where a schema contains itself, everything is allowed. */
    private ObjectNode type(Schema schema) {
        ObjectNode json = Json.MAPPER.createObjectNode();
        if (!enclosing.add(schema)) {
            return json;
        }
        if (schema.isOptional()) {
            json.putArray("oneOf").add(json.objectNode().put("type", "null")).add(required(schema));
        } else {
            json.setAll(required(schema));
        }
        if (schema.defaultValue() != null) {
            json.set("default", new ToJson(ToJson.Target.JSON_SCHEMA).of(schema, schema.defaultValue()));
        }
        enclosing.remove(schema);
        return json;
    }

    private ObjectNode required(Schema schema) {
        ObjectNode json = Attributes.write(schema, Json.MAPPER.createObjectNode());
        json.put(Attributes.TYPE, schema.type().getName());
        return switch (Attributes.name(schema)) {
            case Decimal.LOGICAL_NAME -> json.put("type", "number");
            case Date.LOGICAL_NAME -> json.put("type", "string").put("format", "date");
            case Timestamp.LOGICAL_NAME -> json.put("type", "string").put("format", "date-time");
            case Time.LOGICAL_NAME -> json.put("type", "string"); // the format "time" needs a zone
            default -> plain(schema, json);
        };
    }

    private ObjectNode plain(Schema schema, ObjectNode json) {
        return switch (schema.type()) {
            case BOOLEAN, STRING -> json.put("type", schema.type().getName());
            case INT8, INT16, INT32, INT64 -> json.put("type", "integer");
            case FLOAT32, FLOAT64 ->
                json.put("pattern", "^(NaN|-?Infinity)$")
                        .set("type", json.arrayNode().add("number").add("string"));
            case BYTES -> json.put("type", "string").put("contentEncoding", "base64");
            case ARRAY -> json.put("type", "array").set("items", type(schema.valueSchema()));
            case MAP -> map(schema, json);
            case STRUCT -> object(schema, json);
        };
    }

    private ObjectNode map(Schema schema, ObjectNode json) {
        if (Attributes.hasPlainKeys(schema)) {
            return json.put("type", "object").set("additionalProperties", type(schema.valueSchema()));
        }
        Schema entry = SchemaBuilder.struct().field("key", schema.keySchema()).field("value", schema.valueSchema());
        return json.put("type", "array").set("items", type(entry));
    }

    /** Closed, because a new property is incompatible with an open object. */
    private ObjectNode object(Schema schema, ObjectNode json) {
        Optional.ofNullable(schema.name()).ifPresent(name -> json.put("title", name));
        ObjectNode properties =
                json.put("type", "object").put("additionalProperties", false).putObject("properties");
        for (Field field : schema.fields()) {
            properties.set(field.name(), type(field.schema()).put(Attributes.INDEX, field.index()));
            if (!field.schema().isOptional() && field.schema().defaultValue() == null) {
                json.withArrayProperty("required").add(field.name());
            }
        }
        return json;
    }
}
