/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.controller.ControllerRequest.ReduceSets;
import io.sluice.cluster.controller.ControllerRequest.ReplicaReport;
import io.sluice.cluster.controller.ControllerRequest.ReportReplicas;
import io.sluice.cluster.controller.ControllerRequest.StandingReport;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReductionsTest {
    private static final UUID ORDERS = new UUID(7, 7);

    private ClusterImage image = image(List.of(1, 2));

    private static ClusterImage image(List<Integer> replicas) {
        return ClusterImage.EMPTY.with(
                List.of(
                        new MetadataRecord.ClusterCreated("c", 1),
                        new MetadataRecord.PlacementGroupsSet(List.of(List.of(1, 2, 3))),
                        new MetadataRecord.TopicCreated(
                                ORDERS, "orders", false, List.of(new PartitionInfo(0, 0, replicas)), Map.of())),
                4);
    }

    private PartitionInfo orders() {
        return image.topic(ORDERS).orElseThrow().partitions().get(0);
    }

    private ErrorCode apply(Decision<ErrorCode> decision) {
        if (!decision.records().isEmpty()) {
            image = image.with(decision.records(), image.offset() + 1);
        }
        return decision.answer();
    }

    private ErrorCode reduce(int version, boolean inForce, List<Integer> standing, Integer... missing) {
        return apply(Reductions.decide(
                image,
                new ReduceSets(List.of(new StandingReport(ORDERS, 0, version, inForce, standing, List.of(missing))))));
    }

    private void report(int version, Integer... acknowledging) {
        apply(Reassignments.decide(
                image, new ReportReplicas(List.of(new ReplicaReport(ORDERS, 0, version, List.of(acknowledging))))));
    }

    @Test
    void ofTwoReplicasTheOneThatIsLeftGoesOn() {
        // When
        reduce(0, false, List.of(2), 1);

        // Then
        assertThat(orders().replicas()).containsExactly(2);
        assertThat(orders().version()).isEqualTo(1);
        assertThat(orders().expected()).containsExactly(1, 2);
        assertThat(orders().isMoving()).isFalse();
        assertThat(orders().isOn(1)).isTrue();
        assertThat(orders().set().isEnough(2)).isFalse();
        assertThat(orders().set().isEnough(1)).isTrue();
    }

    @Test
    void allPartitionsOfAReportAreReducedByOneDecision() {
        // Given
        UUID users = new UUID(8, 8);
        List<PartitionInfo> partitions = IntStream.range(0, 999)
                .mapToObj(partition -> new PartitionInfo(partition, 0, List.of(1, 2)))
                .toList();
        image = image.with(List.of(new MetadataRecord.TopicCreated(users, "users", false, partitions, Map.of())), 5);
        List<StandingReport> reports = new ArrayList<>();
        image.topics()
                .values()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> reports.add(new StandingReport(
                                topic.id(), partition.partition(), 0, true, List.of(2), List.of(1)))));

        // When
        Decision<ErrorCode> decision = Reductions.decide(image, new ReduceSets(reports));
        apply(decision);

        // Then
        assertThat(decision.records()).as("one record for each topic").hasSize(2);
        assertThat(image.topics().values().stream().flatMap(topic -> topic.partitions().stream()))
                .hasSize(1_000)
                .allMatch(partition -> partition.replicas().equals(List.of(2)) && partition.version() == 1);
    }

    @Test
    void whoComesBackHasItsVoteOnceItHasCaughtUpAndThePartitionIsAsItWas() {
        // Given
        PartitionInfo before = orders();
        reduce(0, true, List.of(2), 1);

        // When
        report(1, 2);
        report(1, 2, 1);
        assertThat(orders().replicas()).containsExactly(2, 1);
        assertThat(orders().before()).containsExactly(2);
        report(2, 2, 1);

        // Then
        assertThat(orders()).isEqualTo(new PartitionInfo(0, before.group(), List.of(1, 2), 2, List.of(), null));
    }

    @Test
    void oneAfterTheOtherOfThreeMayGo() {
        // Given
        image = image(List.of(1, 2, 3));

        // When
        reduce(0, true, List.of(2, 3), 1);
        report(1, 2, 3);
        reduce(1, false, List.of(3), 1, 2);

        // Then
        assertThat(orders().replicas()).containsExactly(3);
        assertThat(orders().expected()).containsExactly(1, 2, 3);
    }

    @Test
    void withoutAMajorityNobodyGoesOn() {
        // Given
        image = image(List.of(1, 2, 3));

        // When
        reduce(0, false, List.of(3), 1, 2);

        // Then
        assertThat(orders().replicas()).containsExactly(1, 2, 3);
    }

    /** The one that is left may lack what the two others have committed since. */
    @Test
    void aSetThatIsNotKnownToBeInForceIsTakenBackAndNotReducedFurther() {
        // Given
        image = image(List.of(1, 2, 3));
        reduce(0, true, List.of(2, 3), 1);

        // When
        reduce(1, false, List.of(3), 1, 2);
        assertThat(orders().replicas()).containsExactly(2, 3);
        reduce(1, false, List.of(1, 3), 2);

        // Then
        assertThat(orders().replicas()).containsExactly(1, 2, 3);
        assertThat(orders().version()).isEqualTo(2);
    }

    @Test
    void aReportAboutAnOlderSetDoesNothing() {
        // Given
        reduce(0, true, List.of(2), 1);

        // When
        reduce(0, true, List.of(1), 2);

        // Then
        assertThat(orders().replicas()).containsExactly(2);
    }
}
