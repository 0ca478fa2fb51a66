/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.lookup.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.io.parsing.ResolvingGrammarGenerator;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Reads Avro's binary encoding into values for the schemas of {@link FromAvro}. */
final class AvroValues {
    private final Decoder in;

    private AvroValues(byte[] valid) {
        this.in = DecoderFactory.get().binaryDecoder(valid, null);
    }

    static SchemaAndValue read(org.apache.avro.Schema avro, Schema schema, WireFormat.Payload payload)
            throws IOException {
        // Avro's decoder would believe any length.
        payload.codec().validate(payload.bytes());
        byte[] bytes = Utils.toArray(payload.bytes());
        AvroValues values = new AvroValues(bytes);
        // Serializers write a payload of the type bytes without its length.
        boolean bare = avro.getType() == org.apache.avro.Schema.Type.BYTES;
        return new SchemaAndValue(schema, bare ? values.bytes(schema, bytes.length) : values.value(avro, schema));
    }

    /** Empty for null, and for an invalid default, which imported schemas may have. */
    static Optional<Object> defaultOf(org.apache.avro.Schema avro, Schema schema, JsonNode json) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            var encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
            ResolvingGrammarGenerator.encode(encoder, avro, json);
            return Optional.ofNullable(new AvroValues(bytes.toByteArray()).value(avro, schema));
        } catch (IOException | RuntimeException invalid) {
            return Optional.empty();
        }
    }

    private Object value(org.apache.avro.Schema avro, Schema schema) throws IOException {
        return switch (avro.getType()) {
            case NULL -> null;
            case BOOLEAN -> in.readBoolean();
            case INT, LONG -> integer(schema, in.readLong());
            case FLOAT -> in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING -> in.readString();
            case ENUM -> avro.getEnumSymbols().get(in.readEnum());
            case BYTES -> bytes(schema, in.readInt());
            case FIXED -> bytes(schema, avro.getFixedSize());
            case ARRAY -> schema.type() == Schema.Type.MAP ? map(avro, schema) : array(avro, schema);
            case MAP -> map(avro, schema);
            case RECORD -> record(avro, schema);
            case UNION -> union(avro, schema);
        };
    }

    private static Object integer(Schema schema, long number) {
        return switch (Attributes.name(schema)) {
            case Date.LOGICAL_NAME -> Date.toLogical(schema, Math.toIntExact(number));
            case Time.LOGICAL_NAME -> Time.toLogical(schema, Math.toIntExact(number));
            case Timestamp.LOGICAL_NAME -> Timestamp.toLogical(schema, number);
            default ->
                switch (schema.type()) {
                    case INT8 -> BigInteger.valueOf(number).byteValueExact();
                    case INT16 -> BigInteger.valueOf(number).shortValueExact();
                    case INT32 -> Math.toIntExact(number);
                    default -> number;
                };
        };
    }

    private Object bytes(Schema schema, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFixed(bytes);
        return Decimal.LOGICAL_NAME.equals(schema.name()) ? Decimal.toLogical(schema, bytes) : bytes;
    }

    private List<Object> array(org.apache.avro.Schema avro, Schema schema) throws IOException {
        List<Object> items = new ArrayList<>();
        for (long left = in.readArrayStart(); left > 0; left = left > 1 ? left - 1 : in.arrayNext()) {
            items.add(value(avro.getElementType(), schema.valueSchema()));
        }
        return items;
    }

    /** Maps and arrays of entries have the same blocks. */
    private Map<Object, Object> map(org.apache.avro.Schema avro, Schema schema) throws IOException {
        Map<Object, Object> map = new LinkedHashMap<>();
        for (long left = in.readMapStart(); left > 0; left = left > 1 ? left - 1 : in.mapNext()) {
            if (avro.getType() == org.apache.avro.Schema.Type.MAP) {
                map.put(in.readString(), value(avro.getValueType(), schema.valueSchema()));
            } else {
                var entry = avro.getElementType().getFields();
                map.put(
                        value(entry.get(0).schema(), schema.keySchema()),
                        value(entry.get(1).schema(), schema.valueSchema()));
            }
        }
        return map;
    }

    private Struct record(org.apache.avro.Schema avro, Schema schema) throws IOException {
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) {
            struct.put(field, value(avro.getFields().get(field.index()).schema(), field.schema()));
        }
        return struct;
    }

    private Object union(org.apache.avro.Schema avro, Schema schema) throws IOException {
        int index = in.readIndex();
        var branch = avro.getTypes().get(index);
        Integer ofNull = avro.getIndexNamed("null");
        if (branch.isNullable() || avro.getTypes().size() == (ofNull == null ? 1 : 2)) {
            return value(branch, schema);
        }
        Field field = schema.fields().get(ofNull != null && ofNull < index ? index - 1 : index);
        return new Struct(schema).put(field, value(branch, field.schema()));
    }
}
