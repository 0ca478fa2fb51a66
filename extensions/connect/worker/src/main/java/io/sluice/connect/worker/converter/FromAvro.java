/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Json;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.avro.LogicalTypes;
import org.apache.avro.util.internal.Accessor;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Translates one Avro schema for Connect. Values do not go through the codec's JSON, because that does not say which
 * branch of a union was written.
 */
final class FromAvro {
    /** Connect's own types end at milliseconds. Sinks know Debezium's names for the finer ones. */
    private static final Map<String, String> LOGICAL_TYPES = Map.of(
            "decimal", Decimal.LOGICAL_NAME,
            "date", Date.LOGICAL_NAME,
            "time-millis", Time.LOGICAL_NAME,
            "time-micros", "io.debezium.time.MicroTime",
            "timestamp-millis", Timestamp.LOGICAL_NAME,
            "timestamp-micros", "io.debezium.time.MicroTimestamp",
            "timestamp-nanos", "io.debezium.time.NanoTimestamp");

    private final IdentityHashMap<org.apache.avro.Schema, JsonNode> attributes = new IdentityHashMap<>();
    private final SchemaSize size;

    private FromAvro(SchemaSize size) {
        this.size = size;
    }

    static Schema of(org.apache.avro.Schema avro, SchemaSize size) {
        return new FromAvro(size).type(avro, 0).build();
    }

    private SchemaBuilder type(org.apache.avro.Schema avro, int depth) {
        JsonNode json = attributes.computeIfAbsent(avro, type -> Json.MAPPER.valueToTree(type.getObjectProps()));
        size.addType(depth, json);
        SchemaBuilder schema = switch (avro.getType()) {
            case NULL -> SchemaBuilder.string().optional();
            case BOOLEAN -> SchemaBuilder.bool();
            case INT -> integer(json.path(Attributes.TYPE).asText());
            case LONG -> SchemaBuilder.int64();
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case STRING, ENUM -> SchemaBuilder.string();
            case BYTES -> SchemaBuilder.bytes();
            case FIXED -> {
                size.addBytes(avro.getFixedSize());
                yield SchemaBuilder.bytes();
            }
            case MAP ->
                SchemaBuilder.map(
                        Schema.STRING_SCHEMA,
                        type(avro.getValueType(), depth + 1).build());
            case ARRAY -> array(avro.getElementType(), depth + 1);
            case RECORD -> record(avro, depth + 1);
            case UNION -> union(avro, depth + 1);
        };
        if (avro.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            schema.parameter(Decimal.SCALE_FIELD, Integer.toString(decimal.getScale()));
            if (!json.has(Attributes.NAME)) {
                schema.parameter(Attributes.PRECISION, Integer.toString(decimal.getPrecision()));
            }
        }
        return avro.isUnion() ? schema : Attributes.read(json, name(avro), schema);
    }

    private static String name(org.apache.avro.Schema avro) {
        if (avro.getLogicalType() != null) {
            return LOGICAL_TYPES.get(avro.getLogicalType().getName().replace("local-", ""));
        }
        return avro.getType() == org.apache.avro.Schema.Type.RECORD ? avro.getFullName() : null;
    }

    private static SchemaBuilder integer(String type) {
        return switch (type) {
            case "int8" -> SchemaBuilder.int8();
            case "int16" -> SchemaBuilder.int16();
            default -> SchemaBuilder.int32();
        };
    }

    private SchemaBuilder array(org.apache.avro.Schema avro, int depth) {
        Schema item = type(avro, depth).build();
        boolean entry = Attributes.MAP_ENTRY.equals(avro.getProp(Attributes.INTERNAL_TYPE))
                || avro.getFullName().equals("io.confluent.connect.avro.MapEntry");
        return entry && item.type() == Schema.Type.STRUCT && item.fields().size() == 2
                ? SchemaBuilder.map(
                        item.fields().get(0).schema(), item.fields().get(1).schema())
                : SchemaBuilder.array(item);
    }

    private SchemaBuilder record(org.apache.avro.Schema avro, int depth) {
        SchemaBuilder struct = SchemaBuilder.struct();
        for (var field : avro.getFields()) {
            SchemaBuilder schema = type(field.schema(), depth);
            JsonNode fallback = Accessor.defaultValue(field);
            if (fallback != null && Attributes.keepsDefault(schema, fallback)) {
                size.addBytes(fallback.toString().length());
                AvroValues.defaultOf(field.schema(), schema, fallback).ifPresent(schema::defaultValue);
            }
            struct.field(Objects.requireNonNullElse(field.getProp(Attributes.NAME), field.name()), schema.build());
        }
        return struct;
    }

    /** A real choice becomes a struct with an optional field for each branch. */
    private SchemaBuilder union(org.apache.avro.Schema avro, int depth) {
        var branches =
                avro.getTypes().stream().filter(branch -> !branch.isNullable()).toList();
        SchemaBuilder schema = branches.size() == 1 ? type(branches.get(0), depth) : SchemaBuilder.struct();
        if (branches.size() > 1) {
            for (var branch : branches) {
                String name = schema.field(branch.getName()) == null ? branch.getName() : branch.getFullName();
                schema.field(name, type(branch, depth).optional().build());
            }
        }
        return avro.isNullable() ? schema.optional() : schema;
    }
}
