/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.cluster;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.cluster.config.TopicConfigs;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.Racks;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.query.QueryCatalog;
import io.sluice.http.record.SchemaCodec;
import io.sluice.http.route.Answers;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Right;
import io.sluice.http.route.Routes;
import io.sluice.node.Node;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** {@code /v1/cluster} and {@code /v1/nodes}. */
public final class ClusterRoutes implements Routes {
    private static final String TOTALS = "totals";

    private final Node node;
    private final OtherNodes others;
    private final Executor executor;
    private final NodeDetails details;

    /** @param executor looks at every partition, and at the file system */
    public ClusterRoutes(Node node, OtherNodes others, Executor executor, InstantSource clock) {
        this.node = node;
        this.others = others;
        this.executor = executor;
        this.details = new NodeDetails(node, others, clock);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                                HttpMethods.GET,
                                "/v1/cluster",
                                Right.LOGIN.and(Right.inHandler(
                                        "DESCRIBE on the cluster for its figures, and for the totals of all topics")),
                                this::clusterAnswer)
                        .with(TOTALS),
                Endpoint.of(
                                HttpMethods.GET,
                                "/v1/nodes",
                                Right.LOGIN.and(
                                        Right.inHandler(
                                                "DESCRIBE on the cluster for figures and details, also DESCRIBE_CONFIGS for settings")),
                                this::nodesAnswer)
                        .with("details", "figures"));
    }

    private CompletionStage<HttpResponse> clusterAnswer(Exchange exchange) {
        Caller caller = exchange.caller();
        boolean totals = exchange.query(TOTALS, false);
        CompletableFuture<Map<String, Object>> cluster =
                CompletableFuture.supplyAsync(() -> cluster(caller), caller.timed(executor));
        if (!totals) {
            return cluster.thenApply(Answers::json);
        }
        return cluster.thenCombine(totals(caller, OtherNodes.isForwarded(exchange)), (description, sums) -> {
            description.put(TOTALS, sums.description());
            return Answers.json(description);
        });
    }

    private CompletionStage<Totals> totals(Caller caller, boolean forwarded) {
        CompletableFuture<Totals> totals =
                CompletableFuture.supplyAsync(() -> Totals.of(node, caller, forwarded), caller.timed(executor));
        for (int broker : node.liveBrokers()) {
            if (!forwarded && others.knows(broker)) {
                totals = totals.thenCombine(totalsOf(broker, caller), (sums, other) -> {
                    sums.add(other);
                    return sums;
                });
            }
        }
        return totals;
    }

    /** Missing if the node does not answer, or is too old to know totals: its partitions are then not counted. */
    private CompletableFuture<JsonNode> totalsOf(int broker, Caller caller) {
        return CompletableFuture.completedFuture("/v1/cluster?totals=true")
                .thenCompose(path -> others.json(broker, caller, HttpRequest.GET(path)))
                .orTimeout(NodeDetails.TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .handle((answer, failure) -> failure == null ? answer.path(TOTALS) : MissingNode.getInstance());
    }

    private CompletionStage<HttpResponse> nodesAnswer(Exchange exchange) {
        Caller caller = exchange.caller();
        boolean describes = caller.may(Operation.DESCRIBE, Resource.CLUSTER);
        // The asking node has counted for all nodes.
        boolean figures = exchange.query("figures", true) && describes && !OtherNodes.isForwarded(exchange);
        boolean detailed = exchange.query("details", false) && describes;
        CompletableFuture<Map<Integer, Map<String, Object>>> nodes =
                CompletableFuture.supplyAsync(() -> nodes(figures, detailed), caller.timed(executor));
        // a node that was asked by another one answers for itself alone
        return (detailed && !OtherNodes.isForwarded(exchange)
                        ? nodes.thenCompose(entries -> details.complete(entries).thenApply(done -> entries))
                        : nodes)
                .thenApply(entries -> {
                    if (!caller.may(Operation.DESCRIBE_CONFIGS, Resource.CLUSTER)) {
                        entries.values().forEach(entry -> entry.remove(NodeDetails.SETTINGS));
                    }
                    return Answers.json(Map.of("nodes", entries.values()));
                });
    }

    private Map<String, Object> cluster(Caller caller) {
        MetadataImage image = node.metadata();
        int controller = node.controllerId();
        Map<String, Object> cluster = new LinkedHashMap<>();
        cluster.put("id", image.clusterId());
        cluster.put("controller", controller < 0 ? null : controller);
        cluster.put("nodes", image.brokers().size());
        cluster.put(
                "hasSchemas",
                node.findService(SchemaCodec.class)
                        .filter(SchemaCodec::hasSchemas)
                        .isPresent());
        cluster.put(
                "hasQueries",
                node.findService(QueryCatalog.class)
                        .filter(QueryCatalog::hasQueries)
                        .isPresent());
        if (!caller.may(Operation.DESCRIBE, Resource.CLUSTER)) {
            return cluster;
        }
        cluster.put("topics", image.topics().size());
        cluster.put(
                "partitions",
                image.topics().values().stream()
                        .mapToInt(topic -> topic.partitions().size())
                        .sum());
        cluster.put("metadataOffset", image.offset());
        cluster.put("features", image.features());
        cluster.put("rebalancing", image.isRebalancing());
        cluster.put("partitionsSharingRacks", Racks.sharing(image));
        cluster.put("voters", node.voters().stream().sorted().toList());
        cluster.put(
                "singleReplicaTopics",
                image.topics().values().stream()
                        .filter(topic -> fewestReplicas(topic) == 1)
                        .count());
        TopicConfigs configs = new TopicConfigs(node.settings());
        cluster.put(
                "topicsNeedingAllReplicas",
                image.topics().values().stream()
                        .filter(topic -> {
                            int replicas = fewestReplicas(topic);
                            return replicas > 1 && configs.minInsyncReplicas(image, topic.configs()) >= replicas;
                        })
                        .count());
        return cluster;
    }

    private static int fewestReplicas(TopicInfo topic) {
        return topic.partitions().stream()
                .mapToInt(partition -> partition.expected().size())
                .min()
                .orElse(0);
    }

    /** What a node has. */
    private static final class Load {
        int leads;
        int replicas;
    }

    /** A description of each node, by its number. */
    private Map<Integer, Map<String, Object>> nodes(boolean figures, boolean detailed) {
        MetadataImage image = node.metadata();
        Map<Integer, Load> loads = figures ? loads(image) : Map.of();
        Set<Integer> live = node.liveBrokers();
        Set<Integer> draining = image.draining();
        Map<Integer, Map<String, Object>> nodes = new TreeMap<>();
        for (BrokerInfo broker : image.brokers().values()) {
            Load load = loads.getOrDefault(broker.id(), new Load());
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("node", broker.id());
            entry.put("kafka", address(broker.host(), broker.port()));
            InetSocketAddress http = http(broker.id());
            entry.put("http", http == null ? null : address(http.getHostString(), http.getPort()));
            if (node.servesHttps(broker.id())) {
                entry.put("https", true);
            }
            entry.put("rack", broker.rack());
            entry.put("live", live.contains(broker.id()));
            entry.put("draining", draining.contains(broker.id()));
            if (figures) {
                entry.put("leads", load.leads);
                entry.put("replicas", load.replicas);
                entry.put("diskFull", node.hasFullDisk(broker.id()));
            }
            entry.put("answers", broker.id() == node.id());
            if (detailed && broker.id() == node.id()) {
                entry.putAll(details.own());
            }
            nodes.put(broker.id(), entry);
        }
        return nodes;
    }

    /** Null where a node serves none, or has not said where yet. */
    private InetSocketAddress http(int broker) {
        return broker == node.id()
                ? node.httpAddress().orElse(null)
                : node.httpAddresses().get(broker);
    }

    private static String address(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    private Map<Integer, Load> loads(MetadataImage image) {
        Map<Integer, Load> loads = new HashMap<>();
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                for (int replica : partition.expected()) {
                    loads.computeIfAbsent(replica, id -> new Load()).replicas++;
                }
                int leader = node.leadership(topic.id(), partition.partition()).brokerId();
                if (leader >= 0) {
                    loads.computeIfAbsent(leader, id -> new Load()).leads++;
                }
            }
        }
        return loads;
    }
}
