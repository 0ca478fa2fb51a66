/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.api.ksql;

import static akka.http.javadsl.model.HttpMethods.GET;
import static akka.http.javadsl.model.HttpMethods.POST;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.ErrorProblems;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.settings.value.Principal;
import io.sluice.sql.api.process.SqlCalls;
import io.sluice.sql.api.process.SqlProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of ksqlDB's routes, and those that answer at once. */
public final class KsqlRoutes implements Routes {
    /** A command is done when it is answered. These are kept only for clients that ask anyway. */
    private static final int COMMANDS_MAX = 1000;

    private static final Function<Problem, HttpResponse> ERRORS = Wire::errorResponse;

    private record Command(Principal user, String id, JsonNode status) {}

    private final HttpServices http;
    private final SqlCalls calls;
    private final Deque<Command> commands = new ArrayDeque<>();

    public KsqlRoutes(HttpServices http, SqlCalls calls) {
        this.http = http;
        this.calls = calls;
    }

    /** Whether a route is one of these. */
    public static boolean has(Endpoint endpoint) {
        return endpoint.foreignErrors().equals(Optional.of(ERRORS));
    }

    @Override
    public List<Endpoint> endpoints() {
        QueryRoutes queries = new QueryRoutes(http);
        Right read = Right.inHandler("READ on the topics of the query");
        return Stream.of(
                        Endpoint.of(
                                POST, "/ksql", Right.inHandler("the rights of each statement"), withBody(this::run)),
                        Endpoint.of(POST, "/query", read, withBody(queries::query)),
                        Endpoint.of(POST, "/query-stream", read, withBody(queries::queryStream)),
                        Endpoint.of(POST, "/close-query", Right.LOGIN, withBody(queries::close)),
                        Endpoint.of(
                                POST,
                                "/inserts-stream",
                                Right.inHandler("WRITE on the topic"),
                                new InsertRoute(http, calls)),
                        Endpoint.of(GET, "/info", Right.LOGIN, exchange -> completedFuture(info())),
                        Endpoint.of(GET, "/healthcheck", Right.OPEN, exchange -> completedFuture(health())),
                        Endpoint.of(GET, "/status", Right.LOGIN, exchange -> completedFuture(statuses(exchange))),
                        Endpoint.of(
                                GET,
                                "/status/{type}/{name}/{action}",
                                Right.LOGIN,
                                exchange -> completedFuture(status(exchange))))
                .map(endpoint -> endpoint.foreign(ERRORS))
                .toList();
    }

    private Endpoint.Handler withBody(BiFunction<Exchange, ObjectNode, CompletionStage<HttpResponse>> handler) {
        return exchange -> http.bodies().whole(exchange, bytes -> handler.apply(exchange, Wire.body(exchange, bytes)));
    }

    private CompletionStage<HttpResponse> run(Exchange exchange, ObjectNode body) {
        Caller caller = exchange.caller();
        return calls.run(exchange, Wire.request(body, "ksql")).thenCompose(answer -> {
            JsonNode results = answer.path("results");
            CompletionStage<JsonNode> queries = Entities.needsQueries(results)
                    ? ErrorProblems.afterWrite(calls.list("queries", caller, Wire.request("")))
                    : completedFuture(MissingNode.getInstance());
            return queries.thenApply(known -> respond(caller, new Entities(known).of(results), answer.path("error")));
        });
    }

    private HttpResponse respond(Caller caller, ArrayNode entities, JsonNode error) {
        entities.valueStream()
                .filter(entity -> entity.has("commandId"))
                .forEach(entity -> remember(new Command(
                        caller.identity().principal(), entity.get("commandId").asText(), entity.get("commandStatus"))));
        if (error.isMissingNode()) {
            return Answers.json(entities);
        }
        Problem problem = SqlProcess.problem(error);
        return Answers.json(problem.kind().status(), Wire.error(problem).set("entities", entities));
    }

    private synchronized void remember(Command command) {
        if (commands.size() == COMMANDS_MAX) {
            commands.removeFirst();
        }
        commands.addLast(command);
    }

    private synchronized Map<String, JsonNode> commandsOf(Exchange exchange) {
        Map<String, JsonNode> own = new LinkedHashMap<>();
        commands.stream()
                .filter(command ->
                        command.user().equals(exchange.caller().identity().principal()))
                .forEach(command -> own.put(command.id(), command.status()));
        return own;
    }

    private HttpResponse statuses(Exchange exchange) {
        Map<String, JsonNode> own = commandsOf(exchange);
        own.replaceAll((id, status) -> status.get("status"));
        return Answers.json(Map.of("commandStatuses", own));
    }

    private HttpResponse status(Exchange exchange) {
        String id = String.join("/", exchange.path("type"), exchange.path("name"), exchange.path("action"));
        JsonNode status = commandsOf(exchange).get(id);
        if (status == null) {
            throw Problem.of(
                            ProblemKind.NOTHING_HERE,
                            "This node does not remember a command " + Problem.quoted(id) + " of yours.")
                    .asException();
        }
        return Answers.json(status);
    }

    private HttpResponse info() {
        ObjectNode info = SqlProcess.JSON.createObjectNode();
        info.putObject("KsqlServerInfo")
                .put(
                        "version",
                        Objects.requireNonNullElse(
                                Endpoint.class.getPackage().getImplementationVersion(), "development"))
                .put("kafkaClusterId", http.node().metadata().clusterId())
                .put("ksqlServiceId", "sluice")
                .put("serverStatus", "RUNNING");
        return Answers.json(info);
    }

    private HttpResponse health() {
        boolean ready = http.health().get().ready();
        Map<String, Boolean> part = Map.of("isHealthy", ready);
        return Answers.json(
                ready ? 200 : 503, Map.of("isHealthy", ready, "details", Map.of("metastore", part, "kafka", part)));
    }
}
