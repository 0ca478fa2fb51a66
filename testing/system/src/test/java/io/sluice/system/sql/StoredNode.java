/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.Backoff;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.StoredData;
import io.sluice.system.connect.ConnectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node on a copy of the data that an earlier version has written. */
record StoredNode(ConnectNode node) implements AutoCloseable {
    static StoredNode start(String zip, Path data) throws IOException {
        StoredData.unpack(zip, data);
        return new StoredNode(ConnectNode.start(data, Map.of("sluice.sql.java.options", JvmOptions.SQL)));
    }

    JsonNode run(String sql) {
        return node.send("POST", "/v1/sql", Map.of("sql", sql)).ok();
    }

    /** Each row is JSON without its quotes. */
    List<String> rows(String lookup) {
        return run(lookup)
                .at("/results/0/rows")
                .valueStream()
                .map(row -> row.toString().replace("\"", ""))
                .toList();
    }

    /** Spaces separate the expected rows. */
    void awaitRows(String lookup, String expected) {
        await().pollInterval(Backoff.INTERVAL)
                .untilAsserted(
                        () -> assertThat(rows(lookup)).as(lookup).containsExactlyInAnyOrder(expected.split(" ")));
    }

    @Override
    public void close() {
        node.close();
    }
}
