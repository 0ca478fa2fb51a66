/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.schemas.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Translates one schema of Connect into Avro. */
final class ToAvroSchema {
    private static final String NAMESPACE = "sluice.connect.";
    private static final int DEFAULT_PRECISION = 64;

    /** Not Debezium's times of day: MySQL's may be negative, or longer than a day. */
    private static final Map<String, String> LOGICAL_TYPES = Map.of(
            Date.LOGICAL_NAME,
            "date",
            Time.LOGICAL_NAME,
            "time-millis",
            Timestamp.LOGICAL_NAME,
            "timestamp-millis",
            "io.debezium.time.Date",
            "date",
            "io.debezium.time.Timestamp",
            "local-timestamp-millis",
            "io.debezium.time.MicroTimestamp",
            "local-timestamp-micros",
            "io.debezium.time.NanoTimestamp",
            "local-timestamp-nanos");

    private record Definition(JsonNode attributes, List<Field> fields) {}

    private final Map<Definition, String> records = new HashMap<>();
    private final Set<String> names = new HashSet<>();

    private ToAvroSchema() {}

    /** Never a union, because null is a record without a key or value. */
    static JsonNode of(Schema schema) {
        return new ToAvroSchema().required(schema, NAMESPACE + "Record");
    }

    private JsonNode type(Schema schema, String place) {
        JsonNode type = required(schema, place);
        return schema.isOptional() ? Json.MAPPER.createArrayNode().add("null").add(type) : type;
    }

    /** @param place the name for a struct that has none. Unlike a number, it stays when other fields come and go */
    private JsonNode required(Schema schema, String place) {
        ObjectNode json = Attributes.write(schema, Json.MAPPER.createObjectNode());
        Optional.ofNullable(LOGICAL_TYPES.get(Attributes.name(schema)))
                .ifPresent(type -> json.put("logicalType", type));
        return switch (schema.type()) {
            case BOOLEAN, STRING -> json.put("type", schema.type().getName());
            case INT8, INT16 ->
                json.put("type", "int").put(Attributes.TYPE, schema.type().getName());
            case INT32 -> json.put("type", "int");
            case INT64 -> json.put("type", "long");
            case FLOAT32 -> json.put("type", "float");
            case FLOAT64 -> json.put("type", "double");
            case BYTES -> bytes(schema, json.put("type", "bytes"));
            case ARRAY -> json.put("type", "array").set("items", type(schema.valueSchema(), place));
            case MAP -> map(schema, json, place);
            case STRUCT -> record(schema, json, place);
        };
    }

    /** Avro's decimals have no negative scale. */
    static boolean isDecimal(Schema schema) {
        return Decimal.LOGICAL_NAME.equals(schema.name()) && Attributes.scale(schema) >= 0;
    }

    private static JsonNode bytes(Schema schema, ObjectNode json) {
        if (isDecimal(schema)) {
            int scale = Attributes.scale(schema);
            int precision = Integer.parseInt(schema.parameters().getOrDefault(Attributes.PRECISION, "0"));
            json.put("logicalType", "decimal")
                    .put("precision", Math.max(scale, precision > 0 ? precision : DEFAULT_PRECISION))
                    .put("scale", scale);
        }
        return json;
    }

    private JsonNode map(Schema schema, ObjectNode json, String place) {
        if (Attributes.hasPlainKeys(schema)) {
            return json.put("type", "map").set("values", type(schema.valueSchema(), place));
        }
        Schema entry = SchemaBuilder.struct().field("key", schema.keySchema()).field("value", schema.valueSchema());
        ObjectNode marked = json.objectNode().put(Attributes.INTERNAL_TYPE, Attributes.MAP_ENTRY);
        return json.put("type", "array").set("items", record(entry, marked, place));
    }

    private JsonNode record(Schema schema, ObjectNode json, String place) {
        Definition definition = new Definition(json.deepCopy(), schema.fields());
        if (records.containsKey(definition)) {
            return TextNode.valueOf(records.get(definition));
        }
        String wanted = schema.name() == null ? place : AvroNames.ofRecord(schema.name());
        // Inside a namespace, nothing can refer to a record without one.
        String name = AvroNames.claim(wanted.contains(".") ? wanted : NAMESPACE + wanted, names);
        records.put(definition, name);
        ArrayNode fields = json.put("type", "record").put("name", name).putArray("fields");
        List<String> fieldNames = AvroNames.ofFields(schema);
        schema.fields().forEach(field -> fields.add(field(field, fieldNames.get(field.index()), name)));
        if (schema.name() == null) {
            records.remove(definition);
        }
        return json;
    }

    private JsonNode field(Field field, String name, String record) {
        ObjectNode json = Json.MAPPER.createObjectNode().put("name", name);
        if (!name.equals(field.name())) {
            json.put(Attributes.NAME, field.name());
        }
        Schema schema = field.schema();
        String place = record + "_" + name;
        if (schema.defaultValue() == null || !isValidDefault(schema, schema.defaultValue())) {
            json.set("type", type(schema, place));
            return schema.isOptional() ? json.putNull("default") : json;
        }
        // A default belongs to the first branch of a union.
        JsonNode type = required(schema, place);
        json.set("type", schema.isOptional() ? json.arrayNode().add(type).add("null") : type);
        return json.set("default", new ToJson(ToJson.Target.AVRO_DEFAULT).of(schema, schema.defaultValue()));
    }

    /** JSON has no NaN, and readers disagree about a default with a union inside. */
    private static boolean isValidDefault(Schema schema, Object value) {
        return switch (schema.type()) {
            case FLOAT32, FLOAT64 -> Double.isFinite(((Number) value).doubleValue());
            case ARRAY -> ((List<?>) value).stream().allMatch(item -> isValidPart(schema.valueSchema(), item));
            case MAP ->
                ((Map<?, ?>) value)
                        .entrySet().stream()
                                .allMatch(entry -> isValidPart(schema.keySchema(), entry.getKey())
                                        && isValidPart(schema.valueSchema(), entry.getValue()));
            case STRUCT ->
                schema.fields().stream().allMatch(field -> isValidPart(field.schema(), ((Struct) value).get(field)));
            default -> true;
        };
    }

    private static boolean isValidPart(Schema schema, Object value) {
        return !schema.isOptional() && isValidDefault(schema, value);
    }
}
