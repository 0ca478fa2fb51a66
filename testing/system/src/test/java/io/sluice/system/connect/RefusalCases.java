/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** Refused records are visible, and can be delivered again. Each case has a topic, a table and a sink of one name. */
abstract class RefusalCases {
    private final SharedPostgres shared;
    private final OwnConnectors sluice;
    private final ConnectNode node;

    RefusalCases(SharedPostgres shared) {
        this.shared = shared;
        this.sluice = shared.sluice();
        this.node = sluice.node;
    }

    @Test
    void aRedeliveryNeitherOverwritesNorRevivesRows() {
        // Given
        startSink(
                "prices",
                "id int PRIMARY KEY, n int CHECK (n < 100) CONSTRAINT small CHECK (n < 10), note text",
                Map.of(
                        "transforms", "rename",
                        "transforms.rename.type", "org.apache.kafka.connect.transforms.ReplaceField$Value",
                        "transforms.rename.renames", "price:n"));
        sluice.send("prices", new String[] {
            "1", "{'price':11}",
            "2", "{'price':12}",
            "3", "{'price':13}",
            "4", "{'price':14,'note':'old'}",
            "5", "no JSON",
            "2", "{'price':2}",
            "3", null,
            "4", "{'note':'new'}",
            "6", "{'price':600}"
        });
        awaitMetric("refused_records{connector=\"prices\"", 6);
        sluice.awaiting()
                .untilAsserted(() -> assertThat(node.get("/metrics").body())
                        .containsPattern("reason=\"check\",table=\"[\\w.]*prices\",topic=\"prices\"} 5")
                        .contains("reason=\"converter\",table=\"\",topic=\"prices\"} 1"));
        assertThat(entry("prices").at("/refusals/0/reason").asText())
                .contains("prices-0@8", "table ", "check constraint");
        sql("ALTER TABLE prices DROP CONSTRAINT small");

        // When
        Command.Result result = sluice.run("connect", "redeliver", "prices");

        // Then
        assertThat(result.lines())
                .as("%s", result)
                .containsExactly("delivered 2 records, 2 superseded by later changes, 2 still refused");
        assertThat(result.exitCode()).isOne();
        assertThat(sql("SELECT * FROM prices ORDER BY id")).containsExactly("1|11|", "2|2|", "4|14|new");
        node.awaitTasks("prices", "RUNNING");
        assertThat(sluice.run("connect", "list").lines())
                .anyMatch(line -> line.startsWith("prices: 2 refused records of prices. The record prices-0@8"));
        assertThat(sluice.run("connect", "dismiss", "prices", "--yes").lines()).containsExactly("dismissed 2 records");
        assertThat(entry("prices").path("refused").asLong(-1)).isZero();
    }

    @Test
    void anInterruptedRedeliveryDoublesNoRowWithoutAKey() {
        // Given three records for two batches, each refused twice
        startSink("visits", "n int CONSTRAINT never CHECK (n < 0), page text", Map.of());
        for (int n = 1; n <= 3; n++) {
            sluice.send("visits", null, "{'n':" + n + ",'page':'" + "x".repeat(600_000) + "'}");
        }
        stopAfter("visits", 3);
        call("DELETE", "visits/offsets");
        call("PUT", "visits/resume");
        stopAfter("visits", 6);
        sql("""
                ALTER TABLE visits DROP CONSTRAINT never;
                CREATE FUNCTION die() RETURNS trigger LANGUAGE plpgsql
                    AS $$ BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NEW; END $$;
                CREATE TRIGGER die BEFORE INSERT ON visits FOR EACH ROW WHEN (NEW.n = 3) EXECUTE FUNCTION die();""");
        JsonNode first = redeliver("visits", "");
        assertThat(sql("SELECT n FROM visits ORDER BY n")).as("%s", first).containsExactly("1", "2");
        assertThat(first.path("state").asText()).isEqualTo("FAILED");
        sql("DROP TRIGGER die ON visits");

        // When
        JsonNode second = redeliver("visits", "");

        // Then
        assertThat(sql("SELECT n FROM visits ORDER BY n")).as("%s", second).containsExactly("1", "2", "3");
        assertThat(entry("visits").path("refused").asLong(-1)).isZero();
    }

