/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.UTF8JsonGenerator;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads one payload. It trusts no length, and keeps count of the depth and of the size of the output. */
public final class AvroInput {
    private final byte[] bytes;
    private final SchemaLimits limits;
    private int position;
    private int depth;
    private long decodedBytes;

    AvroInput(ByteBuffer payload, SchemaLimits limits) {
        this.bytes = new byte[payload.remaining()];
        payload.get(payload.position(), bytes);
        this.limits = limits;
    }

    /** Reads the array from a position on, without a copy. */
    public AvroInput(byte[] bytes, int start, SchemaLimits limits) {
        this.bytes = bytes;
        this.position = start;
        this.limits = limits;
    }

    public int remaining() {
        return bytes.length - position;
    }

    public long readLong() {
        long zigzag = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes[take(1)];
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        throw damaged("a number is too long");
    }

    public int readInt() {
        long value = readLong();
        if (value != (int) value) {
            throw damaged("an int is too large");
        }
        return (int) value;
    }

    /** Of a symbol or a branch. */
    public int readIndex(int count) {
        long index = readLong();
        if (index < 0 || index >= count) {
            throw damaged("there is no symbol or branch " + index);
        }
        return (int) index;
    }

    public boolean readBoolean() {
        byte value = bytes[take(1)];
        if (value != 0 && value != 1) {
            throw damaged("a boolean is " + value);
        }
        return value == 1;
    }

    public long readLittleEndian(int size) {
        int start = take(size);
        long value = 0;
        for (int i = size - 1; i >= 0; i--) {
            value = (value << 8) | (bytes[start + i] & 0xff);
        }
        return value;
    }

    public String readString() {
        return text(takeText());
    }

    /** ASCII needs no check and no conversion on its way into UTF-8. */
    void copyString(JsonGenerator out) throws IOException {
        int start = takeText();
        int bits = 0;
        for (int i = start; i < position; i++) {
            bits |= bytes[i];
        }
        if (bits >= 0 && out instanceof UTF8JsonGenerator) {
            out.writeUTF8String(bytes, start, position - start);
        } else {
            out.writeString(text(start));
        }
    }

    private int takeText() {
        int start = take(readInt());
        count(position - start);
        return start;
    }

    private String text(int start) {
        String text = new String(bytes, start, position - start, UTF_8);
        if (text.indexOf('\uFFFD') >= 0
                && !UTF_8.encode(text).equals(ByteBuffer.wrap(bytes, start, position - start))) {
            throw damaged("a string is not UTF-8");
        }
        return text;
    }

    public byte[] readBytes(int length) {
        int start = take(length);
        count(length * 4L / 3);
        return Arrays.copyOfRange(bytes, start, position);
    }

    /** The number of items in the next block of an array or map. Five bytes can announce a billion nulls. */
    public long readBlock(int bytesPerItem) {
        long items = readInt();
        if (items < 0) {
            items = -items;
            readLong();
        }
        count(items * bytesPerItem);
        return items;
    }

    void count(long outputBytes) {
        decodedBytes += outputBytes;
        limits.requireDecodedBytes(decodedBytes);
    }

    public void enter() {
        limits.requireDepth(++depth);
    }

    public void leave() {
        depth--;
    }

    SchemaException damaged(String problem) {
        return new SchemaException("It does not match its Avro schema at byte " + position + ": " + problem);
    }

    public void skip(int length) {
        take(length);
    }

    private int take(int length) {
        if (length < 0 || length > remaining()) {
            throw damaged("it ends too early");
        }
        position += length;
        return position - length;
    }
}
