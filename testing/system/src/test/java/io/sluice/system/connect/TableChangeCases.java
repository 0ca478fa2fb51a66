/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the jdbc sink does when tables change, collide or lack something. Most cases write the envelopes themselves. */
abstract class TableChangeCases extends JdbcSinkCases {
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final String FLATTENING = "io.debezium.transforms.ExtractNewRecordState";

    private String sink;
    private long clock;

    @AfterEach
    void deleteSink() {
        if (sink != null) {
            await().until(() -> sluice.node
                            .send("DELETE", "/connect/connectors/" + sink, null)
                            .status()
                    == 204);
            await().until(() ->
                    !sluice.node.get("/connect/connectors?expand=status").body().contains("\"FAILED\""));
            sink = null;
        }
    }

    @Test
    void aTableOfTheSinkFollowsItsSource() {
        String topic = "grows." + schema() + ".grows";
        sql("shop", "CREATE TABLE grows (id int PRIMARY KEY, n int, old int); INSERT INTO grows VALUES (1, 1, 1)");
        sluice.createTopics(topic);
        sluice.create("grows", "--from", url("shop"), "--tables=grows", "--format=avro");
        String avro = "io.sluice.connect.worker.converter.SchemaConverter";
        createSink("follows", topic, "key.converter", avro, "value.converter", avro);
        expect("SELECT * FROM grows", "1|1|1");

        sql(
                "shop",
                "ALTER TABLE grows ADD added int DEFAULT 7, DROP old, " + (isMySql() ? "MODIFY n" : "ALTER n TYPE")
                        + " bigint; INSERT INTO grows VALUES (2, 5000000000, 8)");
        awaitProblem("grows.added is missing");
        expect("SELECT id FROM grows", "1");
        sql("copy", "ALTER TABLE grows ADD added int DEFAULT 7");
        restart(sink);
        awaitProblem("grows.old keeps old values");
        sql("copy", "ALTER TABLE grows DROP old");
        restart(sink);
        expect("SELECT * FROM grows ORDER BY id", "1|1|7", "2|5000000000|8");
        sql("shop", "ALTER TABLE grows ADD plain int; UPDATE grows SET plain = 9 WHERE id = 2");
        expect("SELECT id, coalesce(plain, -1) FROM grows ORDER BY id", "1|-1", "2|9");
        expectWarnings("grows.plain was added");
        sql("shop", "TRUNCATE TABLE grows; INSERT INTO grows (id) VALUES (3)");
        expect("SELECT id FROM grows", "3");
    }

    @Test
    void aColumnIsAnnouncedIfANewerRowHasCreatedTheTable() {
        // Another partition can bring these rows in this order.
        String envelope = """
                {'schema':{'type':'struct','fields':[{'field':'op','type':'string'},{'field':'ts_us','type':'int64'},
                  {'field':'source','type':'struct','fields':[{'field':'connector','type':'string'}]},
                  {'field':'after','type':'struct','fields':[{'field':'id','type':'int32'}%s]}]},
                 'payload':{'op':'c','ts_us':%d,'source':{'connector':'postgresql'},'after':%s}}""";
        sluice.createTopics("late");
        sluice.send("late", "{'id':2}", envelope.formatted(",{'field':'n','type':'int32'}", 2, "{'id':2,'n':7}"));
        sluice.send("late", "{'id':1}", envelope.formatted("", 1, "{'id':1}"));

        createSink("late", "late", "value.converter", JSON);

        sluice.node.awaitDifferenceAndAccept(sink, "late.n was added");
        expect("SELECT id, coalesce(n, -1) FROM late ORDER BY id", "1|-1", "2|7");
        expectWarnings("late.n was added");
    }

