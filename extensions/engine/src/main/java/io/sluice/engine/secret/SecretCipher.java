/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the value of one setting of one owner, such as a connector, with AES-GCM. Thread-safe.
 *
 * <pre>
 *   base64url(nonce[12] ciphertext tag[16])
 * </pre>
 *
 * <p>The owner and the setting are the associated data, so a copy in another place can't be decrypted. The nonce is an
 * HMAC of all three texts. The same input therefore gives the same output, and settings that did not change compare
 * as equal.
 */
public final class SecretCipher {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final SecretKeySpec cipherKey;
    private final byte[] nonceKey;

    public SecretCipher(byte[] key) {
        this.cipherKey = new SecretKeySpec(mac(key, join("cipher")), "AES");
        this.nonceKey = mac(key, join("nonce"));
    }

    public String encrypt(String owner, String setting, String value) {
        byte[] nonce = Arrays.copyOf(mac(nonceKey, join(owner, setting, value)), NONCE_BYTES);
        try {
            byte[] text = cipher(Cipher.ENCRYPT_MODE, nonce, owner, setting).doFinal(value.getBytes(UTF_8));
            byte[] all = ByteBuffer.allocate(NONCE_BYTES + text.length)
                    .put(nonce)
                    .put(text)
                    .array();
            return Base64.getUrlEncoder().withoutPadding().encodeToString(all);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support AES-GCM", e);
        }
    }

    /** Empty if the ciphertext is damaged, or belongs to another owner, setting or key. */
    public Optional<String> decrypt(String owner, String setting, String ciphertext) {
        try {
            byte[] all = Base64.getUrlDecoder().decode(ciphertext);
            if (all.length < NONCE_BYTES + TAG_BYTES) {
                return Optional.empty();
            }
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(all, NONCE_BYTES), owner, setting);
            return Optional.of(new String(cipher.doFinal(all, NONCE_BYTES, all.length - NONCE_BYTES), UTF_8));
        } catch (AEADBadTagException | IllegalArgumentException foreign) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support AES-GCM", e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String owner, String setting) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, cipherKey, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(join(owner, setting));
        return cipher;
    }

    /** Each part follows its length, so no character can move from one part to the next. */
    private static byte[] join(String... parts) {
        StringBuilder joined = new StringBuilder();
        for (String part : parts) {
            joined.append(part.length()).append(':').append(part);
        }
        return joined.toString().getBytes(UTF_8);
    }

    private static byte[] mac(byte[] key, byte[] data) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(data);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support HmacSHA256", e);
        }
    }
}
