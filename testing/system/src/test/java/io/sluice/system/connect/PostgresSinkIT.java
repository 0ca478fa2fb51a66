/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("connect")
class PostgresSinkIT extends WholeTableCases {
    private Postgres postgres;

    /** A second cluster. Sinks that must fail run here, because a failed task ends every wait of the first. */
    private OwnConnectors other;

    @Nested
    class ConnectorFiles extends ConnectorFileCases {
        ConnectorFiles() {
            super(other, postgres);
        }
    }

    @BeforeAll
    void start(@TempDir Path database, @TempDir Path data, @TempDir Path otherData) throws IOException {
        postgres = new Postgres(database);
        sql("postgres", "CREATE DATABASE shop; CREATE DATABASE copy;");
        sql("postgres", "ALTER USER postgres PASSWORD '" + OwnConnectors.PASSWORD + "'");
        // The empty value leaves the retention unset, as users have it.
        sluice = new OwnConnectors(
                data, Map.of("sluice.connect.slot.warn.bytes", "50000000", "log.retention.hours", ""), "jdbc postgres");
        other = new OwnConnectors(otherData, "jdbc file");
        startSink("postgres-types.sql");
    }

    @AfterAll
    void stop() {
        try {
            sluice.close();
            other.close();
        } finally {
            postgres.close();
        }
    }

    @Test
    void aTransactionThatFailsForTheMomentIsRepeated() {
        sql("copy", """
                CREATE TABLE retried (n int);
                CREATE SEQUENCE attempts;
                CREATE FUNCTION interfere() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    CASE nextval('attempts')
                        WHEN 1 THEN RAISE deadlock_detected;
                        WHEN 2 THEN PERFORM pg_terminate_backend(pg_backend_pid());
                        ELSE NULL;
                    END CASE;
                    RETURN NEW;
                END $$;
                CREATE TRIGGER interfere BEFORE INSERT ON retried FOR EACH ROW EXECUTE FUNCTION interfere();""");

        sluice.send("retried", null, "{'n':1}");

        awaitRows("SELECT n, last_value FROM retried, attempts", "1|3");
    }

    @Test
    void aNumberInJsonKeepsAllItsDigits() {
        sql("copy", "CREATE TABLE digits (id int PRIMARY KEY, n numeric)");
        sluice.createTopics("digits");
        sluice.create("digits", "--to", url("copy"), "--topics", "digits");

        sluice.send("digits", new String[] {"1", "{'n':18446744073709551615}", "2", "{'n':1.123456789012345678}"});

        awaitRows("SELECT n FROM digits ORDER BY id", "18446744073709551615", "1.123456789012345678");
    }

    @Test
    void neitherAnIdentityNorAnUnreadableOrLargeValueStopsTheSink() {
        sql("copy", "CREATE TABLE odd (id int PRIMARY KEY, n int GENERATED ALWAYS AS IDENTITY, words tsvector)");
        sluice.createTopics("odd");
        sluice.create("odd", "--to", url("copy"), "--topics", "odd");

        sluice.send("odd", new String[] {
            "1", "{'n':7,'words':'a'}",
            "2", "{'n':8,'words':'a:'}",
            "3", "{'n':'" + "x".repeat(2_000_000) + "'}",
            "1", "{'n':7,'words':'b'}"
        });

        awaitRows("SELECT * FROM odd", "1|7|'b'");
        assertThat(sluice.deadLetters("odd", 2)).hasSize(2);
    }

    @Test
    void sinksOfTheSameNameInTwoClustersBothWriteTheirRecords() {
        sql("copy", "CREATE TABLE shared (n int)");
        for (OwnConnectors cluster : List.of(sluice, other)) {
            cluster.createTopics("shared");
            cluster.send("shared", null, "{'n':1}");
            cluster.node.create("shared", shared().sink("copy", "shared"));
        }

        awaitRows("SELECT n FROM shared", "1", "1");
    }

