/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text formats that the SASL mechanisms share. */
final class SaslText {
    static final String MALFORMED = "malformed message";
    static final String OTHER_USER = "the authorization id names another user";

    private static final Pattern BAD_ESCAPE = Pattern.compile("=(?!2C|3D)");

    private SaslText() {}

    /** Matches a whole message. Empty if it does not match or is not UTF-8. */
    static Optional<Matcher> match(Pattern format, byte[] message) {
        try {
            return Optional.of(format.matcher(UTF_8.newDecoder().decode(ByteBuffer.wrap(message))))
                    .filter(Matcher::matches);
        } catch (CharacterCodingException notText) {
            return Optional.empty();
        }
    }

    /** Decodes a {@code saslname} of RFC 5801. Empty if it has an invalid escape. */
    static Optional<String> name(String escaped) {
        return BAD_ESCAPE.matcher(escaped).find()
                ? Optional.empty()
                : Optional.of(escaped.replace("=2C", ",").replace("=3D", "="));
    }

    /** Whether the escaped authorization id is absent or names the user: nobody may act as somebody else. */
    static boolean isSameUser(String authorizationId, String user) {
        return authorizationId == null
                || name(authorizationId).filter(user::equals).isPresent();
    }

    /** The failure with Kafka's text. */
    static SaslExchange.Failed invalidCredentials(String mechanism) {
        return new SaslExchange.Failed(
                "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                        + mechanism);
    }

    /** The last step of a mechanism that sends its credentials in one message. */
    static SaslExchange.Step step(Login login, SaslExchange.Step refusal) {
        if (login instanceof Login.Accepted accepted) {
            return new SaslExchange.Done(new byte[0], accepted.identity());
        }
        return login instanceof Login.Unavailable unavailable
                ? new SaslExchange.Failed(unavailable.message(), true)
                : refusal;
    }
}
