/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.cluster.Cluster;
import akka.cluster.Member;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.membership.DoorMessage;
import io.sluice.cluster.membership.VoterView;
import io.sluice.kafka.server.KafkaListener;
import io.sluice.node.SluiceNode;
import io.sluice.node.assembly.NodeStart;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.OwnThread;
import io.sluice.testing.ReservedPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two of three voters have joined and wait for the third: new metadata can't begin without it. */
@Tag("slow")
class DeclaredDeadIT {
    private static final int NODES = 3;
    private static final Duration WITHIN = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void aBrokerThatIsDeclaredDeadWhileItStartsJoinsAgainByItself() throws Exception {
        // Given
        List<Integer> ports = ReservedPorts.next(NODES);
        BrokerSettings first = settings(1, ports);
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        SluiceNode one = NodeStart.open(Wiring.STANDARD.node(first, meters, InstantSource.system()));
        try (KafkaListener listener =
                KafkaListener.start(one, Wiring.listeners(first, meters, InstantSource.system()))) {
            SluiceNode.Address address =
                    new SluiceNode.Address("127.0.0.1", listener.address().getPort());
            CompletableFuture<Void> entered = one.enter(address, address).toCompletableFuture();
            CompletableFuture<Broker> two =
                    CompletableFuture.supplyAsync(() -> Broker.start(settings(2, ports)), OwnThread::start);
            Cluster cluster = Cluster.get(one.actorSystem());
            Address addressOfTwo = new Address(cluster.selfAddress().protocol(), "sluice", "127.0.0.1", ports.get(1));
            // The first start needs all voters, so the third asks to join and then stays away.
            VoterView flag = new VoterView(null, List.of(1, 2, 3), 0, false, false, false);
            DoorMessage knock = new DoorMessage.Knock(3, "127.0.0.1", ports.get(2), flag, false);
            Awaitility.await("2 is in").atMost(WITHIN).until(() -> {
                cluster.system().actorSelection("/user/membership/cluster-door").tell(knock, ActorRef.noSender());
                return run(cluster, addressOfTwo).isPresent();
            });
            long before = run(cluster, addressOfTwo).orElseThrow();

            // When
            cluster.down(addressOfTwo);
            CompletableFuture<Broker> three =
                    CompletableFuture.supplyAsync(() -> Broker.start(settings(3, ports)), OwnThread::start);

            // Then
            try (Broker second = two.get(WITHIN.toSeconds(), TimeUnit.SECONDS);
                    Broker third = three.get(WITHIN.toSeconds(), TimeUnit.SECONDS)) {
                entered.get(WITHIN.toSeconds(), TimeUnit.SECONDS);
                assertThat(run(cluster, addressOfTwo)).isPresent().get().isNotEqualTo(before);
                assertThat(List.of(second, third))
                        .allMatch(broker -> broker.node().isReady());
            }
        } finally {
            one.stop().toCompletableFuture().get(WITHIN.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Which run of a node is in the cluster. */
    private static Optional<Long> run(Cluster cluster, Address address) {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> member.address().equals(address))
                .map(Member::uniqueAddress)
                .map(unique -> unique.longUid())
                .findFirst();
    }

    private BrokerSettings settings(int node, List<Integer> ports) {
        return BrokerSettings.parse(NodeSettings.ofMember(
                node,
                ports,
                Map.of(
                        "log.dirs",
                        folder.resolve("node-" + node).toString(),
                        "listeners",
                        "PLAINTEXT://127.0.0.1:0",
                        "sluice.http.listen",
                        "none",
                        "sluice.cluster.heartbeat.pause.ms",
                        "600000"))); // its silence is not what removes its former run
    }
}
