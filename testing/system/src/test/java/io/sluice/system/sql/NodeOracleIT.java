/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.sql.OracleRound.Kill;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Seed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A query's rows and its counts of dropped rows equal those of a database, however its input is partitioned, whenever
 * it is written, and across restarts. The module's README lists the properties.
 */
@Tag("slow")
class NodeOracleIT {
    private static final int ROUND = 25;
    private static final int SEEDS_ON_ONE_NODE = 15;
    private static final int SEEDS_ON_A_CLUSTER = 6;

    @RegisterExtension
    final Clusters clusters = new Clusters();

    @Test
    @Timeout(3_600)
    void randomQueriesAgreeWithCalcite() throws Exception {
        // Given
        int nodes = Integer.getInteger("sluice.oracle.nodes", 1);
        long first = Long.getLong("sluice.oracle.first", Seed.get() + (nodes == 1 ? 0 : ROUND));
        long end =
                first + Integer.getInteger("sluice.oracle.seeds", nodes == 1 ? SEEDS_ON_ONE_NODE : SEEDS_ON_A_CLUSTER);
        Map<String, String> settings = NodeSettings.of(Map.of("sluice.sql.java.options", JvmOptions.SQL));
        TestCluster cluster = clusters.start(nodes, builder -> settings.forEach(builder.patient()::set));

        // When
        Map<Long, String> failures = new TreeMap<>();
        for (long from = first; from < end; from += ROUND) {
            Instant start = Instant.now();
            long to = Math.min(from + ROUND, end);
            Kill kill = kill((from - first) / ROUND, nodes);
            OracleRound round = new OracleRound(cluster, from, to, kill);
            failures.putAll(round.run());
            if (to < end) {
                failures.putAll(round.drop());
            }
            System.out.printf(
                    "Seeds %d to %d took %d s, killing %s. Failed so far: %s%n",
                    from, to - 1, Duration.between(start, Instant.now()).toSeconds(), kill, failures.keySet());
        }

        // Then
        assertThat(failures)
                .as("the failed seeds, whose scenarios are in the output")
                .isEmpty();
    }

    private static Kill kill(long round, int nodes) {
        List<Kill> turns = nodes == 1
                ? List.of(Kill.PROCESS, Kill.NOTHING, Kill.NOTHING)
                : List.of(Kill.NODE, Kill.PROCESS, Kill.NOTHING);
        return turns.get(Math.floorMod(round, turns.size()));
    }
}
