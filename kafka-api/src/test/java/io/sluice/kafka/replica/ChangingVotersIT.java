/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.kafka.testing.Cluster;
import io.sluice.node.SluiceNode;
import io.sluice.testing.LogLines;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five nodes change their voters while they run. Their settings name only node 1 throughout. */
@Tag("slow")
class ChangingVotersIT {
    private static final int TIMEOUT_MS = (int) Patience.WITHIN.toMillis();

    @Test
    void oneVoterBecomesFiveAndThenAnotherOne(@TempDir Path folder) throws Exception {
        // Given
        try (LogLines log = new LogLines("ROOT");
                Cluster cluster = new Cluster(folder, 5, id -> Map.of("sluice.cluster.voters", "1"))
                        .startWithoutInternalTopics(5)) {
            SluiceNode client = cluster.member(5).node();

            // When it grows, replaces a stopped voter, grows again, and loses its controller's vote
            add(client, 2, 3);
            cluster.member(3).stop();
            remove(client, 3);
            add(client, 4);
            cluster.member(3).start();
            awaitVoters(cluster, 1, 2, 4);
            add(client, 5, 3);
            awaitVoters(cluster, 1, 2, 4, 5, 3);
            remove(client, 1, 4, 5, 2);

            // Then the former voters still follow the metadata
            awaitVoters(cluster, 3);
            cluster.topic("after", 1, 5);
            assertThat(Patience.resultOf(client.quorum(TIMEOUT_MS)).leader()).isEqualTo(3);
            assertThat(log.containing("may be lost")).isEmpty();
        }
    }

    private static void add(SluiceNode client, int... ids) {
        for (int id : ids) {
            assertThat(Patience.resultOf(client.controller().addVoter(id, TIMEOUT_MS)))
                    .isEqualTo(Outcome.DONE);
        }
    }

    private static void remove(SluiceNode client, int... ids) {
        for (int id : ids) {
            assertThat(Patience.resultOf(client.controller().removeVoter(id, TIMEOUT_MS)))
                    .isEqualTo(Outcome.DONE);
        }
    }

    private static void awaitVoters(Cluster cluster, Integer... ids) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(cluster.nodes())
                        .allSatisfy(node -> assertThat(node.voters()).containsExactly(ids)));
    }
}
