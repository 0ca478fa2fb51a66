/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.checker.Verdict;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.workload.Workload;
import io.sluice.testing.Requirement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What three nodes are for: one of them goes away under load, in each way in which it can, and clients hardly notice. */
@Timeout(300)
class FailoverIT {
    private static final String TOPIC = "orders";
    private static final Duration SERVES_AGAIN_WITHIN = Duration.ofMinutes(2);
    private static final Duration STOPS_WITHIN = Duration.ofMinutes(2);
    private static final Duration JOINS_WITHIN = Duration.ofMinutes(2);

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private TestCluster cluster;
    private Workload workload;
    private Leaders leaders;

    @BeforeEach
    void threeNodesUnderLoad() throws Exception {
        cluster = clusters.start(3, builder -> builder.set("offsets.topic.num.partitions", 6));
        workload = Workload.start(new Workload.Options(cluster.bootstrap(), TOPIC, 6, 3, 2, 1));
        leaders = new Leaders(cluster, TOPIC, workload.groups());
        workload.awaitProgress(JOINS_WITHIN);
        workload.awaitCommits(JOINS_WITHIN);
    }

    @AfterEach
    void endClients() {
        if (workload != null) {
            workload.close();
        }
    }

    @Test
    void theCoordinatorOfAGroupIsKilled() throws Exception {
        // Given
        TestNode coordinator = leaders.ofGroup("g1").orElseThrow();
        workload.takeLongestGap();
        // When
        workload.note("kill -9 of " + coordinator);
        coordinator.kill();
        // Then
        workload.awaitProgress(SERVES_AGAIN_WITHIN); // it led partitions too
        printGap("kill -9 of a leader");
        workload.awaitCommits(SERVES_AGAIN_WITHIN);
        coordinator.start();
        assertAllTrue();
    }

    @Test
    @Tag("soak")
    void theLeadersOfAKilledNodeGoToBothOthers() throws Exception {
        try (Admin admin = cluster.admin()) {
            // Given
            List<Integer> replicas = List.of(3, 1, 2);
            admin.createTopics(
                            List.of(new NewTopic("alike", Map.of(0, replicas, 1, replicas, 2, replicas, 3, replicas))))
                    .all()
                    .get();
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(leadersOf(admin, "alike")).containsOnly(3));

            // When
            cluster.node(3).kill();

            // Then
            await().untilAsserted(() -> assertThat(leadersOf(admin, "alike")).containsExactlyInAnyOrder(1, 1, 2, 2));
            cluster.node(3).start();
            await().untilAsserted(() -> assertThat(leadersOf(admin, "alike")).containsOnly(3));
        }
        assertAllTrue();
    }

    @Test
    @Tag("soak")
    void allNodesAreRestartedOneAfterTheOther() throws Exception {
        workload.takeLongestGap();
        // When
        for (TestNode node : cluster.nodes()) {
            workload.note("SIGTERM to " + node);
            long began = System.nanoTime();
            assertThat(node.stop()).as("exit code of %s", node).isZero();
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as("time to stop %s", node)
                    .isLessThan(STOPS_WITHIN);
            workload.awaitProgress(SERVES_AGAIN_WITHIN);
            node.start();
            workload.awaitProgress(SERVES_AGAIN_WITHIN);
        }
        // Then
        printGap("rolling restart");
        assertThat(workload.failedSends()).as("failed sends").isZero();
        assertAllTrue();
    }

    @Test
    @Tag("soak")
    void aNodeThatLostItsDiskStandsInForAnother() throws Exception {
        // Given
        TestNode wiped = cluster.node(1);
        TestNode next = cluster.node(2);
        workload.note(wiped + " loses its disk");
        wiped.kill();
        wiped.wipe();
        wiped.start();
        cluster.awaitTrusted();
        // When
        workload.note("kill -9 of " + next);
        next.kill();
        // Then
        workload.awaitProgress(SERVES_AGAIN_WITHIN);
        next.start();
        assertAllTrue();
    }

    @Test
    @Tag("soak")
    void aLeaderIsCutOffFromTheOthers() throws Exception {
        // Given
        Requirement.check("root and iproute2", cluster.canCut());
        TestNode leader = leaders.ofPartition(0).orElseThrow();
        // When
        workload.note(leader + " is cut off");
        cluster.isolate(leader);
        // Then
        workload.awaitProgress(SERVES_AGAIN_WITHIN);
        printGap("a leader is cut off");
        cluster.makeWhole();
        workload.awaitProgress(SERVES_AGAIN_WITHIN);
        assertAllTrue();
    }

    private static List<Integer> leadersOf(Admin admin, String topic) throws Exception {
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().stream()
                .map(partition ->
                        partition.leader() == null ? -1 : partition.leader().id())
                .toList();
    }

    private void printGap(String situation) {
        System.out.printf("%s: longest gap %s%n", situation, workload.takeLongestGap());
    }

    private void assertAllTrue() throws Exception {
        Verdict verdict = workload.finish();
        assertThat(verdict.clean()).as("%s", verdict).isTrue();
        cluster.awaitSameLogs(TOPIC);
    }
}
