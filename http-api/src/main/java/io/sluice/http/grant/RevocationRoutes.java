/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.user.Revocations;
import io.sluice.settings.value.Principal;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code POST /v1/grants/revocations}: ends the grants that a subject has got so far, on all nodes. */
public record RevocationRoutes(Node node, Bodies bodies, InstantSource clock) implements Routes {
    private static final int NO_CONTENT = 204;
    private static final int TIMEOUT_MS = 30_000;

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                HttpMethods.POST,
                "/v1/grants/revocations",
                Right.inHandler("a login; ALTER on the cluster for a subject of another issuer"),
                exchange -> bodies.whole(exchange, body -> revoke(exchange, body))));
    }

    private CompletionStage<HttpResponse> revoke(Exchange exchange, ByteString bytes) {
        JsonBody body = JsonBody.parse(exchange, bytes, "subject", "issuer");
        Principal issuer = issuer(exchange.caller(), body);
        String subject = body.text("subject");
        if (subject.isEmpty()) {
            throw JsonBody.bad("The subject must not be empty.");
        }

        String change = "revoked the subject " + Problem.quoted(subject) + " of " + Problem.quoted(issuer.toString());
        return node.controller()
                .revoke(
                        SubjectId.of(issuer, subject),
                        clock.millis(),
                        node.settings().longValue(Subjects.LIFETIME_MAX),
                        node.settings().intValue(Revocations.MAX_SETTING),
                        TIMEOUT_MS)
                .thenApply(outcome -> answer(exchange.caller(), change, outcome));
    }

    private static Principal issuer(Caller caller, JsonBody body) {
        Principal own = caller.identity().principal();
        if (!body.has("issuer")) {
            return own;
        }
        // With a misspelt type, the revocation would succeed and end nothing.
        Principal named = Principal.parse(body.text("issuer"))
                .filter(principal -> principal.equals(Principal.user(principal.name())))
                .orElseThrow(() -> JsonBody.bad("The issuer must have the form User:NAME."));
        if (!named.equals(own)) {
            caller.require(Operation.ALTER, Resource.CLUSTER);
        }
        return named;
    }

    private static HttpResponse answer(Caller caller, String change, Outcome outcome) {
        if (outcome.error() == ErrorCode.NONE) {
            caller.changed(change);
            return Answers.nothing(NO_CONTENT);
        } else if (outcome.error() == ErrorCode.REQUEST_TIMED_OUT) {
            caller.changed(change + " (not confirmed)");
        }
        throw ErrorProblems.of(outcome.error(), outcome.message()).asException();
    }
}
