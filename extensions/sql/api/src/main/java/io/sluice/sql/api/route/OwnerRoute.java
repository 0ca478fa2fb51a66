/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.route;

import static akka.http.javadsl.model.HttpMethods.GET;

import akka.http.javadsl.model.HttpResponse;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.security.Security;
import io.sluice.security.acl.Operation;
import io.sluice.security.identity.Session;
import io.sluice.settings.value.Principal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells the SQL process whether a client may give queries to a user, and the name of their login, which is no secret.
 * The rule is that of connectors: ALTER on the cluster already lets a client set anybody's password and ACLs, but super
 * users come from the nodes' settings.
 */
record OwnerRoute(Security security) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(GET, "/v1/sql/owner", Right.onCluster(Operation.ALTER), this::check)
                .with("user"));
    }

    private CompletionStage<HttpResponse> check(Exchange exchange) {
        Caller caller = exchange.caller();
        Session client = caller.access().session();
        Principal user = Principal.user(exchange.query("user").orElse("").replaceFirst("^User:", ""));
        if (security.settings().superUsers().contains(user) && !caller.access().isUnrestricted()) {
            String reason = "Only a super user may make the super user " + Problem.quoted(user.name()) + " an owner.";
            security.audit().refused(client, caller.action(), reason);
            throw Problem.of(ProblemKind.FORBIDDEN, reason).asException();
        }
        if (user.name().isEmpty() || !security.derivedLogins().knows(user)) {
            throw Problem.of(
                            ProblemKind.NOTHING_HERE,
                            "There is no user " + Problem.quoted(user.name()) + ": create it first.")
                    .asException();
        }
        String login = security.derivedLogins().queryStem(new Session(user, client.address(), client.listener()));
        return CompletableFuture.completedFuture(Answers.json(Map.of("login", login)));
    }
}
