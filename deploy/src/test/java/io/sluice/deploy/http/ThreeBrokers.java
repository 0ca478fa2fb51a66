/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/** Starts and stops a cluster inside the JVM of a test. */
public final class ThreeBrokers {
    static final int NODES = 3;
    private static final Rest REST = new Rest();

    private ThreeBrokers() {}

    /** @param configure gets the builder of each node, and its index */
    public static List<SluiceBroker> start(Path data, ObjIntConsumer<SluiceBroker.Builder> configure) throws Exception {
        List<Integer> ports = freePorts();
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<CompletableFuture<SluiceBroker>> starts = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            SluiceBroker.Builder builder = SluiceBroker.builder()
                    .dataDirectory(data.resolve("node-" + (i + 1)))
                    .config("node.id", Integer.toString(i + 1))
                    .config("sluice.cluster.listen", "127.0.0.1:" + ports.get(i))
                    .config("sluice.cluster.seeds", seeds)
                    .config("sluice.cluster.voters", "1,2,3")
                    // nobody dies here, but three nodes in one JVM may stand still for a while on a busy machine
                    .config("sluice.cluster.heartbeat.pause.ms", "30000")
                    .config("sluice.cluster.minority.grace.ms", "30000");
            configure.accept(builder, i);
            starts.add(CompletableFuture.supplyAsync(builder::start));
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
        return brokers;
    }

    public static List<Integer> freePorts() throws Exception {
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }
        List<Integer> ports = sockets.stream().map(ServerSocket::getLocalPort).toList();
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return ports;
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
        for (SluiceBroker broker : brokers) {
            Rest.await("every node reaches all leaders")
                    .untilAsserted(() -> assertThat(REST.get(broker, "/v1/topics/" + name + "?offsets=all")
                                    .findValues("offsets"))
                            .hasSize(6));
        }
    }
}
