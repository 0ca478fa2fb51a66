/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.kafka.replica.FakeFollower.Told;
import io.sluice.kafka.replica.FakeReplicas.Asked;
import io.sluice.kafka.testing.Batches;
import io.sluice.log.TierMark;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What a fetch returns, and how fetches replace and cancel each other. */
class ReplicaFetchIT extends ReplicaFetchFixture {
    @Test
    void recordsOfSeveralPartitionsArriveByteByByte() throws Exception {
        // Given a follower of two partitions, one of which has small batches and the other large ones
        ReplicaKey small = replicas.partition(0);
        ReplicaKey large = replicas.partition(1);
        fetcher(LIMITS);
        follower.follows = true;
        follower.fetch(small, LEADER, 0);
        follower.fetch(large, LEADER, 0);

        // When
        for (int i = 0; i < 50; i++) {
            replicas.append(small, Batches.of("value " + i, "another"));
            replicas.append(large, Batches.ofSize(60_000 + i));
        }

        // Then
        assertCopied(small);
        assertCopied(large);
        assertThat(count("bytes")).isGreaterThanOrEqualTo(follower.copy(small).length + follower.copy(large).length);
        assertThat(served("bytes")).isEqualTo(count("bytes"));
        Awaitility.await().untilAsserted(() -> assertThat(count("memory")).isZero());
        assertThat(follower.unreachable).hasValue(0);
    }

    @Test
    void aPartitionThatWaitsForTheDiskDoesNotHoldBackAnother() throws Exception {
        // Given
        ReplicaKey old = replicas.partition(0);
        ReplicaKey live = replicas.partition(1);
        replicas.append(old, Batches.of("old"));
        CompletableFuture<Void> disk = replicas.logs.get(old).evict();
        fetcher(LIMITS);
        follower.follows = true;
        follower.fetch(old, LEADER, 0);
        follower.fetch(live, LEADER, 0);
        Awaitility.await().until(() -> replicas.logs.get(old).diskReads.get() == 1);

        // When
        replicas.append(live, Batches.of("new"));

        // Then
        try {
            assertCopied(live);
        } finally {
            disk.complete(null);
        }
        assertCopied(old);
    }

    @Test
    void aPartitionWhereNothingHappensCostsNoMessage() throws Exception {
        // Given 100 partitions that have nothing, and one that is busy
        fetcher(LIMITS);
        follower.follows = true;
        for (int i = 1; i <= 100; i++) {
            follower.fetch(replicas.partition(i), LEADER, 0);
        }
        ReplicaKey busy = replicas.partition(0);
        follower.fetch(busy, LEADER, 0);
        Awaitility.await().untilAsserted(() -> assertThat(replicas.asked).hasSize(101));

        // When
        for (int i = 0; i < 200; i++) {
            replicas.append(busy, Batches.of("value"));
        }
        assertCopied(busy);

        // Then only the busy one has asked again
        replicas.asked.removeIf(asked -> asked.key().equals(busy));
        assertThat(replicas.asked).hasSize(100);
    }

    @Test
    void aNewFetchTakesThePlaceOfTheOneBefore() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        replicas.manual = true;
        replicas.append(key, Batches.of("a"));
        fetcher(LIMITS);
        follower.fetch(key, LEADER, 0);
        Asked older = nextAsked();
        ReplicaMessage.Fetch wanted = follower.fetch(key, LEADER, 0);
        Asked newer = nextAsked();

        // When
        replicas.answer(older);
        replicas.answer(newer);

