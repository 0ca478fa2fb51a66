/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.cluster.Cluster;
import io.sluice.cluster.StartupException;
import io.sluice.node.NodeOptions;
import io.sluice.node.SluiceNode;
import io.sluice.node.directory.DataDirectory;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two of three voters are there and in the cluster, and wait for the third: the metadata can't begin without it. */
@Timeout(value = 100, unit = TimeUnit.SECONDS)
@Tag("slow")
class DownedWhileStartingIT {
    @TempDir
    private Path folder;

    private List<RunningNode> nodes;
    private List<CompletableFuture<Void>> starts;

    @BeforeEach
    void twoNodesThatStart() throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        nodes = List.of(open(1, ports), open(2, ports));
        SluiceNode.Address nowhere = new SluiceNode.Address("127.0.0.1", 1);
        starts = nodes.stream()
                .map(node -> node.enter(nowhere, nowhere).toCompletableFuture())
                .toList();
        for (RunningNode node : nodes) {
            Awaitility.await("both are in")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> node.parts.liveBrokers().size() == 2
                            && node.parts.partitions.replica(io.sluice.cluster.sharding.EntityIds.METADATA_TOPIC_ID, 0)
                                    != null);
        }
    }

    private RunningNode open(int id, List<Integer> ports) throws IOException {
        // Nodes that have never been in a cluster would not even join each other.
        try (DataDirectory directory = DataDirectory.open(folder.resolve("node-" + id), id)) {
            directory.joinCluster("earlier");
        }
        Map<String, String> settings = NodeSettings.ofMember(id, ports, Map.of("sluice.cluster.voters", "1,2,3"));
        return (RunningNode) NodeStart.open(
                NodeOptions.of(BrokerSettings.parse(NodeSettings.of(settings)), folder.resolve("node-" + id)));
    }

    @AfterEach
    void stop() throws Exception {
        for (RunningNode node : nodes) {
            node.stop().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void aNodeThatIsDeclaredDeadEndsAndSaysWhy() {
        // Given
        RunningNode dead = nodes.get(1);
        Cluster cluster = Cluster.get(dead.parts.system);
        assertThat(starts.get(1)).isNotDone();

        // When
        cluster.down(cluster.selfAddress());
        Throwable failure = catchThrowable(() -> starts.get(1).join());

        // Then: long before it would give up waiting for the metadata, after two minutes
        assertThat(failure)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        StartupException.class,
                        reason -> assertThat(reason.isPassing()).isTrue())
                .hasMessageStartingWith("this node was declared dead while it was starting");
        assertThat(dead.whenStopped().toCompletableFuture()).isDone();
    }
}
