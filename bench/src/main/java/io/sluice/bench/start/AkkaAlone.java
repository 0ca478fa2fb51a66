/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.start;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpResponse;
import com.typesafe.config.ConfigFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * What any broker on Akka's sharding must do at its start, and nothing else: it forms a cluster of one, and starts one entity. It then answers
 * {@code load.Probe}, and only afterwards starts Akka HTTP. It has a node's Akka settings, and takes the launcher's {@code start} and {@code prepare}.
 */
public final class AkkaAlone {
    private static final int RESPONSE_BYTES = 8;

    private AkkaAlone() {}

    /** Entry point. */
    public static void main(String[] args) throws IOException, InterruptedException {
        ActorSystem<Void> system = startCluster();
        if (args[0].equals("prepare")) {
            startHttp(system);
            System.exit(0);
        }
        String address = args[List.of(args).indexOf("--kafka") + 1];
        answerProbe(Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));
        startHttp(system);
    }

    private static ActorSystem<Void> startCluster() throws InterruptedException {
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "sluice",
                ConfigFactory.parseString("akka.remote.artery.canonical { hostname = \"127.0.0.1\", port = 0 }")
                        .withFallback(ConfigFactory.parseResources("sluice-single.conf"))
                        .withFallback(ConfigFactory.parseResources("sluice-node.conf")));
        Cluster cluster = Cluster.get(system);
        cluster.join(cluster.selfAddress());
        var key = EntityTypeKey.create(CountDownLatch.class, "entity");
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(
                key,
                context -> Behaviors.receiveMessage(started -> {
                    started.countDown();
                    return Behaviors.same();
                })));
        var started = new CountDownLatch(1);
        sharding.entityRefFor(key, "0").tell(started);
        started.await();
        return system;
    }

    /** The probe reads only the correlation id and the number of brokers. */
    private static void answerProbe(int port) throws IOException {
        try (var listener = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                Socket probe = listener.accept()) {
            var in = new DataInputStream(probe.getInputStream());
            int correlationId = ByteBuffer.wrap(in.readNBytes(in.readInt())).getInt(2 * Short.BYTES);
            probe.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + RESPONSE_BYTES)
                            .putInt(RESPONSE_BYTES)
                            .putInt(correlationId)
                            .putInt(1)
                            .array());
        }
    }

    private static void startHttp(ActorSystem<Void> system) {
        Http.get(system)
                .newServerAt("127.0.0.1", 0)
                .bindSync(request -> HttpResponse.create())
                .toCompletableFuture()
                .join();
    }
}
