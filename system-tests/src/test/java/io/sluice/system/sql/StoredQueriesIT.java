/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.connect.ConnectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The catalog, the login, the offsets and the state of the first release with SQL still work. Its node was given this:
 *
 * <pre>
 *   CREATE STREAM orders (id INT KEY, item STRING, amount DECIMAL(10, 2))
 *     WITH (kafka_topic = 'orders', partitions = 2, value_format = 'JSON');
 *   CREATE TABLE sales AS SELECT item, COUNT(*) AS n, SUM(amount) AS total, AVG(id) AS mean FROM orders GROUP BY item;
 *   INSERT INTO orders VALUES (1, 'pen', 1.50), (2, 'ink', 4.00), (3, 'pen', 2.25);
 * </pre>
 */
@Tag("soak")
@Tag("sql")
class StoredQueriesIT {
    private static final Path STORED = Path.of("../deploy/src/test/resources/stored/version-1-level-9.zip");

    @Test
    void aStoredAggregateContinues(@TempDir Path data) throws Exception {
        // Given
        unpack(data);

        try (ConnectNode node = ConnectNode.start(data, Map.of("sluice.sql.java.options", ConnectNode.QUICK_JVM))) {
            await("the query starts without a request").until(() -> node.metric("sluice_engine_starts_total") == 1);

            // When
            run(node, "INSERT INTO orders VALUES (5, 'pen', 10.00);");

            // Then
            await().untilAsserted(() -> assertThat(
                            run(node, "SELECT * FROM sales;").at("/results/0/rows"))
                    .map(JsonNode::toString)
                    .containsExactlyInAnyOrder("[\"pen\",3,\"13.75\",3.0]", "[\"ink\",1,\"4.00\",2.0]"));
        }
    }

    private static JsonNode run(ConnectNode node, String sql) {
        return node.send("POST", "/v1/sql", Map.of("sql", sql)).ok();
    }

    private static void unpack(Path data) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(STORED))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(data.resolve(entry.getName()));
                } else {
                    Files.copy(zip, data.resolve(entry.getName()));
                }
            }
        }
    }
}