    @Test
    void aRowWithoutAKeyThatTheSinkHasWrittenSinceIsNotDoubled() {
        // Given 1, which is refused only until its commit has failed, and 3, which is written after a reset
        startSink("twice", "n int CONSTRAINT small CHECK (n < 3)", Map.of());
        sql("""
                CREATE SEQUENCE commits;
                CREATE FUNCTION stumble() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    IF TG_TABLE_NAME = 'twice' THEN
                        IF NOT (SELECT is_called FROM commits) THEN RAISE 'not yet'; END IF;
                    ELSIF TG_WHEN = 'BEFORE' THEN SET CONSTRAINTS ALL DEFERRED;
                    ELSIF nextval('commits') = 1 THEN RAISE deadlock_detected;
                    END IF;
                    RETURN NEW;
                END $$;
                CREATE TRIGGER refuse BEFORE INSERT ON twice FOR EACH ROW EXECUTE FUNCTION stumble();""");
        sluice.awaiting().until(() -> sql("SELECT to_regclass('sluice_offsets') IS NULL"), List.of("f")::equals);
        sql("""
                CREATE TRIGGER defer BEFORE UPDATE ON sluice_offsets FOR EACH ROW
                    WHEN (NEW.topic = 'twice') EXECUTE FUNCTION stumble();
                CREATE CONSTRAINT TRIGGER fail AFTER UPDATE ON sluice_offsets DEFERRABLE FOR EACH ROW
                    WHEN (NEW.topic = 'twice') EXECUTE FUNCTION stumble();""");
        sluice.send("twice", null, "{'n':1}");
        awaitRows("twice", "1");
        sluice.send("twice", null, "{'n':3}");
        stopAfter("twice", 2);
        sql("""
                ALTER TABLE twice DROP CONSTRAINT small;
                UPDATE sluice_offsets SET next_offset = 1 WHERE topic = 'twice'""");
        call("PUT", "twice/resume");
        awaitRows("twice", "1", "3");
        stopAfter("twice", 2);

        // When
        JsonNode job = redeliver("twice", "");

        // Then
        assertThat(sql("SELECT n FROM twice ORDER BY n")).as("%s", job).containsExactly("1", "3");
        assertThat(job.path("refused").asInt()).isEqualTo(2);
        assertThat(entry("twice").at("/refusals/0/reason").asText()).contains("read it again", "--force");
    }

    @Test
    void aSinkThatIsResumedGetsNoTaskDuringTheBatchOfARedelivery() {
        // Given
        startSink("hasty", "id int PRIMARY KEY, n int CONSTRAINT never CHECK (n < 0)", Map.of());
        sluice.send("hasty", "1", "{'n':1}");
        stopAfter("hasty", 1);
        sluice.send("hasty", "1", "{'n':2}");
        sql("""
                ALTER TABLE hasty DROP CONSTRAINT never;
                CREATE SEQUENCE released;
                CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    WHILE NOT (SELECT is_called FROM released) LOOP PERFORM pg_sleep(0.05); END LOOP;
                    RETURN NEW;
                END $$;
                CREATE TRIGGER hold BEFORE INSERT ON hasty FOR EACH ROW EXECUTE FUNCTION hold();""");
        call("POST", "hasty/refused/redelivery");
        sluice.awaiting()
                .until(() -> !sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
                        .isEmpty());

        // When
        call("PUT", "hasty/resume");

        // Then
        sluice.awaiting().until(() -> node.workerLog().contains("hasty starts after the end of its redelivery"));
        assertThat(call("GET", "hasty/refused/redelivery").path("state").asText())
                .isEqualTo("RUNNING");
        assertThat(call("GET", "hasty/tasks")).isEmpty();
        sql("SELECT nextval('released')");
        awaitRows("hasty", "2");
    }

