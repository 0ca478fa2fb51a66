/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import static akka.http.javadsl.model.HttpMethods.DELETE;
import static akka.http.javadsl.model.HttpMethods.GET;
import static akka.http.javadsl.model.HttpMethods.PATCH;
import static akka.http.javadsl.model.HttpMethods.POST;
import static akka.http.javadsl.model.HttpMethods.PUT;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.connect.ConnectService;
import io.sluice.engine.proxy.EngineProxy.Answer;
import io.sluice.engine.proxy.EngineProxy.IfStopped;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.PathPrefix;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Connect's REST API: under {@code /connect} for clients, and without that prefix for the workers of other nodes. */
final class ConnectRoutes implements Routes {
    private static final String PREFIX = "/connect";
    private static final String ONE = "/connectors/{connector}";
    private static final String PLUGIN = "/connector-plugins/{plugin}";

    @FunctionalInterface
    private interface Handler {
        CompletionStage<Answer> handle(WorkerCalls worker, ByteString body);
    }

    private record Route(HttpMethod method, String path, Right right, Handler handler) {}

    private final ConnectService connect;
    private final ConnectRights rights;
    private final ConfigRequests configs;
    private final Bodies bodies;

    ConnectRoutes(HttpServices http, ConnectService connect, ConnectRights rights) {
        this.connect = connect;
        this.rights = rights;
        this.configs = new ConfigRequests(http.node());
        this.bodies = http.bodies();
    }

    private List<Route> table() {
        Right see = rights.toRead(Operation.DESCRIBE);
        Right status = see.and(ConnectRights.FOR_ERRORS);
        Right list = see.and(Right.inHandler("DESCRIBE_CONFIGS for `expand=info`, and to see errors"));
        Right read = rights.toRead(Operation.DESCRIBE_CONFIGS);
        Right control = rights.toChange(Operation.ALTER_CONFIGS);
        Right alter = rights.toChange(Operation.ALTER);
        Handler pass = (worker, body) -> worker.same(IfStopped.START);
        Handler passBody = (worker, body) -> worker.sameWith(ConnectJson.object(worker.exchange(), body));
        Handler show = ofConnector(pass);
        return List.of(
                new Route(GET, "", see, pass),
                new Route(GET, "/health", see, pass),
                new Route(GET, "/connector-plugins", see, pass),
                new Route(GET, PLUGIN + "/config", see, pass),
                new Route(PUT, PLUGIN + "/config/validate", alter, configs::validate),
                new Route(GET, "/connectors", list, (worker, body) -> list(worker)),
                new Route(POST, "/connectors", alter, configs::create),
                new Route(GET, ONE, read, show),
                new Route(DELETE, ONE, alter, change("deleted", pass)),
                new Route(GET, ONE + "/config", read, show),
                new Route(PUT, ONE + "/config", alter, configs::put),
                new Route(PATCH, ONE + "/config", alter, ofConnector(configs::patch)),
                new Route(GET, ONE + "/status", status, show),
                new Route(PUT, ONE + "/pause", control, change("paused", pass)),
                new Route(PUT, ONE + "/resume", control, change("resumed", pass)),
                new Route(PUT, ONE + "/stop", control, change("stopped", pass)),
                new Route(POST, ONE + "/restart", control, change("restarted", pass)),
                new Route(GET, ONE + "/tasks", read, show),
                new Route(GET, ONE + "/tasks/{task}/status", status, show),
                new Route(POST, ONE + "/tasks/{task}/restart", control, change("restarted a task of", pass)),
                new Route(GET, ONE + "/topics", read, show),
                new Route(PUT, ONE + "/topics/reset", control, change("reset the list of topics of", pass)),
                new Route(GET, ONE + "/offsets", read, show),
                new Route(PATCH, ONE + "/offsets", alter, change("altered the offsets of", passBody)),
                new Route(DELETE, ONE + "/offsets", alter, change("reset the offsets of", pass)),
                new Route(POST, ONE + "/refused/redelivery", alter, change("began a redelivery for", pass)),
                new Route(GET, ONE + "/refused/redelivery", read, show),
                new Route(DELETE, ONE + "/refused", alter, change("dismissed the refused records of", pass)));
    }

