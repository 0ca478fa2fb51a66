/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * Enough of a named producer's record to tell whether a stored record is the same.
 *
 * @param sequence its number, as partitions count
 * @param timestampMs {@link ProducerRecord#NOW} if the broker chooses it: then any stored time is right
 * @param digest of key, value and headers
 */
public record Fingerprint(int sequence, long timestampMs, long digest) {
    static Fingerprint of(int sequence, ProducerRecord record) {
        return new Fingerprint(
                sequence, record.timestampMs(), digest(wrap(record.key()), wrap(record.value()), record.headers()));
    }

    /** @param stored null if it is gone */
    boolean isSameRecord(Fingerprint stored) {
        return stored != null
                && digest == stored.digest
                && (timestampMs == stored.timestampMs
                        || timestampMs == ProducerRecord.NOW
                        || stored.timestampMs == ProducerRecord.NOW);
    }

    /** The first 64 bits of SHA-256 over the parts, each behind its length. */
    static long digest(ByteBuffer key, ByteBuffer value, List<Record.Header> headers) {
        MessageDigest hash = sha256();
        add(hash, key);
        add(hash, value);
        for (Record.Header header : headers) {
            add(hash, wrap(header.key().getBytes(StandardCharsets.UTF_8)));
            add(hash, header.value());
        }
        return ByteBuffer.wrap(hash.digest()).getLong();
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static void add(MessageDigest hash, ByteBuffer bytes) {
        hash.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes == null ? -1 : bytes.remaining()));
        if (bytes != null) {
            hash.update(bytes.duplicate());
        }
    }

    private static ByteBuffer wrap(byte[] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
