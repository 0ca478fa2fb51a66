/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.user;

import io.sluice.settings.value.Secret;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** The two SCRAM mechanisms and their functions (RFC 5802, RFC 7677). */
public enum ScramMechanism {
    SHA_256(1, 256),
    SHA_512(2, 512);

    private final byte code;
    private final int bits;

    ScramMechanism(int code, int bits) {
        this.code = (byte) code;
        this.bits = bits;
    }

    public static Optional<ScramMechanism> of(byte code) {
        return Arrays.stream(values()).filter(one -> one.code == code).findFirst();
    }

    public static Optional<ScramMechanism> named(String name) {
        return Arrays.stream(values())
                .filter(one -> one.saslName().equals(name))
                .findFirst();
    }

    /** Its number in Kafka's protocol and in the metadata. */
    public byte code() {
        return code;
    }

    public String saslName() {
        return "SCRAM-SHA-" + bits;
    }

    /** The length of its keys and proofs. */
    public int keyBytes() {
        return bits / Byte.SIZE;
    }

    public byte[] hmac(Secret key, String message) {
        return key.newMac("HmacSHA" + bits).doFinal(message.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] hash(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(bytes);
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    /** Takes milliseconds by design, so it must not run on an event loop. */
    public Secret saltedPassword(Secret password, Secret salt, int iterations) {
        try {
            return Secret.of(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + bits)
                    .generateSecret(new PBEKeySpec(password.chars(), salt.bytes(), iterations, bits))
                    .getEncoded());
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    private IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("this Java runtime does not support " + saslName(), cause);
    }
}