    @Test
    void aLetterOutlivesItsRecordButThenNeedsForce() throws Exception {
        // Given
        sql("CREATE TABLE ages (n int PRIMARY KEY)");
        startSink("aged", "id int PRIMARY KEY, n int REFERENCES ages", Map.of());
        sluice.send("aged", "1", "{'n':1}");
        stopAfter("aged", 1);
        assertThat(entry("aged").at("/refusals/0/reason").asText()).contains("aged: ", "foreign key");
        sql("INSERT INTO ages VALUES (1)");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.deleteRecords(Map.of(new TopicPartition("aged", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            var letters = new ConfigResource(ConfigResource.Type.TOPIC, "aged.dead-letters");
            ConfigEntry retention = admin.describeConfigs(List.of(letters))
                    .all()
                    .get()
                    .get(letters)
                    .get("retention.ms");
            assertThat(retention.value() + " " + retention.source()).isEqualTo("-1 DYNAMIC_TOPIC_CONFIG");
        }
        JsonNode careful = redeliver("aged", "");
        assertThat(entry("aged").at("/refusals/0/reason").asText())
                .as("%s", careful)
                .contains("expired", "--force");

        // When
        JsonNode forced = redeliver("aged", "?force=true");

        // Then
        assertThat(sql("SELECT * FROM aged")).as("%s", forced).containsExactly("1|1");
    }

    @Test
    void recordsThatAreSkippedWithoutADeadLetterCount() {
        startSink(
                "lossy",
                "n int CHECK (n < 0)",
                Map.of("errors.deadletterqueue.topic.name", "", "errors.log.enable", "true"));

        sluice.send("lossy", null, "no JSON", null, "{'n':1}");

        awaitMetric("dropped_records{connector=\"lossy\"", 2);
        assertThat(entry("lossy").path("dropped").asLong()).isEqualTo(2);
    }

    @Test
    void theChangesOfASourceCatchUpThroughAvro() {
        // Given a truncated row, a deleted row, and a large value that its last update has left out
        sql(
                "CREATE DATABASE library; CREATE TABLE books (id int PRIMARY KEY, n int CONSTRAINT never CHECK (n < 0), body text)");
        shared.sql("library", """
                CREATE TABLE books (id int PRIMARY KEY, n int, body text);
                ALTER TABLE books ALTER body SET STORAGE EXTERNAL;
                INSERT INTO books VALUES (1, 1, '');""");
        sluice.create(
                "library",
                "--from",
                shared.url("library"),
                "--tables=books",
                "--format=avro",
                "skipped.operations=none",
                "slot.drop.on.stop=true");
        sluice.create("books", "--to", shared.url("postgres"), "--topics=library.public.books", "--format=avro");
        awaitMetric("refused_records{connector=\"books\"", 1);
        shared.sql("library", """
                TRUNCATE books;
                INSERT INTO books VALUES (2, 2, ''), (3, 3, repeat('x', 9000));
                DELETE FROM books WHERE id = 2;
                UPDATE books SET n = 4;""");
        stopAfter("books", 4);
        sql("ALTER TABLE books DROP CONSTRAINT never");

        // When
        JsonNode job = redeliver("books", "");

        // Then
        assertThat(sql("SELECT id, n, length(body) FROM books")).as("%s", job).containsExactly("3|4|9000");
        assertThat(entry("books").path("refused").asLong(-1)).isZero();
        sluice.awaiting().untilAsserted(() -> {
            assertThat(entry("library").at("/slot/state").asText()).isEqualTo("ok");
            assertThat(node.metric("sluice_connector_slot_retained_bytes{connector=\"library\""))
                    .isNotNegative();
        });
        call("DELETE", "library");
    }

    private void startSink(String name, String columns, Map<String, String> more) {
        sql("CREATE TABLE " + name + " (" + columns + ")");
        sluice.createTopics(name);
        Map<String, String> settings = new HashMap<>(shared.sink("postgres", name));
        settings.putAll(more);
        node.create(name, settings);
    }

    private void stopAfter(String name, int refused) {
        sluice.awaiting()
                .until(() -> entry(name), entry -> entry.path("refused").asInt() == refused);
        call("PUT", name + "/stop");
        sluice.awaiting()
                .until(
                        () -> entry(name),
                        entry -> entry.path("state").asText().equals("STOPPED")
                                && entry.path("tasks").isEmpty());
    }

    private JsonNode redeliver(String name, String query) {
        call("POST", name + "/refused/redelivery" + query);
        return sluice.awaiting()
                .until(
                        () -> call("GET", name + "/refused/redelivery"),
                        job -> !job.path("state").asText().equals("RUNNING"));
    }

    private JsonNode call(String method, String path) {
        return sluice.awaiting()
                .until(() -> node.send(method, "/connect/connectors/" + path, null), answer -> answer.status() != 409)
                .ok();
    }

    private void awaitRows(String table, String... numbers) {
        sluice.awaiting().until(() -> sql("SELECT n FROM " + table + " ORDER BY n"), List.of(numbers)::equals);
    }

    private void awaitMetric(String series, double value) {
        sluice.awaiting()
                .untilAsserted(() ->
                        assertThat(node.metric("sluice_connector_" + series)).isEqualTo(value));
    }

    private JsonNode entry(String name) {
        return node.get("/v1/connectors")
                .ok()
                .path("connectors")
                .valueStream()
                .filter(entry -> entry.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private List<String> sql(String script) {
        return shared.sql("postgres", script);
    }
}
