/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.testing.NodeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/guides/flink-and-spark.md against three nodes, and then kills a node and the job. */
@Tag("soak")
@Tag("processors")
class FlinkAndSparkIT {
    @RegisterExtension
    final Clusters clusters = new Clusters();

    @TempDir
    private Path folder;

    private TestCluster cluster;
    private Reference reference;

    @BeforeEach
    void start() {
        cluster = clusters.start(
                3,
                builder -> NodeSettings.of(Map.of("default.replication.factor", "3", "min.insync.replicas", "2"))
                        .forEach(builder::set));
        reference = new Reference(cluster.bootstrap());
    }

    @AfterEach
    void stop() {
        reference.close();
    }

    @Test
    void flinkWritesEachSumOnce() throws Exception {
        try (var job = new SalesJob("flink", cluster.bootstrap(), reference, folder)) {
            job.assertItPrintsWhatTheGuideShows();

            new KillScenario(cluster, reference, job).run();
        }
    }

    @Test
    void theNewestSumsOfSparkAreRight() throws Exception {
        try (var job = new SalesJob("spark", cluster.bootstrap(), reference, folder)) {
            job.assertItPrintsWhatTheGuideShows();

            for (Runnable kill : List.<Runnable>of(this::killLeaderOfInput, job::kill)) {
                feedUntilProgress(job);
                kill.run();
                feedUntilProgress(job);
            }

            job.awaiting("all sums").untilAsserted(job::assertNewestSumsMatchInput);
            assertThat(job.results())
                    .as("a job that ignored its checkpoint would write the first sum again")
                    .containsOnlyOnce(Map.entry("2026-01-05 10:00 apples", 5L));
        }
    }

    private void killLeaderOfInput() {
        cluster.awaitTrusted();
        cluster.node(reference.leaderOf("sales")).kill();
    }

    private static void feedUntilProgress(SalesJob job) {
        int before = job.awaiting("the sums")
                .until(job::results, sums -> !sums.isEmpty())
                .size();
        job.awaiting("more sums").until(() -> {
            job.feed();
            return job.results().size() > before;
        });
    }
}
