/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.testing.OwnThread;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A source neither harms PostgreSQL nor misses a table unnoticed. */
abstract class SourceCheckCases {
    private static final String CONNECTORS = "/connect/connectors/";
    private static final String PUBLISHED = "SELECT tablename FROM pg_publication_tables ORDER BY 1";

    private final SharedPostgres shared;
    private final OwnConnectors sluice;

    /** Of the case's database and connector. */
    private String name;

    SourceCheckCases(SharedPostgres shared) {
        this.shared = shared;
        this.sluice = shared.sluice();
    }

    @AfterEach
    void removeTheSource() {
        sluice.node.send("DELETE", CONNECTORS + name, null);
        String slots = " FROM pg_replication_slots WHERE database = current_database()";
        sluice.awaiting().until(() -> sql("SELECT 1" + slots + " AND active").isEmpty());
        sql("SELECT pg_drop_replication_slot(slot_name)" + slots);
    }

    @Test
    void restRefusesWhatWouldHarmTheDatabase() {
        database("harmed", """
                CREATE TABLE deferred (id int PRIMARY KEY DEFERRABLE);
                CREATE TABLE parted (id int) PARTITION BY LIST (id);
                CREATE TABLE leaf PARTITION OF parted DEFAULT;
                ALTER TABLE parted REPLICA IDENTITY FULL;
                CREATE TABLE fine (id int PRIMARY KEY);""");

        assertThat(refused(settings("table.include.list", "public.(deferred|PARTED|fine)")))
                .contains("2 error", "public.deferred has a deferrable", "ALTER TABLE public.leaf REPLICA IDENTITY");
        assertThat(refused(settings(
                        "table.include.list",
                        "public.f.*",
                        "publication.autocreate.mode",
                        "all_tables",
                        "snapshot.mode",
                        "no_data")))
                .contains("would refuse to update or delete rows of public.deferred, public.leaf");
        assertThat(sql(PUBLISHED)).isEmpty();
    }

    @Test
    void theTopicsOfCopiedTablesDoNotExpireUnlessTheyHaveARetention() {
        // Given a topic with a retention, one that a reader has created, and one that is missing
        database("kept", """
                CREATE TABLE chosen (id int PRIMARY KEY); INSERT INTO chosen VALUES (1);
                CREATE TABLE early (id int PRIMARY KEY); INSERT INTO early VALUES (1);
                CREATE TABLE missing (id int PRIMARY KEY); INSERT INTO missing VALUES (1);""");
        sluice.run("topics", "create", "kept.public.chosen", "-c", "retention.ms=86400000");
        sluice.createTopics("kept.public.early");

        sluice.node.create(name, settings("table.include.list", "public.(chosen|early|missing)"));

        for (String table : List.of("early", "missing")) {
            sluice.awaiting()
                    .until(() -> sluice.run("topics", "describe", "kept.public." + table)
                            .lines()
                            .contains("  retention.ms = -1"));
        }
        assertThat(sluice.run("topics", "describe", "kept.public.chosen").lines())
                .contains("  retention.ms = 86400000");
    }

    @Test
    void neitherHiddenRowsNorAHiddenCatalogPass() {
        database("hidden", """
                CREATE ROLE narrow LOGIN REPLICATION PASSWORD '%s';
                CREATE TABLE guarded (id int PRIMARY KEY);
                CREATE TABLE shown (id int PRIMARY KEY);
                ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
                ALTER TABLE shown ENABLE ROW LEVEL SECURITY;
                CREATE POLICY everything ON shown TO narrow USING (true);
                GRANT SELECT ON guarded, shown TO narrow;""".formatted(OwnConnectors.PASSWORD));

        assertThat(refused(settings("database.user", "narrow", "sluice.check", "true")))
                .contains("1 error", "public.guarded", "BYPASSRLS");
        sql("REVOKE SELECT ON pg_publication_rel FROM public");
        assertThat(refused(settings("database.user", "narrow"))).contains("could not be checked");
    }