    @Test
    void aSourceSurvivesTruncateInACompactedTopic() throws Exception {
        String topic = "packed." + schema() + ".packed";
        sql("shop", "CREATE TABLE packed (id int PRIMARY KEY); INSERT INTO packed VALUES (1)");
        sluice.createTopics(topic);
        compact(topic);
        sluice.create("packed", "--from", url("shop"), "--tables=packed");
        sluice.read(topic, 1);

        sql("shop", "TRUNCATE TABLE packed; INSERT INTO packed VALUES (2)");

        assertThat(sluice.read(topic, 2).get(1).key()).isEqualTo("{\"id\":2}");
        expectWarnings(topic + " cannot hold a TRUNCATE");
    }

    @Test
    void aTruncatePassesForeignKeysOrWaitsWithoutLosingNewerRows() {
        sql("copy", """
                CREATE TABLE tree (id int PRIMARY KEY);
                CREATE TABLE twig (id int PRIMARY KEY, FOREIGN KEY (id) REFERENCES tree (id) ON DELETE CASCADE);
                CREATE TABLE nest (id int PRIMARY KEY, FOREIGN KEY (id) REFERENCES twig (id));
                INSERT INTO tree VALUES (1); INSERT INTO twig VALUES (1); INSERT INTO nest VALUES (1);""");
        sluice.createTopics("wood");
        for (String table : List.of("s.tree", "s.twig", "s.nest")) {
            send("wood", table, "c", 9, "");
            send("wood", table, "t", 0, "");
            send("wood", table, "c", 2, "");
        }
        createSink("wood", "wood", "table", "${source.table}");
        expect("SELECT * FROM tree, twig, nest", "2|2|2");

        send("wood", "s.tree", "t", 0, "");
        send("wood", "s.tree", "c", 3, "");

        runStatement("twig refer to it");
        expect("SELECT * FROM tree, twig, nest", "3|2|2");
    }

    @Test
    void aTruncateIsUndoneIfASecondSourceAppearsAfterItWasPlanned() {
        sql("copy", "CREATE TABLE joint (id int, n int, PRIMARY KEY (id, n)); INSERT INTO joint VALUES (1, 0)");
        sluice.createTopics("joint");
        send("joint", "a.joint", "t", 0, "");
        send("joint", "b.joint", "c", 2, ",'n':0");

        createSink("joint", "joint", "table", "joint", "accepted.differences", "all");

        expect("SELECT id FROM joint ORDER BY id", "1", "2");
        expectWarnings("joint keeps the rows that a TRUNCATE", "joint has more columns than the source's");
    }

    @Test
    void aTruncateThatOvertakesTheFirstRowIsAnnounced() {
        sluice.node
                .send("POST", "/v1/topics", Map.of("name", "early", "partitions", 2))
                .ok();
        send("early", "s.early", "t", 0, "");

        createSink("early", "early", "table", "early");

        sluice.node.awaitDifferenceAndAccept(sink, "may get rows that a TRUNCATE");
        expectWarnings("may get rows that a TRUNCATE has removed from s.early");
    }

    @Test
    void aSinkSaysThatItsTransformationDropsTruncate() {
        sluice.createTopics("flat");

        createSink("flat", "flat", "transforms", "a", "transforms.a.type", FLATTENING);

        expectWarnings("accept this with truncate.enabled=false");
    }

    @Test
    void theCheckNamesEachWayInWhichATruncateIsLost() {
        sql("shop", "CREATE TABLE split (id int PRIMARY KEY) PARTITION BY HASH (id)");
        if (!isMySql()) {
            sql("shop", "CREATE PUBLICATION few FOR TABLE split WITH (publish = insert, publish_via_partition_root)");
        }
        URI url = URI.create(url("shop"));
        String type = isMySql() ? "MySqlConnector" : "PostgresConnector";
        var settings = Map.of(
                "name",
                "split",
                "connector.class",
                type,
                "database.hostname",
                url.getHost(),
                "database.port",
                Integer.toString(url.getPort()),
                "database.user",
                url.getUserInfo(),
                "database.password",
                OwnConnectors.PASSWORD,
                "database.dbname",
                "shop",
                "plugin.name",
                "pgoutput",
                "publication.name",
                "few",
                "table.include.list",
                schema() + ".split");

        String warnings = sluice.node
                .send("PUT", "/connect/connector-plugins/" + type + "/config/validate", settings)
                .ok()
                .findValues("recommended_values")
                .toString();

        assertThat(warnings)
                .contains("a partition of " + schema() + ".split")
                .doesNotContain("the source leaves out TRUNCATE");
        if (!isMySql()) {
            assertThat(warnings).contains("ALTER PUBLICATION few SET (publish = 'insert,truncate')");
        }
    }

