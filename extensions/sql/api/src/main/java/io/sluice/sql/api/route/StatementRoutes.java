/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.route;

import static akka.http.javadsl.model.HttpMethods.GET;
import static akka.http.javadsl.model.HttpMethods.POST;

import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.grant.GrantedQuery;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.route.SubjectLimits;
import io.sluice.http.route.TextDecoder;
import io.sluice.sql.api.process.SqlCalls;
import io.sluice.sql.api.process.SqlProcess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** {@code POST /v1/sql}, and the lists of the catalog. */
record StatementRoutes(SqlCalls calls, Bodies bodies) implements Routes {
    @Override
    public List<Endpoint> endpoints() {
        Right visible = Right.inHandler("a login; it lists what the user may describe");
        return List.of(
                Endpoint.of(
                        POST,
                        "/v1/sql",
                        Right.inHandler("the rights of each statement").orGrant(),
                        SubjectLimits.query(exchange -> bodies.whole(exchange, body -> run(exchange, body)))),
                Endpoint.of(GET, "/v1/sql/sources", visible, exchange -> list("sources", exchange, newObject())),
                Endpoint.of(GET, "/v1/sql/queries", visible, exchange -> list("queries", exchange, newObject())),
                Endpoint.of(
                        GET,
                        "/v1/sql/queries/{id}/errors",
                        Right.inHandler("to own the query, or ALTER on the cluster"),
                        exchange -> list("errors", exchange, newObject().put("query", exchange.path("id")))));
    }

    private CompletionStage<HttpResponse> run(Exchange exchange, ByteString bytes) {
        JsonBody.mediaType(exchange, "application/json");
        boolean hasGrant = exchange.caller().grant().isPresent();
        ObjectNode body = GrantedQuery.request(exchange.caller(), SqlCalls.object(TextDecoder.utf8(exchange, bytes)));
        ObjectNode request = newObject()
                .put("dialect", "sluice")
                .put("granted", hasGrant)
                .put(
                        "sql",
                        JsonBody.of(body, "sql", "parameters", "settings", "variables")
                                .text("sql"));
        request.set("settings", SqlCalls.texts(body, "settings"));
        request.set("variables", SqlCalls.texts(body, "variables"));
        if (body.hasNonNull("parameters")) {
            if (!body.get("parameters").isObject()) {
                throw JsonBody.bad("The member parameters of the body must be an object.");
            }
            request.set("parameters", body.get("parameters"));
        }
        return calls.run(exchange, request).thenApply(answer -> {
            if (hasGrant) {
                // The body or the lookup may have taken longer than a revocation.
                exchange.caller().requireSession();
                if (answer.has("error")) {
                    throw GrantedQuery.redacted(exchange.caller(), SqlProcess.problem(answer.get("error")));
                }
            }
            return respond(request, answer);
        });
    }

    private static HttpResponse respond(ObjectNode request, JsonNode answer) {
        ObjectNode shown = newObject();
        shown.putArray("results").addAll(answer.path("results").valueStream().toList());
        for (String session : List.of("settings", "variables")) {
            shown.set(session, (answer.has(session) ? answer : request).get(session));
        }
        if (!answer.has("error")) {
            return Answers.json(shown);
        }
        Problem problem = SqlProcess.problem(answer.get("error"));
        shown.forEachEntry(problem.more()::put);
        throw problem.asException();
    }

    private CompletionStage<HttpResponse> list(String name, Exchange exchange, ObjectNode request) {
        return calls.list(name, exchange.caller(), request).thenApply(list -> Answers.json(Map.of(name, list)));
    }

    private static ObjectNode newObject() {
        return SqlProcess.JSON.createObjectNode();
    }
}
