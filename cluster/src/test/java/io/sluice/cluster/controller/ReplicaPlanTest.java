/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller.NewTopic;
import io.sluice.cluster.metadata.Controller.PartitionResult;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.Racks;
import io.sluice.cluster.placement.ReplicaPlan;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaPlanTest {
    private final ControllerCore core = new ControllerCore(
            new ControllerCoreTest.Rules(), new PartitionLimits(10_000, 10_000, 9_000), () -> new UUID(0, 100));
    private ClusterImage image = ClusterImage.EMPTY;

    @ParameterizedTest
    @CsvSource({"5, 1, 1, 3", "12, 3, 1, 3", "12, 1, 2, 3", "30, 3, 2, 5", "6, 3, 3, 2", "5, 1, 3, 1"})
    void manyPartitionsKeepTheirLeadersAndAreSpreadEvenly(int brokers, int racks, int from, int to) throws Exception {
        // Given
        create(brokers, racks, 10_000, from);
        List<List<Integer>> before = targets();

        // When
        List<PartitionResult> results = change(to);

        // Then
        assertThat(results.stream().map(PartitionResult::error).distinct()).containsExactly(ErrorCode.NONE);
        List<List<Integer>> after = targets();
        for (int partition = 0; partition < after.size(); partition++) {
            List<Integer> replicas = after.get(partition);
            assertThat(replicas).hasSize(to).startsWith(before.get(partition).get(0));
            assertThat(replicas.stream().filter(before.get(partition)::contains).count())
                    .isEqualTo(Math.min(from, to));
            assertThat(replicas.stream()
                            .map(broker -> broker % racks)
                            .distinct()
                            .count())
                    .isEqualTo(Math.min(racks, to));
        }
        long share = 10_000L * to / brokers;
        for (int broker : image.brokers().keySet()) {
            assertThat(after.stream()
                            .filter(replicas -> replicas.contains(broker))
                            .count())
                    .isBetween(share * 95 / 100, share * 105 / 100);
        }
    }

    @Test
    void thePartitionsOfOneLeaderGetDifferentFollowers() throws Exception {
        create(3, 1, 6, 1);

        change(2);

        assertThat(targets()).doesNotHaveDuplicates();
    }

    @Test
    void aChangeThatIsUnderWayCanBeTakenBack() throws Exception {
        create(3, 1, 6, 1);
        List<List<Integer>> before = targets();
        change(3);

        change(1);

        assertThat(targets()).isEqualTo(before);
        assertThat(image.topics().get("t").partitions()).noneMatch(PartitionInfo::isMoving);
    }

    @Test
    void nothingChangesIfANodeWouldGetTooManyReplicas() throws Exception {
        create(3, 1, 9_001, 1);

        List<PartitionResult> results = change(3);

        assertThat(results.get(0).message()).contains("sluice.node.replicas.max");
        assertThat(targets()).allMatch(replicas -> replicas.size() == 1);
    }

    @Test
    void drainedAndMissingNodesLoseTheirReplicasFirstAndGetNone() throws Exception {
        ReplicaPlan plan = new ReplicaPlan(2, Set.of(2, 3, 4), Set.of(2), Racks.UNKNOWN);

        var changes = plan.changes("t", List.of(List.of(1, 2, 3, 4), List.of(2), List.of(4)), 1);

        assertThat(changes)
                .hasSize(3)
                .allSatisfy(change -> assertThat(change.replicas()).containsOnly(3, 4));
    }

    @Test
    void aPartitionWithoutARunningReplicaIsNamed() {
        ReplicaPlan plan = new ReplicaPlan(2, Set.of(2, 3), Set.of(), Racks.UNKNOWN);

        assertThatThrownBy(() -> plan.changes("t", List.of(List.of(2), List.of(1)), 1))
                .hasMessageContaining("partition 1 is only on the missing nodes [1]");
    }

    private void create(int brokers, int racks, int partitions, int replicas) {
        List<Integer> ids = IntStream.rangeClosed(1, brokers).boxed().toList();
        run(new ControllerRequest.Bootstrap("c", 64, List.of(1)));
        ids.forEach(id -> run(new ControllerRequest.RegisterBroker(
                id, "h", 9092, "rack" + id % racks, new UUID(0, id), MetadataLevels.KNOWN)));
        run(new ControllerRequest.CreateTopics(
                List.of(new NewTopic("t", partitions, (short) replicas, List.of(), Map.of())), false));
    }

    private List<PartitionResult> change(int replicas) throws Exception {
        ReplicaPlan plan = new ReplicaPlan(replicas, image.brokers().keySet(), Set.of(), Racks.of(image));
        return run(new ControllerRequest.AlterReassignments(plan.changes("t", targets(), 1), true));
    }

    private List<List<Integer>> targets() {
        return image.topics().get("t").partitions().stream()
                .map(PartitionInfo::target)
                .toList();
    }

    private <R> R run(ControllerRequest<R> request) {
        Decision<R> decision = core.decide(image, request, Placement.brokers(image));
        image = image.with(
                decision.records(), image.offset() + decision.records().size());
        return decision.answer();
    }
}
