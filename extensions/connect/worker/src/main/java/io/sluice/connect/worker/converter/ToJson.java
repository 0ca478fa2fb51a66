/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Turns the values of one schema of Connect into the trees that codecs encode. Not thread-safe. */
final class ToJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    enum Target {
        JSON_SCHEMA,
        AVRO,
        /** Inside an Avro schema, where bytes are Latin-1 text. */
        AVRO_DEFAULT
    }

    private final Target target;
    private final IdentityHashMap<Schema, List<String>> avroNames = new IdentityHashMap<>();

    ToJson(Target target) {
        this.target = target;
    }

    JsonNode of(Schema schema, Object given) {
        if (schema == null) {
            return Json.MAPPER.valueToTree(given);
        }
        Object value = given == null && !schema.isOptional() ? schema.defaultValue() : given;
        if (value == null) {
            return NODES.nullNode();
        } else if (value instanceof java.util.Date time) {
            return time(schema, time);
        }
        return switch (schema.type()) {
            case BOOLEAN -> NODES.booleanNode((Boolean) value);
            case STRING -> NODES.textNode((String) value);
            case INT8, INT16, INT32 -> NODES.numberNode(((Number) value).intValue());
            case INT64 -> NODES.numberNode(((Number) value).longValue());
            case FLOAT32, FLOAT64 -> floating((Number) value);
            case BYTES -> value instanceof BigDecimal decimal ? decimal(schema, decimal) : bytes(value);
            case ARRAY ->
                NODES.arrayNode()
                        .addAll(((List<?>) value)
                                .stream()
                                        .map(item -> of(schema.valueSchema(), item))
                                        .toList());
            case MAP -> map(schema, (Map<?, ?>) value);
            case STRUCT -> struct(schema, (Struct) value);
        };
    }

    private JsonNode time(Schema schema, java.util.Date time) {
        boolean text = target == Target.JSON_SCHEMA;
        if (Date.LOGICAL_NAME.equals(schema.name())) {
            int days = Date.fromLogical(schema, time);
            return text ? NODES.textNode(LocalDate.ofEpochDay(days).toString()) : NODES.numberNode(days);
        } else if (Time.LOGICAL_NAME.equals(schema.name())) {
            int millis = Time.fromLogical(schema, time);
            return text
                    ? NODES.textNode(
                            DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(millis * 1_000_000L)))
                    : NODES.numberNode(millis);
        }
        long millis = Timestamp.fromLogical(schema, time);
        return text ? NODES.textNode(Instant.ofEpochMilli(millis).toString()) : NODES.numberNode(millis);
    }

    private static JsonNode floating(Number number) {
        if (!Double.isFinite(number.doubleValue())) {
            return NODES.textNode(number.toString());
        }
        return number instanceof Float single ? NODES.numberNode(single) : NODES.numberNode(number.doubleValue());
    }

    private JsonNode decimal(Schema schema, BigDecimal value) {
        return target == Target.JSON_SCHEMA || (target == Target.AVRO && ToAvroSchema.isDecimal(schema))
                ? DecimalNode.valueOf(value)
                : bytes(value.setScale(Attributes.scale(schema)).unscaledValue().toByteArray());
    }

    private JsonNode bytes(Object value) {
        byte[] bytes = value instanceof ByteBuffer buffer ? Utils.toArray(buffer) : (byte[]) value;
        return switch (target) {
            case JSON_SCHEMA -> NODES.textNode(Base64.getEncoder().encodeToString(bytes));
            case AVRO -> NODES.binaryNode(bytes);
            case AVRO_DEFAULT -> NODES.textNode(new String(bytes, ISO_8859_1));
        };
    }

    private JsonNode map(Schema schema, Map<?, ?> map) {
        if (Attributes.hasPlainKeys(schema)) {
            ObjectNode object = NODES.objectNode();
            map.forEach((key, value) -> object.set((String) key, of(schema.valueSchema(), value)));
            return object;
        }
        ArrayNode entries = NODES.arrayNode();
        map.forEach((key, value) -> entries.addObject()
                .<ObjectNode>set("key", of(schema.keySchema(), key))
                .set("value", of(schema.valueSchema(), value)));
        return entries;
    }

    private JsonNode struct(Schema schema, Struct struct) {
        List<String> names =
                target == Target.JSON_SCHEMA ? null : avroNames.computeIfAbsent(schema, AvroNames::ofFields);
        ObjectNode object = NODES.objectNode();
        for (Field field : schema.fields()) {
            // "get" would replace a NULL by the column's default.
            JsonNode value = of(field.schema(), struct.getWithoutDefault(field.name()));
            object.set(names == null ? field.name() : names.get(field.index()), value);
        }
        return object;
    }
}
