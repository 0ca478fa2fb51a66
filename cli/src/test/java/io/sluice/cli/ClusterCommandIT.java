/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.ReservedPorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code sluice cluster} says of a node that is missing, and how such a node leaves for good. */
@Tag("slow")
class ClusterCommandIT {
    private static final Duration ELECTED_WITHIN = Duration.ofSeconds(60);

    private record Said(int exitCode, String out, String err) {}

    @TempDir
    private Path folder;

    private SluiceBroker stays;

    @Test
    void aMissingNodeAndItsPartitionsAreNamedUntilItIsUnregistered() throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        try (SluiceBroker first = node(1, ports)) {
            stays = first;
            // Given a topic of two partitions, one on each node
            try (SluiceBroker leaves = node(2, ports)) {
                Awaitility.await("both nodes are in the cluster")
                        .atMost(ELECTED_WITHIN)
                        .until(() -> run("cluster", "nodes").out().contains(":" + leaves.port()));
                awaitCheck("sluice: node 2 can still get new replicas: run sluice cluster drain 2\n");
                assertThat(run("topics", "create", "spread", "-p", "2", "-r", "1")
                                .exitCode())
                        .isZero();
                awaitCheck(
                        "sluice: node 2 still has 1 replica: run sluice cluster drain 2, and wait until it is empty\n");
                assertThat(run("kubernetes", "check", "--nodes=3", "--voters=1"))
                        .isEqualTo(new Said(1, "", "sluice: node 1 is a voter: run sluice cluster voters 0\n"));
                assertThat(run("cluster", "unregister", "2"))
                        .isEqualTo(new Said(1, "", "sluice: node 2 is running: stop it first\n"));
                for (String command : List.of("unregister", "drain")) {
                    assertThat(run("cluster", command, "9"))
                            .isEqualTo(new Said(1, "", "sluice: there is no node 9: they are 1 and 2\n"));
                }
            }

            // When, then: one partition is lost, and named
            Awaitility.await("a partition has no leader")
                    .atMost(ELECTED_WITHIN)
                    .untilAsserted(() -> assertThat(run("cluster", "status").out())
                            .contains("without a leader", "node 2 is missing"));
            Said status = run("cluster", "status");
            assertThat(status.exitCode()).isEqualTo(1);
            assertThat(status.out())
                    .containsPattern("(?m)^state       1 partition without a leader: spread-[01]$")
                    .containsPattern("(?m)^            node 2 is missing$")
                    .containsPattern("(?m)^nodes       1 of 2, controller is 1$");
            JsonNode json = new ObjectMapper()
                    .readTree(run("cluster", "status", "--json").out());
            assertThat(json.get("offlinePartitions").asInt()).isEqualTo(1);
            assertThat(json.get("offlinePartitionNames").get(0).asText()).startsWith("spread-");
            assertThat(json.get("missingNodes").get(0).asInt()).isEqualTo(2);
            assertThat(run("cluster", "unregister", "2").err())
                    .contains("has replicas of 1 partition")
                    .contains("sluice cluster drain 2");
            assertThat(run("cluster", "drain", "2").err()).startsWith("sluice: node 2 is missing: start it first");
            awaitCheck(
                    "sluice: node 2 still has 1 replica: start and drain it, or run sluice cluster unregister 2 --lost\n");

            // And when nothing is left on it
            assertThat(run("topics", "delete", "spread", "--yes").exitCode()).isZero();
            awaitCheck("");
            Awaitility.await("it can be unregistered")
                    .atMost(ELECTED_WITHIN)
                    .untilAsserted(() -> assertThat(run("cluster", "unregister", "2"))
                            .isEqualTo(new Said(0, "node 2 does not belong to the cluster any more\n", "")));
            assertThat(run("cluster", "status").out())
                    .contains("state       all partitions are served\n")
                    .contains("nodes       1, controller is 1\n");
            assertThat(run("cluster", "unregister", "2").err())
                    .isEqualTo("sluice: there is no node 2: the only one is 1\n");
        }
    }

    /** Waits for the answer to whether node 2 may go. */
    private void awaitCheck(String obstacles) {
        Said expected = obstacles.isEmpty()
                ? new Said(0, "the cluster can run with 2 nodes and 2 voters\n", "")
                : new Said(1, "", obstacles);
        Awaitility.await()
                .untilAsserted(() -> assertThat(run("kubernetes", "check", "--nodes=2", "--voters=2"))
                        .isEqualTo(expected));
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

    private Said run(String... words) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--bootstrap", stays.bootstrap()));
        int exitCode = SluiceCommand.commandLine(words[0])
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
        return new Said(exitCode, out.toString(), err.toString());
    }
}
