/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.broker.StoredData;
import io.sluice.system.checker.Verdict;
import io.sluice.system.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Grows a single node of an earlier version to three and five nodes, and shrinks it to three others, under load. */
@Tag("soak")
class GrowthIT {
    /** Commit 84f6ebcd has written it, which stored no voters. */
    private static final String STORED = "version-1-level-10-queries.zip";

    private static final String OLD_TOPIC = "orders";
    private static final Duration WITHIN = Duration.ofMinutes(2);

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private TestCluster cluster;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void nothingIsLostFromOneVoterToThreeToFiveAndBack() throws Exception {
        // Given
        cluster = clusters.make(5, builder -> builder.set("sluice.sql.enable", false));
        cluster.nodes().forEach(TestNode::omitVoters);
        StoredData.unpack(STORED, cluster.node(1).data());
        cluster.startFirst(1);
        List<String> old = oldRecords();
        try (var workload = Workload.start(new Workload.Options(cluster.bootstrap(), "growing", 3, 1, 1, 1))) {
            workload.awaitCommits(WITHIN);

            // When
            cluster.startFirst(3);
            changeVoters(workload, "1,2,3");
            sluice("topics configure --all --replicas 3");
            kill(workload, 1);
            cluster.startFirst(5);
            changeVoters(workload, "1,2,3,4,5");
            changeVoters(workload, "3,4,5");
            retire(List.of(1, 2));
            kill(workload, 3);
            cluster.node(3).start();

            // Then
            Verdict verdict = workload.finish();
            System.out.println(verdict);
            assertThat(verdict.clean()).as("%s", verdict).isTrue();
        }
        assertThat(oldRecords()).isNotEmpty().isEqualTo(old);
        assertThat(cluster.log()).doesNotContain("may be lost");
        assertThat(cluster.nodes()).extracting(TestNode::starts).containsExactly(2, 1, 2, 1, 1);
    }

    private void changeVoters(Workload workload, String voters) throws IOException {
        workload.note("voters " + voters);
        sluice("cluster voters " + voters);
        for (TestNode node :
                cluster.nodes().stream().filter(TestNode::isRunning).toList()) {
            await(node + " knows the voters")
                    .untilAsserted(() ->
                            assertThat(node.get("/v1/cluster").path("voters")).hasToString("[" + voters + "]"));
        }
        workload.awaitProgress(WITHIN);
    }

    private void kill(Workload workload, int node) {
        workload.note("killing node " + node);
        cluster.node(node).kill();
        workload.awaitProgress(WITHIN);
        workload.awaitCommits(WITHIN);
    }

    private void retire(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            sluice("cluster drain " + node);
        }
        for (int id : nodes) {
            TestNode node = cluster.node(id);
            await(node + " is empty")
                    .atMost(WITHIN)
                    .untilAsserted(() -> assertThat(node.get("/v1/nodes")
                                    .at("/nodes/" + (id - 1) + "/replicas")
                                    .asInt(-1))
                            .isZero());
        }
        for (int node : nodes) {
            assertThat(cluster.node(node).stop()).isZero();
            await("node " + node + " is unregistered")
                    .ignoreExceptions()
                    .untilAsserted(() -> sluice("cluster unregister " + node));
        }
    }

    private List<String> oldRecords() throws IOException {
        return Shell.output(words("consume " + OLD_TOPIC)).lines().sorted().toList();
    }

    private void sluice(String command) throws IOException {
        System.out.println("sluice " + command);
        Shell.run(words(command));
    }

    private String[] words(String command) throws IOException {
        String arguments = command + " --timeout " + WITHIN.toSeconds() + " --bootstrap " + cluster.bootstrap();
        return Stream.concat(Stream.of(SluiceProcess.launcher().toString()), Stream.of(arguments.split(" ")))
                .toArray(String[]::new);
    }
}
