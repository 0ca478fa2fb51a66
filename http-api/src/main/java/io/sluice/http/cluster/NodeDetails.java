/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.config.ConfigResolver;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.OtherNodes;
import io.sluice.log.LogView;
import io.sluice.node.Node;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigSource;
import io.sluice.settings.ResolvedConfig;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What only a node itself can tell: its version, how long it has been running, its disk and its settings. The other nodes are asked for theirs; one that does
 * not answer in time has none in the answer.
 */
final class NodeDetails {
    private static final String PATH = "/v1/nodes?details=true";
    static final String SETTINGS = "settings";
    private static final List<String> NAMES = List.of("version", "uptimeSeconds", "disk", SETTINGS);
    static final long TIMEOUT_SECONDS = 5;
    private static final long MS_PER_SECOND = 1_000;

    /** Settings that say which node it is and where: these have to differ. */
    private static final Set<String> IDENTITY = Set.of(
            "node.id",
            "broker.id",
            "broker.rack",
            "listeners",
            "advertised.listeners",
            "log.dir",
            "log.dirs",
            "sluice.cluster.listen",
            "sluice.http.listen",
            "sluice.http.advertised");

    private final Node node;
    private final OtherNodes others;
    private final InstantSource clock;
    private final long startedMs;
    private final ConfigResolver resolver;

    NodeDetails(Node node, OtherNodes others, InstantSource clock) {
        this.node = node;
        this.others = others;
        this.clock = clock;
        this.startedMs = clock.millis();
        this.resolver = new ConfigResolver(node.settings());
    }

    /** Those of this node. It looks at every partition. */
    Map<String, Object> own() {
        String version = NodeDetails.class.getPackage().getImplementationVersion();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("version", version == null ? "development" : version);
        details.put("uptimeSeconds", (clock.millis() - startedMs) / MS_PER_SECOND);
        details.put("disk", disk());
        details.put(SETTINGS, settings());
        return details;
    }

    private Map<String, Object> disk() {
        Map<String, Object> disk = new LinkedHashMap<>();
        List<LogView> logs = logs();
        disk.put("logs", logs.stream().mapToLong(LogView::sizeBytes).sum());
        logs.stream()
                .filter(log -> log.tier().isTiered())
                .map(log -> log.sizeBytes() - log.pendingBytes())
                .reduce(Long::sum)
                .ifPresent(bytes -> disk.put("uploaded", bytes));
        node.tier().ifPresent(tier -> disk.put("storeFailing", tier.store().isFailing()));
        node.disk()
                .ifPresentOrElse(
                        space -> {
                            disk.put("free", space.free());
                            disk.put("total", space.total());
                        },
                        () -> disk.put(
                                "problem",
                                "The file system of " + node.settings().dataDirectory() + " does not tell its size."));
        return disk;
    }

    private List<LogView> logs() {
        List<LogView> logs = new ArrayList<>();
        for (TopicInfo topic : node.metadata().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                PartitionHandle leader = node.leader(topic.id(), partition.partition());
                PartitionHandle replica = leader == null ? node.follower(topic.id(), partition.partition()) : leader;
                if (replica != null) {
                    logs.add(replica.view());
                }
            }
        }
        return logs;
    }

    /** What was set, on this node or for all, and is not the default. */
    private Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        for (ResolvedConfig config : resolver.broker(node.metadata())) {
            ConfigKey key = config.key();
            boolean set = config.source() != ConfigSource.DEFAULT
                    && config.candidates().get(0).name().equals(key.name());
            if (set
                    && !key.sensitive()
                    && config.value() != null
                    && !config.value().equals(key.defaultValue())
                    && !IDENTITY.contains(key.name())) {
                settings.put(key.name(), config.value());
            }
        }
        return settings;
    }

    /**
     * Adds the details of the other nodes that are live, and then to each node's settings the defaults of those that are set on another node, so that they can be
     * compared.
     *
     * @param entries a description of each node, by its number; changed in place
     */
    CompletableFuture<Void> complete(Map<Integer, Map<String, Object>> entries) {
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (int broker : node.liveBrokers()) {
            if (entries.containsKey(broker) && others.knows(broker)) {
                answers.add(ask(broker).thenAccept(details -> add(details, entries.get(broker))));
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenAccept(all -> level(entries.values()));
    }

    /** Missing if the node does not answer: the rest is still true. */
    private CompletableFuture<JsonNode> ask(int broker) {
        return CompletableFuture.completedFuture(PATH)
                .thenCompose(path -> others.get(broker, path))
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .handle((answer, failure) -> {
                    if (failure == null) {
                        for (JsonNode entry : answer.path("nodes")) {
                            if (entry.path("node").asInt(-1) == broker) {
                                return entry;
                            }
                        }
                    }
                    return MissingNode.getInstance();
                });
    }

    private static void add(JsonNode details, Map<String, Object> entry) {
        for (String name : NAMES) {
            if (name.equals(SETTINGS) && details.has(name)) {
                Map<String, String> settings = new TreeMap<>();
                details.path(name)
                        .properties()
                        .forEach(setting -> settings.put(
                                setting.getKey(), setting.getValue().asText()));
                entry.put(name, settings);
            } else if (details.has(name)) {
                entry.put(name, details.get(name));
            }
        }
    }

    private static void level(Iterable<Map<String, Object>> entries) {
        Set<String> set = new TreeSet<>();
        entries.forEach(entry -> set.addAll(settings(entry).keySet()));
        for (Map<String, Object> entry : entries) {
            if (entry.containsKey(SETTINGS)) {
                set.forEach(name -> settings(entry)
                        .computeIfAbsent(
                                name,
                                missing -> ConfigCatalog.BROKER
                                        .find(missing)
                                        .map(ConfigKey::defaultValue)
                                        .orElse("")));
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, String> settings(Map<String, Object> entry) {
        return (Map<String, String>) entry.getOrDefault(SETTINGS, Map.of());
    }
}
