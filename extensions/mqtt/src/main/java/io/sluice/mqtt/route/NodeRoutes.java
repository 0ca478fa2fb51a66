/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.TopicResult;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.node.produce.ProduceException;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.InvalidConfigException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes that are in force on a node, and the creation of their topics. Thread-safe. */
public final class NodeRoutes {
    public static final String SETTING = "sluice.mqtt.routes";

    private static final Logger LOG = LoggerFactory.getLogger(NodeRoutes.class);
    private static final int CREATE_TIMEOUT_MS = 10_000;
    private static final String TOPIC_LIMIT = "message.max.bytes";
    private static final long RECORD_OVERHEAD_BYTES = 128 << 10;

    private record Parsed(MetadataImage image, String text, Routes routes) {}

    private final Node node;
    private final Map<String, CompletableFuture<Void>> creations = new ConcurrentHashMap<>();
    private final AtomicReference<String> lastFailure = new AtomicReference<>();
    private final CountedWarning droppedHeaders =
            new CountedWarning("mqtt.headers.dropped", "Headers that MQTT cannot carry were left out of messages");
    private volatile Parsed parsed = new Parsed(null, "", Routes.parse("", droppedHeaders::add));

    public NodeRoutes(Node node) {
        this.node = node;
    }

    /** @throws InvalidConfigException if the routes that the broker is started with are invalid */
    public static void check(BrokerSettings settings) {
        problem(settings.string(SETTING)).ifPresent(problem -> {
            throw new InvalidConfigException(problem);
        });
    }

    /** For {@link io.sluice.node.Service#clusterSettings}, so that bad routes are refused when they are altered. */
    public static Map<String, Function<String, Optional<String>>> clusterSettings() {
        return Map.of(SETTING, NodeRoutes::problem);
    }

    private static Optional<String> problem(String value) {
        try {
            return Routes.parse(value).shadowed().map(problem -> SETTING + ": " + problem);
        } catch (IllegalArgumentException e) {
            return Optional.of(SETTING + ": " + e.getMessage());
        }
    }

    public CountedWarning droppedHeaders() {
        return droppedHeaders;
    }

    /** The same object until the setting changes. */
    public Routes current() {
        Parsed known = parsed;
        return known.image() == node.metadata() ? known.routes() : refresh();
    }

    private synchronized Routes refresh() {
        MetadataImage image = node.metadata();
        String text =
                image.brokerConfig(null).getOrDefault(SETTING, node.settings().string(SETTING));
        Routes routes = parsed.routes();
        if (!text.equals(parsed.text())) {
            try {
                routes = Routes.parse(text, droppedHeaders::add);
            } catch (IllegalArgumentException e) {
                LOG.error("{} is ignored, and the previous routes stay in force: {}", SETTING, e.getMessage());
            }
        }
        parsed = new Parsed(image, text, routes);
        return routes;
    }

    /**
     * Creates a routed topic if it is missing. Concurrent calls share one request.
     *
     * @return completes when this node knows the topic, or fails with a {@link ProduceException}
     */
    public CompletionStage<Void> create(String sluiceTopic) {
        if (node.metadata().topic(sluiceTopic).isPresent()) {
            return CompletableFuture.completedFuture(null);
        }
        var created = new CompletableFuture<Void>();
        CompletableFuture<Void> running = creations.putIfAbsent(sluiceTopic, created);
        if (running != null) {
            return running;
        }
        node.controller()
                .createTopics(List.of(newTopic(sluiceTopic)), false, CREATE_TIMEOUT_MS)
                .thenAccept(results -> {
                    creations.remove(sluiceTopic);
                    if (node.metadata().topic(sluiceTopic).isPresent()) {
                        created.complete(null);
                    } else {
                        ProduceException failure = failure(results.get(0));
                        if (!failure.getMessage().equals(lastFailure.getAndSet(failure.getMessage()))) {
                            LOG.warn("MQTT needs a topic. {}", failure.getMessage());
                        }
                        created.completeExceptionally(failure);
                    }
                });
        return created;
    }

    /** One partition keeps the order across MQTT topics. Whoever needs more creates the topic beforehand. */
    private NewTopic newTopic(String name) {
        return new NewTopic(name, 1, node.settings().defaultReplicationFactor(), List.of(), configs(name));
    }

    /** A topic takes the largest packet, unless the operator has chosen a limit for all topics. */
    private Map<String, String> configs(String name) {
        if (name.equals(RefusedMessages.TOPIC)) {
            return RefusedMessages.CONFIGS;
        }
        long bytes = node.settings().intValue("sluice.mqtt.packet.max.bytes") + RECORD_OVERHEAD_BYTES;
        boolean chosen = node.settings().values().containsKey(TOPIC_LIMIT)
                || node.metadata().brokerConfig(null).containsKey(TOPIC_LIMIT);
        return chosen || bytes <= node.settings().intValue(TOPIC_LIMIT)
                ? Map.of()
                : Map.of("max.message.bytes", String.valueOf(bytes));
    }

    private static ProduceException failure(TopicResult result) {
        boolean onItsWay = result.error() == ErrorCode.NONE || result.error() == ErrorCode.TOPIC_ALREADY_EXISTS;
        return new ProduceException(
                onItsWay ? ErrorCode.LEADER_NOT_AVAILABLE : result.error(),
                "The topic " + result.name() + " could not be created: "
                        + (result.message() == null ? result.error() : result.message()));
    }
}