    @Test
    void aNewLabelIsWaitedForAndANewKeyIsAnnounced() {
        sql(
                "copy",
                isMySql()
                        ? "CREATE TABLE tints (id int PRIMARY KEY, tint enum('red'))"
                        : "CREATE TYPE tint AS ENUM ('red'); CREATE TABLE tints (id int PRIMARY KEY, tint tint)");
        sluice.createTopics("tints");
        send("tints", "s.tints", "c", 1, ",'tint':'blue'");
        createSink("tints", "tints");

        runStatement("tints.tint lacks a label");
        expect("SELECT * FROM tints", "1|blue");

        String row = "{'id':1,'tint':'red'}";
        sluice.send(
                "tints",
                row,
                "{'op':'c','source':{'connector':'postgresql','schema':'s','table':'tints'},'after':" + row + "}");
        sluice.node.awaitDifferenceAndAccept(sink, "tints.tint is in the source's key");
        expectWarnings("tints.tint is in the source's key");
    }

    @Test
    void anotherTableWaitsForEachStatement() {
        sql("copy", "CREATE TABLE waits (id int, gone int NOT NULL, price decimal(4, 2), word varchar(2) DEFAULT 'a')");
        sluice.createTopics("waits");
        send("waits", "s.waits", "c", 1, ",'gone':1,'price':'1.50','word':'ab'");
        send("waits", "s.waits", "u", 1, ",'price':'1.505','word':'abc','note':'new'");

        createSink("waits", "waits");

        assertThat(runStatement("waits.note is missing")).contains("a new name for gone");
        expect("SELECT id, word FROM waits", "1|ab");
        runStatement("waits needs a primary key");
        runStatement("waits.price is too narrow");
        runStatement("waits.word is too narrow");
        sluice.node.awaitDifferenceAndAccept(sink, "waits.gone keeps old values");
        runStatement("waits.gone is NOT NULL");
        expect("SELECT * FROM waits", "1|1|1.505|abc|new");
        assertThat(sql("copy", "INSERT INTO waits (id) VALUES (2); SELECT word FROM waits WHERE id = 2"))
                .containsExactly("a");
    }

    @Test
    void differentTablesDoNotMerge() {
        for (String table : List.of("users", "客户", "订单")) {
            sql("copy", "CREATE TABLE " + table + " (id int PRIMARY KEY)");
        }
        sluice.createTopics("m.a.users", "m.b.users", "m.a.__");
        send("m.a.users", "a.users", "c", 1, "");
        send("m.a.__", "a.客户", "c", 1, "");
        send("m.a.__", "a.订单", "c", 1, "");
        send("m.a.__", "a.订单", "d", 1, "");
        sluice.send("m.a.__", "{'id':1}", null);
        send("m.a.__", "a.订单", "c", 2, "");
        createSink("apart", "m.a.users,m.b.users,m.a.__");
        expect("SELECT * FROM users, 客户, 订单", "1|1|2");
        restart(sink);

        sluice.send("m.b.users", "{'id':1}", null);
        send("m.b.users", "b.users", "c", 2, "");

        assertThat(awaitProblem("overwrite each other")).contains("a.users", "b.users");
        if (!isMySql()) {
            sql(
                    "copy",
                    "CREATE SCHEMA a CREATE TABLE users (id int); CREATE SCHEMA b CREATE TABLE users (id int PRIMARY KEY)");
            restart(sink);
            send("m.a.users", "a.users", "c", 3, "");
            expect("SELECT * FROM b.users, users a WHERE a.id = 3", "2|3");
        }
        expect("SELECT id FROM users WHERE id < 3", "1");
    }

