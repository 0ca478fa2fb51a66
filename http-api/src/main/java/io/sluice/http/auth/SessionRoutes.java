/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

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
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.Words;
import io.sluice.log.ErrorCode;
import io.sluice.node.Exposure;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.acl.ResourceType;
import io.sluice.security.identity.Identity;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/session}: logs a browser in and out, and tells a client who it is. */
public final class SessionRoutes implements Routes {
    private static final String PATH = "/v1/session";
    private static final int NO_CONTENT = 204;
    private static final int LOGOUT_TIMEOUT_MS = 10_000;

    /** The longest token, and room for the JSON around it. */
    private static final int BODY_BYTES_MAX = 65 << 10;

    /** Anybody can send a login, so a larger one than this must leave most of the memory to other clients. */
    private static final int SMALL_BODY_BYTES = 8 << 10;

    private final Node node;
    private final Logins logins;
    private final Bodies bodies;
    private final MemoryBudget memory;
    private final InstantSource clock;

    public SessionRoutes(Node node, Logins logins, Bodies bodies, MemoryBudget memory, InstantSource clock) {
        this.node = node;
        this.logins = logins;
        this.bodies = bodies;
        this.memory = memory;
        this.clock = clock;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(HttpMethods.POST, PATH, Right.OPEN, this::logIn),
                Endpoint.of(HttpMethods.GET, PATH, Right.LOGIN, this::describe),
                Endpoint.of(HttpMethods.DELETE, PATH, Right.LOGIN, this::logOut));
    }

    private CompletionStage<HttpResponse> logIn(Exchange exchange) {
        JsonBody.mediaType(exchange, "application/json");
        logins.requireOwnPage(exchange);
        logins.requireConfidential(exchange);
        long length = exchange.request().entity().getContentLengthOption().orElse(Long.MAX_VALUE);
        if (exchange.header("Content-Encoding").isPresent() || length > BODY_BYTES_MAX) {
            throw JsonBody.bad(
                    "A login must be uncompressed and have a Content-Length of at most " + BODY_BYTES_MAX + ".");
        }
        if (length > SMALL_BODY_BYTES) {
            memory.requireMostlyFree();
        }
        return bodies.whole(exchange, body -> logins.check(exchange, credentials(exchange, body)))
                .thenApply(identity ->
                        Answers.nothing(NO_CONTENT).addHeaders(logins.cookie().set(exchange.request(), identity)));
    }

    private static Credentials credentials(Exchange exchange, ByteString bytes) {
        try {
            JsonBody body = JsonBody.parse(exchange, bytes, "user", "password", "token");
            return body.has("token")
                    ? Credentials.token(body.text("token"))
                    : Credentials.password(body.text("user"), body.text("password"));
        } catch (ProblemException mayQuoteThePassword) {
            throw JsonBody.bad("The body must be a JSON object with the strings user and password, or token.");
        }
    }

    private CompletionStage<HttpResponse> describe(Exchange exchange) {
        Caller caller = exchange.caller();
        long expiresAtMs = caller.identity().expiresAtMs();
        Map<String, Object> session = new LinkedHashMap<>();
        session.put("principal", caller.identity().principal().toString());
        session.put("authenticated", logins.isRequired());
        session.put("expires", expiresAtMs == Identity.NEVER ? null : expiresAtMs);
        session.put(
                "createsTopics",
                caller.may(Operation.CREATE, Resource.CLUSTER)
                        || caller.access().allowsAny(Operation.CREATE, ResourceType.TOPIC));
        caller.addOperations(Resource.CLUSTER, session);
        Exposure exposure = node.exposure();
        if (exposure.level() != Exposure.Level.NONE && caller.may(Operation.DESCRIBE, Resource.CLUSTER)) {
            session.put("exposure", Map.of("level", Words.of(exposure.level()), "addresses", exposure.addresses()));
        }
        return CompletableFuture.completedFuture(Answers.json(session));
    }

    /** The browser loses its cookie even if the cluster cannot store the logout: its user may be about to leave. */
    private CompletionStage<HttpResponse> logOut(Exchange exchange) {
        return logins.cookie()
                .read(exchange.request())
                .map(session -> node.controller().logOut(session, clock.millis(), LOGOUT_TIMEOUT_MS))
                .orElseGet(() -> CompletableFuture.completedFuture(Outcome.DONE))
                .thenApply(outcome ->
                        loggedOut(exchange, outcome).addHeaders(logins.cookie().remove(exchange.request())));
    }

    /** A cluster that is not upgraded yet stores no logouts. There, removing the cookie is all that a logout means. */
    private static HttpResponse loggedOut(Exchange exchange, Outcome outcome) {
        if (outcome.error() == ErrorCode.NONE || outcome.error() == ErrorCode.UNSUPPORTED_VERSION) {
            return Answers.nothing(NO_CONTENT);
        }
        Problem cause = ErrorProblems.of(outcome.error(), outcome.message());
        return Answers.problem(
                Problem.of(cause.kind(), "The cookie is removed, but copies of it may stay valid. " + cause.detail()),
                PathPrefix.path(exchange.request()));
    }
}
