/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * A committed record without its bytes. The same record has the same hashes in both clusters, whatever its offset.
 *
 * @param content the hash of its key, value, headers and timestamp
 */
record Fingerprint(long offset, long timestamp, long key, long content, boolean isTombstone) {
    static Fingerprint of(ConsumerRecord<byte[], byte[]> record, MessageDigest digest) {
        add(digest, record.key());
        long key = ByteBuffer.wrap(digest.digest()).getLong();
        digest.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(key)
                .putLong(record.timestamp())
                .array());
        add(digest, record.value());
        for (Header header : record.headers()) {
            add(digest, header.key().getBytes(UTF_8));
            add(digest, header.value());
        }
        long content = ByteBuffer.wrap(digest.digest()).getLong();
        return new Fingerprint(record.offset(), record.timestamp(), key, content, record.value() == null);
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void add(MessageDigest digest, byte[] bytes) {
        digest.update(ByteBuffer.allocate(Integer.BYTES)
                .putInt(bytes == null ? -1 : bytes.length)
                .array());
        if (bytes != null) {
            digest.update(bytes);
        }
    }
}
