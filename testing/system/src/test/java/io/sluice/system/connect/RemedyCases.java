/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pipeline says why it has stopped, and continues after the remedy that it names. The cases share one source. It has
 * a server of its own, because PostgreSQL cannot lose one slot without endangering the others.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class RemedyCases {
    private static final String SOURCE = "frail";
    private static final String AVRO = "io.sluice.connect.worker.converter.SchemaConverter";
    private static final String FILL_LOG =
            "SELECT pg_create_restore_point('filler'); SELECT pg_switch_wal();".repeat(5);

    private final OwnConnectors sluice;
    private SharedPostgres server;
    private String announced;
    private int rows;

    RemedyCases(OwnConnectors sluice) {
        this.sluice = sluice;
    }

    @BeforeAll
    void start(@TempDir Path database) throws IOException {
        server = new SharedPostgres(sluice, new Postgres(database));
        sql("CREATE DATABASE copy; ALTER USER postgres PASSWORD '" + OwnConnectors.PASSWORD + "'");
        String tables = "CREATE TABLE stock (id int PRIMARY KEY, item text); CREATE TABLE bag (n int);";
        server.sql("copy", tables + "CREATE TABLE patient (id int PRIMARY KEY, day date)");
        sql(tables + """
                CREATE TABLE patient (id int PRIMARY KEY, day text);
                CREATE TABLE renamed (id int PRIMARY KEY, item text NOT NULL);
                CREATE TABLE nan (id int PRIMARY KEY DEFERRABLE, price numeric(5, 2),
                    twice int GENERATED ALWAYS AS (2 * id) STORED);
                ALTER TABLE nan REPLICA IDENTITY FULL;
                ALTER TABLE bag REPLICA IDENTITY FULL;
                INSERT INTO stock VALUES (0);
                INSERT INTO bag VALUES (1);
                INSERT INTO renamed VALUES (1, 'apples');
                INSERT INTO patient VALUES (1, 'it''s')""");
        Command.Result created = sluice.tryCreate(
                OwnConnectors.PASSWORD,
                SOURCE,
                "--from",
                server.url("postgres"),
                "--format=avro",
                "sluice.check.interval.ms=500",
                "poll.interval.ms=50");
        assertThat(created.exitCode()).as("%s", created).isZero();
        announced = created.errors();
        // A topic that a sink creates has the default limit of size.
        await().until(() -> sluice.node.get("/v1/topics/frail.public.stock").status() == 200);
        createSink("steady", "frail.public.stock,frail.public.bag");
        sluice.node.awaitDifferenceAndAccept("steady", "public.bag takes each update");
        createSink("patient", "frail.public.patient");
        // The rows have lost their envelopes, and only their schema tells the new type.
        String line = awaitText("patient", "/error", "patient.day cannot read");
        server.sql("copy", line.substring(line.indexOf("ALTER TABLE")));
        awaitHealthy();
    }

    @AfterAll
    void stop() {
        try {
            Stream.of(SOURCE, "steady", "patient").forEach(name -> send("DELETE", name, null));
        } finally {
            server.postgres().close();
        }
    }

    /** The node restarts the task ten seconds after {@link #start}, so the other cases run meanwhile. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aWaitingSinkContinuesByItself() {
        awaitRow("SELECT * FROM patient", "1|it's");
    }

    @Test
    void aSinkWarnsOfRowsWithoutKeyAndEnvelope() {
        awaitText("steady", "/warnings", "public.bag takes each update", "insert.mode=insert");
    }

    @Test
    void aChangeAboveTheDefaultLimitArrives() {
        sql("INSERT INTO stock VALUES (-1, repeat('x', 2000000))");

        awaitRow("SELECT length(item) FROM stock WHERE id = -1", "2000000");
    }

    @Test
    void nanIsNamedBeforeAndWhenItStopsTheSource() {
        assertThat(announced)
                .contains("public.nan.price: NaN stops", "nan.id: a copy loses rows", "nan.twice: changes lack");
        String setting = "event.converting.failure.handling.mode";
        sql("INSERT INTO nan VALUES (1, 'NaN')");
        awaitText(SOURCE, "/error", "public.nan.price", "decimal.handling.mode=string", setting + "=warn");

        send("PATCH", SOURCE + "/config", Map.of(setting, "warn"));

        awaitHealthy();
    }

    @Test
    void aSourceWithAnIncompatibleSchemaContinuesAfterTheCommandThatItNames() {
        String remedy = "schemas configure frail.public.renamed-value --compatibility NONE";
        sql("ALTER TABLE renamed RENAME item TO fruit; INSERT INTO renamed VALUES (2, 'pears')");
        awaitText(SOURCE, "/error", remedy);

        run(remedy);
        send("POST", SOURCE + "/tasks/0/restart", null);

        awaitHealthy();
    }

    @Test
    void aSlotIsReportedWhenItGrowsAndFailsTheTaskWhenItIsLost() {
        awaitHealthy();
        send("PUT", SOURCE + "/stop", null);
        await().until(() -> sql("SELECT active FROM pg_replication_slots").equals(List.of("f")));
        sql(FILL_LOG);
        awaitSlot("behind");

        loseSlot();
        send("PUT", SOURCE + "/resume", null);

        replaceLostSlot();
    }

    @Test
    @Tag("soak")
    void aSlotThatIsLostUnderARunningTaskFailsIt() {
        await().until(() -> sql("SELECT active FROM pg_replication_slots").equals(List.of("t")));

        loseSlot();

        replaceLostSlot();
    }

    private void createSink(String name, String topics) {
        var settings = new HashMap<>(server.sink("copy", topics));
        settings.keySet().removeIf(key -> key.startsWith("errors."));
        settings.putAll(Map.of(
                "key.converter",
                AVRO,
                "value.converter",
                AVRO,
                "transforms",
                "row",
                "transforms.row.type",
                "io.debezium.transforms.ExtractNewRecordState"));
        sluice.node.create(name, settings);
    }

    private void loseSlot() {
        sql("ALTER SYSTEM SET max_slot_wal_keep_size = 0; SELECT pg_reload_conf()");
        await().until(() -> sql(FILL_LOG + "CHECKPOINT; SELECT wal_status FROM pg_replication_slots")
                .contains("lost"));
        sql("ALTER SYSTEM RESET max_slot_wal_keep_size; SELECT pg_reload_conf()");
    }

    private void replaceLostSlot() {
        String remedy = "SELECT pg_drop_replication_slot('" + slot() + "')";
        awaitText(SOURCE, "/error", remedy);
        awaitSlot("lost");
        sql(remedy);
        run("connect offsets " + SOURCE + " --reset --yes");
        awaitHealthy();
        awaitText(SOURCE, "/slot/state", "ok");
    }

    private void awaitSlot(String state) {
        awaitText(SOURCE, "/slot/state", state);
        String labels = "slot=\"" + slot() + "\",state=\"" + state + "\"";
        await().until(() -> sluice.node.get("/metrics").body().contains(labels));
    }

    private String slot() {
        return sql("SELECT slot_name FROM pg_replication_slots").get(0);
    }

    private void awaitHealthy() {
        rows++;
        sql("INSERT INTO stock VALUES (" + rows + ")");
        awaitRow("SELECT max(id) FROM stock", Integer.toString(rows));
    }

    private void awaitRow(String query, String row) {
        await().untilAsserted(() -> assertThat(server.sql("copy", query)).containsExactly(row));
    }

    private String awaitText(String connector, String member, String... words) {
        return await().until(
                        () -> overview(connector),
                        entry -> Stream.of(words).allMatch(entry.at(member).toString()::contains))
                .at(member)
                .asText();
    }

    private JsonNode overview(String connector) {
        return sluice.node
                .get("/v1/connectors")
                .json()
                .path("connectors")
                .valueStream()
                .filter(entry -> entry.path("name").asText().equals(connector))
                .findFirst()
                .orElseGet(ConnectNode.JSON::missingNode);
    }

    private void run(String command) {
        Command.Result result = sluice.run(command.split(" ", -1));
        assertThat(result.exitCode()).as("%s", result).isZero();
    }

    private void send(String method, String path, Object body) {
        await().until(
                        () -> sluice.node.send(method, "/connect/connectors/" + path, body),
                        answer -> answer.status() != 409)
                .ok();
    }

    private List<String> sql(String script) {
        return server.sql("postgres", script);
    }
}
