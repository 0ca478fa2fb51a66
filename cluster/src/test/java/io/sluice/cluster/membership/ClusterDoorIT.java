/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import com.typesafe.config.ConfigFactory;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.membership.ClusterDoor.RefusedException;
import io.sluice.cluster.system.AkkaConfigs;
import io.sluice.cluster.voters.KnownVoters;
import io.sluice.log.format.ByteWriter;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ClusterDoorIT {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final String ID = "cluster";
    private static final int SECONDS = 90;
    private static final String FULL_STOP =
            ", and they can't run together: stop all nodes, upgrade them, and start them again";

    @TempDir
    private Path folder;

    private final List<ActorSystem<Void>> systems = new ArrayList<>();

    @AfterEach
    void stop() {
        systems.forEach(ActorSystem::terminate);
        systems.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    @Test
    void twoOfThreeVotersAreEnoughAndTheThirdJoinsLater() throws Exception {
        // Given seeds of which the first is not there
        ActorSystem<Void> two = system(2);
        ActorSystem<Void> three = system(3);
        List<Address> seeds = List.of(nowhere(two), address(two), address(three));

        // When
        CompletableFuture<Void> second = enter(two, 2, seeds, VOTERS, ID);
        CompletableFuture<Void> third = enter(three, 3, seeds, VOTERS, ID);

        // Then
        second.get(SECONDS, TimeUnit.SECONDS);
        third.get(SECONDS, TimeUnit.SECONDS);
        ActorSystem<Void> one = system(1);
        enter(one, 1, seeds, VOTERS, ID).get(SECONDS, TimeUnit.SECONDS);
        Awaitility.await()
                .atMost(Duration.ofSeconds(SECONDS))
                .untilAsserted(() -> systems.forEach(
                        system -> assertThat(members(system)).as("one cluster").isEqualTo(3)));
    }

    @Test
    void aNodeAloneWaits() {
        ActorSystem<Void> one = system(1);

        CompletableFuture<Void> entered = enter(one, 1, List.of(address(one)), VOTERS, null);

        Awaitility.await()
                .during(Duration.ofSeconds(2))
                .atMost(Duration.ofSeconds(SECONDS))
                .until(() -> !entered.isDone() && members(one) == 0);
    }

    @Test
    void aNodeOfAnEarlierVersionIsToldToStopAllNodes() throws Exception {
        ActorSystem<Void> one = founded(ID);
        ActorSystem<Void> two = system(2);
        CompletableFuture<Void> entered = enter(two, 2, List.of(nowhere(two)), VOTERS, ID);

        tellAsEarlierVersion(one, "K1", sender(2, two).string(ID).i32List(VOTERS));

        assertRefused(entered, "node 2 runs an earlier version of Sluice than node 1" + FULL_STOP);
    }

    @Test
    void aClusterOfAnEarlierVersionIsNotJoined() throws Exception {
        ActorSystem<Void> two = system(2);
        CompletableFuture<Void> entered = enter(two, 2, List.of(nowhere(two)), VOTERS, ID);
        ByteWriter view =
                sender(1, two).string(ID).i32List(VOTERS).i32(0).i8(1).i8(1).i8(1);

        tellAsEarlierVersion(two, "K2", view.i64(77));

        assertRefused(entered, "node 1 runs an earlier version of Sluice than node 2" + FULL_STOP);
    }

    private static ByteWriter sender(int broker, ActorSystem<Void> at) {
        return new ByteWriter()
                .i32(broker)
                .string("127.0.0.1")
                .i32(address(at).getPort().orElseThrow());
    }

    private static void tellAsEarlierVersion(ActorSystem<Void> to, String manifest, ByteWriter message)
            throws Exception {
        var door = to.classicSystem().actorSelection("/system/test/cluster-door");
        Awaitility.await("the door starts")
                .ignoreExceptions()
                .until(() -> Patience.resultOf(door.resolveOne(Patience.WITHIN)), Objects::nonNull)
                .tell(DoorMessage.decode(manifest, message.toBytes()), akka.actor.ActorRef.noSender());
    }

    @Test
    void aNodeOfAnotherClusterIsRefused() throws Exception {
        ActorSystem<Void> one = founded("cluster-a");
        ActorSystem<Void> two = system(2);

        assertRefused(
                enter(two, 2, List.of(address(one)), List.of(1), "cluster-b"),
                "this node's data belongs to cluster cluster-b, but the nodes at 127.0.0.1:"
                        + address(one).getPort().orElseThrow() + " belong to cluster cluster-a");
        enter(system(3), 3, List.of(address(one)), List.of(1), "cluster-a").get(SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aNodeWithDataAndAnotherFlagIsRefusedWhileNobodyStoresTheVoters() throws Exception {
        ActorSystem<Void> one = founded(ID);
        ActorSystem<Void> two = system(2);

        assertRefused(
                enter(two, 2, List.of(address(one)), List.of(1, 2, 3), ID),
                "this node was started with the voters [1, 2, 3], but the cluster has [1] (--voters)");
    }

    @Test
    void oneOfTwoVotersWaitsUntilTheOtherReturnsElsewhereWithoutDataAndWithAnOldFlag() throws Exception {
        // Given a node that has joined with seeds alone, and has heard from the other that it votes now
        ActorSystem<Void> one = founded(ID);
        ActorSystem<Void> two = system(2);
        enter(two, 2, List.of(address(one)), List.of(), ID).get(SECONDS, TimeUnit.SECONDS);
        ReplicaSet both = new ReplicaSet(1, List.of(1, 2));
        voters(one).learn(both);
        Awaitility.await().until(() -> voters(two).ids().equals(both.voters()));
        ActorSystem<Void> again = system(1);
        voters(again).assume(List.of(1));
        one.terminate();
        one.getWhenTerminated().toCompletableFuture().join();

        // When
        SeedSource seeds = SeedSource.of(List.of(address(two)));
        Patience.resultOf(ClusterDoor.enter(
                TestBranch.of(again), new ClusterDoor.Visitor(1, seeds, () -> null, false, Patience.WITHIN)));

        // Then
        assertThat(voters(again).current()).contains(both);
        Awaitility.await().until(() -> members(again) == 2 && members(two) == 2);
    }

    @Test
    void aMemberWithoutAMajorityStopsWhenItFindsAnotherCluster() throws Exception {
        // Given the last member of a cluster that the only voter has left, and founded again
        ActorSystem<Void> one = founded(ID);
        ActorSystem<Void> left = system(2);
        Cluster.get(left).join(address(left));
        Awaitility.await().until(() -> Cluster.get(left).selfMember().status().equals(MemberStatus.up()));

        // When it asks its seeds, which may stop it before it reports that it has entered
        var unused = enter(left, 2, List.of(address(one)), List.of(1), ID);

        // Then
        Awaitility.await().until(() -> Cluster.get(left).isTerminated());
        assertThat(Cluster.get(one).isTerminated()).isFalse();
    }

    @Test
    void aNumberThatIsTakenIsRefused() throws Exception {
        // Given
        ActorSystem<Void> one = founded(null);
        ActorSystem<Void> two = system(2);
        enter(two, 2, List.of(address(one)), List.of(1), null).get(SECONDS, TimeUnit.SECONDS);

        // When
        ActorSystem<Void> again = system(2);

        // Then
        assertRefused(
                enter(again, 2, List.of(address(one)), List.of(1), null),
                "broker 2 is already running at 127.0.0.1:"
                        + address(two).getPort().orElseThrow() + ": choose another node number with --node");
    }

    @Test
    void aNodeThatDiedIsLetInAgainAtOnceWhenItIsBack() throws Exception {
        // Given
        ActorSystem<Void> one = system(1);
        ActorSystem<Void> two = system(2);
        ActorSystem<Void> three = system(3);
        List<Address> seeds = List.of(address(one), address(two), address(three));
        CompletableFuture.allOf(
                        enter(one, 1, seeds, VOTERS, ID),
                        enter(two, 2, seeds, VOTERS, ID),
                        enter(three, 3, seeds, VOTERS, ID))
                .get(SECONDS, TimeUnit.SECONDS);
        Awaitility.await().atMost(Duration.ofSeconds(SECONDS)).until(() -> members(one) == 3);

        // When
        three.terminate();
        three.getWhenTerminated().toCompletableFuture().get(SECONDS, TimeUnit.SECONDS);
        ActorSystem<Void> again = system(3, seeds.get(2).getPort().orElseThrow());
        enter(again, 3, seeds, VOTERS, ID).get(SECONDS, TimeUnit.SECONDS);

        // Then
        Awaitility.await()
                .atMost(Duration.ofSeconds(SECONDS))
                .untilAsserted(() -> List.of(one, two, again)
                        .forEach(system -> assertThat(members(system)).isEqualTo(3)));
    }

    @Test
    void aNodeThatIsBackOnAnotherPortIsLetInWhenItsFormerSelfIsGone() throws Exception {
        // Given: broker 4 has no vote
        ActorSystem<Void> one = system(1);
        ActorSystem<Void> two = system(2);
        ActorSystem<Void> four = system(4);
        List<Address> seeds = List.of(address(one), address(two));
        CompletableFuture.allOf(
                        enter(one, 1, seeds, VOTERS, ID),
                        enter(two, 2, seeds, VOTERS, ID),
                        enter(four, 4, seeds, VOTERS, ID))
                .get(SECONDS, TimeUnit.SECONDS);

        // When
        four.terminate();
        ActorSystem<Void> again = system(4);

        // Then
        enter(again, 4, seeds, VOTERS, ID).get(SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void theNumberOfTheOnlyVoterCanNotBeginASecondCluster() throws Exception {
        ActorSystem<Void> one = founded(null);
        ActorSystem<Void> again = system(1);
        SeedSource seeds = SeedSource.of(List.of(address(one), address(again)));
        voters(again).assume(List.of(1));

        assertRefused(
                ClusterDoor.enter(
                                TestBranch.of(again),
                                new ClusterDoor.Visitor(1, seeds, () -> null, false, Patience.WITHIN))
                        .toCompletableFuture(),
                "broker 1 is already running at 127.0.0.1:"
                        + address(one).getPort().orElseThrow() + ": choose another node number with --node");
    }

    @Test
    void othersAreLookedForUntilTheyAreFound() throws Exception {
        // Given two that are there, and a source that fails first, and then names nobody but the node itself
        ActorSystem<Void> one = system(1);
        ActorSystem<Void> two = system(2);
        ConcurrentLinkedQueue<CompletableFuture<List<Address>>> answers = new ConcurrentLinkedQueue<>(List.of(
                CompletableFuture.failedFuture(new IllegalStateException("no answer")),
                CompletableFuture.completedFuture(List.of(address(one)))));
        SeedSource source = () -> Objects.requireNonNullElseGet(
                answers.poll(), () -> CompletableFuture.completedFuture(List.of(address(one), address(two))));

        // When
        CompletableFuture<Void> first = enter(one, 1, source, VOTERS, ID);
        CompletableFuture<Void> second = enter(two, 2, List.of(), VOTERS, ID);

        // Then
        first.get(SECONDS, TimeUnit.SECONDS);
        second.get(SECONDS, TimeUnit.SECONDS);
        assertThat(answers).isEmpty();
    }

    @Test
    void aNodeThatCanNotLookForOthersBeginsNoClusterOfItsOwn() {
        ActorSystem<Void> one = system(1);
        SeedSource broken = () -> CompletableFuture.failedFuture(new IllegalStateException("no answer"));

        CompletableFuture<Void> entered = enter(one, 1, broken, List.of(1), null);

        Awaitility.await()
                .during(Duration.ofSeconds(2))
                .atMost(Duration.ofSeconds(SECONDS))
                .until(() -> !entered.isDone() && members(one) == 0);
    }

    @Test
    void theYoungerOfTwoMembersWithOneNumberIsRefused() throws Exception {
        // Given a second process that got in unnoticed, as when both knock at the same moment
        ActorSystem<Void> one = founded(null);
        ActorSystem<Void> again = system(1);
        Cluster.get(again).join(address(one));
        Awaitility.await().until(() -> Cluster.get(again).selfMember().status().equals(MemberStatus.up()));

        // When, then
        assertRefused(
                enter(again, 1, List.of(), List.of(1), null),
                "broker 1 is already running at 127.0.0.1:"
                        + address(one).getPort().orElseThrow() + ": choose another node number with --node");
    }

    private ActorSystem<Void> founded(String clusterId) throws Exception {
        ActorSystem<Void> one = system(1);
        enter(one, 1, List.of(address(one)), List.of(1), clusterId).get(SECONDS, TimeUnit.SECONDS);
        return one;
    }

    private static void assertRefused(CompletableFuture<Void> entered, String why) throws Exception {
        try {
            entered.get(SECONDS, TimeUnit.SECONDS);
            throw new AssertionError("was let in");
        } catch (ExecutionException refused) {
            assertThat(refused.getCause()).isInstanceOf(RefusedException.class).hasMessage(why);
        }
    }

    private ActorSystem<Void> system(int broker) {
        return system(broker, 0);
    }

    private ActorSystem<Void> system(int broker, int port) {
        Path data = folder.resolve("run-" + systems.size());
        assertThat(data.toFile().mkdir()).isTrue();
        ActorSystem<Void> system = TestCluster.create(
                ConfigFactory.parseMap(Map.of("akka.coordinated-shutdown.run-by-actor-system-terminate", "off"))
                        .withFallback(AkkaConfigs.several(broker, port)),
                KnownVoters.open(data));
        systems.add(system);
        return system;
    }

    private static CompletableFuture<Void> enter(
            ActorSystem<?> system, int broker, List<Address> seeds, List<Integer> voters, String clusterId) {
        return enter(system, broker, SeedSource.of(seeds), voters, clusterId);
    }

    private static CompletableFuture<Void> enter(
            ActorSystem<?> system, int broker, SeedSource seeds, List<Integer> voters, String clusterId) {
        if (!voters.isEmpty()) {
            voters(system).assume(voters);
        }
        return ClusterDoor.enter(
                        TestBranch.of(system),
                        new ClusterDoor.Visitor(broker, seeds, () -> clusterId, clusterId != null, ClusterDoor.LISTEN))
                .toCompletableFuture();
    }

    private static KnownVoters voters(ActorSystem<?> system) {
        return system.settings().setup().get(VoterSetup.class).orElseThrow().voters();
    }

    private static Address address(ActorSystem<?> system) {
        return Cluster.get(system).selfAddress();
    }

    /** Nobody listens there. */
    private static Address nowhere(ActorSystem<?> like) {
        Address address = address(like);
        return new Address(address.protocol(), address.system(), "127.0.0.1", 1);
    }

    private static long members(ActorSystem<?> system) {
        return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
                .count();
    }
}
