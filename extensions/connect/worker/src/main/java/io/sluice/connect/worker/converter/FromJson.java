/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;

/** Turns the trees that codecs decode into values of Connect. */
final class FromJson {
    /** PostgreSQL's limit for a declared scale. The number 1e999999999 must not be expanded. */
    private static final int RESCALE_MAX = 1000;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    private FromJson() {}

    /** A value that does not fit the schema, such as an object with more members, comes whole and without it. */
    static SchemaAndValue of(Schema schema, JsonNode json) {
        try {
            return new SchemaAndValue(schema, schema == null ? plain(json) : typed(schema, json));
        } catch (Schemaless | ArithmeticException | DateTimeException | IllegalArgumentException | DataException e) {
            return new SchemaAndValue(null, plain(json));
        }
    }

    private static Object plain(JsonNode json) {
        if (json.isObject()) {
            Map<String, Object> members = new LinkedHashMap<>();
            json.forEachEntry((name, value) -> members.put(name, plain(value)));
            return members;
        } else if (json.isArray()) {
            return json.valueStream().map(FromJson::plain).toList();
        } else if (json.isNumber()) {
            return number(json);
        }
        return json.isBoolean() ? json.booleanValue() : json.asText(null);
    }

    /** Sinks expect a long or a double here, so a decimal is only for what these would change. */
    private static Object number(JsonNode json) {
        double near = json.doubleValue();
        if (json.isIntegralNumber() && json.canConvertToLong()) {
            return json.longValue();
        } else if (Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(json.decimalValue()) == 0) {
            return near;
        }
        return json.decimalValue();
    }

    private static Object typed(Schema schema, JsonNode json) {
        if (json.isMissingNode() && schema.defaultValue() != null) {
            return schema.defaultValue();
        } else if (json.isMissingNode() || json.isNull()) {
            require(schema.isOptional());
            return null;
        }
        String text = json.textValue();
        return switch (Attributes.name(schema)) {
            case Decimal.LOGICAL_NAME ->
                json.isNumber() ? decimal(schema, json.decimalValue()) : Decimal.toLogical(schema, bytes(json));
            case Date.LOGICAL_NAME ->
                Date.toLogical(
                        schema,
                        Math.toIntExact(
                                text == null
                                        ? whole(json)
                                        : LocalDate.parse(text).toEpochDay()));
            case Time.LOGICAL_NAME ->
                Time.toLogical(
                        schema,
                        Math.toIntExact(
                                text == null
                                        ? whole(json)
                                        : LocalTime.parse(text).toNanoOfDay() / 1_000_000));
            case Timestamp.LOGICAL_NAME ->
                Timestamp.toLogical(
                        schema, text == null ? whole(json) : Instant.parse(text).toEpochMilli());
            default -> physical(schema, json);
        };
    }

    private static Object physical(Schema schema, JsonNode json) {
        require(
                switch (schema.type()) {
                    case BOOLEAN -> json.isBoolean();
                    case STRING -> json.isValueNode();
                    case FLOAT32, FLOAT64 -> json.isNumber() || NOT_FINITE.contains(json.asText());
                    case ARRAY -> json.isArray();
                    case MAP -> json.isContainerNode();
                    case STRUCT -> json.isObject();
                    default -> true;
                });
        return switch (schema.type()) {
            case BOOLEAN -> json.booleanValue();
            case STRING -> json.asText();
            case INT8 -> BigInteger.valueOf(whole(json)).byteValueExact();
            case INT16 -> BigInteger.valueOf(whole(json)).shortValueExact();
            case INT32 -> Math.toIntExact(whole(json));
            case INT64 -> whole(json);
            case FLOAT32 -> Float.valueOf(json.asText());
            case FLOAT64 -> json.asDouble();
            case BYTES -> bytes(json);
            case ARRAY ->
                json.valueStream()
                        .map(item -> typed(schema.valueSchema(), item))
                        .toList();
            case MAP -> map(schema, json);
            case STRUCT -> struct(schema, json);
        };
    }

    private static long whole(JsonNode json) {
        require(json.isNumber());
        return json.decimalValue().longValueExact();
    }

    private static BigDecimal decimal(Schema schema, BigDecimal number) {
        int scale = Attributes.scale(schema);
        require(Math.abs((long) scale - number.scale()) <= RESCALE_MAX);
        return number.setScale(scale);
    }

    private static byte[] bytes(JsonNode json) {
        require(json.isTextual());
        return Base64.getDecoder().decode(json.asText());
    }

    private static Map<Object, Object> map(Schema schema, JsonNode json) {
        Map<Object, Object> map = new LinkedHashMap<>();
        Schema values = schema.valueSchema();
        if (json.isArray()) {
            json.forEach(
                    entry -> map.put(typed(schema.keySchema(), entry.path("key")), typed(values, entry.path("value"))));
        } else {
            json.forEachEntry((name, value) -> map.put(key(schema.keySchema(), name), typed(values, value)));
        }
        return map;
    }

    /** Protobuf's maps are objects, whatever their keys are. */
    private static Object key(Schema schema, String name) {
        return switch (schema.type()) {
            case STRING -> name;
            case BOOLEAN -> Boolean.valueOf(name);
            default -> typed(schema, DecimalNode.valueOf(new BigDecimal(name)));
        };
    }

    private static Struct struct(Schema schema, JsonNode json) {
        json.forEachEntry((name, value) -> require(schema.field(name) != null));
        Struct struct = new Struct(schema);
        schema.fields().forEach(field -> struct.put(field, typed(field.schema(), json.path(field.name()))));
        return struct;
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new Schemaless();
        }
    }
}
