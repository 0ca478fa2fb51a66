/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings.value;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A password, token or key. It can't be printed by accident, and comparisons take constant time. */
public final class Secret {
    private static final int RANDOM_BYTES = 32;

    private final byte[] bytes;

    private Secret(byte[] bytes) {
        this.bytes = bytes;
    }

    public static Secret of(String text) {
        return new Secret(text.getBytes(StandardCharsets.UTF_8));
    }

    public static Secret of(byte[] bytes) {
        return new Secret(bytes.clone());
    }

    /** A new key of 256 bits. */
    public static Secret random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return new Secret(bytes);
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public char[] chars() {
        return text().toCharArray();
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /** The time that this takes depends only on the length of the candidate. */
    public boolean matches(Secret candidate) {
        return MessageDigest.isEqual(candidate.bytes, bytes);
    }

    /** HMAC-SHA256 with this key. Each part is preceded by its length, so bytes can't be moved from one part to the next. */
    public byte[] mac(byte[]... parts) {
        Mac mac = newMac("HmacSHA256");
        for (byte[] part : parts) {
            mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
            mac.update(part);
        }
        return mac.doFinal();
    }

    public Mac newMac(String algorithm) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(bytes, algorithm));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret secret && matches(secret);
    }

    /** Constant, because a hash code would reveal something about the value. */
    @Override
    public int hashCode() {
        return 0;
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
