/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.cluster.controller.ControllerAccess;
import io.sluice.cluster.controller.ControllerDirectory.Answer;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.controller.ControllerRequest.StandingReport;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Broker 1 has replicas of partitions whose other replica is on broker 2, which is away. The controller reduces none of them. */
class MissingReplicasTest {
    private final List<List<StandingReport>> requests = new ArrayList<>();

    private final Peers peers = new Peers(1);
    private List<Integer> replicas = List.of(1, 2);
    private final ControllerAccess controller = new ControllerAccess() {
        @Override
        public <R> CompletionStage<Answer<R>> ask(ControllerRequest<R> request, int timeoutMs) {
            requests.add(((ControllerRequest.ReduceSets) request).reports());
            return new CompletableFuture<>();
        }
    };

    /** @param partitions of each of two topics */
    private MissingReplicas twoTopics(int partitions) {
        ClusterImage image = ClusterImage.EMPTY.with(
                List.of(
                        new MetadataRecord.ClusterCreated("c", 1),
                        new MetadataRecord.BrokerRegistered(
                                2, "h2", 9092, null, 1, new UUID(0, 2), MetadataLevels.KNOWN),
                        topic(1, "orders", partitions),
                        topic(2, "users", partitions)),
                5);
        return new MissingReplicas(
                peers,
                (topicId, partition, command) -> ((PartitionCommand.DescribeStanding) command)
                        .reply()
                        .accept(new ReplicaCore.Standing(0, true, List.of(1))),
                controller,
                () -> image,
                InstantSource.fixed(Instant.EPOCH),
                0);
    }

    private MetadataRecord topic(int id, String name, int partitions) {
        return new MetadataRecord.TopicCreated(
                new UUID(7, id),
                name,
                false,
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new PartitionInfo(partition, 0, replicas))
                        .toList(),
                Map.of());
    }

    /** The answers to one look are told with the next. */
    private static void report(MissingReplicas missing, int times) {
        for (int look = 0; look <= times; look++) {
            missing.look();
        }
    }

    @Test
    void allPartitionsAreInOneRequest() {
        // Given
        MissingReplicas missing = twoTopics(300);

        // When
        report(missing, 1);

        // Then
        assertThat(requests).hasSize(1);
        assertThat(requests.get(0))
                .hasSize(600)
                .doesNotHaveDuplicates()
                .allMatch(report -> report.missing().equals(List.of(2)));
    }

    @Test
    void partitionsThatCanNotBeReducedDoNotKeepOthersWaiting() {
        // Given more partitions than fit into two requests
        MissingReplicas missing = twoTopics(1_250);

        // When
        report(missing, 3);

        // Then
        assertThat(requests).extracting(List::size).containsExactly(1_000, 1_000, 1_000);
        assertThat(requests.stream().flatMap(List::stream).distinct().count()).isEqualTo(2_500);
    }

    @Test
    void aReplicaWithAFullDiskIsReliedOnOnlyAsTheLastOne() {
        peers.setFullDisk(1, true);

        report(twoTopics(1), 1);
        replicas = List.of(1, 2, 3);
        report(twoTopics(1), 1);

        assertThat(requests.get(0).get(0).standing()).containsExactly(1);
        assertThat(requests.get(1).get(0).standing()).isEmpty();
    }
}