    @Test
    void aTopicThatWasCreatedAgainFailsTheSinkInsteadOfLosingRecords() {
        sql("copy", "CREATE TABLE renewed (n int)");
        other.createTopics("renewed");
        other.send("renewed", null, "{'n':1}", null, "{'n':2}");
        other.node.create("renewed", shared().sink("copy", "renewed"));
        awaitRows("SELECT n FROM renewed", "1", "2");

        // A worker that saw the topic missing would rebalance, and read its offsets again.
        String worker = Long.toString(other.node.worker().orElseThrow().pid());
        Command.of("kill", "-STOP", worker).run("");
        other.node.send("DELETE", "/v1/topics/renewed", null).ok();
        other.send("renewed", null, "{'n':3}");
        Command.of("kill", "-CONT", worker).run("");

        assertThat(other.node.awaitTasks("renewed", "FAILED").toString()).contains("If the topic was created again");
        // The new topic grows past the stored offset.
        other.send("renewed", null, "{'n':4}", null, "{'n':5}");
        other.node.send("POST", "/connect/connectors/renewed/tasks/0/restart", null);
        await().until(() ->
                other.node.awaitTasks("renewed", "FAILED").toString().contains("an earlier topic"));
        other.node.sluice("connect", "offsets", "renewed", "--reset", "--yes");
        awaitRows("SELECT n FROM renewed", "1", "2", "3", "4", "5");
    }

    @Test
    void aBrokenTriggerFailsTheSinkInsteadOfRefusingEveryRecord() {
        sql("copy", """
                CREATE TABLE broken (n int);
                CREATE FUNCTION typo() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'SELEKT'; END $$;
                CREATE TRIGGER typo BEFORE INSERT ON broken FOR EACH ROW EXECUTE FUNCTION typo();""");
        other.createTopics("broken");
        other.node.create("broken", shared().sink("copy", "broken"));

        other.send("broken", null, "{'n':1}");

        assertThat(other.node.awaitTasks("broken", "FAILED").toString()).contains("SELEKT");
    }

    @Test
    void aResetOfTheOffsetsWritesTheRecordsAgain() {
        sql("copy", "CREATE TABLE again (n int)");
        sluice.createTopics("again");
        sluice.send("again", null, "{'n':1}");
        sluice.node.create("again", shared().sink("copy", "again"));
        awaitRows("SELECT n FROM again", "1");

        Command.Result reset = sluice.run("connect", "offsets", "again", "--reset", "--yes");

        assertThat(reset.exitCode()).as("%s", reset).isZero();
        awaitRows("SELECT n FROM again", "1", "1");
    }

    @Test
    @Tag("soak")
    void aMillionRowsArriveOnceAlthoughTheWorkerIsKilled() {
        int rows = 1_000_000;
        sql("copy", "CREATE TABLE many (n int, item text, price numeric(10, 2), at timestamp(3))");
        sluice.createTopics("many");
        var records = new String[2 * rows];
        for (int n = 0; n < rows; n++) {
            records[2 * n + 1] = "{'n':" + n + ",'item':'apples','price':'12.50','at':1700000000000}";
        }
        sluice.send("many", records);
        sluice.create("many", "--to", url("copy"), "--topics", "many", "consumer.override.session.timeout.ms=6000");
        String offset = "SELECT next_offset %s FROM sluice_offsets WHERE topic = 'many'";
        awaitRows(offset.formatted("> 0"), "t");

        sluice.node.worker().orElseThrow().destroyForcibly();

        assertThat(sql("copy", offset.formatted("< " + rows))).containsExactly("t");
        awaitRows(offset.formatted(""), Integer.toString(rows));
        assertThat(sql("copy", "SELECT count(*), count(DISTINCT n) FROM many")).containsExactly(rows + "|" + rows);
    }

    @Nested
    class Refusals extends RefusalCases {
        Refusals() {
            super(shared());
        }
    }

    @Nested
    class SourceCheck extends SourceCheckCases {
        SourceCheck() {
            super(shared());
        }
    }

    @Nested
    class Remedies extends RemedyCases {
        Remedies() {
            super(sluice);
        }
    }

    private SharedPostgres shared() {
        return new SharedPostgres(sluice, postgres);
    }

    @Override
    List<String> sql(String database, String script) {
        return postgres.sql(database, script);
    }

    @Override
    String url(String database) {
        return shared().url(database);
    }

    @Override
    String comparableRows(String table) {
        return "SELECT * FROM " + table + " ORDER BY id";
    }

    @Override
    String schema() {
        return "public";
    }
}
