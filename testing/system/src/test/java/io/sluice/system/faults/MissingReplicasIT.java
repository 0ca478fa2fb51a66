/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.checker.Verdict;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A partition outlives the loss of all but one of its replicas, one after the other, and nothing acknowledged is lost when they are back. */
@Tag("soak")
@Timeout(600)
class MissingReplicasIT {
    private static final String TOPIC = "orders";
    private static final Duration WITHIN = Duration.ofMinutes(2);

    /** The goal is 15 seconds, but only an idle machine can be held to it. */
    private static final Duration GOES_ON_WITHIN = Duration.ofSeconds(Long.getLong("sluice.resumed.seconds", 90));

    /** Seconds between two kills. Without it, the second one waits until all partitions go on without the first node. */
    private static final Long APART = Long.getLong("sluice.apart.seconds");

    @RegisterExtension
    final Clusters clusters = new Clusters();

    /** Waits until so many partitions go on without a replica. */
    private static void awaitMissing(TestNode seen, long partitions) {
        await("partitions without a replica")
                .atMost(WITHIN)
                .untilAsserted(() -> assertThat(seen.metric("sluice_partitions_missing_replicas"))
                        .isEqualTo((double) partitions));
    }

    private static void killAndGoOn(TestNode node, Workload workload, String what) {
        workload.note("kill -9 of " + node);
        node.kill();
        Duration took = workload.awaitWrittenAndRead(GOES_ON_WITHIN);
        System.out.printf("%s is killed: writes and reads go on after %d ms%n", what, took.toMillis());
    }

    private static void assertNothingLost(Workload workload) throws Exception {
        Verdict verdict = workload.finish();
        assertThat(verdict.clean()).as("%s", verdict).isTrue();
    }

    @Test
    void ofTwoReplicasEitherMayGo() throws Exception {
        // Given
        TestCluster cluster = clusters.start(3, builder -> builder.set("offsets.topic.num.partitions", 6));
        try (Workload workload = Workload.start(new Workload.Options(cluster.bootstrap(), TOPIC, 3, 2, 1, 1))) {
            workload.awaitWrittenAndRead(WITHIN);
            workload.awaitCommits(WITHIN);
            assertThat(cluster.log()).as("the log of a new cluster").doesNotContain("may be lost");

            // When
            for (int id = 1; id <= 2; id++) {
                TestNode node = cluster.node(id);
                killAndGoOn(node, workload, "one of two replicas");
                node.start();
                awaitMissing(cluster.node(3), 0);
            }

            // Then
            workload.awaitProgress(WITHIN);
            assertNothingLost(workload);
        }
    }

    @Test
    void ofThreeReplicasTheLastOneGoesOn() throws Exception {
        // Given: 4 and 5 have no vote on the metadata
        TestCluster cluster = clusters.start(5, builder -> builder.set("min.insync.replicas", 1));
        try (Workload workload = Workload.start(new Workload.Options(cluster.bootstrap(), TOPIC, 5, 3, 1, 2))) {
            workload.awaitWrittenAndRead(WITHIN);
            workload.awaitCommits(WITHIN);
            Map<String, List<List<Integer>>> replicas = replicas(cluster);
            assertThat(replicas.get(TOPIC)).anyMatch(nodes -> nodes.containsAll(List.of(4, 5)));

            // When
            long firstKill = System.nanoTime();
            killAndGoOn(cluster.node(5), workload, "one of three replicas");
            if (APART == null) {
                awaitMissing(
                        cluster.node(1),
                        replicas.values().stream()
                                .flatMap(List::stream)
                                .filter(nodes -> nodes.contains(5))
                                .count());
                workload.awaitWrittenAndRead(WITHIN);
                workload.awaitCommits(WITHIN);
            } else {
                await("the time of the second kill")
                        .atMost(WITHIN)
                        .until(() -> since(firstKill).toSeconds() >= APART);
                assertThat(since(firstKill).toSeconds())
                        .as("seconds between the kills")
                        .isEqualTo(APART);
            }
            System.out.printf("the kills are %d ms apart%n", since(firstKill).toMillis());
            killAndGoOn(cluster.node(4), workload, "the second of three replicas");
            cluster.node(4).launch();
            cluster.node(5).launch();
            awaitMissing(cluster.node(1), 0);

            // Then
            workload.awaitProgress(WITHIN);
            assertNothingLost(workload);
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    /** By topic: the nodes of each partition. */
    private static Map<String, List<List<Integer>>> replicas(TestCluster cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            return admin.describeTopics(List.of(TOPIC, "__consumer_offsets")).allTopicNames().get().values().stream()
                    .collect(Collectors.toMap(
                            TopicDescription::name,
                            topic -> topic.partitions().stream()
                                    .map(partition -> partition.replicas().stream()
                                            .map(Node::id)
                                            .toList())
                                    .toList()));
        }
    }
}
