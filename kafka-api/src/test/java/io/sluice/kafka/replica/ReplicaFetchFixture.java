/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.actors.replication.ReplicaFetches;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.replica.FakeFollower.Told;
import io.sluice.kafka.replica.FakeReplicas.Asked;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.FakePartition;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** Replicas of broker 2 fetch from those of broker 1, over its listener. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
abstract class ReplicaFetchFixture {
    static final int LEADER = FakeNode.ID;
    private static final int SELF = 2;
    static final ReplicaFetchLimits LIMITS = ReplicaFetchLimits.of(BrokerSettings.defaults());

    /** With nothing to say a broker keeps a request for longer than any test lasts. */
    static final ReplicaFetchLimits WAITS_LONG =
            ReplicaFetchLimits.of(BrokerSettings.parse(Map.of("replica.socket.timeout.ms", "600000")));

    final FakeReplicas replicas = new FakeReplicas();
    final FakeFollower follower = new FakeFollower();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<AutoCloseable> open = new ArrayList<>();
    Broker broker;
    volatile InetSocketAddress address;
    volatile String clusterId;
    volatile LinkKeys linkKeys = FakeKeys.SHARED;
    volatile long catchUpBytesPerSecond = Long.MAX_VALUE;

    @BeforeEach
    void start() throws Exception {
        broker = new Broker();
        broker.node.linkKeys = FakeKeys.SHARED;
        broker.node.replicas = replicas;
        address = broker.listener().address();
        clusterId = broker.node.metadata().clusterId();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
        broker.close();
        Awaitility.await().untilAsserted(() -> assertThat(replicas.openSlices()).isZero());
        replicas.close();
    }

    ReplicaFetcher fetcher(ReplicaFetchLimits limits) {
        ReplicaFetches.Peers peers = new ReplicaFetches.Peers() {
            @Override
            public int self() {
                return SELF;
            }

            @Override
            public String clusterId() {
                return clusterId;
            }

            @Override
            public InetSocketAddress address(int id) {
                return address;
            }

            @Override
            public LinkKeys keys() {
                return linkKeys;
            }

            @Override
            public long catchUpBytesPerSecond() {
                return catchUpBytesPerSecond;
            }
        };
        ReplicaFetcher fetcher = new ReplicaFetcher(peers, follower, limits, meters);
        open.add(fetcher);
        follower.use(fetcher);
        return fetcher;
    }

    double count(String name) {
        return meters.get("sluice.replica.fetch." + name)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    double served(String name) {
        return broker.metric("sluice.replica.served." + name);
    }

    static Told next(FakeFollower from) throws InterruptedException {
        Told told = from.told.poll(90, TimeUnit.SECONDS);
        assertThat(told).as("an answer within 20 s").isNotNull();
        return told;
    }

    Asked nextAsked() throws InterruptedException {
        Asked asked = replicas.asked.poll(90, TimeUnit.SECONDS);
        assertThat(asked).as("a fetch within 20 s").isNotNull();
        return asked;
    }

    private static byte[] file(FakePartition partition) throws Exception {
        LogView view = partition.view();
        LogSlice slice = view.read(0, Integer.MAX_VALUE, true, LogView.Bound.LOG_END);
        try {
            return slice.copy().array();
        } finally {
            slice.release();
        }
    }

    void assertCopied(ReplicaKey key) throws Exception {
        byte[] original = file(replicas.logs.get(key));
        Awaitility.await()
                .untilAsserted(() -> assertThat(follower.copy(key).length).isEqualTo(original.length));
        assertThat(follower.copy(key)).isEqualTo(original);
    }

    static InetSocketAddress closedPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.next());
    }
}
