/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.kafka.server.KafkaListener;
import io.sluice.kafka.server.ListenerOptions;
import io.sluice.node.NodeOptions;
import io.sluice.node.SluiceNode;
import io.sluice.node.assembly.NodeStart;
import io.sluice.server.stored.StoredVersion;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataUpgradeIT {
    private static final int BASELINE = MetadataLevels.BASELINE;
    private static final int NEXT = BASELINE + 1;

    @Test
    void oldMetadataRisesToTheBaselineByItselfAndFurtherOnlyWhenThatIsWanted(@TempDir Path data) throws Exception {
        // Given a later release on the data of the first version
        StoredVersion.unpack("version-1", data);
        BrokerSettings settings = BrokerSettings.parse(NodeSettings.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:0")));
        SluiceNode node = NodeStart.open(NodeOptions.of(settings, data).withLevels(new MetadataLevels(1, NEXT)));
        try (KafkaListener listener =
                KafkaListener.start(node, ListenerOptions.of(settings, new SimpleMeterRegistry()))) {
            int port = listener.address().getPort();
            var address = new SluiceNode.Address("127.0.0.1", port);
            node.enter(address, address).toCompletableFuture().get();

            // When, then
            for (int i = 0; i < 2; i++) {
                assertThat(upgrade(port, "--dry-run"))
                        .startsWith("would raise the cluster's metadata from level " + BASELINE + " to " + NEXT);
            }
            assertThat(upgrade(port))
                    .isEqualTo("the cluster's metadata is now at level %d (it was at %d)\n", NEXT, BASELINE);
            assertThat(upgrade(port)).startsWith("nothing to do: the cluster's metadata is at level " + NEXT);
            assertThat(upgrade(port, "--json"))
                    .isEqualToIgnoringWhitespace(
                            "{\"level\":" + NEXT + ",\"newLevel\":" + NEXT + ",\"changed\":false}");
        } finally {
            node.stop().toCompletableFuture().get();
        }
    }

    private static String upgrade(int port, String... options) {
        StringWriter out = new StringWriter();
        List<String> words = new ArrayList<>(List.of("cluster", "upgrade", "--bootstrap", "127.0.0.1:" + port));
        words.addAll(List.of(options));
        int exitCode = SluiceCommand.commandLine("cluster")
                .setOut(new PrintWriter(out, true))
                .execute(words.toArray(String[]::new));
        assertThat(exitCode).isZero();
        return out.toString();
    }
}
