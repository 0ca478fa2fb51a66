/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.remote.DefaultFailureDetectorRegistry;
import akka.remote.RARP;
import akka.remote.testkit.Blackhole$;
import akka.remote.testkit.Direction;
import akka.remote.testkit.SetThrottle;
import akka.remote.testkit.ThrottleMode;
import akka.remote.testkit.Unthrottled$;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three or more actor systems, of which some die or are cut off. */
@Tag("slow")
class VoterDowningIT {
    /** A system that is terminated says good-bye to nobody. */
    private static final Config CRASHES =
            ConfigFactory.parseMap(Map.of("akka.coordinated-shutdown.run-by-actor-system-terminate", "off"));

    /** Nobody counts as new, and nobody is missed before the test says so. {@link SilenceTest} has the times. */
    private static final Config SETTLED = ConfigFactory.parseMap(Map.of(
            "akka.cluster.failure-detector.acceptable-heartbeat-pause", "600s",
            "akka.cluster.failure-detector.start-pause", "0s"));

    /** Misses others soon, on a busy machine without reason. That does no harm: it has one vote, and is too new to stop itself. */
    private static final Config NEW_AND_IMPATIENT = ConfigFactory.parseMap(Map.of(
            "akka.cluster.failure-detector.acceptable-heartbeat-pause", "1s",
            "akka.cluster.failure-detector.start-pause", "1h"));

    private static final Duration WITHIN = Duration.ofSeconds(90);

    private TestCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aDeadProcessIsRemovedWithoutWaitingForHeartbeats() {
        // Given a failure detector that would take ten minutes
        cluster = TestCluster.start(
                3,
                List.of(1, 2, 3),
                CRASHES.withFallback(ConfigFactory.parseMap(
                        Map.of("akka.cluster.failure-detector.acceptable-heartbeat-pause", "600s"))));

        // When
        cluster.system(3).terminate();

        // Then
        awaitBrokers(1, 1, 2);
        awaitBrokers(2, 1, 2);
    }

    @Test
    void aSilentNodeIsRemovedAndStopsItself() {
        // Given
        cluster = TestCluster.start(3, List.of(1, 2, 3), SETTLED);

        // When
        cut(3, 1);
        cut(3, 2);
        giveUp(3, 1);
        giveUp(3, 2);

        // Then
        awaitBrokers(1, 1, 2);
        awaitBrokers(2, 1, 2);
        awaitStopped(3);
        assertRuns(1);
        assertRuns(2);
    }

    @Test
    void aNodeThatWasRemovedUnawaresStopsWhenItsLinksReturn() {
        // Given a node that would wait ten minutes for the others
        cluster = TestCluster.start(3, List.of(1, 2, 3), SETTLED);
        cut(3, 1);
        cut(3, 2);
        detector(1, 3).refused(true);
        detector(2, 3).refused(true);
        awaitBrokers(1, 1, 2);
        awaitBrokers(2, 1, 2);

        // When
        setLink(3, 1, Unthrottled$.MODULE$);
        setLink(3, 2, Unthrottled$.MODULE$);

        // Then
        awaitStopped(3);
        assertRuns(1);
        assertRuns(2);
    }

    @Test
    void aNodeThatWasDeclaredDeadIsRemovedAlthoughItsPortNeverRefuses() {
        // Given a port that stays open, which is all that the others see of a quick restart
        Config staysOpen = ConfigFactory.parseMap(Map.of("akka.cluster.run-coordinated-shutdown-when-down", "off"));
        cluster = TestCluster.start(
                3, List.of(1, 2, 3), staysOpen.withFallback(CRASHES).withFallback(SETTLED));

        // When
        Cluster.get(cluster.system(1)).down(Cluster.get(cluster.system(3)).selfAddress());

        // Then
        awaitBrokers(1, 1, 2);
        awaitBrokers(2, 1, 2);
    }

    @Test
    void aNodeThatHasJustJoinedMissesAnOldOneWithoutTheStartPause() {
        // Given
        cluster = TestCluster.start(2, List.of(1, 2, 3), CRASHES.withFallback(SETTLED));
        cluster.add(3, List.of(1, 2, 3), CRASHES.withFallback(NEW_AND_IMPATIENT));
        cluster.awaitMembers(3);

        // When
        cut(3, 2);

        // Then
        Awaitility.await("3 misses 2").atMost(WITHIN).until(() -> misses(3, 2));
    }

