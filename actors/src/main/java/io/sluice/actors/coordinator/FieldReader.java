/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** Reads what {@link FieldWriter} writes. Throws {@link MalformedRecordException} where the bytes make no sense. */
public final class FieldReader {
    private final ByteBuffer in;

    /** Leaves the position of the buffer unchanged. */
    public FieldReader(ByteBuffer in) {
        this.in = in.slice();
    }

    public int int8() {
        need(Byte.BYTES);
        return in.get();
    }

    public int int16() {
        need(Short.BYTES);
        return in.getShort();
    }

    public int int32() {
        need(Integer.BYTES);
        return in.getInt();
    }

    public long int64() {
        need(Long.BYTES);
        return in.getLong();
    }

    public UUID uuid() {
        return new UUID(int64(), int64());
    }

    public int unsignedVarint() {
        int value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            need(1);
            byte b = in.get();
            value |= (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new MalformedRecordException("a varint is longer than 5 bytes");
    }

    /** Null where the length is -1. */
    public String nullableString() {
        int length = int16();
        return length == -1 ? null : utf8(length);
    }

    public String string() {
        return utf8(int16());
    }

    public String compactString() {
        return utf8(unsignedVarint() - 1);
    }

    /** Null where the length is 0. */
    public String compactNullableString() {
        int length = unsignedVarint();
        return length == 0 ? null : utf8(length - 1);
    }

    public byte[] bytes() {
        return take(int32());
    }

    public byte[] compactBytes() {
        return take(unsignedVarint() - 1);
    }

    /** An array of a flexible version. A null array is read as an empty one. */
    public <T> List<T> compactArray(Function<FieldReader, T> element) {
        int length = unsignedVarint();
        return elements(length == 0 ? 0 : length - 1, element);
    }

    /** The tagged fields that end a structure of a flexible version, by tag. */
    public Map<Integer, FieldReader> tags() {
        Map<Integer, FieldReader> fields = new HashMap<>();
        for (int left = unsignedVarint(); left > 0; left--) {
            fields.put(unsignedVarint(), new FieldReader(ByteBuffer.wrap(take(unsignedVarint()))));
        }
        return fields;
    }

    private <T> List<T> elements(int count, Function<FieldReader, T> element) {
        need(count);
        List<T> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add(element.apply(this));
        }
        return values;
    }

    public void skip(int length) {
        need(length);
        in.position(in.position() + length);
    }

    /** Bytes left. */
    public int remaining() {
        return in.remaining();
    }

    private String utf8(int length) {
        return new String(take(length), StandardCharsets.UTF_8);
    }

    private byte[] take(int length) {
        need(length);
        byte[] taken = new byte[length];
        in.get(taken);
        return taken;
    }

    private void need(int length) {
        if (length < 0 || length > in.remaining()) {
            throw new MalformedRecordException("a field at byte " + in.position() + " needs " + length + " bytes, "
                    + in.remaining() + " are left");
        }
    }
}
