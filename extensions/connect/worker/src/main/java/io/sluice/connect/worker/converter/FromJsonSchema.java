/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Translates one JSON Schema for Connect. It throws {@link Schemaless} unless each place has one type, or null. */
final class FromJsonSchema {
    private final JsonNode root;
    private final SchemaSize size;

    private FromJsonSchema(JsonNode root, SchemaSize size) {
        this.root = root;
        this.size = size;
    }

    static Schema of(JsonNode root, SchemaSize size) {
        return new FromJsonSchema(root, size).type(root, 0).build();
    }

    private SchemaBuilder type(JsonNode json, int depth) {
        size.addType(depth, json);
        String reference = json.path("$ref").asText();
        JsonNode union = json.has("oneOf") ? json.get("oneOf") : json.path("anyOf");
        SchemaBuilder schema;
        if (reference.startsWith("#/")) {
            schema = type(root.at(reference.substring(1)), depth + 1);
        } else if (union.isArray() && !json.has("type")) {
            schema = type(
                    only(union.valueStream()
                            .filter(branch -> !branch.path("type").asText().equals("null"))),
                    depth + 1);
        } else {
            schema = Attributes.read(json, name(json), plain(json, depth + 1));
        }
        if (union.size() > 1 || typeNames(json).anyMatch("null"::equals)) {
            schema.optional();
        }
        if (json.hasNonNull("default")
                && schema.defaultValue() == null
                && Attributes.keepsDefault(schema, json.get("default"))) {
            size.addBytes(json.get("default").toString().length());
            SchemaAndValue value = FromJson.of(schema, json.get("default"));
            if (value.schema() != null) {
                schema.defaultValue(value.value());
            }
        }
        return schema;
    }

    /** Connect's own timestamp would lose the offset and all below a millisecond. */
    private static String name(JsonNode json) {
        return switch (json.path("format").asText()) {
            case "date" -> Date.LOGICAL_NAME;
            case "date-time" -> "io.debezium.time.ZonedTimestamp";
            default -> json.path("title").textValue();
        };
    }

    private SchemaBuilder plain(JsonNode json, int depth) {
        String type = json.has(Attributes.TYPE)
                ? json.get(Attributes.TYPE).asText()
                : only(typeNames(json).filter(name -> !name.equals("null")));
        return switch (type) {
            case "boolean", "bytes", "int8", "int16", "int32", "int64", "float32", "float64" ->
                SchemaBuilder.type(Schema.Type.valueOf(type.toUpperCase(Locale.ROOT)));
            case "string" -> Date.LOGICAL_NAME.equals(name(json)) ? SchemaBuilder.int32() : SchemaBuilder.string();
            case "integer" -> SchemaBuilder.int64();
            case "number" -> SchemaBuilder.float64();
            case "array" -> SchemaBuilder.array(type(json.path("items"), depth).build());
            case "object", "struct", "map" -> json.has("properties") ? struct(json, depth) : map(json, depth);
            default -> throw new Schemaless();
        };
    }

    private SchemaBuilder map(JsonNode json, int depth) {
        JsonNode entry = json.path("items").path("properties");
        return entry.isObject()
                ? SchemaBuilder.map(
                        type(entry.path("key"), depth).build(),
                        type(entry.path("value"), depth).build())
                : SchemaBuilder.map(
                        Schema.STRING_SCHEMA,
                        type(json.path("additionalProperties"), depth).build());
    }

    /** The normal form sorts properties by name, so their order is in an attribute. */
    private SchemaBuilder struct(JsonNode json, int depth) {
        Set<String> required =
                json.path("required").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
        List<Map.Entry<String, JsonNode>> properties =
                new ArrayList<>(json.get("properties").properties());
        properties.sort(Comparator.comparingInt(
                property -> property.getValue().path(Attributes.INDEX).asInt()));
        SchemaBuilder struct = SchemaBuilder.struct();
        for (Map.Entry<String, JsonNode> property : properties) {
            SchemaBuilder field = type(property.getValue(), depth);
            if (!required.contains(property.getKey()) && field.defaultValue() == null) {
                field.optional();
            }
            struct.field(property.getKey(), field.build());
        }
        return struct;
    }

    private static Stream<String> typeNames(JsonNode json) {
        JsonNode type = json.path("type");
        if (type.isMissingNode()) {
            return json.path("enum")
                    .valueStream()
                    .map(value -> value.getNodeType().name().toLowerCase(Locale.ROOT))
                    .distinct();
        }
        return type.isArray() ? type.valueStream().map(JsonNode::asText) : Stream.of(type.asText());
    }

    private static <T> T only(Stream<T> alternatives) {
        List<T> all = alternatives.toList();
        if (all.size() != 1) {
            throw new Schemaless();
        }
        return all.get(0);
    }
}