    @Test
    void aLinkThatIsCutBetweenTwoNodesCostsNobody() {
        // Given
        cluster = TestCluster.start(3, List.of(1, 2, 3), CRASHES.withFallback(SETTLED));

        // When
        cut(2, 3);
        giveUp(2, 3);

        // Then: one vote against each is no majority
        Awaitility.await()
                .during(Duration.ofSeconds(2))
                .atMost(WITHIN)
                .untilAsserted(() -> assertThat(brokers(1)).containsExactly(1, 2, 3));
        assertRuns(2);
        assertRuns(3);
    }

    @Test
    void theLastOfThreeVotersStopsItself() {
        // Given
        cluster = TestCluster.start(3, List.of(1, 2, 3), CRASHES);

        // When
        cluster.system(1).terminate();
        cluster.system(2).terminate();

        // Then: it downs itself, which without the coordinated shutdown ends its membership only
        Awaitility.await()
                .atMost(WITHIN)
                .until(() -> Cluster.get(cluster.system(3)).isTerminated());
    }

    @Test
    void brokersWithoutAVoteDecideNothing() {
        // Given
        cluster = TestCluster.start(3, List.of(1), CRASHES);

        // When
        cluster.system(2).terminate();
        cluster.system(3).terminate();

        // Then
        awaitBrokers(1, 1);
        assertRuns(1);
    }

    private boolean misses(int one, int other) {
        return !Cluster.get(cluster.system(one))
                .failureDetector()
                .isAvailable(Cluster.get(cluster.system(other)).selfAddress());
    }

    /** Their failure detectors stop waiting for each other. */
    private void giveUp(int one, int other) {
        detector(one, other).refused(true);
        detector(other, one).refused(true);
    }

    private PortAwareFailureDetector detector(int of, int peer) {
        DefaultFailureDetectorRegistry<Address> detectors = (DefaultFailureDetectorRegistry<Address>)
                Cluster.get(cluster.system(of)).failureDetector();
        Address address = Cluster.get(cluster.system(peer)).selfAddress();
        detectors.heartbeat(address); // makes the detector if it is not there yet
        return (PortAwareFailureDetector) detectors.failureDetector(address).get();
    }

    /** Nothing gets from one to the other any more, in either direction. */
    private void cut(int one, int other) {
        setLink(one, other, Blackhole$.MODULE$);
    }

    private void setLink(int one, int other, ThrottleMode mode) {
        throttle(cluster.system(one), Cluster.get(cluster.system(other)).selfAddress(), mode);
        throttle(cluster.system(other), Cluster.get(cluster.system(one)).selfAddress(), mode);
    }

    private static void throttle(ActorSystem<?> system, Address to, ThrottleMode mode) {
        ((RARP) RARP.get(Adapter.toClassic(system)))
                .provider()
                .transport()
                .managementCommand(new SetThrottle(to, Direction.Both$.MODULE$, mode));
    }

    private void awaitBrokers(int seenBy, Integer... expected) {
        Awaitility.await()
                .atMost(WITHIN)
                .untilAsserted(() -> assertThat(brokers(seenBy)).containsExactly(expected));
    }

    private List<Integer> brokers(int seenBy) {
        List<Integer> brokers = new ArrayList<>();
        for (Member member : Cluster.get(cluster.system(seenBy)).state().getMembers()) {
            brokers.add(Peers.brokerOf(member).orElseThrow());
        }
        brokers.sort(null);
        return brokers;
    }

    private void awaitStopped(int broker) {
        Awaitility.await()
                .atMost(WITHIN)
                .until(() -> cluster.system(broker)
                        .getWhenTerminated()
                        .toCompletableFuture()
                        .isDone());
    }

    private void assertRuns(int broker) {
        assertThat(Cluster.get(cluster.system(broker)).isTerminated())
                .as("broker %s has stopped", broker)
                .isFalse();
    }
}
