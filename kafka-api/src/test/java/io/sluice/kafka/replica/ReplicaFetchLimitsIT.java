/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.replica.FakeFollower.Told;
import io.sluice.kafka.replica.FakeReplicas.Asked;
import io.sluice.kafka.testing.Batches;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The limits on the size of a response, on memory and on the rate of catching up. */
class ReplicaFetchLimitsIT extends ReplicaFetchFixture {
    @Test
    void aResponseIsBoundedAndPartitionsTakeTurns() throws Exception {
        // Given eight partitions with ten batches of 100 KiB each; a response has room for two of 128 KiB
        Set<ReplicaKey> keys = new HashSet<>();
        for (int i = 0; i < 8; i++) {
            ReplicaKey key = replicas.partition(i);
            keys.add(key);
            for (int n = 0; n < 10; n++) {
                replicas.append(key, Batches.ofSize(100 << 10));
            }
        }
        replicas.manual = true;
        fetcher(new ReplicaFetchLimits(128 << 10, 256 << 10, 30_000, 64 << 20, 1 << 20));

        // When all answer on the event loop, which therefore can't respond in between
        broker.node.replicas = (from, key, fetch, reply) -> {
            replicas.fetch(from, key, fetch, reply);
            if (replicas.asked.size() == keys.size()) {
                replicas.asked.forEach(replicas::answer);
            }
            return true;
        };
        keys.forEach(key -> follower.fetch(key, LEADER, 0));

        // Then each has had its turn, in the order of the answers, with whole batches only
        List<ReplicaKey> told = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Told one = next(follower);
            told.add(one.key());
            assertThat(one.recordsBytes()).isBetween(100 << 10, 128 << 10);
        }
        assertThat(replicas.asked).extracting(Asked::key).containsExactlyElementsOf(told);
        assertThat(served("postponed")).isPositive();
        assertThat(served("responses")).isGreaterThanOrEqualTo(4);
    }

    @Test
    void aBatchThatIsLargerThanTheLimitsIsSentAllTheSame() throws Exception {
        // Given
        ReplicaKey key = replicas.partition(0);
        replicas.append(key, Batches.ofSize(700_000));
        fetcher(new ReplicaFetchLimits(1_000, 10_000, 30_000, 64 << 20, 1 << 20));

        // When
        follower.fetch(key, LEADER, 0);

        // Then
        assertThat(next(follower).recordsBytes()).isGreaterThan(700_000);
    }

    @Test
    void aFollowerThatDoesNotWriteIsNotSentMore() throws Exception {
        // Given 40 partitions with 500 KB each, and a follower that may hold 1 MB
        replicas.manual = true;
        for (int i = 0; i < 40; i++) {
            replicas.append(replicas.partition(i), Batches.ofSize(500_000));
        }
        fetcher(new ReplicaFetchLimits(1 << 20, 1 << 20, 30_000, 1 << 20, 1 << 20));
        replicas.manual = false;
        follower.holds = true;

        // When
        replicas.logs.keySet().forEach(key -> follower.fetch(key, LEADER, 0));
        Awaitility.await().untilAsserted(() -> assertThat(count("memory.stops")).isEqualTo(1));

        // Then it holds no more than its limit and what one response brings
        assertThat(count("memory")).isBetween((double) (1 << 20), 3.0 * (1 << 20));
        assertThat(follower.told).hasSizeLessThan(10);

        // And everything comes as it releases
        for (int i = 0; i < 40; i++) {
            next(follower).release().run();
        }
        Awaitility.await().untilAsserted(() -> assertThat(count("memory")).isZero());
        assertThat(follower.told).isEmpty();
    }

    @Test
    void aReplicaThatIsFarBehindIsThrottledAndHoldsUpNobody() throws Exception {
        // Given a replica that has 20 batches of 100 KB to fetch, one at a time, at 100 KB a second
        ReplicaKey behind = replicas.partition(0);
        ReplicaKey other = replicas.partition(1);
        for (int i = 0; i < 20; i++) {
            replicas.append(behind, Batches.ofSize(100_000));
        }
        catchUpBytesPerSecond = 100_000;
        fetcher(new ReplicaFetchLimits(100_500, 1 << 20, 30_000, 64 << 20, 1 << 20));
        follower.follows = true;
        follower.catchesUp.add(behind);
        follower.fetch(behind, LEADER, 0);
        follower.fetch(other, LEADER, 0);
        Awaitility.await().untilAsserted(() -> assertThat(count("throttled")).isPositive());

        // When another one has news
        replicas.append(other, Batches.ofSize(80_000));

        // Then that comes at once
        assertCopied(other);
        assertThat(follower.copy(behind).length).isLessThan(1_000_000);

        // And without the throttle all the rest comes
        catchUpBytesPerSecond = Long.MAX_VALUE;
        assertCopied(behind);
    }
}