    @Test
    void aRoundedValueIsRefusedAndEachTruncateThatKeepsRowsWaits() {
        sql("copy", "CREATE TABLE warns (id int PRIMARY KEY, price decimal(4, 2))");
        sluice.node
                .send("POST", "/v1/topics", Map.of("name", "warns", "partitions", 2))
                .ok();
        sluice.send("warns", "1", "{'price':'1.00'}", "1", "{'price':'2.004'}", "2", "{'price':'3.00'}");
        createSink("warns", "warns", new String[] {
            "errors.deadletterqueue.topic.name", "warns.dead-letters",
            "errors.deadletterqueue.topic.replication.factor", "-1",
            "errors.deadletterqueue.context.headers.enable", "true"
        });
        expect("SELECT * FROM warns ORDER BY id", "1|1.00", "2|3.00");
        assertThat(sluice.deadLetters("warns", 1).getFirst()).contains("warns.price is too narrow");

        sluice.send("warns", null, "{'op':'t','source':{'connector':'postgresql'}}");
        String first = awaitProblem("warns keeps the rows that a TRUNCATE");
        sluice.node.acceptDifference(sink, first);
        expectWarnings("warns keeps the rows that a TRUNCATE");
        sluice.send("warns", null, "{'op':'t','source':{'connector':'postgresql'}}");

        await().until(() ->
                !awaitProblem("warns keeps the rows that a TRUNCATE").equals(first));
        expect("SELECT count(*) FROM warns", "2");
    }

    @Test
    void aFileForConfluentsSinkRuns() {
        String row = "{'schema':{'type':'struct','fields':[{'field':'%1$s','type':'int32'},"
                + "{'field':'secret','type':'int32'}]},'payload':{'%1$s':%2$d,'secret':0}}";
        sluice.createTopics("filed");
        sluice.send(
                "filed", "1", row.formatted("a", 1), "2", row.formatted("a", 2), "2", null, "1", row.formatted("b", 3));

        createSink("filed", "filed", new String[] {
            "connector.class", "io.confluent.connect.jdbc.JdbcSinkConnector",
            "value.converter", JSON,
            "insert.mode", "upsert",
            "pk.mode", "record_key",
            "pk.fields", "id",
            "auto.create", "true",
            "auto.evolve", "true",
            "delete.enabled", "true",
            "table.name.format", "kafka_${topic}",
            "fields.whitelist", "a,b"
        });

        expect("SELECT * FROM kafka_filed", "1|1|3");
        var refused = sluice.node.send("PATCH", "/connect/connectors/filed/config", Map.of("db.timezone", "CET"));
        assertThat(refused.body()).contains("Remove db.timezone");
    }

    @Test
    void aMissingRightIsNamed() {
        sql(
                "copy",
                "CREATE TABLE locked (n int); CREATE USER weak " + (isMySql() ? "IDENTIFIED BY '" : "PASSWORD '")
                        + OwnConnectors.PASSWORD + "'; GRANT SELECT ON locked TO weak");
        for (String table : List.of("sluice_offsets", "sluice_tables", "sluice_warnings")) {
            expect("GRANT ALL ON " + table + " TO weak");
        }
        sluice.createTopics("locked");
        sluice.send("locked", null, "{'n':1}");

        createSink("locked", "locked", "connection.user", "weak");

        runStatement("may not write the table");
        expect("SELECT n FROM locked", "1");
    }

