/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.sluice.schemas.protobuf.FieldMeta;
import io.sluice.sql.Limits;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.schema.Inference;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the SQL type of a Protobuf message. */
final class FromProtobufSchema {
    private final Inference inference;

    private FromProtobufSchema(Limits limits) {
        this.inference = new Inference(limits);
    }

    /** @throws SqlException if the message is recursive or too large */
    static SqlType of(Descriptor message, Limits limits) {
        return new FromProtobufSchema(limits).struct(message);
    }

    /** The type of a whole field, which may be repeated. */
    static SqlType of(FieldDescriptor field, Limits limits) {
        return new FromProtobufSchema(limits).field(field);
    }

    /** The type of one value of a field. */
    static SqlType ofValue(FieldDescriptor field, Limits limits) {
        return new FromProtobufSchema(limits).value(field);
    }

    /** Each {@code oneof} is a struct, and these come first. */
    private SqlType struct(Descriptor message) {
        return inference.inside(message, message.getFullName(), () -> {
            List<Field> fields = new ArrayList<>();
            for (OneofDescriptor oneof : message.getRealOneofs()) {
                fields.add(inference.field(name(oneof), SqlType.struct(fields(oneof.getFields()))));
            }
            fields.addAll(fields(message.getFields().stream()
                    .filter(field -> field.getRealContainingOneof() == null)
                    .toList()));
            return SqlType.struct(fields);
        });
    }

    private List<Field> fields(List<FieldDescriptor> descriptors) {
        List<Field> fields = new ArrayList<>();
        for (FieldDescriptor field : descriptors) {
            fields.add(inference.field(field.getName(), field(field)));
        }
        return fields;
    }

    private SqlType field(FieldDescriptor field) {
        SqlType value = value(field);
        if (isMap(field)) {
            return SqlType.map(SqlType.STRING, value.fields().get(1).type());
        }
        return field.isRepeated() ? SqlType.array(value) : value;
    }

    private SqlType value(FieldDescriptor field) {
        if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
            return scalar(field);
        }
        Descriptor message = field.getMessageType();
        return switch (WellKnown.of(message)) {
            case NONE -> JsonMessage.is(message) ? SqlType.STRING : struct(message);
            case WRAPPER -> scalar(message.getFields().get(0));
            case TIMESTAMP -> SqlType.TIMESTAMP;
            case DATE -> SqlType.DATE;
            case TIME -> SqlType.TIME;
            case DECIMAL -> {
                Map<String, String> parameters = FieldMeta.parameters(field);
                yield inference.decimal(parameters.get("precision"), parameters.get("scale"));
            }
        };
    }

    static SqlType scalar(FieldDescriptor field) {
        return switch (field.getType()) {
            case BOOL -> SqlType.BOOLEAN;
            case INT32, SINT32, SFIXED32 -> SqlType.INTEGER;
            case UINT32, FIXED32, INT64, SINT64, SFIXED64, UINT64, FIXED64 -> SqlType.BIGINT;
            case FLOAT, DOUBLE -> SqlType.DOUBLE;
            case STRING, ENUM -> SqlType.STRING;
            case BYTES, MESSAGE, GROUP -> SqlType.BYTES;
        };
    }

    static String name(OneofDescriptor oneof) {
        return oneof.getName() + "_" + oneof.getIndex();
    }

    /** The names of the fields by their index, followed by those of the oneofs. */
    static List<String> names(Descriptor message) {
        return Stream.concat(
                        message.getFields().stream().map(FieldDescriptor::getName),
                        message.getRealOneofs().stream().map(FromProtobufSchema::name))
                .toList();
    }

    static List<String> names(OneofDescriptor oneof) {
        return oneof.getFields().stream().map(FieldDescriptor::getName).toList();
    }

    /** Kafka Connect's converters write a map as repeated entries, without marking them. */
    static boolean isMap(FieldDescriptor field) {
        return hasEntries(field) && field.getMessageType().getName().endsWith("Entry");
    }

    static boolean hasEntries(FieldDescriptor field) {
        return field.isRepeated()
                && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().getFieldCount() == 2
                && names(field.getMessageType()).equals(List.of("key", "value"));
    }
}
