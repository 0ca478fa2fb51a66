/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that were written for another Connect cluster. */
abstract class ConnectorFileCases {
    private static final String AVRO = "io.confluent.connect.avro.AvroConverter";
    private static final String JSON_SCHEMA = "io.confluent.connect.json.JsonSchemaConverter";
    private static final String JDBC = "io.confluent.connect.jdbc.JdbcSinkConnector";

    private final OwnConnectors sluice;
    private final ConnectNode node;
    private final Postgres postgres;

    /** The node has only the plugins jdbc and file. */
    ConnectorFileCases(OwnConnectors sluice, Postgres postgres) {
        this.sluice = sluice;
        this.node = sluice.node;
        this.postgres = postgres;
    }

    @BeforeEach
    void awaitWorker() {
        await().until(() -> node.get("/connect/connector-plugins").status() == 200);
    }

    /** One node plays both clusters. {@link MovingConnectorsIT} has two, and a mirror. */
    @Test
    void movedConnectorsContinueWhereTheyStopped(@TempDir Path folder) throws IOException {
        // Given
        Path in = Files.writeString(folder.resolve("in"), "one\ntwo\n");
        Path out = Files.createFile(folder.resolve("out"));
        sluice.createTopics("lines");
        node.create(
                "shop",
                Map.of(
                        "connector.class",
                        "FileStreamSource",
                        "file",
                        in.toString(),
                        "topic",
                        "lines",
                        "value.converter",
                        JSON_SCHEMA));
        node.create(
                "copy",
                Map.of(
                        "connector.class",
                        "org.apache.kafka.connect.file.FileStreamSinkConnector",
                        "file",
                        out.toString(),
                        "topics",
                        "lines",
                        "value.converter",
                        AVRO,
                        "value.converter.schema.registry.url",
                        node.http()));
        await().until(() -> Files.readAllLines(out).contains("two"));
        ConnectorMove move = new ConnectorMove(folder, node, node);

        // When
        move.stopAndSave();
        for (String path : List.of("shop/offsets", "shop", "copy")) {
            await().untilAsserted(() ->
                    node.send("DELETE", "/connect/connectors/" + path, null).ok());
        }
        Files.writeString(in, "three\n", StandardOpenOption.APPEND);
        move.start();

        // Then
        await().until(() -> Files.readAllLines(out).contains("three"));
        assertThat(Files.readAllLines(out)).containsExactly("one", "two", "three");
        assertThat(node.get("/subjects/lines-value/versions/1")
                        .ok()
                        .path("schemaType")
                        .asText())
                .isEqualTo("JSON");
    }

    @Test
    void confluentsJdbcSinkWritesAndItsPasswordIsEncrypted() {
        postgres.sql("postgres", "CREATE TABLE aliased (n int)");
        sluice.createTopics("aliased");
        sluice.send("aliased", null, "{'n':1}");

        JsonNode created = node.create(
                "aliased",
                Map.of(
                        "connector.class",
                        JDBC,
                        "connection.url",
                        "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres",
                        "connection.user",
                        "postgres",
                        "connection.password",
                        OwnConnectors.PASSWORD,
                        "topics",
                        "aliased"));

        assertThat(created.at("/config/connector.class").asText()).isEqualTo(JDBC);
        assertThat(created.at("/config/connection.password").asText()).startsWith("${sluice:");
        await().until(() -> postgres.sql("postgres", "SELECT n FROM aliased").equals(List.of("1")));
    }

    @Test
    void underConfluentsNameOnlyUnknownSettingsAreRefused() {
        Map<String, String> settings = new HashMap<>(Map.of("name", "unknown", "connector.class", JDBC, "topics", "t"));
        settings.put("connection.url", "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres");
        settings.put("connection.password", OwnConnectors.PASSWORD);
        String others = """
                connection.user=postgres connection.loginTimeout=60 connection.attempts=3 connection.backoff.ms=1
                dialect.name= insert.mode=insert batch.size=3000 delete.enabled=false table.types=TABLE pk.mode=none
                pk.fields= fields.whitelist= table.name.format=t db.timezone=UTC auto.create=false auto.evolve=false
                quote.sql.identifiers=ALWAYS max.retries=10 retry.backoff.ms=3000 mssql.use.merge.holdlock=true
                tasks.max=1 _comment=text fields.blacklist=secret pk.field=id""";
        for (String setting : others.split("\\s", -1)) {
            String[] parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }

        JsonNode result = node.send("PUT", "/connect/connector-plugins/" + JDBC + "/config/validate", settings)
                .ok();

        assertThat(result.findValues("errors").toString()).contains("Remove fields.blacklist, pk.field, which");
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

        JsonNode result = node.send("PUT", "/connect/connector-plugins/FileStreamSource/config/validate", settings)
                .ok();

        assertThat(result.findValues("errors").stream()
                        .flatMap(JsonNode::valueStream)
                        .map(JsonNode::asText))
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
        assertThat(node.sluice("connect", "create", "missing", "--file", file.toString())
                        .errors())
                .hasLineCount(1)
                .contains(line);
    }
}
