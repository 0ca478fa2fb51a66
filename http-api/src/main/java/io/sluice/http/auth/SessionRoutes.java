/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.auth;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.cluster.Node;
import io.sluice.cluster.security.Identity;
import io.sluice.cluster.security.acl.Operation;
import io.sluice.cluster.security.acl.Resource;
import io.sluice.cluster.security.acl.ResourceType;
import io.sluice.cluster.security.port.Exposure;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/session}: logs a browser in and out, and tells a client who it is. */
public final class SessionRoutes implements Routes {
    private static final String PATH = "/v1/session";
    private static final int NO_CONTENT = 204;

    /** Anybody can send this body, so it must not take the memory of other clients. */
    private static final int BODY_BYTES_MAX = 8192;

    private final Node node;
    private final Logins logins;
    private final Bodies bodies;

    public SessionRoutes(Node node, Logins logins, Bodies bodies) {
        this.node = node;
        this.logins = logins;
        this.bodies = bodies;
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
        if (exchange.header("Content-Encoding").isPresent()
                || exchange.request().entity().getContentLengthOption().orElse(Long.MAX_VALUE) > BODY_BYTES_MAX) {
            throw JsonBody.bad(
                    "A login must be uncompressed and have a Content-Length of at most " + BODY_BYTES_MAX + ".");
        }
        return bodies.whole(exchange, body -> logins.check(exchange, credentials(exchange, body)))
                .thenApply(identity ->
                        Answers.nothing(NO_CONTENT).addHeader(logins.cookie().set(exchange.request(), identity)));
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

    private CompletionStage<HttpResponse> logOut(Exchange exchange) {
        return CompletableFuture.completedFuture(
                Answers.nothing(NO_CONTENT).addHeader(logins.cookie().remove(exchange.request())));
    }
}
