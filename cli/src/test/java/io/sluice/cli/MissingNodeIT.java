/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.ReservedPorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say of partitions whose only node is away: never a part of a topic as if it were the whole. */
@Tag("slow")
class MissingNodeIT {
    private record Said(int exitCode, String out, String err) {}

    @TempDir
    private Path folder;

    @Test
    void partitionsWithoutALeaderAreNamedAndNotLeftOut() throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        try (SluiceBroker stays = node(1, ports)) {
            Path lines = Files.writeString(folder.resolve("lines"), "a:1\nb:2\nc:3\nd:4\ne:5\nf:6\n");
            try (SluiceBroker leaves = node(2, ports)) {
                // Given a topic whose partitions are on two nodes, with records in each of them, all read by a group
                Awaitility.await("both nodes are in the cluster")
                        .atMost(Duration.ofSeconds(60))
                        .until(() -> run(stays, "cluster", "nodes").out().contains(":" + leaves.port()));
                assertThat(run(stays, "topics", "create", "spread", "-p", "2", "-r", "1")
                                .exitCode())
                        .isZero();
                for (String partition : List.of("0", "1")) {
                    assertThat(run(stays, "produce", "spread", lines.toString(), "-p", partition)
                                    .exitCode())
                            .isZero();
                }
                assertThat(run(stays, "groups", "reset", "readers", "--topic", "spread", "--to", "2")
                                .exitCode())
                        .isZero();
                assertThat(run(stays, "topics", "list").out()).containsPattern("(?m)^spread +2 +1 +12$");
            }

            // When one of the nodes is gone
            Awaitility.await("a partition has no leader")
                    .atMost(Duration.ofSeconds(60))
                    .until(() ->
                            run(stays, "topics", "describe", "spread").out().contains("none"));

            // Then
            assertThat(run(stays, "topics", "list").out()).containsPattern("(?m)^spread +2 +1 +at least 6$");
            assertThat(run(stays, "topics", "describe", "spread").out()).contains(", at least 6 records)");
            assertThat(run(stays, "groups", "lag", "readers").out())
                    .containsPattern("readers +spread +\\d +2 +6 +4\n")
                    .containsPattern("readers +spread +\\d +2 +- +-\n");
            for (List<String> command : List.of(
                    List.of("consume", "spread"),
                    List.of("consume", "spread", "--group", "others"),
                    List.of("groups", "reset", "readers", "--to", "earliest"))) {
                List<String> impatient = new ArrayList<>(command);
                impatient.addAll(List.of("--timeout", "3"));
                Said said = run(stays, impatient.toArray(String[]::new));
                assertThat(said.exitCode()).as("%s: %s", command, said).isEqualTo(1);
                assertThat(said.err()).matches("sluice: partition \\d of spread has no leader that answers.*\\R");
            }
        }
    }

    /** Node 1 is the only voter: the cluster goes on without node 2. */
    private SluiceBroker node(int id, List<Integer> ports) {
        return ThreeBrokers.member(
                        folder,
                        id,
                        ports,
                        Map.of("sluice.cluster.voters", "1", "sluice.cluster.seeds", "127.0.0.1:" + ports.get(0)))
                .start();
    }

    private static Said run(SluiceBroker broker, String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--bootstrap", broker.bootstrap()));
        int exitCode = SluiceCommand.commandLine(words[0])
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
        return new Said(exitCode, out.toString(), err.toString());
    }
}
