/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.util.Optional;

/** Finds out whether a field would read other values than were written, although their encoding fits. */
final class ProtobufMeaning {
    private ProtobufMeaning() {}

    /** The two fields have the same encoding. The result says what would change. */
    static Optional<String> change(FieldDescriptor reader, FieldDescriptor writer) {
        if (reader.isMapField()) {
            return changeOfEntry(reader, writer, 0).or(() -> changeOfEntry(reader, writer, 1));
        } else if (writer.isRepeated() && !reader.isRepeated()) {
            return Optional.of("the reader keeps only one of the writer's repeated values");
        } else if (!holds(reader.getType(), writer.getType())) {
            return Optional.of("the reader's " + Declarations.keyword(reader) + " changes values of the writer's "
                    + Declarations.keyword(writer));
        } else if (reader.getJavaType() == JavaType.MESSAGE) {
            return changeOfBuiltInType(reader, writer);
        } else if ((reader.hasDefaultValue()
                        || writer.hasDefaultValue()
                        || reader.getType() == FieldDescriptor.Type.ENUM)
                && !reader.isRepeated()
                && !writer.isRequired()
                && !absent(reader).equals(absent(writer))) {
            return Optional.of("the reader has another default than the writer");
        }
        return reader.getType() == FieldDescriptor.Type.ENUM && writer.getType() == FieldDescriptor.Type.ENUM
                ? movedConstant(reader, writer)
                : Optional.empty();
    }

    private static Optional<String> changeOfEntry(FieldDescriptor reader, FieldDescriptor writer, int part) {
        return change(
                reader.getMessageType().getField(part), writer.getMessageType().getField(part));
    }

    private static boolean holds(FieldDescriptor.Type reader, FieldDescriptor.Type writer) {
        return reader == writer
                || switch (writer) {
                    case INT32, ENUM ->
                        reader == FieldDescriptor.Type.INT32
                                || reader == FieldDescriptor.Type.ENUM
                                || reader == FieldDescriptor.Type.INT64;
                    case UINT32 -> reader == FieldDescriptor.Type.INT64 || reader == FieldDescriptor.Type.UINT64;
                    case BOOL, SINT32, STRING, BYTES -> true;
                    default -> false;
                };
    }

    /** Google's decimal is text and Confluent's is binary, under the same name and field number. */
    private static Optional<String> changeOfBuiltInType(FieldDescriptor reader, FieldDescriptor writer) {
        String read = reader.getMessageType().getFullName();
        String written = writer.getMessageType().getFullName();
        return !read.equals(written) && isBuiltIn(read) && isBuiltIn(written)
                ? Optional.of("the reader has " + read + " where the writer has " + written)
                : Optional.empty();
    }

    private static boolean isBuiltIn(String name) {
        return name.startsWith("google.type.") || name.startsWith("confluent.type.");
    }

    /** The value of a field that is not in the record, in a form that all types of one encoding share. */
    private static Object absent(FieldDescriptor field) {
        return switch (field.getDefaultValue()) {
            case EnumValueDescriptor constant -> Long.valueOf(constant.getNumber());
            case Boolean flag -> Long.valueOf(flag ? 1 : 0);
            case Integer number ->
                Long.valueOf(
                        field.getType() == FieldDescriptor.Type.UINT32
                                ? Integer.toUnsignedLong(number)
                                : number.longValue());
            case String text -> ByteString.copyFromUtf8(text);
            case Object other -> other;
        };
    }

    private static Optional<String> movedConstant(FieldDescriptor reader, FieldDescriptor writer) {
        for (EnumValueDescriptor written : writer.getEnumType().getValues()) {
            EnumValueDescriptor read = reader.getEnumType().findValueByName(written.getName());
            if (read != null && read.getNumber() != written.getNumber()) {
                return Optional.of(written.getName() + " is " + read.getNumber() + " for the reader and "
                        + written.getNumber() + " for the writer");
            }
        }
        return Optional.empty();
    }
}