    @Override
    public List<Endpoint> endpoints() {
        List<Route> table = table();
        Stream<Endpoint> ofClients = table.stream()
                .map(route -> Endpoint.of(
                        route.method(), PREFIX + route.path(), route.right(), exchange -> serve(route, exchange)));
        Stream<Endpoint> forwarded = table.stream()
                .filter(route -> route.path().startsWith("/connectors"))
                .map(route -> ofWorker(route.method(), route.path()));
        Stream<Endpoint> internal = Stream.of(ofWorker(POST, ONE + "/tasks"), ofWorker(PUT, ONE + "/fence"));
        return Stream.of(ofClients, forwarded, internal)
                .flatMap(endpoints -> endpoints)
                .map(endpoint -> endpoint.foreign(ConnectJson::error))
                .toList();
    }

    /** The first node has checked and prepared the request. Its bytes must not change, because they may be signed. */
    private Endpoint ofWorker(HttpMethod method, String path) {
        return Endpoint.of(
                method,
                path,
                rights.ofEngine(),
                exchange -> bodies.whole(exchange, body -> {
                    HttpRequest request = exchange.request();
                    return connect.proxy()
                            .forward(
                                    request.withEntity(request.entity().getContentType(), body),
                                    exchange.caller().identity().principal(),
                                    IfStopped.REFUSE);
                }));
    }

    private CompletionStage<HttpResponse> serve(Route route, Exchange exchange) {
        WorkerCalls worker = new WorkerCalls(connect.proxy(), exchange);
        return bodies.whole(exchange, body -> route.handler().handle(worker, body))
                .exceptionallyCompose(failure ->
                        failure instanceof CompletionException && failure.getCause() instanceof WorkerError error
                                ? completedFuture(error.answer)
                                : CompletableFuture.failedFuture(failure))
                .thenApply(answer -> respond(exchange, answer));
    }

    private static HttpResponse respond(Exchange exchange, Answer answer) {
        ResponseFilter.removeLogins(answer.body());
        if (!exchange.caller().may(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER)) {
            ResponseFilter.removeDetails(answer.body());
        }
        HttpResponse response = ConnectJson.response(answer);
        if (answer.status() != 201) {
            return response;
        }
        List<String> path = List.of("connectors", answer.body().path("name").asText());
        return response.addHeader(RawHeader.create(
                "Location",
                PathPrefix.of(exchange.request())
                        + PREFIX
                        + WorkerCalls.uri(path).path()));
    }

    private CompletionStage<Answer> list(WorkerCalls worker) {
        List<String> expand = worker.query().getAll("expand");
        if (expand.contains("info")) {
            worker.exchange().caller().require(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER);
        }
        JsonNode nothing = expand.isEmpty() ? Json.MAPPER.createArrayNode() : Json.MAPPER.createObjectNode();
        return isEmpty()
                .thenCompose(empty ->
                        empty ? completedFuture(new Answer(200, List.of(), nothing)) : worker.same(IfStopped.START));
    }

    /** A request about a connector starts no worker while there is none. */
    private Handler ofConnector(Handler handler) {
        return (worker, body) -> isEmpty().thenCompose(empty -> {
            if (empty) {
                String name = Problem.quoted(worker.exchange().path("connector"));
                throw Problem.of(ProblemKind.NOTHING_HERE, "Connector " + name + " not found")
                        .asException();
            }
            return handler.handle(worker, body);
        });
    }

    private CompletionStage<Boolean> isEmpty() {
        return connect.stored().latest().thenApply(connectors -> connectors.isEmpty());
    }

    private Handler change(String done, Handler handler) {
        return ofConnector((worker, body) -> handler.handle(worker, body).thenApply(answer -> {
            if (answer.isSuccess()) {
                worker.exchange()
                        .caller()
                        .changed(done + " connector " + worker.exchange().path("connector"));
            }
            return answer;
        }));
    }
}
