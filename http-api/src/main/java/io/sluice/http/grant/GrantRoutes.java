/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.TextDecoder;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** {@code POST /v1/grants}: signs a part of the caller's rights for one of its customers. */
public final class GrantRoutes implements Routes {
    private static final String SIZE_MAX = "sluice.grants.max.bytes";
    private static final int DEFAULT_LIFETIME_MS = 300_000;
    private static final int CREATED = 201;

    private final Node node;
    private final Subjects subjects;
    private final Bodies bodies;
    private final InstantSource clock;
    private final GrantTokens tokens;

    public GrantRoutes(Node node, Subjects subjects, Bodies bodies, InstantSource clock) {
        this.node = node;
        this.subjects = subjects;
        this.bodies = bodies;
        this.clock = clock;
        this.tokens = new GrantTokens(node);
    }

    @Override
    public List<Endpoint> endpoints() {
        Right right = Right.inHandler("READ on the topics in `read`, WRITE on those in `write`");
        return List.of(Endpoint.of(HttpMethods.POST, "/v1/grants", right, this::post));
    }

    private CompletionStage<HttpResponse> post(Exchange exchange) {
        JsonBody.mediaType(exchange, "application/json");
        return bodies.whole(
                exchange, bytes -> issue(exchange.caller(), GrantJson.parse(TextDecoder.utf8(exchange, bytes))));
    }

    private CompletionStage<HttpResponse> issue(Caller caller, JsonNode body) {
        long lifetimeMs = lifetimeMs(GrantJson.body(body));
        byte[] json = Json.bytes(body);
        requireSize(json.length);
        Grant grant = GrantJson.grant(body);
        requireRights(caller, grant);
        Session issuer = caller.access().session();
        return subjects.stamp().thenApply(stamp -> {
            long nowMs = clock.millis();
            caller.requireSession();
            Identity expiring = issuer.identity().withExpiry(nowMs + lifetimeMs);
            String token = tokens.write(json, stamp, expiring, issuer.address());
            requireSize(token.length());
            node.security()
                    .audit()
                    .allowed(issuer, caller.action(), "grant for " + grant.subject(), Operation.CREATE, null);
            return Answers.json(CREATED, Map.of("grant", token, GrantJson.LIFETIME, expiring.expiresAtMs() - nowMs))
                    .addHeader(RawHeader.create("Cache-Control", "no-store"));
        });
    }

    private static void requireRights(Caller caller, Grant grant) {
        Identity issuer = caller.identity();
        // A token does not name the job, so it would outlive the job and escape its restrictions.
        if (issuer.job().isPresent()
                || issuer.principal().isEngine()
                || issuer.principal().isNode()) {
            throw caller.forbidden("The login of a node, a connector or a query can't issue grants: log in as a user.");
        }
        grant.reads().forEach(read -> caller.require(Operation.READ, Resource.topic(read.topic())));
        grant.writes().forEach(write -> caller.require(Operation.WRITE, Resource.topic(write.topic())));
    }

    private long lifetimeMs(JsonBody body) {
        long max = node.settings().longValue(Subjects.LIFETIME_MAX);
        JsonNode given = body.node(GrantJson.LIFETIME);
        if (given.isMissingNode()) {
            return Math.min(DEFAULT_LIFETIME_MS, max);
        } else if (!Json.isWhole(given) || given.longValue() < 1 || given.longValue() > max) {
            throw JsonBody.bad("The member " + GrantJson.LIFETIME + " must be a whole number from 1 to " + max + " ("
                    + Subjects.LIFETIME_MAX + ").");
        }
        return given.longValue();
    }

    private void requireSize(int bytes) {
        int max = node.settings().intValue(SIZE_MAX);
        if (bytes > max) {
            throw JsonBody.bad("The grant would be longer than " + max + " bytes (" + SIZE_MAX
                    + "): shorten it, or issue several grants.");
        }
    }
}
