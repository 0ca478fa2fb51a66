/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.checker.Verdict;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.workload.Workload;
import io.sluice.testing.Requirement;
import io.sluice.testing.Seed;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Random trouble on three nodes and their object store under load: afterwards all that clients were told is true.
 *
 * <p>{@code -Dsluice.faults=N} makes N faults (the profile {@code faults} 100), {@code -Dsluice.seed=S} chooses them, {@code -Dsluice.fault.kinds=KILL,STOP}
 * of these kinds only. The README of this module lists all options.
 */
@Tag("soak")
@Tag("faults")
class RandomFaultsIT {
    private static final int FAULTS = Integer.getInteger("sluice.faults", 2);
    private static final String TOPIC = "orders";
    private static final Duration SERVES_WITHIN = Duration.ofMinutes(2);

    /** Each partition closes a segment every few seconds, and keeps about one of those that are uploaded. */
    private static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "internal.segment.bytes", "8192", "local.retention.bytes", "8192");

    /** The goal is 10 seconds, but only an idle machine can be held to it. */
    private static final Duration STABLE_WITHIN = Duration.ofSeconds(Long.getLong("sluice.stable.seconds", 90));

    @RegisterExtension
    final Clusters clusters = new Clusters();

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void whatClientsWereToldIsTrue() throws Exception {
        long seed = Seed.get();
        System.out.println("seed " + seed + " (repeat with -Dsluice.seed=" + seed + ")");
        // Given
        int nodes = Integer.getInteger("sluice.nodes", 3);
        TestCluster cluster = clusters.make(
                nodes,
                builder -> builder.withStore()
                        .set("sluice.tier.s3.timeout.ms", 2_000) // a slow store misses some deadlines
                        .set("transaction.state.log.num.partitions", 6)
                        .set("offsets.topic.num.partitions", 6));
        // Disks in memory can run full. The last node gets an ext4, which can be slow or lose power.
        cluster.nodes().subList(0, nodes - 1).forEach(TestNode::useMemoryDisk);
        cluster.node(nodes).useLoopDisk();
        cluster.start();
        int replication = Math.min(3, nodes);
        var options = new Workload.Options(cluster.bootstrap(), TOPIC, 6, replication, Math.min(2, replication), seed);
        try (var workload = Workload.start(options, TIERED)) {
            workload.awaitCommits(SERVES_WITHIN);
            workload.startTransactions();
            workload.startSeeking();
            var faults = new Faults(cluster, workload, TOPIC, seed);
            workload.awaitProgress(SERVES_WITHIN);
            workload.awaitTransactions(SERVES_WITHIN);
            workload.awaitCommits(SERVES_WITHIN);
            // When
            for (int number = 1; number <= FAULTS; number++) {
                faults.next(number);
            }
            faults.includeStore(FAULTS + 1);
            // Then
            workload.awaitEvicted(SERVES_WITHIN);
            Verdict verdict = workload.finish();
            assertThat(cluster.segmentReads()).as("reads from the store").isPositive();
            System.out.println(verdict + "sends that failed for impatience: " + workload.failedSends());
            System.out.println("wrong CRCs that consumers found: " + workload.wrongCrcs());
            assertThat(verdict.clean()).as("seed %d: %s", seed, verdict).isTrue();
            assertThat(faults.stableAfter())
                    .as("time until the last stable offsets caught up")
                    .allMatch(time -> time.compareTo(STABLE_WITHIN) <= 0);
            // Last, so that a machine without root still runs the other faults.
            Requirement.check(
                    "root, loop devices and cgroup v1 for " + faults.impossible(),
                    faults.impossible().isEmpty());
        }
    }
}
