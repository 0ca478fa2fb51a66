/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.Installed;
import io.sluice.system.connect.ConnectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If the plain copy no longer loses a record, Kafka Streams has been fixed, and {@code QueryClients} can go. */
@Tag("slow")
class AbortedTransactionIT {
    @Test
    void aTaskGetsPastATransactionThatIsAbortedOrTimesOut(@TempDir Path folder) throws Exception {
        try (ConnectNode node = ConnectNode.start(folder.resolve("node"))) {
            // Given
            for (String topic : List.of("in", "plain", "fenced", "slow")) {
                node.send("POST", "/v1/topics", Map.of("name", topic, "partitions", 1))
                        .ok();
            }
            List<Map<String, String>> records = List.of(Map.of("value", "first"), Map.of("value", "last"));
            node.send("POST", "/v1/topics/in/records", records).ok();

            // When
            Process copies = Command.of(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            SluiceProcess.launcher()
                                    .resolveSibling("../lib/sql/sluice-sql.jar")
                                    .toString(),
                            Installed.program("sql/AbortedTransaction.java").toString(),
                            node.bootstrap(),
                            folder.resolve("state").toString())
                    .start(folder.resolve("output"), folder.resolve("errors"));

            // Then
            try {
                assertThat(committed(node, "plain")).containsExactly("last");
                assertThat(committed(node, "fenced")).containsExactly("first", "last");
                assertThat(committed(node, "slow")).containsExactly("first", "last");
            } finally {
                copies.destroyForcibly().waitFor();
            }
        }
    }

    private static List<String> committed(ConnectNode node, String topic) {
        String path = "/v1/topics/" + topic + "/partitions/0/records?isolation=read_committed";
        return await(topic + " has its last record")
                .until(() -> node.get(path).ok().findValuesAsText("value"), values -> values.contains("last"));
    }
}
