/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.user;

import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.kafka.api.ApiHandler;
import io.sluice.kafka.api.RequestContext;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.security.LastAdministrator;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.settings.value.Secret;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;

/**
 * Sets and deletes SCRAM credentials. A salted password is enough to log in, so the keys are derived here and only they are
 * sent to the controller.
 */
final class AlterUserScramCredentialsHandler
        implements ApiHandler<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData> {
    private static final int NAME_LENGTH_MAX = 1024;
    private static final int SALT_BYTES_MAX = 1024;
    private static final Outcome DUPLICATE =
            new Outcome(ErrorCode.DUPLICATE_RESOURCE, "A user credential cannot be altered twice in the same request");

    private final Node node;

    AlterUserScramCredentialsHandler(Node node) {
        this.node = node;
    }

    @Override
    public short apiKey() {
        return 51;
    }

    @Override
    public CompletionStage<AlterUserScramCredentialsResponseData> handle(
            RequestContext context, AlterUserScramCredentialsRequestData request) {
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        // One request may delete all credentials of a user, so that a refusal does not come after half of them.
        Set<Map.Entry<String, Byte>> deleted = new HashSet<>();
        for (var one : request.deletions()) {
            boolean isNew = deleted.add(Map.entry(one.name(), one.mechanism()));
            outcomes.merge(one.name(), isNew ? check(one.name(), one.mechanism()) : DUPLICATE, this::firstFailure);
        }
        request.upsertions().forEach(one -> outcomes.merge(one.name(), check(one), (first, second) -> DUPLICATE));
        List<UserChange> changes = new ArrayList<>();
        request.deletions().stream()
                .filter(one -> succeeded(outcomes.get(one.name())))
                .forEach(one -> changes.add(UserChange.delete(one.name(), mechanism(one.mechanism()))));
        request.upsertions().stream()
                .filter(one -> succeeded(outcomes.get(one.name())))
                .forEach(one -> changes.add(UserChange.set(one.name(), credential(one))));
        if (LastAdministrator.isDeletedBy(changes, context.session(), node.security())) {
            String own = context.session().principal().name();
            changes.removeIf(change -> change.user().equals(own));
            outcomes.put(own, new Outcome(ErrorCode.POLICY_VIOLATION, LastAdministrator.REFUSAL));
        }
        return node.controller().alterUsers(changes).thenApply(decided -> {
            for (int i = 0; i < changes.size(); i++) {
                outcomes.merge(changes.get(i).user(), decided.get(i), this::firstFailure);
                if (succeeded(decided.get(i))) {
                    audit(context, changes.get(i));
                }
            }
            return response(outcomes);
        });
    }

    private Outcome firstFailure(Outcome first, Outcome second) {
        return succeeded(first) ? second : first;
    }

    private static Outcome check(String user, byte mechanism) {
        if (user.isEmpty()) {
            return unacceptable("Username must not be empty");
        }
        return ScramMechanism.of(mechanism).isEmpty()
                ? new Outcome(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism")
                : Outcome.DONE;
    }

    private static Outcome check(ScramCredentialUpsertion upsertion) {
        Outcome general = check(upsertion.name(), upsertion.mechanism());
        if (!succeeded(general)) {
            return general;
        } else if (upsertion.name().length() > NAME_LENGTH_MAX) {
            return unacceptable("Username must not be longer than " + NAME_LENGTH_MAX + " characters");
        } else if (upsertion.iterations() < ScramCredential.ITERATIONS_MIN) {
            return unacceptable("Too few iterations");
        } else if (upsertion.iterations() > ScramCredential.ITERATIONS_MAX) {
            return unacceptable("Too many iterations");
        } else if (upsertion.salt().length == 0 || upsertion.salt().length > SALT_BYTES_MAX) {
            return unacceptable("The salt must have 1 to " + SALT_BYTES_MAX + " bytes");
        }
        return upsertion.saltedPassword().length == 0
                ? unacceptable("The salted password must not be empty")
                : Outcome.DONE;
    }

    private static Outcome unacceptable(String message) {
        return new Outcome(ErrorCode.UNACCEPTABLE_CREDENTIAL, message);
    }

    private static boolean succeeded(Outcome outcome) {
        return outcome.error() == ErrorCode.NONE;
    }

    private static ScramMechanism mechanism(byte code) {
        return ScramMechanism.of(code).orElseThrow();
    }

    private static ScramCredential credential(ScramCredentialUpsertion upsertion) {
        return ScramCredential.ofSaltedPassword(
                mechanism(upsertion.mechanism()),
                upsertion.iterations(),
                Secret.of(upsertion.salt()),
                Secret.of(upsertion.saltedPassword()));
    }

    private static void audit(RequestContext context, UserChange change) {
        String verb = change.credential() == null ? "deleted " : "set ";
        context.access()
                .changed(
                        "AlterUserScramCredentials",
                        verb + change.mechanism().saslName() + " of user " + change.user());
    }

    private static AlterUserScramCredentialsResponseData response(Map<String, Outcome> outcomes) {
        var response = new AlterUserScramCredentialsResponseData();
        outcomes.forEach((user, outcome) -> response.results()
                .add(new AlterUserScramCredentialsResult()
                        .setUser(user)
                        .setErrorCode(outcome.error().code())
                        .setErrorMessage(outcome.message())));
        return response;
    }
}
