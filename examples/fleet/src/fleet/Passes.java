/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret part of a link, which stands in for a login. A pass is {@code HOLDER.SIGNATURE}, and its holder is the
 * dispatcher or the number of a truck. It never expires: replace this class with your own sessions.
 */
final class Passes {
    static final String DISPATCHER = "dispatcher";

    private static final String ALGORITHM = "HmacSHA256";
    private static final int SIGNATURE_BYTES = 12;

    private final SecretKeySpec key;

    Passes(String secret) {
        key = new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    String issue(String holder) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            byte[] signature = mac.doFinal(holder.getBytes(StandardCharsets.UTF_8));
            return holder + "." + HexFormat.of().formatHex(signature, 0, SIGNATURE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    Optional<String> holder(String pass) {
        String holder = pass.substring(0, Math.max(0, pass.indexOf('.')));
        boolean signed = MessageDigest.isEqual(
                issue(holder).getBytes(StandardCharsets.UTF_8), pass.getBytes(StandardCharsets.UTF_8));
        return signed ? Optional.of(holder) : Optional.empty();
    }
}
