/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.checker.Verdict;
import io.sluice.system.workload.Workload;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Restarts each node of a cluster under load, as docs/guides/operations.md describes it. */
class RollingRestartIT {

    private static final Duration WITHIN = Duration.ofMinutes(2);

    @RegisterExtension
    final Clusters clusters = new Clusters();

    @Test
    @Tag("slow")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void recordsGroupsAndTransactionsContinue() throws Exception {
        // Given
        TestCluster cluster = clusters.make(
                3,
                builder -> builder.patient()
                        .set("offsets.topic.num.partitions", 6)
                        .set("transaction.state.log.num.partitions", 6));
        cluster.start();
        try (var workload = Workload.startPatient(new Workload.Options(cluster.bootstrap(), "orders", 3, 3, 2, 1))) {
            workload.awaitCommits(WITHIN);
            workload.startTransactions();

            awaitClients(workload);

            // When
            for (TestNode node : cluster.nodes()) {
                workload.note("restarting " + node);
                assertThat(node.stop()).as("exit code of %s", node).isZero();
                node.start();
                awaitClients(workload);
            }

            // Then
            assertNothingWentWrong(cluster, workload);
        }
    }

    private static void awaitClients(Workload workload) {
        workload.awaitProgress(WITHIN);
        workload.awaitCommits(WITHIN);
        workload.awaitTransactions(WITHIN);
    }

    private static void assertNothingWentWrong(TestCluster cluster, Workload workload) throws Exception {
        Verdict verdict = workload.finish();
        System.out.println(verdict);
        assertThat(verdict.clean()).as("%s", verdict).isTrue();
        assertThat(workload.failedSends()).as("failed sends").isZero();
        assertThat(cluster.nodes())
                .extracting(TestNode::starts)
                .as("starts of each node")
                .containsOnly(2);
    }
}
