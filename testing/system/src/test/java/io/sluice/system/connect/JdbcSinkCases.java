/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Command;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What the jdbc sink does with either database. Debezium reads the table {@code types} of the database "shop". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JdbcSinkCases {
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final String ALL_ROWS = "SELECT * FROM types ORDER BY id; SELECT * FROM loose ORDER BY id";

    OwnConnectors sluice;

    abstract List<String> sql(String database, String script);

    abstract String url(String database);

    /** A query whose result is the same for {@code types} and for a copy with wider columns. */
    abstract String comparableRows(String table);

    /** The name that Debezium gives the schema of the table. */
    abstract String schema();

    /** Starts the sink that most cases share. It writes to the database "copy". */
    void startSink(String types) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("/connect/" + types)) {
            String script = new String(in.readAllBytes(), UTF_8);
            sql("shop", script);
            sql("copy", script + "DELETE FROM types;");
        }
        String changes = "shop." + schema() + ".types";
        String keyless = "shop." + schema() + ".loose";
        sluice.createTopics(changes, keyless, "stock", "events", "retried");
        sluice.create(
                "copy",
                "--to",
                url("copy"),
                "--topics",
                changes + "," + keyless + ",stock,events,retried",
                "table.mismatch=refuse");
    }

    @Test
    void theCopyOfATableEqualsItsSourceWithoutSchemasAndAlsoWithoutAKey() {
        String full = isMySql() ? "" : "; ALTER TABLE loose REPLICA IDENTITY FULL";
        sql("shop", "CREATE TABLE loose AS SELECT * FROM types; INSERT INTO loose SELECT * FROM types" + full);
        sql("copy", "CREATE TABLE loose AS SELECT * FROM types WHERE false");
        sluice.create("shop", "--from", url("shop"), "--tables", "types,loose");
        awaitEqual(ALL_ROWS, ALL_ROWS);

        sql("shop", "UPDATE types SET flag = NOT flag; DELETE FROM types WHERE id = 3;");
        sql("shop", "UPDATE loose SET flag = NOT flag; DELETE FROM loose WHERE id <> 2");

        awaitEqual(ALL_ROWS, ALL_ROWS);
    }

    @Test
    void recordsWithSchemasCreateTheirTable() {
        String topic = "typed." + schema() + ".types";
        sluice.create(withSchemas("typed", "--from", url("shop"), "--tables=types", "decimal.handling.mode=precise"));

        sluice.create(withSchemas("created", "--to", url("copy"), "--topics", topic, "table=created"));

        String written = "SELECT count(*) FROM sluice_offsets WHERE connector LIKE 'created@%' AND next_offset > 0";
        awaitRows(written, "1");
        awaitEqual(comparableRows("types"), comparableRows("created"));
    }

    @Test
    void aTableIsCopiedThroughAvro() {
        copyThroughRegistry("avro", "by_avro");
    }

    @Test
    void aTableIsCopiedThroughJsonSchema() {
        copyThroughRegistry("json-schema", "by_json");
    }

    private void copyThroughRegistry(String format, String name) {
        String topic = name + "." + schema() + ".types";
        sluice.create(name, "--from", url("shop"), "--tables=types", "--format", format);

        sluice.create(
                "to_" + name,
                "--to",
                url("copy"),
                "--topics",
                topic,
                "--format",
                format,
                "table=" + name,
                "errors.tolerance=none");

        awaitRows("SELECT count(*) FROM sluice_offsets WHERE topic = '" + topic + "' AND next_offset > 0", "1");
        awaitEqual(comparableRows("types"), comparableRows(name));
        assertThat(sluice.node.get("/subjects").body()).contains(topic + "-key", topic + "-value");
    }

    @Test
    void aRefusedRecordGoesToTheDeadLettersAndTheOthersAreWritten() {
        sql("copy", "CREATE TABLE stock (id int PRIMARY KEY, item varchar(9) UNIQUE, n int NOT NULL CHECK (n > 0))");

        sluice.send("stock", new String[] {
            "1", "{'item':'apples','n':1}",
            "2", "{'item':'apples','n':2}",
            "3", "{'item':'pears','n':0}",
            "4", "{'item':'plums','n':4}",
            "4", "{'item':'plums','n':5}",
            "5", "{'n':5,'n) VALUES (1); --':1}",
            "'1 OR 1=1'", null,
            "6", "{'n':6}",
            "6", null,
            "7", "{'item':'figs','n':7}"
        });

        awaitRows("SELECT * FROM stock ORDER BY id", "1|apples|1", "4|plums|5", "7|figs|7");
        assertThat(sluice.deadLetters("copy", 4))
                .satisfiesExactly(
                        line -> assertThat(line).contains("stock-0@1", "unique"),
                        line -> assertThat(line).contains("stock-0@2").containsIgnoringCase("check constraint"),
                        line -> assertThat(line).contains("stock-0@5", "has no column"),
                        line -> assertThat(line).contains("stock-0@6", "needs a whole number"))
                .allSatisfy(line -> assertThat(line).hasLineCount(1));
    }

    @Test
    void recordsThatAnotherTaskHasWrittenAreSkipped() {
        sql("copy", "CREATE TABLE events (n int)");
        sluice.send("events", null, "{'n':0}");
        awaitRows("SELECT n FROM events", "0");
        // what a second task with the same partition does with the next two records
        sql(
                "copy",
                "BEGIN; UPDATE sluice_offsets SET next_offset = 3 WHERE topic = 'events';"
                        + " INSERT INTO events VALUES (1), (2); COMMIT;");

        sluice.send("events", null, "{'n':1}", null, "{'n':2}", null, "{'n':3}");

        awaitRows("SELECT n FROM events ORDER BY n", "0", "1", "2", "3");
    }

    @Test
    void aWrongPasswordIsNamedInOneLine() {
        Command.Result result = sluice.tryCreate("guess", "wrong", "--to", url("copy"), "--topics", "stock");

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).hasLineCount(1).contains("connection.password", "refuses the login");
    }

    boolean isMySql() {
        return url("copy").startsWith("mysql");
    }

    void awaitRows(String query, String... rows) {
        sluice.awaiting().untilAsserted(() -> assertThat(sql("copy", query)).containsExactly(rows));
    }

    private static String[] withSchemas(String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("key.converter=" + JSON, "value.converter=" + JSON));
        return all.toArray(String[]::new);
    }

    private void awaitEqual(String source, String copy) {
        List<String> rows = sql("shop", source);
        assertThat(rows).isNotEmpty();
        awaitRows(copy, rows.toArray(String[]::new));
    }
}
