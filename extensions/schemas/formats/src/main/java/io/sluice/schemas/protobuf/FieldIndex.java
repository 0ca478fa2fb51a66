/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.WireFormat;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/**
 * Finds the values of each field in a payload. JSON needs them together, but Protobuf allows any order, and a message
 * in several parts. A {@code DynamicMessage} would be built in full before any limit could stop it.
 *
 * <p>An occurrence of a field is an offset into one array, which has the position of its value, the value's end, and
 * the previous occurrence of the field.
 */
final class FieldIndex {
    static final int NONE = 0;

    private static final int END = 1;
    private static final int PREVIOUS = 2;
    private static final int WIDTH = 3;

    private final ByteBuffer in;
    private final ValuePath path;
    private int[] occurrences = new int[16 * WIDTH];
    private int size = WIDTH;
    private int position;

    FieldIndex(ByteBuffer payload, ValuePath path) {
        this.in = payload.slice().order(ByteOrder.LITTLE_ENDIAN);
        this.path = path;
    }

    /** The whole payload as an occurrence. */
    int root() {
        return add(0, in.limit(), NONE);
    }

    /** Merges an occurrence of a message with the previous ones. Returns the last occurrence of each field, by index. */
    int[] fields(Descriptor type, int message) {
        path.count(type.getFieldCount());
        int[] last = new int[type.getFieldCount()];
        int[] chosen = new int[type.getOneofCount()];
        for (int part : split(message)) {
            int end = occurrences[part + END];
            for (position = occurrences[part]; position < end; ) {
                int tag = tag(end);
                FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
                if (field == null) {
                    skip(tag, end);
                    continue;
                }
                int index = field.getIndex();
                last[index] = read(field, tag, end, last[index]);
                OneofDescriptor oneof = field.getContainingOneof();
                if (oneof != null) {
                    int before = chosen[oneof.getIndex()];
                    if (before != 0 && before != index + 1) {
                        last[before - 1] = NONE;
                    }
                    chosen[oneof.getIndex()] = index + 1;
                }
            }
        }
        return last;
    }

    /** Separates an occurrence and the previous ones, and returns them in the order of the payload. */
    int[] split(int last) {
        int count = 0;
        for (int at = last; at != NONE; at = occurrences[at + PREVIOUS]) {
            count++;
        }
        int[] all = new int[count];
        for (int at = last; at != NONE; ) {
            all[--count] = at;
            at = occurrences[at + PREVIOUS];
            occurrences[all[count] + PREVIOUS] = NONE;
        }
        return all;
    }

    /** Has the Java type that Protobuf's reflection uses. An unknown constant of an enum is its number. */
    Object scalar(FieldDescriptor field, int occurrence) {
        if (occurrence == NONE) {
            return field.getDefaultValue();
        }
        position = occurrences[occurrence];
        int end = occurrences[occurrence + END];
        return switch (field.getType()) {
            case INT32, UINT32 -> (int) varint(end);
            case INT64, UINT64 -> varint(end);
            case SINT32 -> CodedInputStream.decodeZigZag32((int) varint(end));
            case SINT64 -> CodedInputStream.decodeZigZag64(varint(end));
            case FIXED32, SFIXED32 -> in.getInt(position);
            case FIXED64, SFIXED64 -> in.getLong(position);
            case FLOAT -> in.getFloat(position);
            case DOUBLE -> in.getDouble(position);
            case BOOL -> varint(end) != 0;
            case ENUM -> {
                int number = (int) varint(end);
                yield Objects.<Object>requireNonNullElse(field.getEnumType().findValueByNumber(number), number);
            }
            case STRING -> {
                ByteString bytes = bytes(end);
                if (field.needsUtf8Check() && !bytes.isValidUtf8()) {
                    throw path.problem("is not valid UTF-8");
                }
                yield bytes.toStringUtf8();
            }
            case BYTES, MESSAGE, GROUP -> bytes(end);
        };
    }

    private ByteString bytes(int end) {
        return ByteString.copyFrom(in.slice(position, end - position));
    }

    private int read(FieldDescriptor field, int tag, int end, int previous) {
        int expected = field.getLiteType().getWireType();
        int actual = WireFormat.getTagWireType(tag);
        boolean delimited = actual == WireFormat.WIRETYPE_LENGTH_DELIMITED;
        if (actual != expected && !(delimited && field.isPackable())) {
            throw path.problem(
                    "has a field " + field.getName() + " that is not encoded as " + Declarations.keyword(field));
        } else if (!delimited) {
            return add(position, skip(tag, end), previous);
        }
        int stop = after(varint(end), end);
        int last = actual == expected ? add(position, stop, previous) : previous;
        while (actual != expected && position < stop) {
            last = add(position, skip(expected, stop), last);
        }
        position = stop;
        return last;
    }

    /** Returns where the value ends, which for a group is before its closing tag. */
    private int skip(int tag, int end) {
        switch (WireFormat.getTagWireType(tag)) {
            case WireFormat.WIRETYPE_VARINT -> varint(end);
            case WireFormat.WIRETYPE_FIXED32 -> position = after(Integer.BYTES, end);
            case WireFormat.WIRETYPE_FIXED64 -> position = after(Long.BYTES, end);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> position = after(varint(end), end);
            case WireFormat.WIRETYPE_START_GROUP -> {
                return skipGroup(tag - WireFormat.WIRETYPE_START_GROUP + WireFormat.WIRETYPE_END_GROUP, end);
            }
            default -> throw path.problem("has an invalid tag before byte " + position);
        }
        return position;
    }

    private int skipGroup(int closing, int end) {
        path.enter();
        int stop = position;
        for (int tag = tag(end); tag != closing; tag = tag(end)) {
            skip(tag, end);
            stop = position;
        }
        path.leave();
        return stop;
    }

    private int tag(int end) {
        long tag = varint(end);
        if (tag >>> Integer.SIZE != 0 || WireFormat.getTagFieldNumber((int) tag) == 0) {
            throw path.problem("has an invalid tag before byte " + position);
        }
        return (int) tag;
    }

    private long varint(int end) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            position = after(1, end);
            byte next = in.get(position - 1);
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw path.problem("has a number of more than ten bytes");
    }

    private int after(long length, int end) {
        if (length < 0 || length > end - position) {
            throw path.problem("ends in the middle of a field");
        }
        return position + (int) length;
    }

    private int add(int start, int end, int previous) {
        // Stands for the value's digits or quotes, and its comma. Counting it here bounds the array.
        path.count(ProtobufDecoder.VALUE_BYTES);
        if (size == occurrences.length) {
            occurrences = Arrays.copyOf(occurrences, size * 2);
        }
        occurrences[size] = start;
        occurrences[size + END] = end;
        occurrences[size + PREVIOUS] = previous;
        size += WIDTH;
        return size - WIDTH;
    }
}
