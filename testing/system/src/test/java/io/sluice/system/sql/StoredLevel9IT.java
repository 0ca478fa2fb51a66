/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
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
@Tag("slow")
@Tag("sql")
class StoredLevel9IT {
    @Test
    void aStoredAggregateContinues(@TempDir Path data) throws IOException {
        // Given
        try (StoredNode node = StoredNode.start("version-1-level-9.zip", data)) {
            await("the query starts without a request")
                    .until(() -> node.node().metric("sluice_engine_starts_total") == 1);

            // When
            node.run("INSERT INTO orders VALUES (5, 'pen', 10.00);");

            // Then
            node.awaitRows("SELECT * FROM sales", "[pen,3,13.75,3.0] [ink,1,4.00,2.0]");
        }
    }
}
