/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.connect.ConnectNode.Response;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A source counts from 0, a query sums the numbers and a sink copies them. Meanwhile their node gets logins and ACLs. */
@Tag("connect")
class SecuredLaterIT {
    private static final String LOOKUP = "SELECT n, total FROM sums;";
    private static final String REASSIGN = "REASSIGN OWNED BY ANONYMOUS TO etl;";
    private static final Map<String, String> SECURITY = Map.of(
            "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
            "sasl.enabled.mechanisms", "PLAIN",
            "sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required user_root=\"pw\" user_etl=\"pw\";",
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:root");

    @TempDir
    Path folder;

    @Test
    void queriesAndConnectorsGoOnWithANewOwnerAndCountEachNumberOnce() throws Exception {
        Path copy = Files.createFile(folder.resolve("copy"));
        try (ConnectNode open = start(Map.of()).installTestPlugin()) {
            sql(open, """
                    CREATE STREAM numbers (n BIGINT) WITH (kafka_topic = 'numbers', partitions = 1, value_format = 'DELIMITED');
                    CREATE TABLE sums AS SELECT 1 AS k, COUNT(*) AS n, SUM(n) AS total FROM numbers GROUP BY 1;""").ok();
            open.create(
                    "source",
                    TestPlugin.source(
                            "numbers", "count", "1000000", "interval.ms", "50", "value.converter", "StringConverter"));
            open.create("sink", TestPlugin.sink("numbers", copy, "value.converter", "StringConverter"));
            await().until(() -> count(lookUp(open)) > 0 && Files.size(copy) > 0);
            open.process().stop();
        }
        try (ConnectNode node = start(SECURITY)) {
            awaitFailures(node);
            long written = sql(node, "SELECT n FROM numbers;")
                    .ok()
                    .at("/results/0/rows")
                    .size();
            assertThat(sql(node, REASSIGN).body())
                    .contains(
                            "User:etl needs READ on the topic numbers, WRITE on the topic SUMS, WRITE on the topic numbers.");
            allow(node, "READ", "numbers");
            allow(node, "WRITE", "numbers");
            allow(node, "WRITE", "SUMS");

            assertThat(sql(node, REASSIGN).body())
                    .contains("User:etl now owns 1 stream, 1 table, 1 query, 2 connectors");

            JsonNode sums = await().until(() -> lookUp(node), result -> count(result) > written + 10);
            assertThat(sums.at("/rows/0/1").asLong())
                    .isEqualTo(LongStream.range(0, count(sums)).sum());
            assertThat(sums.get("warnings")).isEmpty();
            // This sink delivers at least once.
            await().untilAsserted(() -> assertThat(Files.readAllLines(copy))
                    .containsAll(LongStream.range(0, count(sums))
                            .mapToObj(Long::toString)
                            .toList()));
            assertThat(sql(node, REASSIGN).body()).contains("User:ANONYMOUS owns nothing");
        }
    }

    private static void awaitFailures(ConnectNode node) {
        await().untilAsserted(() -> assertThat(sql(node, "SHOW QUERIES;").body())
                .contains("stopped", "REASSIGN OWNED BY 'User:ANONYMOUS'"));
        for (String name : List.of("source", "sink")) {
            await().untilAsserted(() -> assertThat(
                            sql(node, "DESCRIBE CONNECTOR `" + name + "`;").body())
                    .contains("REASSIGN OWNED BY 'ANONYMOUS'"));
        }
        assertThat(lookUp(node).get("warnings").toString()).contains("SUMS may be out of date");
        assertThat(post(node, "/query-stream", Map.of("sql", LOOKUP)).headers().allValues("Sluice-Warning"))
                .anyMatch(warning -> warning.contains("SUMS may be out of date"));
    }

    /** Failed tasks are not restarted, so only the new owner can bring them back. */
    private ConnectNode start(Map<String, String> security) throws Exception {
        Map<String, String> settings = new HashMap<>(security);
        settings.put("sluice.sql.java.options", JvmOptions.SQL);
        settings.put("sluice.sql.lookup.timeout.ms", "90000");
        settings.put("sluice.connect.restart.delay.ms", "0");
        return ConnectNode.start(folder.resolve("data"), settings);
    }

    private static void allow(ConnectNode node, String operation, String topic) {
        Map<String, String> acl =
                Map.of("principal", "User:etl", "operation", operation, "resourceType", "TOPIC", "name", topic);
        post(node, "/v1/acls", Map.of("acls", List.of(acl))).ok();
    }

    private static long count(JsonNode lookup) {
        return lookup.at("/rows/0/0").asLong();
    }

    private static JsonNode lookUp(ConnectNode node) {
        return sql(node, LOOKUP).ok().at("/results/0");
    }

    /** Status 503 means that the SQL process is still starting. */
    private static Response sql(ConnectNode node, String text) {
        return await().until(() -> post(node, "/v1/sql", Map.of("sql", text)), response -> response.status() != 503);
    }

    private static Response post(ConnectNode node, String path, Object body) {
        return node.send(
                "POST",
                path,
                body,
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("root:pw".getBytes(UTF_8)));
    }
}
