/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The first 128 bits of a SHA-256 or of an HMAC. Unlike a CRC, it extends the manifest's authentication to what it names. */
public record Digest(long high, long low) {
    static final Digest NONE = new Digest(0, 0);
    static final int BYTES = 16;

    static Digest of(ByteBuffer bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes.duplicate());
            return read(ByteBuffer.wrap(digest.digest()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** @param key null if the part is not encrypted. A plain hash would let anybody test guesses of a secret */
    static Digest ofPart(ByteBuffer batches, BackupKey key) {
        return key == null ? of(batches) : read(ByteBuffer.wrap(key.mac(batches, BackupIndex.Part.PURPOSE)));
    }

    static Digest read(ByteBuffer in) {
        return new Digest(in.getLong(), in.getLong());
    }

    ByteBuffer write(ByteBuffer out) {
        return out.putLong(high).putLong(low);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
