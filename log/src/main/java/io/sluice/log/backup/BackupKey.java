/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.log.LogCorruptException;
import io.sluice.log.format.CheckedFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates with the operator's {@code sluice.backup.key}. The first use derives the keys, which is slow
 * on purpose, so keep the instance. Thread-safe. No method changes the position of a buffer.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLBE", version 1
 *   12  nonce, 12 bytes | AES-256-GCM of the content | tag, 16 bytes
 * </pre>
 */
public final class BackupKey {
    public static final String SETTING = "sluice.backup.key";
    public static final int CHARACTERS_MIN = 16;
    public static final int MAC_BYTES = 32;

    private static final CheckedFormat FORMAT = new CheckedFormat("piece of encrypted data", 0x534C4245, (short) 1);
    private static final int RESERVED_AT = 6;
    private static final int ITERATIONS = 210_000;
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    /** What {@link #encrypt} adds. */
    static final int OVERHEAD_BYTES = CheckedFormat.HEADER_BYTES + NONCE_BYTES + TAG_BYTES;

    /** The data is intact as far as its CRC tells, but the key is missing or does not fit. */
    public static final class WrongKeyException extends IOException {
        /** @param what names the data */
        public WrongKeyException(String what) {
            super("cannot decrypt " + what + ". Set " + SETTING + " to the key with which the backup was made");
        }
    }

    private final SecureRandom random = new SecureRandom();
    private final String secret;
    private final String clusterId;
    private byte[] derived;

    private BackupKey(String secret, String clusterId) {
        this.secret = secret;
        this.clusterId = clusterId;
    }

    /**
     * @param clusterId of the cluster that makes or made the backups. It is the salt
     * @throws IllegalArgumentException if the secret is too short
     */
    public static BackupKey of(String secret, String clusterId) {
        if (secret.length() < CHARACTERS_MIN) {
            throw new IllegalArgumentException(SETTING + " needs at least " + CHARACTERS_MIN + " characters");
        }
        return new BackupKey(secret, clusterId);
    }

    /** @param purpose a fixed word for this kind of data, so that it can't be passed off as another kind */
    public ByteBuffer encrypt(ByteBuffer plain, String purpose) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        ByteBuffer out =
                FORMAT.begin(NONCE_BYTES + plain.remaining() + TAG_BYTES).put(nonce);
        try {
            cipher(Cipher.ENCRYPT_MODE, nonce, purpose).doFinal(plain.duplicate(), out);
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
        return FORMAT.seal(out);
    }

    /** @param what names the data in an error */
    @SuppressWarnings("UnusedException") // A wrong tag tells nothing more.
    public ByteBuffer decrypt(ByteBuffer encrypted, String purpose, String what)
            throws LogCorruptException, WrongKeyException {
        ByteBuffer in = FORMAT.open(encrypted, NONCE_BYTES + TAG_BYTES, what);
        if (encrypted.getShort(encrypted.position() + RESERVED_AT) != 0) {
            throw CheckedFormat.corrupt(what, "has a damaged header");
        }
        byte[] nonce = new byte[NONCE_BYTES];
        ByteBuffer plain = ByteBuffer.allocate(in.get(nonce).remaining() - TAG_BYTES);
        try {
            cipher(Cipher.DECRYPT_MODE, nonce, purpose).doFinal(in, plain);
        } catch (AEADBadTagException wrongTag) {
            throw new WrongKeyException(what);
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
        return plain.flip();
    }

    /** The HMAC-SHA256 of the purpose, a zero byte and the content. */
    public byte[] mac(ByteBuffer content, String purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(derived(), KEY_BYTES, KEY_BYTES, "HmacSHA256"));
            mac.update(purpose.getBytes(UTF_8));
            mac.update((byte) 0);
            mac.update(content.duplicate());
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String purpose) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(derived(), 0, KEY_BYTES, "AES"),
                new GCMParameterSpec(Byte.SIZE * TAG_BYTES, nonce));
        cipher.updateAAD(purpose.getBytes(UTF_8));
        return cipher;
    }

    private synchronized byte[] derived() throws GeneralSecurityException {
        if (derived == null) {
            byte[] salt = ("sluice-backup/" + clusterId).getBytes(UTF_8);
            derived = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                    .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, ITERATIONS, 2 * Byte.SIZE * KEY_BYTES))
                    .getEncoded();
        }
        return derived;
    }

    private static IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("this JDK cannot encrypt backups: " + cause.getMessage(), cause);
    }
}
