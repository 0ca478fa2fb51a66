/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.rest;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.mqtt.session.ClientSummary;
import io.sluice.mqtt.session.Clients;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.identity.UserText;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** {@code /v1/mqtt/clients}: the sessions of the whole cluster. */
record ClientRoutes(Node node, InstantSource clock) implements Routes {
    private static final String PATH = "/v1/mqtt/clients";
    private static final int LIMIT_DEFAULT = 100;
    private static final int NO_CONTENT = 204;
    private static final Map<Integer, String> VERSIONS = Map.of(3, "3.1", 4, "3.1.1", 5, "5");

    @Override
    public List<Endpoint> endpoints() {
        Right alter = Right.onCluster(Operation.ALTER);
        return List.of(
                Endpoint.of(HttpMethods.GET, PATH, Right.onCluster(Operation.DESCRIBE), this::list)
                        .with("prefix", "search", "after", "limit"),
                Endpoint.of(HttpMethods.GET, "/v1/mqtt/filters", Right.onCluster(Operation.DESCRIBE), this::filters)
                        .with("id"),
                Endpoint.of(
                        HttpMethods.DELETE, PATH + "/{id}", alter, exchange -> remove(exchange, exchange.path("id"))),
                // No path can hold the ids "." and "..", and some proxies decode an escaped slash.
                Endpoint.of(HttpMethods.DELETE, PATH, alter, exchange -> remove(exchange, queriedId(exchange)))
                        .with("id"));
    }

    private CompletionStage<HttpResponse> list(Exchange exchange) {
        int limit = (int) exchange.query("limit", LIMIT_DEFAULT, 1, Clients.PAGE_MAX);
        return node.service(Clients.class)
                .list(
                        exchange.query("prefix").orElse(""),
                        exchange.query("search").orElse(""),
                        exchange.query("after").orElse(""),
                        limit)
                .exceptionally(failure -> {
                    throw unanswered(ProblemKind.NO_LEADER, "The MQTT clients can't be listed now", failure);
                })
                .thenApply(page -> Answers.json(describe(page)));
    }

    private CompletionStage<HttpResponse> filters(Exchange exchange) {
        String id = queriedId(exchange);
        return node.service(Clients.class)
                .filters(id)
                .exceptionally(failure -> {
                    throw unanswered(ProblemKind.NO_LEADER, "The filters can't be listed now", failure);
                })
                .thenApply(found -> found.orElseThrow(() -> unknown(id)))
                .thenApply(filters -> Answers.json(Map.of("total", filters.total(), "filters", filters.first())));
    }

    private static ProblemException unknown(String id) {
        return Problem.of(ProblemKind.UNKNOWN_CLIENT, "There is no MQTT client " + Problem.quoted(id) + ".")
                .asException();
    }

    private Map<String, Object> describe(Clients.Page page) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("time", clock.millis());
        json.put("total", page.total());
        json.put("connected", page.connected());
        json.put("clients", page.clients().stream().map(ClientRoutes::describe).toList());
        if (page.more()) {
            json.put("next", page.clients().get(page.clients().size() - 1).clientId());
        }
        return json;
    }

    private static Map<String, Object> describe(ClientSummary client) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("clientId", client.clientId());
        json.put("user", client.user());
        json.put("connected", client.node() >= 0);
        json.put("since", client.sinceMs());
        json.put("node", client.node() < 0 ? null : client.node());
        json.put("address", client.address());
        json.put("listener", client.listener());
        json.put("version", VERSIONS.get(client.version()));
        json.put("expirySeconds", client.expirySeconds());
        json.put("subscriptions", client.subscriptions() < 0 ? null : client.subscriptions());
        json.put("waiting", client.waiting());
        json.put("will", client.hasWill());
        return json;
    }

    private static String queriedId(Exchange exchange) {
        return exchange.query("id")
                .filter(id -> !id.isEmpty())
                .orElseThrow(() -> Problem.of(ProblemKind.BAD_PARAMETER, "The parameter id is missing.")
                        .asException());
    }

    private CompletionStage<HttpResponse> remove(Exchange exchange, String id) {
        return node.service(Clients.class).remove(id).handle((removed, failure) -> {
            if (failure != null) {
                exchange.caller().changed("may have ended the session of MQTT client " + UserText.quoted(id));
                throw unanswered(ProblemKind.TIMED_OUT, "The session may or may not have ended", failure);
            } else if (!removed) {
                throw unknown(id);
            }
            exchange.caller().changed("ended the session of MQTT client " + UserText.quoted(id));
            return Answers.nothing(NO_CONTENT);
        });
    }

    private static ProblemException unanswered(ProblemKind kind, String outcome, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        String why = cause.getMessage() == null ? "a coordinator did not answer" : cause.getMessage();
        return Problem.of(kind, outcome + ": " + why + (why.endsWith(".") ? "" : "."))
                .asException();
    }
}
