/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub.route;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import io.sluice.http.forward.Reports;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.http.service.HttpServices;
import io.sluice.node.Node;
import io.sluice.scrub.ScrubReport;
import io.sluice.scrub.ScrubService;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** {@code /v1/scrub}. The node that a client asks passes the request on, and each of the others acts for itself. */
final class ScrubRoutes implements Routes {
    static final String PATH = "/v1/scrub";

    private static final String RATE = "bytesPerSecond";
    private static final int RATE_DEFAULT = 128 << 20;
    private static final int RATE_MIN = 1 << 16;
    private static final long START_TIMEOUT_SECONDS = 20;
    private static final int ACCEPTED = 202;

    private final HttpServices http;
    private final Node node;

    ScrubRoutes(HttpServices http) {
        this.http = http;
        this.node = http.node();
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                        HttpMethods.GET,
                        PATH,
                        Right.onCluster(Operation.DESCRIBE).and(Right.inHandler("names the topics with DESCRIBE")),
                        this::describe),
                Endpoint.of(
                        HttpMethods.POST,
                        PATH,
                        Right.onCluster(Operation.ALTER),
                        exchange -> http.bodies().whole(exchange, body -> start(exchange, body))),
                Endpoint.of(
                        HttpMethods.POST,
                        GiveUp.PATH,
                        Right.onCluster(Operation.ALTER).and(Right.inHandler("DELETE on the topic")),
                        exchange -> http.bodies().whole(exchange, body -> new GiveUp(http, exchange, body).run())));
    }

    static CompletableFuture<Reports.Collected<ScrubReport>> collect(HttpServices http) {
        return new Reports(http.node(), http.others(), http.blocking())
                .collect(PATH, ScrubReport.class, () -> ownReport(http));
    }

    private static CompletionStage<ScrubReport> ownReport(HttpServices http) {
        return CompletableFuture.supplyAsync(http.node().service(ScrubService.class)::report, http.blocking());
    }

    private CompletionStage<HttpResponse> describe(Exchange exchange) {
        if (Reports.isAsked(exchange)) {
            return ownReport(http).thenApply(Answers::json);
        }
        Caller caller = exchange.caller();
        return collect(http).thenApplyAsync(all -> describe(caller, all.parts()), caller.timed(http.blocking()));
    }

    private HttpResponse describe(Caller caller, List<ScrubReport> reports) {
        Predicate<String> visible = topic -> caller.may(Operation.DESCRIBE, Resource.topic(topic));
        List<ScrubReport.Range> givenUp = reports.stream()
                .flatMap(report -> report.resolved().stream())
                .filter(range -> range.state().equals(ScrubReport.Range.GIVEN_UP))
                .toList();
        return Answers.json(Map.of(
                "time", http.clock().millis(),
                "nodes",
                        reports.stream()
                                .map(report -> report.knowing(givenUp).showing(visible))
                                .toList(),
                "missing", allBut(reports.stream().map(ScrubReport::node).toList())));
    }

    private CompletionStage<HttpResponse> start(Exchange exchange, ByteString bytes) {
        int rate = JsonBody.parse(exchange, bytes, RATE).number(RATE, RATE_DEFAULT, RATE_MIN, Integer.MAX_VALUE);
        Caller caller = exchange.caller();
        Map<Integer, Long> started = new ConcurrentSkipListMap<>();
        List<CompletableFuture<?>> starts = new ArrayList<>();
        starts.add(node.service(ScrubService.class)
                .start(rate)
                .orTimeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenAccept(startedMs -> started.put(node.id(), startedMs)));
        caller.changed("check all logs at " + rate + " bytes a second");
        HttpRequest request =
                HttpRequest.POST(PATH).withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(Map.of(RATE, rate)));
        for (int broker : node.liveBrokers()) {
            if (http.others().mayAsk(exchange, broker)) {
                starts.add(CompletableFuture.completedFuture(request)
                        .thenCompose(same -> http.others().json(broker, caller, same))
                        .orTimeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .thenAccept(answer -> started.put(
                                broker, answer.at("/started/" + broker).asLong()))
                        .exceptionally(listedAsMissing -> null));
            }
        }
        return CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new))
                .thenApply(
                        all -> Answers.json(ACCEPTED, Map.of("started", started, "missing", allBut(started.keySet()))));
    }

    private List<Integer> allBut(Collection<Integer> answered) {
        return node.metadata().brokers().keySet().stream()
                .filter(broker -> !answered.contains(broker))
                .sorted()
                .toList();
    }
}
