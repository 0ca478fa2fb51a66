/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import io.sluice.engine.secret.SecretCipher;
import io.sluice.engine.secret.SecretSyntax;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import org.apache.kafka.connect.runtime.rest.errors.BadRequestException;

/**
 * Replaces the references of {@link SecretSyntax} with their values. A {@code ConfigProvider} could not do this: it does
 * not learn which connector and which setting ask, and so it would decrypt a secret for all of them.
 *
 * @param connection how Kafka clients reach this cluster, without a login
 */
record References(SecretCipher cipher, ExternalSecrets external, Map<String, String> connection) {
    /**
     * @param secrets gets each secret
     * @param failures gets each reference that has no value, which then stays as it is
     */
    Map<String, String> resolve(
            String connector,
            Map<String, String> settings,
            Consumer<String> secrets,
            Consumer<BadRequestException> failures) {
        Map<String, String> resolved = new HashMap<>(settings);
        settings.forEach((name, value) -> {
            try {
                // A setting that this node's connection does not have is left out.
                if (value != null) {
                    resolved.compute(name, (same, raw) -> resolve(connector, name, value, secrets));
                }
            } catch (IllegalArgumentException refused) {
                failures.accept(new BadRequestException(
                        "The secret in the setting " + name + " can't be read: " + refused.getMessage() + "."));
            }
        });
        return resolved;
    }

    private String resolve(String connector, String name, String value, Consumer<String> secrets) {
        Matcher internal = SecretSyntax.INTERNAL_REFERENCE.matcher(value);
        if (internal.matches() && internal.group(1).equals(SecretSyntax.NODE)) {
            return connection.get(internal.group(2));
        }
        Matcher references = internal.matches() ? internal : SecretSyntax.REFERENCE.matcher(value);
        return references.replaceAll(reference -> {
            String secret = secret(connector, name, reference);
            secrets.accept(secret);
            return Matcher.quoteReplacement(secret);
        });
    }

    private String secret(String connector, String name, MatchResult reference) {
        return switch (reference.group(1)) {
            case "file" -> external.file(reference.group(2));
            case "env" -> external.variable(reference.group(2));
            default ->
                cipher.decrypt(connector, name, reference.group(2))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "it was encrypted for another connector, setting or cluster, so enter it again"));
        };
    }
}
