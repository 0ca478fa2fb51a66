/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.login;

import io.sluice.settings.value.Secret;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** SASL PLAIN (RFC 4616). The only message is {@code [authzid] NUL user NUL password}. */
public final class PlainExchange implements SaslExchange {
    private static final Pattern MESSAGE = Pattern.compile("([^\0]*+)\0([^\0]++)\0([^\0]++)");
    private static final Step REFUSED = new Failed("Authentication failed: " + Passwords.REFUSED.message());

    private final BiFunction<String, Secret, CompletionStage<Login>> passwords;
    private final LoginAudit audit;

    public PlainExchange(BiFunction<String, Secret, CompletionStage<Login>> passwords, LoginAudit audit) {
        this.passwords = passwords;
        this.audit = audit;
    }

    @Override
    public CompletionStage<Step> next(byte[] token) {
        Matcher message = SaslText.match(MESSAGE, token).orElse(null);
        if (message == null) {
            return fail(null, SaslText.MALFORMED);
        }
        String user = message.group(2);
        if (!message.group(1).isEmpty() && !message.group(1).equals(user)) {
            return fail(user, SaslText.OTHER_USER);
        }
        return passwords.apply(user, Secret.of(message.group(3))).thenApply(login -> SaslText.step(login, REFUSED));
    }

    private CompletionStage<Step> fail(String user, String reason) {
        audit.failed(user, reason);
        return CompletableFuture.completedFuture(REFUSED);
    }
}
