/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.replica.FakeReplicas.Asked;
import io.sluice.kafka.testing.Batches;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The other broker is away, silent, or not the expected one. */
class ReplicaFetchConnectionIT extends ReplicaFetchFixture {
    @Test
    void fetchesGoOutAgainWhenTheBrokerIsBack() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        replicas.manual = true;
        replicas.append(key, Batches.of("a"));
        fetcher(LIMITS);
        ReplicaMessage.Fetch fetch = follower.fetch(key, LEADER, 0);
        assertThat(nextAsked().fetch()).isEqualTo(fetch);

        // When the broker goes away for a while
        broker.close();
        Awaitility.await().untilAsserted(() -> assertThat(count("failures")).isGreaterThan(3));
        start();

        // Then
        Asked again = nextAsked();
        assertThat(again.fetch()).isEqualTo(fetch);
        replicas.answer(again);
        assertThat(next(follower).answer().number()).isEqualTo(fetch.number());
        assertThat(follower.interrupted).containsExactly(key);
        assertThat(follower.unreachable).as("told once").hasValue(1);
        assertThat(count("reconnects")).isEqualTo(1);
    }

    @Test
    void aBrokerThatRefusesConnectionsIsToldOnce() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        address = closedPort();
        fetcher(LIMITS);

        // When
        follower.fetch(key, LEADER, 0);
        Awaitility.await().untilAsserted(() -> assertThat(count("failures")).isGreaterThan(3));

        // Then
        assertThat(follower.unreachable).hasValue(1);
        assertThat(follower.interrupted).as("it was never sent").isEmpty();
    }

    @Test
    void aCandidateIsToldThatItsFetchCannotBeSent() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        address = closedPort();
        fetcher(LIMITS);

        // When
        follower.fetchAsCandidate(key, LEADER);

        // Then
        Awaitility.await().untilAsserted(() -> assertThat(follower.interrupted).contains(key));
    }

    @Test
    void anAddressThatIsNotKnownYetIsLookedUpAgain() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        replicas.append(key, Batches.of("a"));
        address = null;
        fetcher(LIMITS);
        follower.fetch(key, LEADER, 0);
        Awaitility.await().untilAsserted(() -> assertThat(follower.unreachable).hasValue(1));

        // When
        address = InetSocketAddress.createUnresolved(
                "localhost", broker.listener().address().getPort());

        // Then
        assertThat(next(follower).key()).isEqualTo(key);
    }

    @Test
    void aBrokerOfAnotherClusterIsRefused() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        clusterId = "someOtherCluster";
        fetcher(LIMITS);

        // When
        follower.fetch(key, LEADER, 0);
        Awaitility.await().untilAsserted(() -> assertThat(served("refused")).isGreaterThan(2));

        // Then
        assertThat(replicas.asked).isEmpty();
        assertThat(follower.unreachable).hasValue(1);

        // And a broker that does not know its cluster yet is served: it learns it from what it fetches
        clusterId = "";
        assertThat(nextAsked().key()).isEqualTo(key);
    }

    @Test
    void anAddressThatBelongsToAnotherBrokerNowIsRefused() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        fetcher(LIMITS);

        // When
        follower.fetch(key, 7, 0);

        // Then
        Awaitility.await().untilAsserted(() -> assertThat(served("refused")).isPositive());
        assertThat(replicas.asked).isEmpty();
    }

    @Test
    void aBrokerThatSaysNothingIsGivenUp() throws Exception {
        // Given a port that takes connections and answers no fetch
        InetSocketAddress right = address;

        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            address = new InetSocketAddress(InetAddress.getLoopbackAddress(), silent.getLocalPort());
            ReplicaKey key = replicas.partition(0);
            fetcher(new ReplicaFetchLimits(1 << 20, 1 << 20, 3_000, 1 << 20, 1 << 20));

            // When
            follower.fetch(key, LEADER, 0);
            try (Socket first = silent.accept()) {
                FakeKeys.accept(first, right);
                silent.accept().close();

                // Then
                assertThat(follower.unreachable).hasValue(1);
                assertThat(follower.interrupted).contains(key);
            }
        }
    }

    @Test
    void bytesThatAreNoResponseEndTheConnectionOnly() throws Exception {
        // Given
        byte[][] responses = {
            "HTTP/1.1 400 Bad Request\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII),
            {0, 0, 0, 10, 0, 0, 0, 99, 0, 0, 0, 0, 0, 0},
            {0, 0, 0, 10, 0, 0, 0, 1, 0, 0, 127, 127, 127, 127},
            {0, 0, 0, 12, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 7, 7},
            {0, 0, 0, 6, 0, 0, 0, 1, 0, 0}
        };
        ReplicaKey key = replicas.partition(0);
        replicas.append(key, Batches.of("a"));

        InetSocketAddress right = address;
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
            fetcher(LIMITS);
            follower.fetch(key, LEADER, 0);

            // When
            for (byte[] response : responses) {
                try (Socket socket = server.accept()) {
                    socket.setSoTimeout(90_000);
                    FakeKeys.answer(socket, right, response);
                    socket.getInputStream().readAllBytes();
                } catch (java.net.SocketException reset) {
                    // Closed with bytes unread: as good.
                }
            }
            address = right;
        }

        // Then
        assertThat(next(follower).key()).isEqualTo(key);
        assertThat(follower.unreachable).hasValue(1);
    }
}
