/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.connect.ConnectService;
import io.sluice.connect.health.DeadLetterTopics;
import io.sluice.connect.health.Slot;
import io.sluice.connect.service.StoredConnector;
import io.sluice.engine.proxy.EngineProxy.IfStopped;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemKind;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.engine.EngineResources;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * {@code /v1/connectors}, {@code /v1/connector-topics} and {@code /v1/connector-plugins}. The node asks all others with the same route, and each
 * answers only for itself. None of them starts a worker or keeps one running, so a page may poll them.
 */
public final class Overview {
    private static final long ANSWER_SECONDS = 5;

    private final Node node;
    private final ConnectService connect;
    private final OtherNodes others;
    private final Executor blocking;
    private final InstantSource clock;
    private final SinkLag lag;

    public Overview(Node node, ConnectService connect, OtherNodes others, Executor blocking, InstantSource clock) {
        this.node = node;
        this.connect = connect;
        this.others = others;
        this.blocking = blocking;
        this.clock = clock;
        this.lag = new SinkLag(node);
    }

    public CompletionStage<HttpResponse> connectors(Exchange exchange) {
        if (OtherNodes.isForwarded(exchange)) {
            exchange.caller().require(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER);
            return ownReport().thenApply(Answers::json);
        }
        return connect.stored().latest().thenCompose(stored -> {
            CompletionStage<Map<Integer, JsonNode>> reports =
                    stored.isEmpty() ? completedFuture(Map.of()) : askAll("/v1/connectors", this::ownReport);
            return reports.thenCompose(all -> list(exchange.caller(), stored.values(), all));
        });
    }

    /** Every worker knows the topics of all connectors. Without one, only the settings of sinks tell. */
    public CompletionStage<HttpResponse> topics(Exchange exchange) {
        if (OtherNodes.isForwarded(exchange)) {
            return ownTopics().thenApply(Answers::json);
        }
        return connect.stored().latest().thenCompose(stored -> {
            CompletionStage<JsonNode> report = stored.isEmpty()
                    ? completedFuture(Json.MAPPER.createObjectNode())
                    : limited(this::ownTopics)
                            .thenCompose(own -> own.has("topics")
                                    ? completedFuture(own)
                                    : askAll("/v1/connector-topics", () -> completedFuture(own))
                                            .thenApply(all -> all.values().stream()
                                                    .filter(other -> other.has("topics"))
                                                    .findFirst()
                                                    .orElse(own)));
            return report.thenApply(found -> Answers.json(Map.of(
                    "connectors",
                    stored.values().stream()
                            .map(connector -> topics(
                                    exchange.caller(),
                                    connector,
                                    found.path("topics").path(connector.name())))
                            .toList())));
        });
    }

    private Map<String, Object> topics(Caller caller, StoredConnector connector, JsonNode active) {
        boolean isSink = connector.readsTopics();
        List<String> named = isSink ? SinkLag.topics(connector.config(), Set.of()) : null;
        Predicate<String> shown = topic ->
                node.metadata().topic(topic).isPresent() && caller.may(Operation.DESCRIBE, Resource.topic(topic));
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("name", connector.name());
        entry.put(
                "topics",
                (named == null ? active.valueStream().map(JsonNode::asText) : named.stream())
                        .filter(shown)
                        .sorted()
                        .toList());
        entry.put("group", isSink ? connector.group() : null);
        entry.put(
                "deadLetterTopic",
                Optional.ofNullable(connector.config().get("errors.deadletterqueue.topic.name"))
                        .filter(shown)
                        .orElse(null));
        return entry;
    }

    private CompletionStage<JsonNode> ownTopics() {
        return ofWorker("/sluice/topics")
                .thenApply(topics -> Json.MAPPER.createObjectNode().<JsonNode>set("topics", topics));
    }

    public CompletionStage<HttpResponse> plugins(Exchange exchange) {
        if (OtherNodes.isForwarded(exchange)) {
            return ownPlugins().thenApply(Answers::json);
        }
        return askAll("/v1/connector-plugins", this::ownPlugins).thenApply(reports -> {
            ObjectNode answer = Json.MAPPER.createObjectNode();
            answer.putArray("nodes");
            new TreeMap<>(reports).forEach((id, report) -> {
                if (report.has("plugins")) {
                    answer.withArray("nodes")
                            .addObject()
                            .put("node", id)
                            .setAll(report.<ObjectNode>deepCopy().retain("plugins", "damaged"));
                }
            });
            warnings(reports).forEach(answer.putArray("warnings")::add);
            return Answers.json(answer);
        });
    }

