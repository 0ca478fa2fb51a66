/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.format.schema.Conversions;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** The encodings of single values. Each has the type that {@link FromProtobufSchema#scalar} names. */
final class Scalars {
    private Scalars() {}

    /** A message is a {@code ByteString} that is still to be read. */
    static Object read(FieldDescriptor field, CodedInputStream in) throws IOException {
        return switch (field.getType()) {
            case BOOL -> in.readBool();
            case INT32 -> in.readInt32();
            case SINT32 -> in.readSInt32();
            case SFIXED32 -> in.readSFixed32();
            case UINT32 -> Integer.toUnsignedLong(in.readUInt32());
            case FIXED32 -> Integer.toUnsignedLong(in.readFixed32());
            case INT64, UINT64 -> in.readInt64();
            case SINT64 -> in.readSInt64();
            case FIXED64, SFIXED64 -> in.readFixed64();
            case FLOAT -> (double) in.readFloat();
            case DOUBLE -> in.readDouble();
            case STRING -> in.readStringRequireUtf8();
            case BYTES -> ByteBuffer.wrap(in.readByteArray());
            case MESSAGE -> in.readBytes();
            case ENUM -> {
                int number = in.readEnum();
                EnumValueDescriptor constant = field.getEnumType().findValueByNumber(number);
                yield constant == null ? Integer.toString(number) : constant.getName();
            }
            case GROUP -> throw new RowException("The field " + field.getName() + " is a group, which SQL cannot read");
        };
    }

    /** Converts what {@link #read} gives into the value of a column. */
    static UnaryOperator<Object> conversion(FieldDescriptor field, SqlType column) {
        return switch (field.getType()) {
            case FLOAT -> Conversions.readingFloat(column);
            case UINT64, FIXED64 -> Conversions.readingUnsigned(column);
            default -> Conversions.reading(FromProtobufSchema.scalar(field), column);
        };
    }

    /** The value of a field that is not set. */
    static Object standard(FieldDescriptor field) {
        Object value = field.getDefaultValue();
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedLong((Integer) value);
            case FLOAT -> ((Float) value).doubleValue();
            case BYTES -> ByteBuffer.wrap(((ByteString) value).toByteArray());
            case ENUM -> ((EnumValueDescriptor) value).getName();
            default -> value;
        };
    }

    static void write(FieldDescriptor field, Object value, ByteBuilder out) {
        switch (field.getType()) {
            case BOOL -> out.add((Boolean) value ? 1 : 0);
            case INT32, INT64 -> out.addVarint(((Number) value).longValue());
            case SINT32, SINT64 -> out.addVarint(CodedOutputStream.encodeZigZag64(((Number) value).longValue()));
            case UINT32 -> out.addVarint(unsigned(field, (Long) value, Integer.SIZE));
            case UINT64 -> out.addVarint(unsigned(field, (Long) value, Long.SIZE - 1));
            case FIXED32 -> out.addLittleEndian(unsigned(field, (Long) value, Integer.SIZE), Integer.BYTES);
            case SFIXED32 -> out.addLittleEndian((Integer) value, Integer.BYTES);
            case FIXED64 -> out.addLittleEndian(unsigned(field, (Long) value, Long.SIZE - 1), Long.BYTES);
            case SFIXED64 -> out.addLittleEndian((Long) value, Long.BYTES);
            case FLOAT -> out.addLittleEndian(Float.floatToIntBits(Conversions.toFloat((Double) value)), Float.BYTES);
            case DOUBLE -> out.addLittleEndian(Double.doubleToLongBits((Double) value), Double.BYTES);
            case STRING -> sized(((String) value).getBytes(StandardCharsets.UTF_8), out);
            case BYTES, MESSAGE, GROUP -> sized(Values.bytes(value), out);
            case ENUM -> out.addVarint(constant(field, (String) value));
        }
    }

    static void sized(byte[] bytes, ByteBuilder out) {
        out.addVarint(bytes.length);
        out.add(bytes);
    }

    private static long unsigned(FieldDescriptor field, long value, int bits) {
        if (value >>> bits != 0) {
            throw new RowException(value + " does not fit into the field " + field.getName());
        }
        return value;
    }

    /** Also accepts the number that {@link #read} gives for a constant which the schema does not have. */
    private static int constant(FieldDescriptor field, String name) {
        EnumValueDescriptor constant = field.getEnumType().findValueByName(name);
        try {
            return constant == null ? Integer.parseInt(name) : constant.getNumber();
        } catch (NumberFormatException unknown) {
            throw new RowException(RowException.quote(name) + " is no constant of "
                    + field.getEnumType().getName());
        }
    }
}
