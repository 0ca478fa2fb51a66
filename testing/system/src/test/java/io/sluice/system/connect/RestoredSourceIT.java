/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL has forgotten the changes that a cluster has read between its last backup and its loss. */
@Tag("connect")
class RestoredSourceIT {
    private Postgres postgres;
    private ConnectNode node;

    @AfterEach
    void stop() {
        try {
            node.close();
        } finally {
            postgres.close();
        }
    }

    @Test
    void onlyTheSourceThatHasMissedChangesFails(
            @TempDir Path database, @TempDir Path store, @TempDir Path lost, @TempDir Path fresh) throws IOException {
        // Given
        postgres = new Postgres(database);
        postgres.sql("postgres", "ALTER USER postgres PASSWORD '" + OwnConnectors.PASSWORD + "'");
        ConnectNode.command("connect", "install", "postgres", "--data", lost.toString())
                .run("");
        Map<String, String> settings = new HashMap<>(Map.of(
                "sluice.tier.store", store.toString(),
                "sluice.backup.key", "a-key-that-only-the-operator-of-the-shop-has",
                "sluice.backup.pause.max.ms", "20000"));
        node = ConnectNode.start(lost, settings);
        List<String> sources = List.of("busy", "quiet");
        sources.forEach(this::createSource);
        for (String source : sources) {
            awaitItem(source, "item-first");
            insert(source, "item-saved");
            awaitItem(source, "item-saved");
        }
        run("backup", "create");
        insertAndAwaitTheSlot("busy", "item-missed");
        node.close();
        Files.move(
                node.plugins(), Files.createDirectory(fresh.resolve("connect")).resolve("plugins"));

        // When
        settings.put("sluice.tier.restore", "true");
        node = ConnectNode.start(fresh, settings);

        // Then
        insert("quiet", "item-new");
        awaitItem("quiet", "item-new");
        await().untilAsserted(() -> assertThat(node.get("/v1/connectors").body())
                .contains("The replication slot busy is ahead of the restored offset"));
        run("connect", "offsets", "busy", "--reset", "--yes");
        awaitItem("busy", "item-missed");
    }

    private void createSource(String name) {
        postgres.sql("postgres", "CREATE DATABASE " + name);
        postgres.sql(name, "CREATE TABLE stock (id serial PRIMARY KEY, item text)");
        insert(name, "item-first");
        node.create(
                name,
                Map.of(
                        "connector.class",
                        "io.debezium.connector.postgresql.PostgresConnector",
                        "database.hostname",
                        "127.0.0.1",
                        "database.port",
                        postgres.port(),
                        "database.user",
                        "postgres",
                        "database.password",
                        OwnConnectors.PASSWORD,
                        "database.dbname",
                        name,
                        "plugin.name",
                        "pgoutput",
                        "slot.name",
                        name,
                        "topic.prefix",
                        name));
    }

    private void insert(String source, String item) {
        postgres.sql(source, "INSERT INTO stock (item) VALUES ('" + item + "')");
    }

    /** A source confirms a transaction only with a later one. */
    private void insertAndAwaitTheSlot(String source, String item) {
        insert(source, item);
        String written = postgres.sql(source, "SELECT pg_current_wal_lsn()").get(0);
        String passed = "SELECT slot_name FROM pg_replication_slots WHERE confirmed_flush_lsn >= '" + written + "'";
        await().until(() -> {
            insert(source, "item-later");
            return postgres.sql(source, passed).contains(source);
        });
    }

    /** A page can end before the log does, so each attempt reads the next one. */
    private void awaitItem(String source, String item) {
        var offset = new AtomicLong();
        await().untilAsserted(() -> {
            JsonNode page = node.get("/v1/topics/" + source + ".public.stock/partitions/0/records?offset=" + offset)
                    .json();
            offset.set(page.path("next").asLong(offset.get()));
            assertThat(page.toString()).contains(item);
        });
    }

    private void run(String... words) {
        LoadedCli.run(ConnectNode.command(words).with("--bootstrap", node.bootstrap(), "--timeout", "90"));
    }
}
