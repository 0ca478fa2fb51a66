/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.ConfigResult;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.Racks;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where the controller puts replicas when brokers say in which rack they are, and what it moves when that changes. */
class RacksTest {
    private long ids = 100;
    private final ControllerCore core = new ControllerCore(
            new ControllerCoreTest.Rules(), new PartitionLimits(1_000, 2_000, 0), () -> new UUID(0, ids++));
    private ClusterImage image = ClusterImage.EMPTY;
    private final Set<Integer> live = new TreeSet<>();

    /** Brokers 1 to 6; the first letter is the rack of the first. A blank is none. */
    private void sixBrokers(String racks) {
        run(new ControllerRequest.Bootstrap("c", 64, List.of(1, 2, 3, 4, 5, 6)));
        for (int broker = 1; broker <= 6; broker++) {
            register(broker, racks.charAt(broker - 1));
        }
    }

    @Test
    void whateverIsCreatedHasAReplicaInEachRack() {
        // Given
        sixBrokers("aabbcc");

        // When
        create("orders", 12, 3);
        create("users", 12, 2);
        run(new ControllerRequest.CreateInternalTopic(InternalTopic.CONSUMER_OFFSETS.topic()));
        run(new ControllerRequest.CreatePartitions(List.of(new NewPartitions("orders", 18, List.of())), false));

        // Then
        assertThat(Racks.sharing(image)).isZero();
        for (int broker = 1; broker <= 6; broker++) {
            assertThat(replicas("orders", broker)).as("replicas of %s", broker).isEqualTo(9);
            assertThat(leads("orders", broker)).as("led by %s", broker).isEqualTo(3);
            assertThat(replicas("users", broker)).as("replicas of %s", broker).isEqualTo(4);
        }
        assertThat(image.placementGroups()).as("no group was needed besides").hasSize(64);
        assertThat(image.isRebalancing()).isFalse();
    }

    @Test
    void thePartitionsOfOneLeaderHaveFollowersInBothOtherRacks() {
        sixBrokers("aabbcc");

        create("orders", 24, 2);

        assertThat(image.topic("orders").orElseThrow().partitions())
                .filteredOn(partition -> partition.replicas().get(0) == 1)
                .extracting(partition -> partition.replicas().get(1))
                .containsExactlyInAnyOrder(3, 4, 5, 6);
    }

    @Test
    void aBrokerThatIsAwayIsReplacedByOneOfItsRack() {
        // Given
        sixBrokers("aabbcc");
        live.remove(3);

        // When
        create("orders", 12, 3);

        // Then
        assertThat(Racks.sharing(image)).isZero();
        assertThat(replicas("orders", 3)).isZero();
        assertThat(replicas("orders", 4)).isEqualTo(12);
    }

    @Test
    void brokersWithoutARackAreUsedAsOneRack() {
        // Given
        sixBrokers("aa    ");

        // When
        create("orders", 12, 2);

        // Then
        assertThat(image.topic("orders").orElseThrow().partitions())
                .allSatisfy(partition -> assertThat(partition.replicas()).containsAnyOf(1, 2));
    }

    @Test
    void partitionsStayWhileRacksAreGivenOutAndMoveWithTheLastOne() {
        // Given
        sixBrokers("      ");
        create("orders", 12, 3);
        create("users", 6, 1);

        // When the brokers are restarted with a rack, one after the other
        for (int broker = 1; broker <= 5; broker++) {
            register(broker, "aabbcc".charAt(broker - 1));
            assertThat(image.isRebalancing()).as("after %s", broker).isFalse();
        }
        register(6, 'c');

        // Then
        assertThat(Racks.sharing(image)).isPositive();
        assertThat(image.isRebalancing()).isTrue();
        assertThat(finish()).as("partitions moved").isPositive();
        assertThat(Racks.sharing(image)).isZero();
        assertThat(image.isRebalancing()).isFalse();
    }

