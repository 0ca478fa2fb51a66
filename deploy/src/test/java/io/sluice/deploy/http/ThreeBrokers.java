/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.Node;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.node.Readiness;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;

/** Starts and stops a cluster inside the JVM of a test. */
public final class ThreeBrokers {
    static final int NODES = 3;
    private static final Rest REST = new Rest();

    private ThreeBrokers() {}

    /** @param configure gets the builder of each node, and its index */
    public static List<SluiceBroker> start(Path data, ObjIntConsumer<SluiceBroker.Builder> configure) throws Exception {
        List<Integer> ports = ReservedPorts.next(NODES);
        List<CompletableFuture<SluiceBroker>> starts = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            SluiceBroker.Builder builder = member(data, i + 1, ports, Map.of());
            configure.accept(builder, i);
            // Not the common pool: it may have fewer threads than nodes, and each start waits for the others.
            starts.add(CompletableFuture.supplyAsync(builder::start, task -> new Thread(task).start()));
        }
        List<SluiceBroker> brokers = new ArrayList<>();
        for (CompletableFuture<SluiceBroker> broker : starts) {
            brokers.add(broker.get());
        }
        Rest.await("every node knows where all serve HTTP").untilAsserted(() -> {
            for (SluiceBroker broker : brokers) {
                assertThat(REST.get(broker, "/v1/nodes").path("nodes").findValuesAsText("http"))
                        .containsExactlyInAnyOrderElementsOf(brokers.stream()
                                .map(each -> each.http().orElseThrow().getAuthority())
                                .toList());
            }
        });
        Readiness.awaitCluster(nodes(brokers));
        return brokers;
    }

    /** One broker of several, with the {@link NodeSettings} and these. */
    public static SluiceBroker.Builder member(Path data, int id, List<Integer> ports, Map<String, String> settings) {
        SluiceBroker.Builder builder = SluiceBroker.builder().dataDirectory(data.resolve("node-" + id));
        NodeSettings.ofMember(id, ports, settings).forEach(builder::config);
        return builder;
    }

    private static List<Node> nodes(List<SluiceBroker> brokers) {
        return brokers.stream().map(broker -> broker.broker().node()).toList();
    }

    public static void stop(List<SluiceBroker> brokers) {
        List<CompletableFuture<Void>> stops = brokers.stream()
                .map(broker -> CompletableFuture.runAsync(broker::close))
                .toList();
        stops.forEach(CompletableFuture::join);
    }

    /** Creates a topic with six partitions. */
    static void topic(List<SluiceBroker> brokers, String name, int replicas) throws Exception {
        REST.ask(
                brokers.get(0),
                "POST",
                "/v1/topics",
                "{\"name\": \"" + name + "\", \"partitions\": 6, \"replicas\": " + replicas + "}",
                201);
        Readiness.awaitTopic(nodes(brokers), name);
    }
}