    @Test
    void theTargetDecidesWhetherARedeliveryWouldOverwriteANewerRow() {
        // Given a key whose last column has a type that the database cannot fold, and a key that it cannot read
        if (!isMySql()) {
            sql("copy", "CREATE COLLATION lax (provider = icu, locale = 'und-u-ks-level1', deterministic = false)");
        }
        sql("copy", """
                CREATE TABLE towns (name varchar(9) COLLATE %s, day date, fee %s, n int, PRIMARY KEY (name, day, fee),
                    CONSTRAINT few CHECK (n < 10))""".formatted(isMySql() ? "utf8mb4_0900_ai_ci" : "lax", isMySql() ? "float" : "money"));
        sluice.createTopics("towns");
        sluice.send("towns", new String[] {
            "{'name':'Bodø','day':'2024-01-02','fee':'1'}", "{'n':11}",
            "{'name':'Bodø','day':'2024-01-03','fee':'1'}", "{'n':12}",
            "{'name':'Oslo','day':'2024-01-02','fee':'1'}", "{'n':13}",
            "{'name':'Oslo','day':'soon','fee':'1'}", "{'n':14}",
            "{'name':'bodo','day':'2024-1-2','fee':'1.0'}", "{'n':1}"
        });
        createSink("towns", "towns", new String[] {
            "errors.deadletterqueue.topic.name", "towns.dead-letters",
            "errors.deadletterqueue.topic.replication.factor", "-1",
            "errors.deadletterqueue.context.headers.enable", "true"
        });
        awaitRows("SELECT n FROM towns", "1");
        sql("copy", "ALTER TABLE towns DROP CONSTRAINT few");

        // When
        Command.Result result = sluice.run("connect", "redeliver", "towns");

        // Then
        assertThat(sql("copy", "SELECT n FROM towns ORDER BY n"))
                .as("%s", result)
                .containsExactly("1", "12", "13");
        assertThat(sluice.deadLetters("towns", 2).get(0)).contains("towns-0@0", "another spelling", "--force");
    }

    private void compact(String topic) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", sluice.node.bootstrap()))) {
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change)))
                    .all()
                    .get();
        }
    }

    /** The sink tolerates refusals, so a record that it refused would be missing. */
    void createSink(String name, String topics, String... namesAndValues) {
        URI url = URI.create(url("copy"));
        var settings = new HashMap<>(Map.of(
                "connector.class",
                "io.sluice.connectors.jdbc.JdbcSinkConnector",
                "connection.url",
                (isMySql() ? "jdbc:mysql" : "jdbc:postgresql") + "://127.0.0.1:" + url.getPort() + "/copy",
                "connection.user",
                url.getUserInfo(),
                "connection.password",
                OwnConnectors.PASSWORD,
                "topics",
                topics,
                "consumer.override.fetch.max.wait.ms",
                "50",
                "errors.tolerance",
                "all",
                "errors.log.enable",
                "true"));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            settings.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        sluice.node.create(name, settings);
        sink = name;
    }

    void send(String topic, String table, String operation, int id, String fields) {
        String source = "{'connector':'postgresql','schema':'" + table.replace(".", "','table':'") + "'}";
        String value = "{'op':'%s','ts_us':%d,'source':%s,'after':{'id':%d%s}}"
                .formatted(operation, ++clock, source, id, fields);
        sluice.send(topic, "{'id':" + id + "}", value);
    }

    private String trace() {
        return sluice.node
                .get("/connect/connectors/" + sink + "/status")
                .json()
                .at("/tasks/0/trace")
                .asText();
    }

    String awaitProblem(String words) {
        return await().until(this::trace, trace -> trace.contains(words))
                .lines()
                .filter(line -> line.contains("TableProblem: "))
                .findFirst()
                .orElseThrow();
    }

    String runStatement(String words) {
        String line = awaitProblem(words);
        sql("copy", line.substring(line.indexOf("run: ") + "run: ".length()));
        restart(sink);
        return line;
    }

    /** The node would do this after ten seconds. */
    void restart(String connector) {
        await().until(() -> sluice.node
                        .send("POST", "/connect/connectors/" + connector + "/tasks/0/restart", null)
                        .status()
                == 204);
    }

    /** The table may not exist yet. */
    void expect(String query, String... rows) {
        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(sql("copy", query)).as(this::trace).containsExactly(rows));
    }

    private void expectWarnings(String... words) {
        await().untilAsserted(() -> assertThat(sluice.node
                        .get("/v1/connectors")
                        .json()
                        .findValues("warnings")
                        .toString())
                .contains(words));
    }
}
