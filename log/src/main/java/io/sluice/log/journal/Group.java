/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The entries that one write and one force bring to the disk. A group begins on a block of its own, so a torn write can't reach
 * the group before it.
 *
 * <pre>
 *   | salt int64 | CRC-32C of the rest int32 | bytes int32 | index in the file int32 | groups of the file before int32 |
 *   for each entry:
 *   | length int16 | folder, UTF-8 | generation int64 | from int64 | to int64 | length int32 | batches |
 *   zeros up to the end of the block
 * </pre>
 *
 * <p>An entry with batches has taken its log's end from one offset to the other. An entry without them is a <i>mark</i>: the
 * log's own files have everything below {@code to}, or promise nothing if that is -1. Not thread-safe.
 */
final class Group {
    static final int BLOCK_BYTES = 4096;
    static final int HEADER_BYTES = 24;

    private static final int CRC_AT = 8;
    private static final int BYTES_AT = 12;
    private static final int INDEX_AT = 16;
    private static final int GROUPS_BEFORE_AT = 20;
    private static final int ENTRY_BYTES = 30;
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    /** @param at where the batches begin in the group */
    record Entry(String folder, long generation, long from, long to, int at, int length) {}

    private ByteBuffer buffer = ByteBuffer.allocateDirect(4 * BLOCK_BYTES).position(HEADER_BYTES);

    boolean isEmpty() {
        return buffer.position() == HEADER_BYTES;
    }

    int bytes() {
        return buffer.position();
    }

    /** Returns the buffer into which the caller puts exactly {@code length} bytes of batches. */
    ByteBuffer add(byte[] folder, long generation, long from, long to, int length) {
        int needed = aligned(buffer.position() + ENTRY_BYTES + folder.length + length);
        if (needed > buffer.capacity()) {
            buffer = ByteBuffer.allocateDirect(Math.max(needed, 2 * buffer.capacity()))
                    .put(buffer.flip());
        }
        return buffer.putShort((short) folder.length)
                .put(folder)
                .putLong(generation)
                .putLong(from)
                .putLong(to)
                .putInt(length);
    }

    /** Returns whole blocks, which are valid until the next {@link #add}. The group is empty afterwards. */
    ByteBuffer seal(long salt, int index, int groupsBefore) {
        int bytes = buffer.position();
        buffer.put(ZEROS, 0, aligned(bytes) - bytes)
                .putLong(0, salt)
                .putInt(BYTES_AT, bytes)
                .putInt(INDEX_AT, index)
                .putInt(GROUPS_BEFORE_AT, groupsBefore)
                .putInt(CRC_AT, crc(buffer, bytes))
                .position(HEADER_BYTES);
        return buffer.slice(0, aligned(bytes));
    }

    static int aligned(int bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** The size that a header states, or 0 if it is from an earlier use of the file or no header at all. */
    static int bytes(ByteBuffer header, long salt) {
        return header.getLong(0) == salt && header.getInt(BYTES_AT) >= HEADER_BYTES ? header.getInt(BYTES_AT) : 0;
    }

    static boolean isIntact(ByteBuffer group) {
        return group.getInt(CRC_AT) == crc(group, group.getInt(BYTES_AT));
    }

    static int index(ByteBuffer group) {
        return group.getInt(INDEX_AT);
    }

    static int groupsBefore(ByteBuffer group) {
        return group.getInt(GROUPS_BEFORE_AT);
    }

    static List<Entry> entries(ByteBuffer group) {
        List<Entry> entries = new ArrayList<>();
        ByteBuffer in = group.slice(0, group.getInt(BYTES_AT)).position(HEADER_BYTES);
        while (in.hasRemaining()) {
            byte[] folder = new byte[in.getShort()];
            long generation = in.get(folder).getLong();
            long from = in.getLong();
            long to = in.getLong();
            int length = in.getInt();
            entries.add(
                    new Entry(new String(folder, StandardCharsets.UTF_8), generation, from, to, in.position(), length));
            in.position(in.position() + length);
        }
        return entries;
    }

    private static int crc(ByteBuffer group, int bytes) {
        CRC32C crc = new CRC32C();
        crc.update(group.slice(BYTES_AT, bytes - BYTES_AT));
        return (int) crc.getValue();
    }
}
