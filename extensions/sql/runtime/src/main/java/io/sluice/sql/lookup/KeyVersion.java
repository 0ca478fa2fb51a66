/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.lookup;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The last record of a key in one partition. A key is in several partitions if the topic has got more of them, or if its
 * producers have different partitioners. A copy keeps all these versions, so its rows do not depend on the order of reading.
 *
 * <pre>
 *   key     key columns | window, if any | partition (4)
 *   value   timestamp of the record (8) | offset (8) | row, or nothing for a deletion
 * </pre>
 */
final class KeyVersion {
    private static final int ROW_START = 2 * Long.BYTES;

    private final byte[] key;
    private final byte[] value;

    KeyVersion(byte[] key, byte[] value) {
        this.key = key;
        this.value = value;
    }

    static byte[] key(byte[] ofRow, int partition) {
        return ByteBuffer.allocate(ofRow.length + Integer.BYTES)
                .put(ofRow)
                .putInt(partition)
                .array();
    }

    static byte[] value(long timestamp, long offset, byte[] row) {
        return ByteBuffer.allocate(ROW_START + row.length)
                .putLong(timestamp)
                .putLong(offset)
                .put(row)
                .array();
    }

    boolean isOfSameRow(byte[] otherKey) {
        return Arrays.equals(key, 0, key.length - Integer.BYTES, otherKey, 0, otherKey.length - Integer.BYTES);
    }

    int partition() {
        return ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES);
    }

    long timestamp() {
        return ByteBuffer.wrap(value).getLong();
    }

    long offset() {
        return ByteBuffer.wrap(value).getLong(Long.BYTES);
    }

    /** A deletion also hides itself. */
    boolean deletes(KeyVersion other) {
        return value.length == ROW_START
                && (timestamp() == other.timestamp()
                        ? partition() >= other.partition()
                        : timestamp() > other.timestamp());
    }

    byte[] row() {
        return Arrays.copyOfRange(value, ROW_START, value.length);
    }
}