    @Test
    void aRestartPublishesOnlyCheckedTablesWithTheirSnapshot() {
        // Given a source without a list
        database("unlisted", """
                CREATE TABLE parted (id int PRIMARY KEY) PARTITION BY LIST (id);
                CREATE TABLE leaf PARTITION OF parted DEFAULT;
                INSERT INTO parted VALUES (1);""");
        sluice.node.create(name, settings("sluice.check.interval.ms", "500"));
        awaitChanges("leaf", "r1");
        sql(
                "CREATE TABLE keyless AS SELECT 1 id; CREATE TABLE later (id int PRIMARY KEY); INSERT INTO later VALUES (1)");
        sluice.awaiting()
                .untilAsserted(() -> assertThat(overview().path("warnings").toString())
                        .contains("public.keyless has no primary key", "has not copied public.later"));

        // When
        restart();

        // Then
        awaitChanges("later", "r1");
        sql("UPDATE keyless SET id = 2; INSERT INTO later VALUES (2); INSERT INTO parted VALUES (2)");
        awaitChanges("later", "r1", "c2");
        awaitChanges("leaf", "r1", "c2");
        assertThat(sql(PUBLISHED)).containsExactly("later", "leaf");
        assertThat(sluice.node.get("/v1/topics/unlisted.public.parted").status())
                .isEqualTo(404);
        sluice.awaiting()
                .untilAsserted(() -> assertThat(sluice.node.metric("sluice_connector_slot_retained_bytes"))
                        .isNotNegative());
        assertThat(sluice.node.metric("sluice_connector_faults")).isNotNegative();
    }

    @Test
    void debeziumsDefaultFollowsNewTablesWithoutHarmingAny() {
        // Given a table that is safe and complete only with the identity from the settings
        database("everything", "CREATE TABLE vectors (id int, v real[]); INSERT INTO vectors VALUES (1)");
        Map<String, String> settings = settings(
                "replica.identity.autoset.values", "public.vectors:FULL",
                "sluice.check", "true",
                "sluice.check.interval.ms", "200",
                "poll.interval.ms", "50");
        settings.remove("publication.autocreate.mode");
        sluice.node.create(name, settings);
        awaitChanges("vectors", "r1");

        // When
        sql("""
                BEGIN;
                CREATE TABLE keyless AS SELECT 1 id;
                CREATE TABLE later (id int PRIMARY KEY);
                INSERT INTO later VALUES (1);
                COMMIT""");

        // Then
        awaitChanges("later", "r1");
        sql("UPDATE keyless SET id = 2; UPDATE vectors SET id = 2; INSERT INTO later VALUES (2)");
        awaitChanges("later", "r1", "c2");
        sluice.awaiting().until(this::overview, source -> source.path("faults").asInt() == 1);
        assertThat(overview().at("/warnings/0").asText()).startsWith("public.keyless has no primary key");
    }

    @Test
    void aChangeThatTheBrokerRefusesFailsTheTaskBeforeItsTransactionTimesOut() {
        database(
                "large", "CREATE TABLE t (id int PRIMARY KEY, v text); INSERT INTO t VALUES (1, repeat('x', 2000000))");

        sluice.node.create(
                name,
                settings(
                        "producer.override.max.request.size", "4000000",
                        "producer.override.transaction.timeout.ms", "600000"));

        await().untilAsserted(() -> assertThat(overview().path("error").asText())
                .contains("A change for large.public.t is too large", "max.message.bytes"));
    }

    @Test
    void aSnapshotThatCannotSucceedFailsItsTaskWhoseSlotIsStillMeasured() {
        database("failing", "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (0)");

        sluice.node
                .send(
                        "PUT",
                        CONNECTORS + name + "/config",
                        settings(
                                "snapshot.select.statement.overrides", "public.t",
                                "snapshot.select.statement.overrides.public.t", "SELECT 1 / id AS id FROM t",
                                "retriable.restart.connector.wait.ms", "50",
                                "sluice.check.interval.ms", "500"))
                .ok();

        await().untilAsserted(
                        () -> assertThat(overview().path("error").asText()).contains("division by zero"));
        await().until(() ->
                sluice.node.send("PUT", CONNECTORS + name + "/stop", null).status() < 300);
        await().until(() -> overview().path("state").asText().equals("STOPPED"));
        sql("SELECT pg_logical_emit_message(true, 'filler', repeat('x', 9000000))");
        await().untilAsserted(() ->
                assertThat(overview().findPath("retainedBytes").asLong()).isGreaterThan(8_000_000));
    }

    @Test
    void anAddedTableGetsOneSnapshotAlthoughItsTaskIsInterrupted() {
        addTable("grown", this::restart);
    }

