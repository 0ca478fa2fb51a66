/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.clients.Postgres;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.connect.ConnectNode;
import io.sluice.testing.Seed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The fleet drives for an hour on three secured nodes, with one fault after the other. The README lists the options. */
@Tag("soak")
@Tag("fleet")
class FleetFaultsIT {
    private static final Duration DRIVE = Duration.ofMinutes(Long.getLong("sluice.fleet.minutes", 60));

    @RegisterExtension
    final Clusters clusters = new Clusters();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void allOutputsAgreeWithWhatWasAcknowledged(@TempDir Path database) throws Exception {
        // Given
        ConnectNode.command("connect", "install", "jdbc", "--data", folder.toString())
                .run("");
        TestCluster cluster = clusters.make(
                3,
                builder -> builder.secured()
                        .withMqtt()
                        .withStore()
                        .withQuickSql()
                        .set("sluice.connect.java.options", JvmOptions.CONNECT)
                        .set("sluice.connect.plugin.path", folder.resolve("connect/plugins"))
                        .set("sluice.mqtt.publish.linger.ms", 20)
                        .set("sluice.tier.upload.ms", 10_000)
                        .set("sluice.tier.s3.timeout.ms", 2_000)
                        .set("log.retention.check.interval.ms", 2_000)
                        .set("sluice.backup.key", "a-key-that-only-the-operator-of-the-fleet-has")
                        .set("sluice.backup.pause.max.ms", 20_000)
                        .set("sluice.backup.interval.ms", 90_000)
                        .set("sluice.backup.retention.ms", 300_000));
        cluster.nodes().forEach(TestNode::useLoopDisk);
        cluster.start();
        try (var postgres = new Postgres(database, cluster.testHost());
                var fleet = new Fleet(cluster, postgres, folder)) {
            fleet.start();
            fleet.awaitOutputs();
            var faults = new FleetFaults(cluster, postgres, fleet, Seed.get());

            // When
            Instant end = Instant.now().plus(DRIVE);
            while (Instant.now().isBefore(end) || !faults.hasMadeEveryKind()) {
                faults.next();
            }
            System.out.println(fleet.stopTrucks());

            // Then
            fleet.awaitArchived();
            long reads = cluster.segmentReads();
            System.out.println(fleet.check());
            assertThat(cluster.segmentReads()).as("reads from the store").isGreaterThan(reads);
            await("a scheduled backup")
                    .atMost(Duration.ofMinutes(4))
                    .untilAsserted(() -> assertThat(ConnectNode.JSON
                                    .readTree(fleet.sluice("backup list --json"))
                                    .get("backups")
                                    .findValuesAsText("name"))
                            .anyMatch(name -> !name.startsWith("fault-")));
            fleet.backUp("last");
        }
    }
}
