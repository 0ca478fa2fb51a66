/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Moves a pipeline between two databases to another cluster. A second node plays Kafka and its Connect. The old sink is
 * Debezium's, which brings its own Jackson if it is installed by coordinates, and the new one has Confluent's name.
 */
@Tag("soak")
@Tag("connect")
class MovingConnectorsIT {
    private static final String TOPIC = "shop.public.stock";
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";

    @Test
    void eachChangeArrivesOnce(@TempDir Path database, @TempDir Path folder) throws IOException {
        try (Postgres postgres = new Postgres(database);
                var old = new OwnConnectors(
                        folder.resolve("old"), "postgres io.debezium:debezium-connector-jdbc:3.2.0.Final");
                var target = new OwnConnectors(folder.resolve("new"), "postgres jdbc file")) {
            // Given
            postgres.sql("postgres", """
                    ALTER USER postgres PASSWORD '%s';
                    CREATE TABLE stock (id int PRIMARY KEY);
                    CREATE TABLE journal (id int);
                    INSERT INTO stock VALUES (1), (2);""".formatted(OwnConnectors.PASSWORD));
            Callable<List<String>> journal = () -> postgres.sql("postgres", "SELECT id FROM journal ORDER BY id");
            old.createTopics(TOPIC);
            old.node.create("shop", source(postgres));
            old.node.create(
                    "copy", sink(postgres, "io.debezium.connector.jdbc.JdbcSinkConnector", "connection.username"));
            old.awaiting().until(journal, rows -> rows.contains("2"));
            postgres.sql("postgres", "INSERT INTO stock VALUES (3)");
            old.awaiting().until(journal, rows -> rows.contains("3"));
            // This sink does not commit when it stops, which is why the guide waits.
            long last = old.read(TOPIC, 3).get(2).offset();
            old.awaiting()
                    .until(
                            () -> old.node
                                    .get("/connect/connectors/copy/offsets")
                                    .json(),
                            offsets ->
                                    offsets.at("/offsets/0/offset/kafka_offset").asLong() > last);
            ConnectorMove move = new ConnectorMove(folder, old.node, target.node);

            // When
            move.stopAndSave();
            postgres.sql("postgres", "INSERT INTO stock VALUES (4)");
            mirror(target, "create", "old", "--migrate", "--yes", "--from", old.node.bootstrap());
            target.read(TOPIC, 3);
            await().untilAsserted(() -> mirror(target, "finish", "old", "--quiet-for", "0"));
            move.replace("shop", source(postgres));
            move.replace("copy", sink(postgres, "io.confluent.connect.jdbc.JdbcSinkConnector", "connection.user"));
            move.start();

            // Then
            assertThat(target.awaiting().until(journal, rows -> rows.contains("4")))
                    .containsExactly("1", "2", "3", "4");
            assertThat(target.node
                            .get("/connect/connectors/copy/config")
                            .ok()
                            .path("connection.password")
                            .asText())
                    .startsWith("${sluice:");
            assertThat(old.node.get("/connect/connectors/shop/config").body()).contains("interval.handling.mode");
            assertThat(target.node.get("/connect/connectors/shop/config").ok().has("sluice.defaults"))
                    .isFalse();
            assertSqlTakesTheAliases(target, postgres, folder);
        }
    }

    private static void assertSqlTakesTheAliases(OwnConnectors target, Postgres postgres, Path folder)
            throws IOException {
        postgres.sql("postgres", "CREATE TABLE lines (line text)");
        target.createTopics("lines");
        Path in = Files.writeString(folder.resolve("in"), "one\n");
        String script = """
                CREATE SOURCE CONNECTOR reader WITH ('connector.class' = 'FileStreamSource', 'file' = '%s',
                  'topic' = 'lines', 'value.converter' = 'io.confluent.connect.json.JsonSchemaConverter',
                  'transforms' = 'row', 'transforms.row.field' = 'line',
                  'transforms.row.type' = 'org.apache.kafka.connect.transforms.HoistField$Value');
                CREATE SINK CONNECTOR writer WITH ('connector.class' = 'io.confluent.connect.jdbc.JdbcSinkConnector',
                  'topics' = 'lines', 'value.converter' = 'io.confluent.connect.json.JsonSchemaConverter',
                  'connection.url' = 'jdbc:postgresql://127.0.0.1:%s/postgres', 'connection.user' = 'postgres',
                  'connection.password' = '%s');
                """.formatted(in, postgres.port(), OwnConnectors.PASSWORD);

        var answer = await().until(
                        () -> target.node.send("POST", "/v1/sql", Map.of("sql", script)), one -> one.status() < 503);

        assertThat(answer.ok().toString()).contains("writes decimals as numbers");
        target.awaiting().until(() -> postgres.sql("postgres", "SELECT line FROM lines"), List.of("one")::equals);
    }

    private static void mirror(OwnConnectors target, String... words) {
        LoadedCli.run(ConnectNode.command("mirror").with(words).with("--bootstrap", target.node.bootstrap()));
    }

    private static Map<String, String> source(Postgres postgres) {
        return withSchemas(Map.of(
                "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
                "database.hostname", "127.0.0.1",
                "database.port", postgres.port(),
                "database.user", "postgres",
                "database.password", OwnConnectors.PASSWORD,
                "database.dbname", "postgres",
                "plugin.name", "pgoutput",
                "publication.autocreate.mode", "filtered",
                "table.include.list", "public.stock",
                "topic.prefix", "shop"));
    }

    private static Map<String, String> sink(Postgres postgres, String type, String userSetting) {
        return withSchemas(Map.of(
                "connector.class",
                type,
                "connection.url",
                "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres",
                userSetting,
                "postgres",
                "connection.password",
                OwnConnectors.PASSWORD,
                "topics",
                TOPIC,
                "transforms",
                "route",
                "transforms.route.type",
                "org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.route.regex",
                ".*",
                "transforms.route.replacement",
                "journal"));
    }

    private static Map<String, String> withSchemas(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("key.converter", JSON, "value.converter", JSON));
        return all;
    }
}
