/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.security;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.UserChange;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.ListQuery;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.log.ErrorCode;
import io.sluice.node.security.LastAdministrator;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.security.user.Users;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** {@code /v1/users}: the users that are stored in the cluster. */
public record UserRoutes(HttpServices http) implements Routes {
    private static final String ONE = "/v1/users/{user}";
    private static final int LENGTH_MAX = 1024;

    @Override
    public List<Endpoint> endpoints() {
        Right alter = new SecurityChanges(http.node()).right(Operation.ALTER);
        return List.of(
                Endpoint.of(
                                HttpMethods.GET,
                                "/v1/users",
                                Right.onCluster(Operation.DESCRIBE),
                                exchange -> CompletableFuture.supplyAsync(
                                        () -> list(exchange), exchange.caller().timed(http.blocking())))
                        .with("search", "offset", "limit"),
                Endpoint.of(
                        HttpMethods.PUT,
                        ONE,
                        alter,
                        exchange -> http.bodies().whole(exchange, body -> set(exchange, body))),
                Endpoint.of(HttpMethods.DELETE, ONE, alter, this::delete));
    }

    private HttpResponse list(Exchange exchange) {
        ListQuery query = ListQuery.of(exchange);
        Users users = http.node().security().image().users();
        List<String> names =
                users.names().stream().filter(query::finds).sorted().toList();
        // Super users are a setting.
        boolean showsSettings = exchange.caller().may(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER);
        return Answers.json(query.page("users", names, name -> {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("user", name);
            entry.put(
                    "mechanisms",
                    users.credentials(name).stream()
                            .map(credential -> credential.mechanism().saslName())
                            .toList());
            if (showsSettings) {
                entry.put(
                        "superUser",
                        http.node().settings().security().superUsers().contains(Principal.user(name)));
            }
            return entry;
        }));
    }

    private CompletionStage<HttpResponse> set(Exchange exchange, ByteString bytes) {
        String user = exchange.path("user");
        String password = JsonBody.parse(exchange, bytes, "password").text("password");
        if (user.length() > LENGTH_MAX) {
            throw Problem.of(ProblemKind.BAD_PARAMETER, "The name of a user may have " + LENGTH_MAX + " characters.")
                    .asException();
        } else if (password.isEmpty() || password.length() > LENGTH_MAX) {
            throw JsonBody.bad("The password must have 1 to " + LENGTH_MAX + " characters.");
        }
        return CompletableFuture.supplyAsync(
                        () -> Stream.of(ScramMechanism.values())
                                .map(mechanism ->
                                        UserChange.set(user, credential(user, mechanism, Secret.of(password))))
                                .toList(),
                        exchange.caller().timed(http.blocking()))
                .thenCompose(changes -> alter(exchange, changes, "set the password of user " + user));
    }

    /** A new salt would end the user's logins and grants, so the same password keeps its credential. */
    private ScramCredential credential(String user, ScramMechanism mechanism, Secret password) {
        return http.node()
                .security()
                .image()
                .users()
                .credential(user, mechanism)
                .filter(stored -> stored.accepts(password))
                .orElseGet(() -> ScramCredential.ofPassword(mechanism, ScramCredential.ITERATIONS_MIN, password));
    }

    private CompletionStage<HttpResponse> delete(Exchange exchange) {
        String user = exchange.path("user");
        List<UserChange> changes = http.node().security().image().users().credentials(user).stream()
                .map(credential -> UserChange.delete(user, credential.mechanism()))
                .toList();
        if (changes.isEmpty()) {
            throw Problem.of(ProblemKind.NOTHING_HERE, "There is no user " + Problem.quoted(user) + ".")
                    .asException();
        }
        if (LastAdministrator.isDeletedBy(
                changes, exchange.caller().access().session(), http.node().security())) {
            throw Problem.of(ProblemKind.FORBIDDEN, LastAdministrator.REFUSAL).asException();
        }
        return alter(exchange, changes, "deleted user " + user);
    }

    private CompletionStage<HttpResponse> alter(Exchange exchange, List<UserChange> changes, String summary) {
        return http.node()
                .controller()
                .alterUsers(changes)
                .thenApply(outcomes -> SecurityChanges.done(
                        exchange.caller(),
                        // Somebody else may have deleted the user meanwhile.
                        outcomes.stream()
                                .filter(outcome -> outcome.error() != ErrorCode.NONE
                                        && outcome.error() != ErrorCode.RESOURCE_NOT_FOUND)
                                .findFirst()
                                .orElse(Controller.Outcome.DONE),
                        List.of(summary)));
    }
}
