/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that were written for another Connect cluster. */
@Tag("connect")
class ConnectorFilesIT {
    private static final String AVRO = "io.confluent.connect.avro.AvroConverter";
    private static final String JSON_SCHEMA = "io.confluent.connect.json.JsonSchemaConverter";
    private static final String JDBC = "io.confluent.connect.jdbc.JdbcSinkConnector";

    private static OwnConnectors sluice;
    private static ConnectNode node;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        sluice = new OwnConnectors(data, "file jdbc");
        node = sluice.node;
        await().until(() -> node.get("/connect/connector-plugins").status() == 200);
    }

    @AfterAll
    static void stop() {
        sluice.close();
    }

    /** One node plays both clusters. {@link MovingConnectorsIT} has two, and a mirror. */
    @Test
    void movedConnectorsContinueWhereTheyStopped(@TempDir Path folder) throws IOException {
        // Given
        Path in = Files.writeString(folder.resolve("in"), "one\ntwo\n");
        Path out = Files.createFile(folder.resolve("out"));
        sluice.createTopics("lines");
        node.create("shop", Map.of(
                "connector.class", "FileStreamSource",
                "file", in.toString(),
                "topic", "lines",
                "value.converter", JSON_SCHEMA));
        node.create("copy", Map.of(
                "connector.class", "org.apache.kafka.connect.file.FileStreamSinkConnector",
                "file", out.toString(),
                "topics", "lines",
                "value.converter", AVRO,
                "value.converter.schema.registry.url", node.http()));
        sluice.awaiting().until(() -> Files.readAllLines(out).contains("two"));
        ConnectorMove move = new ConnectorMove(folder, node, node);

        // When
        move.stopAndSave();
        for (String path : List.of("shop/offsets", "shop", "copy")) {
            await().untilAsserted(() -> node.send("DELETE", "/connect/connectors/" + path, null).ok());
        }
        Files.writeString(in, "three\n", StandardOpenOption.APPEND);
        move.start();

        // Then
        sluice.awaiting().until(() -> Files.readAllLines(out).contains("three"));
        assertThat(Files.readAllLines(out)).containsExactly("one", "two", "three");
        assertThat(node.get("/subjects/lines-value/versions/1").ok().path("schemaType").asText()).isEqualTo("JSON");
    }

    @Test
    void anAliasHasTheSettingsOfSluicesSink() {
        assertThat(node.get("/connect/connector-plugins/" + JDBC + "/config").ok())
                .isEqualTo(node.get("/connect/connector-plugins/JdbcSink/config").ok());
    }

    @Test
    void aValidationNamesRefusedSettingsAndMissingClassesAndNoSecret() {
        Map<String, String> settings = Map.of(
                "name", "checked",
                "connector.class", "FileStreamSource",
                "topic", "lines",
                "key.converter", "io.confluent.connect.protobuf.ProtobufConverter",
                "value.converter", JSON_SCHEMA,
                "value.converter.bearer.auth.client.secret", "hunter2",
                "value.converter.schema.registry.ssl.truststore.certificates", "hunter2",
                "transforms", "unwrap",
                "transforms.unwrap.type", "io.debezium.transforms.ExtractNewRecordState");

        JsonNode result = node.send("PUT", "/connect/connector-plugins/FileStreamSource/config/validate", settings).ok();

        assertThat(result.findValues("errors").stream().flatMap(JsonNode::valueStream).map(JsonNode::asText))
                .hasSize(3)
                .anyMatch(line -> line.contains("ProtobufConverter. Use SchemaConverter"))
                .anyMatch(line -> line.contains("does not support value.converter.bearer.auth.client.secret"))
                .anyMatch(line -> line.contains("sluice connect install postgres"));
        assertThat(result.toString()).contains("writes decimals as numbers").doesNotContain("hunter2");
    }

    @Test
    void aMissingConnectorGetsTheSameLineOverRestAndInTheCommand(@TempDir Path folder) throws IOException {
        String type = "io.debezium.connector.sqlserver.SqlServerConnector";
        String line = "No plugin of this node has the connector " + type
                + ". Run 'sluice connect install io.debezium:debezium-connector-sqlserver:VERSION' on each node.";
        Path file = Files.writeString(folder.resolve("missing.properties"), "connector.class=" + type);

        var response = await().until(
                () -> node.send("PUT", "/connect/connectors/missing/config", Map.of("connector.class", type)),
                answer -> answer.status() != 409);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.json().path("message").asText()).isEqualTo(line);
        assertThat(node.sluice("connect", "create", "missing", "--file", file.toString()).errors())
                .hasLineCount(1)
                .contains(line);
    }
}
