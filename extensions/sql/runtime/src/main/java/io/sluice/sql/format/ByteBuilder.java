/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import io.sluice.sql.Limits;
import io.sluice.sql.type.RowException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growing array of bytes. Unlike {@code ByteArrayOutputStream} it takes no lock, and it has a greatest size. */
public final class ByteBuilder {
    private final Limits limits;
    private final int greatest;
    private byte[] bytes;
    private int size;

    /** For internal data, whose size is limited where it is made. */
    public ByteBuilder() {
        this(null, Integer.MAX_VALUE - 8);
    }

    /** For a key or value in a user's topic. */
    public ByteBuilder(Limits limits) {
        this(limits, limits.get(Limits.Limit.ROW_BYTES));
    }

    private ByteBuilder(Limits limits, int greatest) {
        this.limits = limits;
        this.greatest = greatest;
        this.bytes = new byte[Math.min(64, greatest)];
    }

    public void clear() {
        size = 0;
    }

    /** Appends the lowest eight bits. */
    public void add(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    public void add(byte[] values) {
        add(values, 0, values.length);
    }

    public void add(byte[] values, int from, int to) {
        reserve(to - from);
        System.arraycopy(values, from, bytes, size, to - from);
        size += to - from;
    }

    /** Appends a text as UTF-8. */
    public void add(String text) {
        add(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Appends a number as decimal text. */
    public void addDigits(long number) {
        int length = number < 0 ? 2 : 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            length++;
        }
        reserve(length);
        bytes[size] = '-';
        size += length;
        int at = size;
        long rest = number;
        do {
            bytes[--at] = (byte) ('0' + Math.abs(rest % 10));
            rest /= 10;
        } while (rest != 0);
    }

    /** Appends a number in groups of seven bits, the lowest first. */
    public void addVarint(long number) {
        long rest = number;
        for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
            add((int) rest | 0x80);
        }
        add((int) rest);
    }

    public void addLittleEndian(long number, int length) {
        for (int i = 0; i < length; i++) {
            add((int) (number >>> (8 * i)));
        }
    }

    /** Puts a varint in front of the bytes from this position on, which says how many they are. */
    public void insertLength(int start) {
        int end = size;
        addVarint(end - start);
        byte[] length = Arrays.copyOfRange(bytes, end, size);
        System.arraycopy(bytes, start, bytes, start + length.length, end - start);
        System.arraycopy(length, 0, bytes, start, length.length);
    }

    public int size() {
        return size;
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            grow((long) size + more);
        }
    }

    private void grow(long needed) {
        if (needed > greatest) {
            throw new RowException("The row has too many bytes"
                    + (limits == null ? "" : ": " + limits.describe(Limits.Limit.ROW_BYTES)));
        }
        bytes = Arrays.copyOf(bytes, (int) Math.min(greatest, Math.max(needed, 2L * bytes.length)));
    }
}