    @Test
    void aBrokerThatComesBackWithItsRackMovesNothing() {
        // Given a topic that somebody put into one rack
        sixBrokers("aabbcc");
        run(new ControllerRequest.CreateTopics(
                List.of(new NewTopic("orders", -1, (short) -1, List.of(List.of(1, 2)), Map.of())), false));
        assertThat(Racks.sharing(image)).isEqualTo(1);

        // When
        register(2, 'a');

        // Then
        assertThat(image.isRebalancing()).isFalse();

        // When somebody asks for it
        BalancingTest.set(this::configs, "", MetadataImage.REBALANCE, "true");
        finish();

        // Then
        assertThat(Racks.sharing(image)).isZero();
    }

    @Test
    void aBrokerThatMovesToAnotherRackOrJoinsOrLeavesKeepsReplicasApart() {
        // Given
        sixBrokers("aabbcc");
        create("orders", 12, 3);

        // When it is in another rack
        register(2, 'b');
        finish();
        assertThat(Racks.sharing(image)).isZero();

        // When a fourth rack comes
        register(7, 'd');
        finish();
        assertThat(Racks.sharing(image)).isZero();
        assertThat(replicas("orders", 7)).isPositive();

        // When the only other broker of a rack leaves
        BalancingTest.set(this::configs, "1", MetadataImage.DRAIN, "true");
        finish();

        // Then
        assertThat(replicas("orders", 1)).isZero();
        assertThat(Racks.sharing(image)).isZero();
        assertThat(run(new ControllerRequest.UnregisterBroker(1)).error()).isEqualTo(ErrorCode.NONE);
        create("later", 12, 3);
        assertThat(Racks.sharing(image)).isZero();
    }

    @Test
    void topicsOfAClusterThatHasGrownUseAllBrokers() {
        // Given groups that hold partitions and have the new broker last
        sixBrokers("aabbcc");
        create("orders", 64, 1);
        register(7, 'a');
        finish();

        // When
        create("later", 14, 3);

        // Then
        assertThat(Racks.sharing(image)).isZero();
        assertThat(IntStream.rangeClosed(1, 7).map(broker -> leads("later", broker)))
                .containsOnly(2);
    }

    private List<ConfigResult> configs(ControllerRequest<List<ConfigResult>> request) {
        return run(request);
    }

    /** Until nothing moves any more. How many partitions have moved. */
    private int finish() {
        int moved = 0;
        int before;
        do {
            before = moved;
            run(new ControllerRequest.ContinueBalancing(List.copyOf(live)));
            moved += changing().size();
            while (!changing().isEmpty()) {
                run(new ControllerRequest.ReportReplicas(changing()));
            }
        } while (moved > before);
        return moved;
    }

    private List<ControllerRequest.ReplicaReport> changing() {
        List<ControllerRequest.ReplicaReport> reports = new ArrayList<>();
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                if (partition.isChanging()) {
                    reports.add(new ControllerRequest.ReplicaReport(
                            topic.id(), partition.partition(), partition.version(), List.copyOf(live)));
                }
            }
        }
        return reports;
    }

    private int replicas(String topic, int broker) {
        return (int) image.topic(topic).orElseThrow().partitions().stream()
                .filter(partition -> partition.isOn(broker))
                .count();
    }

    private int leads(String topic, int broker) {
        return (int) image.topic(topic).orElseThrow().partitions().stream()
                .filter(partition -> partition.replicas().get(0) == broker)
                .count();
    }

    private void register(int broker, char rack) {
        run(new ControllerRequest.RegisterBroker(
                broker,
                "h" + broker,
                9092,
                rack == ' ' ? null : String.valueOf(rack),
                new UUID(0, broker),
                MetadataLevels.KNOWN));
        live.add(broker);
    }

    private void create(String topic, int partitions, int replicas) {
        run(new ControllerRequest.CreateTopics(
                List.of(new NewTopic(topic, partitions, (short) replicas, List.of(), Map.of())), false));
    }

    private <R> R run(ControllerRequest<R> request) {
        Decision<R> decision = core.decide(image, request, live);
        image = image.with(
                decision.records(), image.offset() + decision.records().size());
        return decision.answer();
    }
}