        // Then
        assertThat(next(follower).answer().number()).isEqualTo(wanted.number());
        assertThat(follower.told).isEmpty();
        assertThat(served("waiting")).isZero();
    }

    @Test
    void anAcknowledgementDoesNotWaitBehindAFetchThatWaits() throws Exception {
        // Given a request that waits at the broker
        ReplicaKey quiet = replicas.partition(0);
        ReplicaKey busy = replicas.partition(1);
        replicas.manual = true;
        fetcher(WAITS_LONG);
        follower.fetch(quiet, LEADER, 0);
        nextAsked();
        Awaitility.await().untilAsserted(() -> assertThat(count("requests")).isEqualTo(2));

        // When
        follower.fetch(busy, LEADER, 7);

        // Then
        assertThat(nextAsked().fetch().offset()).isEqualTo(7);
    }

    @Test
    void answersWithoutRecords() throws Exception {
        // Given
        ReplicaKey first = replicas.partition(0);
        ReplicaKey second = replicas.partition(1);
        ReplicaKey third = replicas.partition(2);
        replicas.manual = true;
        fetcher(LIMITS);
        long diverges = follower.fetch(first, LEADER, 10).number();
        long restarts = follower.fetch(second, LEADER, 10).number();
        long tellsTheHighWatermark = follower.fetch(third, LEADER, 0).number();
        ReplicaMessage.Answer diverging = new ReplicaMessage.Diverging(FakeReplicas.EPOCH, diverges, 3, 8, 0);
        ReplicaMessage.Answer restart = new ReplicaMessage.Restart(FakeReplicas.EPOCH, restarts, 100, TierMark.NONE);
        ReplicaMessage.Answer nothing =
                new ReplicaMessage.Records(FakeReplicas.EPOCH, tellsTheHighWatermark, 0, 0, 0, true, TierMark.NONE);

        // When
        nextAsked().reply().answer(diverging, null);
        nextAsked().reply().answer(restart, replicas.logs.get(second).view());
        nextAsked().reply().answer(nothing, replicas.logs.get(third).view());

        // Then
        assertThat(List.of(next(follower), next(follower), next(follower)))
                .extracting(Told::answer)
                .containsExactlyInAnyOrder(diverging, restart, nothing);
    }

    @Test
    void aCancelledFetchIsForgottenOnBothSides() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        replicas.manual = true;
        replicas.append(key, Batches.of("a"));
        ReplicaFetcher fetcher = fetcher(LIMITS);
        follower.fetch(key, LEADER, 0);
        Asked asked = nextAsked();
        assertThat(served("waiting")).isEqualTo(1);

        // When
        fetcher.cancel(key);
        Awaitility.await().untilAsserted(() -> assertThat(served("waiting")).isZero());
        replicas.answer(asked);

        // Then a later fetch gets its own answer, and nothing came before
        long wanted = follower.fetch(key, LEADER, 0).number();
        replicas.answer(nextAsked());
        assertThat(next(follower).answer().number()).isEqualTo(wanted);
        assertThat(follower.told).isEmpty();
    }

    @Test
    void aFetchFromAnotherBrokerCancelsTheOneBefore() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        replicas.manual = true;
        fetcher(LIMITS);
        follower.fetch(key, LEADER, 0);
        nextAsked();
        assertThat(served("waiting")).isEqualTo(1);

        // When broker 7, which nobody can reach, is said to lead
        address = closedPort();
        follower.fetch(key, 7, 0);

        // Then
        Awaitility.await().untilAsserted(() -> assertThat(served("waiting")).isZero());
    }

    @Test
    void aPartitionThatIsNotThereHasNoAnswerAndHoldsUpNobody() throws Exception {
        // Given
        ReplicaKey here = replicas.partition(0);
        replicas.append(here, Batches.of("a"));
        fetcher(LIMITS);

        // When
        follower.fetch(replicas.unknown(), LEADER, 0);
        follower.fetch(here, LEADER, 0);

        // Then
        assertThat(next(follower).key()).isEqualTo(here);
        assertThat(follower.told).isEmpty();
        assertThat(served("waiting")).isZero();
    }

    @Test
    void recordsOfALaterEpochThanTheAnswerNeverReachTheFollower() throws Exception {
        ReplicaKey key = replicas.partition(0);
        replicas.logs.get(key).leaderEpoch = FakeReplicas.EPOCH + 1;
        replicas.append(key, Batches.of("a"));
        fetcher(WAITS_LONG);

        follower.fetch(key, LEADER, 0);

        assertThat(follower.interrupted.poll(90, TimeUnit.SECONDS)).isEqualTo(key);
        assertThat(follower.told).isEmpty();
    }

    @Test
    void aLogThatCannotBeReadIsAnsweredWithoutRecords() throws Exception {
        ReplicaKey key = replicas.partition(0);
        replicas.append(key, Batches.of("a"));
        replicas.logs.get(key).unreadable = true;
        fetcher(WAITS_LONG);

        follower.fetch(key, LEADER, 0);

        assertThat(next(follower).recordsBytes()).isZero();
        assertThat(follower.interrupted).isEmpty();
    }

    @Test
    void aFileThatWasEmptiedIsAnsweredWithoutRecords() throws Exception {
        ReplicaKey key = replicas.partition(0);
        replicas.append(key, Batches.of("a"));
        replicas.logs.get(key).truncateFile(0);
        fetcher(WAITS_LONG);

        follower.fetch(key, LEADER, 0);

        assertThat(next(follower).recordsBytes()).isZero();
        assertThat(follower.interrupted).isEmpty();
    }

    @Test
    void aFileThatWasCutEndsTheConnectionWithoutRecords() throws Exception {
        ReplicaKey key = replicas.partition(0);
        replicas.manual = true;
        replicas.append(key, Batches.of("a"));
        replicas.logs.get(key).truncateFile(Long.BYTES); // The first offset stays, so only sending fails.
        fetcher(WAITS_LONG);
        follower.fetch(key, LEADER, 0);

        replicas.answer(nextAsked());

        assertThat(follower.interrupted.poll(90, TimeUnit.SECONDS)).isEqualTo(key);
        assertThat(follower.told).isEmpty();
        assertThat(replicas.openSlices()).isZero();
    }

    @Test
    void clientsAreNotToldOfIt() throws Exception {
        try (var client = broker.client()) {
            ApiVersionsResponseData versions =
                    client.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 3);
            assertThat(versions.apiKeys().find(ReplicaFetchRequest.KEY)).isNull();
        }
    }
}
