/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.testing.Checkout;
import io.sluice.testing.Patience;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Statements on a real node, with several partitions and state in RocksDB. The cases of the module {@code sql} have neither. */
@Tag("slow")
class QueriesIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TestCluster cluster;
    private static SqlNode sql;

    @BeforeAll
    static void start() {
        cluster = CLUSTERS.start(1, builder -> builder.voters(1).withQuickSql());
        sql = new SqlNode(cluster.node(1));
        assertThat(sql.process()).as("the process of a node without queries").isEmpty();
    }

    @Test
    void aJoinOfTopicsWithOtherPartitionsIsSummedOnceAcrossACrash() throws Exception {
        // Given
        sql.run("""
                CREATE TABLE shops (id INT PRIMARY KEY, city STRING) WITH (kafka_topic = 'shops', partitions = 2, format = 'AVRO');
                CREATE STREAM sales (shop INT KEY, amount DECIMAL(6, 2)) WITH (kafka_topic = 'sales', partitions = 3, value_format = 'JSON');
                INSERT INTO shops (ROWTIME, id, city) VALUES (1, 1, 'Oslo'), (1, 2, 'Lima'), (1, 3, 'Oslo'), (1, 4, 'Pune');
                INSERT INTO sales VALUES (1, 100.00);
                CREATE TABLE totals WITH (value_format = 'PROTOBUF') AS
                  SELECT city, SUM(amount) AS total FROM sales LEFT JOIN shops ON shop = id GROUP BY city;
                """);
        await().until(
                        () -> sql.query("TOTALS"),
                        query -> query.get("state").asText().equals("running")
                                && query.path("lag").asInt(1) == 0);
        sql.run("INSERT INTO sales VALUES (1, 1.50), (2, 2.00), (3, 0.25), (4, 4.00)");
        sql.awaitRows("SELECT * FROM totals", "['Oslo','101.75']", "['Lima','2.00']", "['Pune','4.00']");

        // When
        sql.killProcess();
        await().until(() -> sql.refusal("SHOW TYPES"), "accepted"::equals);
        sql.run("INSERT INTO sales VALUES (3, 1.00)");

        // Then
        sql.awaitRows("SELECT * FROM totals", "['Oslo','102.75']", "['Lima','2.00']", "['Pune','4.00']");
        assertThat(sql.send("SELECT total FROM totals WHERE city = :city", Map.of("city", "Lima"))
                        .at("/results/0/rows")
                        .toString())
                .isEqualTo("[[\"2.00\"]]");
        assertThat(sql.send("SELECT total FROM totals WHERE city = :city", Map.of("city", "x' OR 'a' = 'a"))
                        .at("/results/0/rows")
                        .toString())
                .isEqualTo("[]");
    }

    @Test
    void aQueryThatHasCaughtUpCommitsEarlyUnlessItsUserHasChosenTheInterval() throws Exception {
        // Given
        sql.run("""
                CREATE STREAM taps (id INT KEY, n INT) WITH (kafka_topic = 'taps', partitions = 2, value_format = 'JSON');
                CREATE TABLE prompt AS SELECT id, COUNT(*) AS n FROM taps GROUP BY id;
                SET 'commit.interval.ms' = '99000';
                CREATE TABLE merged AS SELECT id, COUNT(*) AS n FROM taps GROUP BY id;
                CREATE STREAM changes (id INT KEY, n BIGINT) WITH (kafka_topic = 'MERGED', value_format = 'JSON');
                """);
        await().until(() -> sql.query("MERGED").get("state").asText(), "running"::equals);

        // When each row waits for the result of the last, which would take too long with a commit each second
        assertTimeoutPreemptively(Patience.WITHIN, () -> {
            for (int n = 1; n <= 100; n++) {
                sql.run("INSERT INTO taps VALUES (1, 1)");
                await().pollInterval(Duration.ofMillis(10))
                        .until(() -> sql.rows("SELECT n FROM prompt WHERE id = 1"), List.of("[" + n + "]")::equals);
            }
        });

        // Then the other has committed at most once before its end
        sql.run("PAUSE " + sql.query("MERGED").get("id").asText());
        assertThat(sql.rows("SELECT n FROM changes")).hasSizeBetween(1, 2);
    }

    @Test
    void theFraudExampleGetsEachAlertOnce() throws Exception {
        // Given
        Command example = Command.of(Checkout.file("examples/fraud/launch").toString())
                .withEnvironment(
                        "SLUICE_HOME",
                        SluiceProcess.launcher().getParent().getParent().toString())
                .with("--kafka", cluster.bootstrap())
                .with("--http", URI.create(sql.node().http()).getAuthority());

        // When
        List<String> report = example.with("--rate", "200", "--patterns", "20", "--duration", "3")
                .run("");

        // Then
        assertThat(report).anyMatch(line -> line.matches("alerts: all \\d+ are right; .*, [1-9]\\d* have .* [1-9].*"));
        sql.run("DROP STREAM alerts");
    }

    @Test
    void aJoinOfStreamsMatchesTheRowsFromBeforeItsPause() throws Exception {
        // Given
        sql.run("""
                CREATE STREAM asks (k STRING KEY, a INT) WITH (kafka_topic = 'asks', partitions = 1, value_format = 'JSON');
                CREATE STREAM bids (k STRING KEY, b INT) WITH (kafka_topic = 'bids', partitions = 1, value_format = 'JSON');
                CREATE STREAM deals AS SELECT asks.k, a, b FROM asks JOIN bids WITHIN 1 HOUR ON asks.k = bids.k;
                INSERT INTO asks VALUES ('x', 1);
                INSERT INTO bids VALUES ('x', 2);
                """);
        sql.awaitRows("SELECT a, b FROM deals", "[1,2]");
        String id = sql.query("DEALS").get("id").asText();
        sql.run("PAUSE " + id);

        // When
        sql.run("INSERT INTO asks VALUES ('x', 3); INSERT INTO bids VALUES ('x', 4); RESUME " + id);

        // Then
        sql.awaitRows("SELECT a, b FROM deals", "[1,2]", "[3,2]", "[1,4]", "[3,4]");
        sql.run("DROP STREAM deals");
    }

    @Test
    void aQueryKeepsItsPlaceAndStateWhenItIsPausedAndReplaced() throws Exception {
        // Given
        sql.run("""
                CREATE STREAM clicks (page STRING KEY, n INT) WITH (kafka_topic = 'clicks', partitions = 2, value_format = 'JSON');
                CREATE TABLE visits AS SELECT page, COUNT(*) AS visits FROM clicks WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY page;
                INSERT INTO clicks (ROWTIME, page, n) VALUES (1000, 'a', 1), (2000, 'ab', 1), (3600000, 'a', 1);
                """);
        String visits = "SELECT WINDOWSTART, visits FROM visits WHERE page = 'a'";
        sql.awaitRows(visits, "[0,1]", "[3600000,1]");
        sql.run("PAUSE " + sql.query("VISITS").get("id").asText());
        sql.run("INSERT INTO clicks (ROWTIME, page, n) VALUES (3000, 'a', 1), (3000, 'a', 0)");
        assertThat(sql.query("VISITS").get("lag").asInt()).isEqualTo(2);

        // When
        sql.run("CREATE OR REPLACE TABLE visits AS SELECT page, COUNT(*) AS visits FROM clicks"
                + " WINDOW TUMBLING (SIZE 1 HOUR) WHERE n > 0 GROUP BY page");

        // Then
        sql.awaitRows(visits, "[0,2]", "[3600000,1]");
    }

    @Test
    void anUnreadableRecordCostsOnlyItselfAndADroppedQueryLeavesNothing() throws Exception {
        // Given
        sql.run("""
                CREATE STREAM lines (line STRING) WITH (kafka_topic = 'numbers', partitions = 1, value_format = 'KAFKA');
                CREATE STREAM numbers (n INT) WITH (kafka_topic = 'numbers', value_format = 'JSON');
                CREATE STREAM doubled AS SELECT 2 * n AS n FROM numbers;
                INSERT INTO lines VALUES ('{"n": 1}'), ('not JSON'), ('{"n": 4}');
                """);
        sql.awaitRows("SELECT n FROM doubled", "[2]", "[8]");
        JsonNode query = sql.query("DOUBLED");
        await().untilAsserted(() -> assertThat(cluster.node(1)
                        .get("/v1/sql/queries/" + query.get("id").asText() + "/errors")
                        .findValuesAsText("place"))
                .containsExactly("numbers-0 at offset 1"));
        assertThat(sql.run("SELECT n FROM numbers").get("warnings").toString())
                .contains("1 error has", "numbers-0 at offset 1");

        // When
        sql.run("DROP STREAM doubled DELETE TOPIC");

        // Then
        String prefix = query.get("errorTopic").asText().replace("errors", "");
        assertThat(sql.rows("SHOW TOPICS")).noneMatch(row -> row.contains("DOUBLED"));
        await().untilAsserted(() -> assertThat(sql.rows("SHOW ALL TOPICS")).noneMatch(row -> row.contains(prefix)));
        try (Admin admin = cluster.admin()) {
            await().untilAsserted(() -> assertThat(admin.listGroups().all().get())
                    .noneMatch(group -> group.groupId().startsWith(prefix)));
        }
    }

    @Test
    void aFilterCommitsTheRecordsThatItDropsAndCountsAnErrorOnce() throws Exception {
        // Given one batch
        sql.run("CREATE STREAM levels (n INT) WITH (kafka_topic = 'levels', partitions = 1, value_format = 'JSON');"
                + "INSERT INTO levels VALUES (1), (0)" + ", (50)".repeat(500));

        // When
        sql.run("SET 'auto.offset.reset' = 'earliest'; CREATE STREAM low AS SELECT n FROM levels WHERE 10 / n > 5");

        // Then
        sql.awaitRows("SELECT n FROM low", "[1]");
        JsonNode query =
                await().until(() -> sql.query("LOW"), low -> low.path("lag").asInt(1) == 0);
        assertThat(query.get("errors").asInt()).isEqualTo(1);
        assertThat(query.get("rate").asDouble()).isPositive();
        sql.run("DROP STREAM low");
    }

    @Test
    void aDeletedTopicStaysDeletedWhenTheProducerRenewsItsMetadata() throws Exception {
        // Given
        String once = """
                CREATE STREAM %1$s (n INT) WITH (kafka_topic = '%1$s', partitions = 1, value_format = 'JSON');
                INSERT INTO %1$s VALUES (1);
                DROP STREAM %1$s DELETE TOPIC;
                """;
        sql.run(once.formatted("gone") + once.formatted("again"));

        // When it finds another topic under a known name
        sql.run(once.formatted("again"));

        // Then
        assertThat(sql.rows("SHOW TOPICS")).noneMatch(row -> row.contains("gone"));
    }

    @Test
    void aDropThatCannotDeleteItsTopicSaysSo() throws Exception {
        // Given a subject that can't be deleted, because another refers to it
        sql.run("CREATE STREAM held (n INT) WITH (kafka_topic = 'held', partitions = 1, value_format = 'AVRO')");
        JsonNode referrer = cluster.node(1).post("/subjects/holder/versions", """
                {"schema": "{\\"type\\": \\"record\\", \\"name\\": \\"Holder\\", \\"fields\\": []}",
                 "references": [{"name": "held", "subject": "held-value", "version": 1}]}
                """);
        assertThat(referrer.has("id")).as("%s", referrer).isTrue();

        // When
        JsonNode result = sql.run("DROP STREAM held DELETE TOPIC");

        // Then
        assertThat(result.get("message").asText()).isEqualTo("Dropped the stream HELD");
        assertThat(result.get("warnings").toString()).contains("its topic held is still there", "refers to");
        assertThat(sql.refusal("DESCRIBE held")).startsWith("There is no stream or table HELD");
        sql.run("ASSERT TOPIC 'held'");
    }

    @Test
    void aScriptStopsAtItsFirstMistakeAndTellsWhatHasRun() throws Exception {
        JsonNode problem = sql.send("""
                DEFINE name = 'pets';
                CREATE TYPE tag AS STRUCT<label STRING>;
                CREATE TABLE ${name} (id BIGINT PRIMARY KEY, tag tag) WITH (kafka_topic = '${name}', partitions = 1, value_format = 'JSON_SR');
                INSERT INTO pets VALUES (9007199254740993, STRUCT(label := 'cat'));
                ASSERT TOPIC pets WITH (PARTITIONS = 1);
                ASSERT SCHEMA SUBJECT 'pets-value';
                SELECT * FROM pets WHERE id = 9007199254740993;
                DESCRIBE pets;
                EXPLAIN SELECT id FROM pets WHERE id > 1;
                SHOW FUNCTIONS;
                DROP TABLE pets DELETE TOPIC;
                ASSERT NOT EXISTS SCHEMA SUBJECT 'pets-value';
                SELECT * FROM pets;
                CREATE TYPE never AS INT;
                """, Map.of());

        assertThat(problem.get("detail").asText()).startsWith("There is no stream or table PETS");
        assertThat(List.of(problem.get("line").asInt(), problem.get("column").asInt()))
                .containsExactly(13, 15);
        assertThat(problem.get("results")).hasSize(12);
        assertThat(problem.at("/results/6/rows").toString()).isEqualTo("[[\"9007199254740993\",{\"label\":\"cat\"}]]");
        assertThat(problem.at("/results/8/rows").toString()).contains("filter (ID > 1)", "from the topic pets");
        assertThat(sql.rows("SHOW TYPES")).containsExactly("['TAG','STRUCT<`LABEL` STRING>']");
    }
}
