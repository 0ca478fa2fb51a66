/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A source says what has happened to its PostgreSQL, and continues after the remedy that it names. */
@Tag("connect")
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SourceFaultsIT {
    private static final String SOURCE = "/connect/connectors/shop";

    private Postgres postgres;
    private ConnectNode node;
    private int rows;

    @BeforeAll
    void start(@TempDir Path database, @TempDir Path data) throws IOException {
        postgres = new Postgres(database);
        sql("ALTER USER postgres PASSWORD '" + OwnConnectors.PASSWORD + "'");
        sql("CREATE TABLE stock (item text PRIMARY KEY); INSERT INTO stock VALUES ('first')");
        sql("CREATE PUBLICATION dbz_publication FOR ALL TABLES");
        ConnectNode.command("connect", "install", "postgres", "--data", data.toString())
                .run("");
        node = ConnectNode.start(data);
        node.create(
                "shop",
                Map.of(
                        "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
                        "database.hostname", "127.0.0.1",
                        "database.port", postgres.port(),
                        "database.user", "postgres",
                        "database.password", OwnConnectors.PASSWORD,
                        "database.dbname", "postgres",
                        "plugin.name", "pgoutput",
                        "topic.prefix", "shop",
                        "sluice.check.interval.ms", "500"));
        awaitHealthy();
    }

    @AfterAll
    void stop() {
        try {
            node.close();
        } finally {
            postgres.close();
        }
    }

    @Test
    void aTaskThatStartsDuringAnOutageWaitsForItsEnd() {
        postgres.close();

        send("POST", "/tasks/0/restart");

        await().until(() -> node.workerLog().contains("the task waits for it"));
        awaitOverview("/warnings/0", "could not be checked");
        awaitOverview("/faults", "1");
        awaitOverview("/state", "RUNNING");
        postgres.start();
        awaitHealthy();
    }

    @Test
    void aTableThatPostgresItselfPublishesWithoutAKeyIsAFault() {
        sql("CREATE TABLE keyless (id int)");

        awaitOverview("/warnings/0", "public.keyless has no primary key, so PostgreSQL refuses");
        await().untilAsserted(
                        () -> assertThat(node.metric("sluice_connector_faults")).isEqualTo(1));
        sql("DROP TABLE keyless");
        awaitHealthy();
    }

    @Test
    void aChangeThatIsTooLargeArrivesAfterTheRemedy() {
        sql("CREATE TABLE large (id int PRIMARY KEY, v text); INSERT INTO large VALUES (1, repeat('x', 1500000))");
        awaitOverview("/error", "A change for shop.public.large is too large");

        node.sluice("topics", "configure", "shop.public.large", "max.message.bytes=4000000");
        node.send("PATCH", SOURCE + "/config", Map.of("producer.override.max.request.size", "4000000"))
                .ok();

        awaitHealthy();
    }

    @Test
    void aPublicationWithoutDeletesIsAFault() {
        sql("ALTER PUBLICATION dbz_publication SET (publish = 'insert, update')");

        awaitOverview("/warnings/0", "dbz_publication leaves out deletes;");
        sql("ALTER PUBLICATION dbz_publication SET (publish = 'insert, update, delete, truncate')");
        awaitHealthy();
    }

    private void awaitHealthy() {
        String item = "item-" + ++rows;
        sql("INSERT INTO stock VALUES ('" + item + "')");
        await().untilAsserted(() -> assertThat(node.get("/v1/topics/shop.public.stock/partitions/0/records?offset=0")
                        .body())
                .contains(item));
        awaitOverview("/faults", "0");
    }

    private void awaitOverview(String member, String text) {
        await().untilAsserted(() -> {
            JsonNode source = node.get("/v1/connectors").json().at("/connectors/0");
            assertThat(source.at(member).asText()).as("%s", source).contains(text);
        });
    }

    private void send(String method, String path) {
        await().until(() -> node.send(method, SOURCE + path, null).status() < 300);
    }

    private List<String> sql(String script) {
        return postgres.sql("postgres", script);
    }
}
