/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import io.sluice.settings.value.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/**
 * A password or a token that has not been checked yet.
 *
 * @param user null for a token
 */
record Credentials(LoginMethod method, String user, Secret secret) {
    static Credentials password(String user, String password) {
        return new Credentials(LoginMethod.BASIC, user, Secret.of(password));
    }

    static Credentials token(String token) {
        return new Credentials(LoginMethod.BEARER, null, Secret.of(token));
    }

    /** Parses the header {@code Authorization} (RFC 7617, RFC 6750); empty if it is malformed or has another scheme. */
    static Optional<Credentials> parse(String header) {
        String[] parts = header.strip().split(" +", 2);
        if (parts.length < 2) {
            return Optional.empty();
        }
        return switch (parts[0].toLowerCase(Locale.ROOT)) {
            case "bearer" -> Optional.of(token(parts[1]));
            case "basic" -> basic(parts[1]);
            default -> Optional.empty();
        };
    }

    private static Optional<Credentials> basic(String encoded) {
        try {
            String[] pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2);
            return pair.length == 2 ? Optional.of(password(pair[0], pair[1])) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