    @Test
    void anAddedTableGetsOneSnapshotAlthoughTheWorkerIsKilled() {
        addTable("killed", () -> sluice.node.worker().orElseThrow().destroyForcibly());
    }

    @ParameterizedTest
    @EnumSource
    void aChangeArrivesWholeAlthoughItsTaskFailsInTheMiddle(InterruptedChange change) {
        database(change.database(), InterruptedChange.TABLE);
        Map<String, String> settings = settings();
        settings.putAll(change.settings());
        sluice.node.create(name, settings);

        change.assertThatEachRecordArrivesOnce(sluice, name, name + ".public.t", this::sql);
    }

    private void addTable(String database, Runnable interruption) {
        // Given a transaction that has written to the table before it is published
        database(database, """
                CREATE TABLE parted (id int PRIMARY KEY) PARTITION BY LIST (id);
                CREATE TABLE leaf PARTITION OF parted DEFAULT;
                INSERT INTO parted VALUES (1);""");
        sluice.create(name, "--from", shared.url(name));
        awaitChanges("parted", "r1");
        sql("CREATE TABLE gate (id int); CREATE TABLE later (id int PRIMARY KEY); INSERT INTO later VALUES (1)");
        assertThat(sluice.node
                        .send("PATCH", CONNECTORS + name + "/config", Map.of("table.include.list", ".*"))
                        .body())
                .contains("public.gate has no primary key");
        var writer = CompletableFuture.runAsync(() -> sql("""
                DO $$ BEGIN
                    INSERT INTO later VALUES (2);
                    WHILE NOT EXISTS (SELECT FROM gate) LOOP PERFORM pg_sleep(0.05); END LOOP;
                END $$"""), OwnThread::start);
        sluice.awaiting()
                .until(() -> !sql("SELECT 1 FROM pg_locks WHERE relation = 'later'::regclass")
                        .isEmpty());

        // When
        var added = sluice.node.sluice("connect", "configure", name, "--add-tables", "later");
        sluice.awaiting().until(() -> sql(PUBLISHED).contains("later"));
        interruption.run();
        sql("INSERT INTO parted VALUES (2); INSERT INTO gate VALUES (1)");
        writer.join();

        // Then, also after one more restart
        assertThat(added.errors()).contains("the source does not copy public.gate;");
        awaitChanges("parted", "r1", "c2");
        restart();
        sql("INSERT INTO later VALUES (3)");
        awaitChanges("later", "r1", "r2", "c3");
    }

    private void database(String database, String script) {
        name = database;
        shared.sql("postgres", "CREATE DATABASE " + name);
        sql(script);
    }

    private List<String> sql(String script) {
        return shared.sql(name, script);
    }

    private Map<String, String> settings(String... keysAndValues) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "connector.class",
                "io.debezium.connector.postgresql.PostgresConnector",
                "database.hostname",
                "127.0.0.1",
                "database.port",
                shared.postgres().port(),
                "database.user",
                "postgres",
                "database.password",
                OwnConnectors.PASSWORD,
                "database.dbname",
                name,
                "plugin.name",
                "pgoutput",
                "publication.autocreate.mode",
                "filtered",
                "slot.name",
                name,
                "topic.prefix",
                name));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }

    private String refused(Map<String, String> settings) {
        var response = sluice.node.send("PUT", CONNECTORS + name + "/config", settings);
        assertThat(response.status()).as(response.body()).isEqualTo(400);
        return response.body();
    }

    private void restart() {
        sluice.awaiting()
                .until(() -> sluice.node
                                .send("POST", CONNECTORS + name + "/tasks/0/restart", null)
                                .status()
                        == 204);
    }

    private JsonNode overview() {
        return sluice.node
                .get("/v1/connectors")
                .json()
                .path("connectors")
                .valueStream()
                .filter(connector -> connector.path("name").asText().equals(name))
                .findFirst()
                .orElseGet(ConnectNode.JSON::missingNode);
    }

    /** Each change is its operation and the row's id. */
    private void awaitChanges(String table, String... changes) {
        assertThat(sluice.read(name + ".public." + table, changes.length))
                .extracting(record -> ConnectNode.JSON.readTree(record.value()))
                .extracting(value -> value.path("op").asText() + value.at("/after/id"))
                .containsExactly(changes);
    }
}
