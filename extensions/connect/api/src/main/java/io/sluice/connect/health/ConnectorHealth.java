/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.micrometer.core.instrument.Tags;
import io.sluice.connect.service.StoredConnector;
import io.sluice.engine.proxy.EngineProxy;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.security.engine.EngineResources;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Collects refusals, slots and warnings, and publishes them as metrics. Thread-safe. */
public final class ConnectorHealth {
    private static final long INTERVAL_MS = 5_000;

    private final EngineProxy worker;
    private final Supplier<ArrayNode> mirrors;
    private final InstantSource clock;
    private final long slotLimitBytes;
    private final DeadLetterTopics deadLetters;
    private final Map<String, List<Refusals>> counted = new ConcurrentHashMap<>();
    private final GaugeFamily refused;
    private final GaugeFamily dropped;
    private final GaugeFamily warnings;
    private final GaugeFamily faults;
    private final GaugeFamily slots;
    private volatile long dueMs = Long.MIN_VALUE;

    public ConnectorHealth(Node node, EngineProxy worker, Supplier<ArrayNode> mirrors, ServiceContext context) {
        this.worker = worker;
        this.mirrors = mirrors;
        this.clock = context.steadyClock();
        this.slotLimitBytes = node.settings().longValue(Slot.LIMIT);
        this.deadLetters = new DeadLetterTopics(node, context);
        this.refused = new GaugeFamily(context, "refused.records", "records in the dead-letter topic of a sink");
        this.dropped = new GaugeFamily(context, "dropped.records", "refused records that no dead-letter topic has");
        this.warnings = new GaugeFamily(context, "warnings", "warnings of a connector");
        this.faults = new GaugeFamily(context, "faults", "warnings of a connector about what is wrong now");
        this.slots = new GaugeFamily(context, "slot.retained.bytes", "log that a replication slot holds back");
    }

    public DeadLetterTopics deadLetters() {
        return deadLetters;
    }

    /**
     * What this node's worker says about its sources and tasks. A connector may have several elements, and any member
     * but the first may be missing.
     *
     * <pre>
     *   [{"connector": "shop", "warnings": ["..."], "notes": 1, "dropped": 2,
     *     "slot": "sluice_shop", "slotRetainedBytes": 123, "slotLost": false}]
     * </pre>
     */
    public CompletionStage<ArrayNode> ofWorker() {
        return ask("/sluice/sources")
                .thenCombine(ask("/sluice/task-warnings"), ArrayNode::addAll)
                .thenApply(reports -> reports.addAll(mirrors.get()));
    }

    /** Updates the metrics if that is due. Does not block. */
    public synchronized void check(Map<String, StoredConnector> connectors) {
        if (clock.millis() < dueMs) {
            return;
        }
        dueMs = Long.MAX_VALUE;
        deadLetters.retain(connectors.values());
        counted.keySet().retainAll(connectors.keySet());
        CompletableFuture<?>[] counts = connectors.values().stream()
                .map(connector -> deadLetters
                        .count(connector)
                        .thenAccept(now -> counted.compute(connector.name(), (name, last) -> now == null ? last : now)))
                .toArray(CompletableFuture[]::new);
        CompletionStage<ArrayNode> reports =
                connectors.isEmpty() ? completedFuture(JsonNodeFactory.instance.arrayNode()) : ofWorker();
        // The last figures stay while the worker is down, because a slot does not shrink meanwhile.
        reports.thenAccept(this::publish)
                .runAfterBoth(CompletableFuture.allOf(counts).thenRun(this::publishRefusals), () -> {})
                .whenComplete((done, failure) -> dueMs = clock.millis() + INTERVAL_MS);
    }

    private void publishRefusals() {
        Map<Tags, Long> records = new HashMap<>();
        counted.forEach((connector, all) -> {
            for (Refusals one : all) {
                Tags tags = Tags.of("connector", connector, "topic", one.topic());
                one.kinds()
                        .forEach((kind, count) ->
                                records.put(tags.and("table", kind.table(), "reason", kind.reason()), count));
            }
        });
        refused.set(records);
    }

    private void publish(ArrayNode reports) {
        Map<Tags, Long> records = new HashMap<>();
        Map<Tags, Long> lines = new HashMap<>();
        Map<Tags, Long> faultLines = new HashMap<>();
        Map<Tags, Long> bytes = new HashMap<>();
        for (JsonNode report : reports) {
            Tags connector = Tags.of("connector", report.path("connector").asText());
            records.merge(connector, report.path("dropped").asLong(), Long::sum);
            lines.merge(connector, (long) report.path("warnings").size(), Long::sum);
            faultLines.merge(connector, Warnings.faults(report).count(), Long::sum);
            Slot.of(report, slotLimitBytes)
                    .ifPresent(slot ->
                            bytes.put(connector.and("slot", slot.name(), "state", slot.state()), slot.retainedBytes()));
        }
        dropped.set(records);
        warnings.set(lines);
        faults.set(faultLines);
        slots.set(bytes);
    }

    private CompletionStage<ArrayNode> ask(String path) {
        return worker.call(HttpRequest.GET(path), EngineResources.CONNECT.principal(), EngineProxy.IfStopped.REFUSE)
                .thenApply(answer ->
                        answer.body() instanceof ArrayNode reports ? reports : JsonNodeFactory.instance.arrayNode());
    }
}
