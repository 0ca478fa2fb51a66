/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.settings.ListenerSettings;
import io.sluice.settings.value.Secret;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SASL OAUTHBEARER (RFC 7628). Extensions are accepted and ignored.
 *
 * <pre>
 *   client   n,[a=authzid], ^A auth=Bearer TOKEN ^A [key=value ^A]... ^A
 *   server   nothing if the token is valid, otherwise {"status":"invalid_token"}
 *   client   ^A, which confirms the error
 * </pre>
 */
public final class BearerExchange implements SaslExchange {
    private static final Pattern MESSAGE = Pattern.compile("n,(?:a=([^,]++))?,(\\x01.*\\x01)\\x01", Pattern.DOTALL);
    private static final Pattern AUTH = Pattern.compile("\\x01auth=(?i:Bearer) ++([^\\x01]++)");
    private static final String INVALID_TOKEN = "{\"status\":\"invalid_token\"}";

    private final Function<Secret, CompletionStage<Login>> tokens;
    private final LoginAudit audit;
    private boolean tokenReceived;

    public BearerExchange(Function<Secret, CompletionStage<Login>> tokens, LoginAudit audit) {
        this.tokens = tokens;
        this.audit = audit;
    }

    @Override
    public CompletionStage<Step> next(byte[] token) {
        if (tokenReceived) {
            return CompletableFuture.completedFuture(new Failed(INVALID_TOKEN));
        }
        tokenReceived = true;
        Matcher message = SaslText.match(MESSAGE, token).orElse(null);
        Matcher auth = AUTH.matcher(message == null ? "" : message.group(2));
        if (!auth.find()) {
            return CompletableFuture.completedFuture(fail(null, SaslText.MALFORMED));
        }
        return tokens.apply(Secret.of(auth.group(1))).thenApply(login -> conclude(login, message.group(1)));
    }

    private Step conclude(Login login, String authorizationId) {
        if (login instanceof Login.Accepted accepted) {
            String user = accepted.identity().principal().name();
            if (!SaslText.isSameUser(authorizationId, user)) {
                return fail(user, SaslText.OTHER_USER);
            }
        }
        return SaslText.step(login, new Challenge(INVALID_TOKEN.getBytes(UTF_8)));
    }

    private Step fail(String user, String reason) {
        audit.failed(user, reason);
        return SaslText.invalidCredentials(ListenerSettings.OAUTHBEARER);
    }
}
