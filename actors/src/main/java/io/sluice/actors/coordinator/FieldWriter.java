/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Writes the primitive types of Kafka's messages, big-endian. Strings have an int16 length, bytes an int32 length, -1 for null. */
public final class FieldWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream(128);

    public FieldWriter int8(int value) {
        out.write(value);
        return this;
    }

    public FieldWriter int16(int value) {
        out.write(value >>> 8);
        out.write(value);
        return this;
    }

    public FieldWriter int32(int value) {
        return int16(value >>> 16).int16(value);
    }

    public FieldWriter int64(long value) {
        return int32((int) (value >>> 32)).int32((int) value);
    }

    public FieldWriter uuid(UUID value) {
        return int64(value.getMostSignificantBits()).int64(value.getLeastSignificantBits());
    }

    public FieldWriter unsignedVarint(int value) {
        int rest = value;
        while ((rest & ~0x7f) != 0) {
            out.write((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.write(rest);
        return this;
    }

    public FieldWriter string(String value) {
        if (value == null) {
            return int16(-1);
        }
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        if (utf8.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "A string of " + utf8.length + " bytes is too long for a record, at most 32767 are allowed");
        }
        int16(utf8.length);
        out.writeBytes(utf8);
        return this;
    }

    /** A string of a flexible version: its length + 1 as a varint. */
    public FieldWriter compactString(String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        unsignedVarint(utf8.length + 1);
        out.writeBytes(utf8);
        return this;
    }

    public FieldWriter compactNullableString(String value) {
        return value == null ? unsignedVarint(0) : compactString(value);
    }

    public FieldWriter compactBytes(byte[] value) {
        unsignedVarint(value.length + 1);
        out.writeBytes(value);
        return this;
    }

    /** An array of a flexible version: its length + 1 as a varint, then its elements. */
    public <T> FieldWriter compactArray(Collection<T> values, BiConsumer<FieldWriter, T> element) {
        unsignedVarint(values.size() + 1);
        values.forEach(value -> element.accept(this, value));
        return this;
    }

    public FieldWriter emptyArray() {
        return unsignedVarint(1);
    }

    /** Ends a structure of a flexible version with its tagged fields. */
    public FieldWriter tags(Map<Integer, FieldWriter> fields) {
        unsignedVarint(fields.size());
        new TreeMap<>(fields).forEach((tag, field) -> tagged(tag, field.toByteArray()));
        return this;
    }

    public FieldWriter noTags() {
        return unsignedVarint(0);
    }

    public FieldWriter bytes(byte[] value) {
        int32(value.length);
        out.writeBytes(value);
        return this;
    }

    /** A tagged field of a flexible version: its tag and length as varints, then its bytes. */
    public FieldWriter tagged(int tag, byte[] value) {
        unsignedVarint(tag).unsignedVarint(value.length);
        out.writeBytes(value);
        return this;
    }

    public byte[] toByteArray() {
        return out.toByteArray();
    }
}
