/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Writes one payload as JSON. */
final class ProtobufDecoder {
    /** What each value counts towards the decoded size, besides its name and its text. */
    static final int VALUE_BYTES = 8;

    private final ValuePath path;
    private final FieldIndex index;
    private final JsonGenerator out;

    ProtobufDecoder(ByteBuffer payload, JsonGenerator out, SchemaLimits limits) {
        this.path = new ValuePath(limits);
        this.index = new FieldIndex(payload, path);
        this.out = out;
    }

    void decode(Descriptor type) throws IOException {
        message(type, index.root());
    }

    private void message(Descriptor type, int occurrence) throws IOException {
        int[] fields = index.fields(type, occurrence);
        WellKnownType known = WellKnownType.of(type);
        switch (known) {
            case NONE -> object(type, fields);
            case WRAPPER -> field(type.getField(0), fields[0]);
            case VALUE -> {
                int kind = fields.length - 1;
                while (kind > 0 && fields[kind] == FieldIndex.NONE) {
                    kind--;
                }
                field(type.getField(kind), fields[kind]);
            }
            default -> {
                Optional<Object> value = known.toScalar(i -> index.scalar(type.getField(i), fields[i]));
                if (value.isPresent()) {
                    write(value.get());
                } else {
                    object(type, fields);
                }
            }
        }
    }

    private void object(Descriptor type, int[] fields) throws IOException {
        path.enter();
        out.writeStartObject();
        for (int i = 0; i < fields.length; i++) {
            FieldDescriptor field = type.getField(i);
            if (fields[i] == FieldIndex.NONE && field.isRequired()) {
                path.at(field.getName());
                throw path.problem("is required");
            } else if (fields[i] != FieldIndex.NONE || showsDefault(field)) {
                name(field.getName());
                field(field, fields[i]);
            }
        }
        out.writeEndObject();
        path.leave();
    }

    /** Serializers leave out a 0, but a filter must see it. */
    private static boolean showsDefault(FieldDescriptor field) {
        return !field.hasPresence() || (field.hasDefaultValue() && field.getContainingOneof() == null);
    }

    private void name(String name) throws IOException {
        path.at(name);
        path.count(name.length() + 3L);
        out.writeFieldName(name);
    }

    private void field(FieldDescriptor field, int last) throws IOException {
        if (field.isMapField()) {
            map(field.getMessageType(), last);
        } else if (field.isRepeated()) {
            path.enter();
            out.writeStartArray();
            int[] items = index.split(last);
            for (int i = 0; i < items.length; i++) {
                path.at(i);
                value(field, items[i]);
            }
            out.writeEndArray();
            path.leave();
        } else {
            value(field, last);
        }
    }

    private void map(Descriptor entryType, int last) throws IOException {
        path.enter();
        Map<String, Integer> values = new LinkedHashMap<>();
        for (int entry : index.split(last)) {
            int[] fields = index.fields(entryType, entry);
            values.put(scalar(entryType.getField(0), fields[0]).toString(), fields[1]);
        }
        out.writeStartObject();
        for (Map.Entry<String, Integer> entry : values.entrySet()) {
            name(entry.getKey());
            value(entryType.getField(1), entry.getValue());
        }
        out.writeEndObject();
        path.leave();
    }

    private void value(FieldDescriptor field, int occurrence) throws IOException {
        if (field.getJavaType() == JavaType.MESSAGE) {
            message(field.getMessageType(), occurrence);
        } else if (WellKnownType.isNull(field)) {
            out.writeNull();
        } else {
            write(scalar(field, occurrence));
        }
    }

    private Object scalar(FieldDescriptor field, int occurrence) {
        Object value = index.scalar(field, occurrence);
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedLong((Integer) value);
            case UINT64, FIXED64 -> (Long) value < 0 ? new BigInteger(Long.toUnsignedString((Long) value)) : value;
            case FLOAT, DOUBLE -> Double.isFinite(((Number) value).doubleValue()) ? value : value.toString();
            default -> value instanceof EnumValueDescriptor constant ? constant.getName() : value;
        };
    }

    private void write(Object value) throws IOException {
        if (value instanceof String text) {
            path.count(text.length());
            out.writeString(text);
        } else if (value instanceof Integer number) {
            out.writeNumber(number.intValue());
        } else if (value instanceof Long number) {
            out.writeNumber(number.longValue());
        } else if (value instanceof Double number) {
            out.writeNumber(number.doubleValue());
        } else if (value instanceof Float number) {
            out.writeNumber(number.floatValue());
        } else if (value instanceof BigInteger number) {
            out.writeNumber(number);
        } else if (value instanceof BigDecimal number) {
            path.count(number.precision());
            out.writeNumber(number);
        } else if (value instanceof ByteString bytes) {
            path.count(bytes.size() * 4L / 3);
            out.writeBinary(bytes.toByteArray());
        } else {
            out.writeBoolean((Boolean) value);
        }
    }
}
