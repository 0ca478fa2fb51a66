/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.connect.secret.CipherKey;
import io.sluice.connect.secret.DeclaredPasswords;
import io.sluice.connect.secret.SecretSettings;
import io.sluice.engine.proxy.EngineProxy.Answer;
import io.sluice.engine.secret.SecretCipher;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.security.Security;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.settings.value.Principal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Turns the settings that a client has sent for a connector into those that the worker gets. One for each request. */
record ConfigChange(Security security, WorkerCalls worker, String connector) {
    /** The worker answers 409 until it has applied an earlier change. It takes the next request after that. */
    private static final int ATTEMPTS = 5;

    /**
     * For settings that replace all others. A connector that exists keeps its user, unless they name one.
     *
     * @param bringsOffsets whether a new connector continues the records of another one, whose form it must keep
     */
    CompletionStage<Map<String, String>> replace(Map<String, String> given, boolean bringsOffsets) {
        LoginSettings.requireAllowed(given);
        return stored(ATTEMPTS).thenCompose(stored -> {
            Map<String, String> all = new LinkedHashMap<>(given);
            if (stored.isEmpty() ? !bringsOffsets : stored.containsKey(LosslessSettings.ADDED)) {
                all.putAll(LosslessSettings.of(given));
            }
            return prepare(all, all, stored);
        });
    }

    /** For settings that change the stored ones, where null removes one. */
    CompletionStage<Map<String, String>> patch(Map<String, String> given) {
        LoginSettings.requireAllowed(given);
        return stored(ATTEMPTS).thenCompose(stored -> {
            Map<String, String> all = new LinkedHashMap<>();
            Map<String, String> patch = new LinkedHashMap<>();
            stored.forEach((name, value) -> {
                if (LoginSettings.isInternal(value)) {
                    patch.put(name, null);
                } else {
                    all.put(name, value);
                }
            });
            all.putAll(given);
            patch.putAll(given);
            // The leader may have a plugin that this node lacks, and would store its passwords as text.
            return definition(
                            Objects.requireNonNullElse(all.get("connector.class"), "")
                                    .strip(),
                            Set.of())
                    .thenCompose(known -> prepare(patch, all, stored));
        });
    }

    /** @param all what the connector's settings will be, without its login */
    private CompletionStage<Map<String, String>> prepare(
            Map<String, String> sent, Map<String, String> all, Map<String, String> stored) {
        DerivedLogins logins = security.derivedLogins();

        if (all.get("connector.class") == null) {
            throw Problem.of(ProblemKind.BAD_CONFIG, "The setting connector.class is missing.")
                    .asException();
        }
        Caller caller = worker.exchange().caller();
        String named =
                Objects.requireNonNullElse(all.get(ConnectorUser.SETTING), "").strip();
        String name = named.isEmpty()
                ? stored.getOrDefault(
                        ConnectorUser.SETTING, caller.identity().principal().name())
                : named;
        Principal user = ConnectorUser.require(name, caller, security);
        SecretCipher cipher = new SecretCipher(CipherKey.of(security));
        // A new login would take a deleted user for one with a token or a certificate, and work again.
        String jaas = LoginSettings.storedLogin(cipher, connector, stored)
                .filter(login -> user.equals(ConnectorUser.parse(stored.get(ConnectorUser.SETTING))))
                .orElseGet(() ->
                        logins.credentials(logins.ofConnector(user, connector)).get("sasl.jaas.config"));
        return DeclaredPasswords.of(all, plugin -> definition(plugin, Set.of(400, 404)))
                .thenApply(passwords -> {
                    // A patch can make a stored value secret.
                    Map<String, String> changed = new LinkedHashMap<>(sent);
                    passwords.stream().filter(all::containsKey).forEach(key -> changed.put(key, all.get(key)));
                    Map<String, String> prepared = SecretSettings.encrypt(cipher, connector, changed, passwords);
                    prepared.put(ConnectorUser.SETTING, name);
                    prepared.putAll(LoginSettings.of(cipher, connector, jaas, all));
                    prepared.putAll(LoginSettings.clusterId(all, stored));
                    prepared.putAll(LoginSettings.strict(all, stored));
                    return prepared;
                });
    }

    /** The worker is asked, because the node's own copy may be a moment behind. Empty for a new connector. */
    private CompletionStage<Map<String, String>> stored(int attempts) {
        if (connector.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return worker.get("connectors", connector, "config").thenCompose(answer -> {
            if (answer.status() == 409 && attempts > 1) {
                return stored(attempts - 1);
            }
            JsonNode settings = bodyUnless(Set.of(404), answer);
            return CompletableFuture.completedFuture(
                    settings.isMissingNode() ? Map.of() : ConnectJson.settings(settings));
        });
    }

    /** Connect refuses an unknown plugin with its own message. After any other error, a password could stay as text. */
    private CompletionStage<JsonNode> definition(String plugin, Set<Integer> tolerated) {
        return WorkerCalls.fitsPath(plugin)
                ? worker.get("connector-plugins", plugin, "config").thenApply(answer -> bodyUnless(tolerated, answer))
                : CompletableFuture.completedFuture(MissingNode.getInstance());
    }

    private static JsonNode bodyUnless(Set<Integer> missing, Answer answer) {
        if (answer.isSuccess()) {
            return answer.body();
        } else if (missing.contains(answer.status())) {
            return MissingNode.getInstance();
        }
        throw new WorkerError(answer);
    }
}