    private CompletionStage<HttpResponse> list(
            Caller caller, Collection<StoredConnector> stored, Map<Integer, JsonNode> reports) {
        boolean showsErrors = caller.may(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER);
        ConnectorList list = new ConnectorList(reports, connect::nodeOf, showsErrors);
        HealthMembers health =
                new HealthMembers(reports.values(), node.settings().longValue(Slot.LIMIT), showsErrors);
        DeadLetterTopics deadLetters = connect.health().deadLetters();
        List<ObjectNode> entries = new ArrayList<>();
        List<CompletableFuture<?>> lags = new ArrayList<>();
        for (StoredConnector connector : stored) {
            ObjectNode entry = list.entry(connector);
            entries.add(entry);
            if (entry.path("direction").asText().equals("sink")) {
                boolean mayRead = deadLetters.topicOf(connector).stream()
                        .allMatch(topic -> caller.may(Operation.READ, Resource.topic(topic.name())));
                lags.add(lag.of(connector)
                        .thenAcceptBoth(
                                deadLetters.count(connector),
                                (records, refusals) -> health.addTo(entry.put("lag", records), refusals, mayRead))
                        .toCompletableFuture());
            } else {
                health.addTo(entry, null, false);
            }
        }
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("time", clock.millis());
        answer.put("connectors", entries);
        answer.put("warnings", warnings(reports));
        caller.addOperations(Resource.CLUSTER, answer);
        return CompletableFuture.allOf(lags.toArray(CompletableFuture[]::new)).thenApply(all -> Answers.json(answer));
    }

    private CompletionStage<JsonNode> ownReport() {
        Map<String, Long> restarts = connect.restarts();
        if (connect.engine().obstacle().isPresent()) {
            return completedFuture(NodeReport.of(restarts));
        }
        return ofWorker("/connectors?expand=status")
                .thenCombine(
                        ofWorker("/sluice/tasks"),
                        (statuses, totals) -> NodeReport.of(
                                restarts, statuses, totals, connect.mirrorAges().known()))
                .thenCombine(ofWorker("/sluice/starts"), NodeReport::withStarts)
                .thenCombine(connect.health().ofWorker(), (report, health) -> report.<JsonNode>set("health", health))
                .exceptionally(failure -> NodeReport.of(restarts).put("warning", reason(failure)));
    }

    private CompletionStage<JsonNode> ofWorker(String path) {
        return connect.proxy()
                .call(HttpRequest.GET(path), EngineResources.CONNECT.principal(), IfStopped.REFUSE)
                .thenApply(answer -> {
                    if (!answer.isSuccess()) {
                        throw Problem.of(ProblemKind.ENGINE_DOWN, "The worker has answered " + answer.status() + ".")
                                .asException();
                    }
                    return answer.body();
                });
    }

    private CompletionStage<JsonNode> ownPlugins() {
        ObjectNode report = Json.MAPPER.createObjectNode();
        if (connect.engine().obstacle().isPresent()) {
            return completedFuture(report);
        }
        CompletableFuture<ObjectNode> folders = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        connect.plugins().names().forEach(report.putArray("plugins")::add);
                        return report;
                    } catch (IOException e) {
                        return report.put("warning", "The plugin folder can't be read: " + e + ".");
                    }
                },
                blocking);
        // Only a worker can tell, and the folders are listed without one.
        CompletableFuture<JsonNode> damaged = ofWorker("/sluice/damaged-plugins")
                .toCompletableFuture()
                .orTimeout(ANSWER_SECONDS / 2, TimeUnit.SECONDS)
                .exceptionally(failure -> Json.MAPPER.createArrayNode());
        return folders.thenCombine(damaged, (listed, names) -> names.isEmpty() ? listed : listed.set("damaged", names));
    }

    /** This node comes first. One that fails has only a warning in its report. */
    private CompletionStage<Map<Integer, JsonNode>> askAll(String path, Supplier<CompletionStage<JsonNode>> own) {
        Map<Integer, CompletableFuture<JsonNode>> asked = new LinkedHashMap<>();
        asked.put(node.id(), limited(own));
        for (int other : new TreeSet<>(node.httpAddresses().keySet())) {
            asked.computeIfAbsent(other, id -> limited(() -> others.get(id, path)));
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<Integer, JsonNode> reports = new LinkedHashMap<>();
                    asked.forEach((id, report) -> reports.put(id, report.join()));
                    return reports;
                });
    }

    private static CompletableFuture<JsonNode> limited(Supplier<CompletionStage<JsonNode>> request) {
        return completedFuture(request)
                .thenCompose(Supplier::get)
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> Json.MAPPER.createObjectNode().put("warning", reason(failure)));
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof TimeoutException
                ? "It has not answered within " + ANSWER_SECONDS + " s."
                : String.valueOf(cause.getMessage());
    }

    private static List<String> warnings(Map<Integer, JsonNode> reports) {
        List<String> warnings = new ArrayList<>();
        reports.forEach((id, report) -> {
            if (report.has("warning")) {
                warnings.add("Node " + id + ": " + report.get("warning").asText());
            }
        });
        return warnings;
    }
}
