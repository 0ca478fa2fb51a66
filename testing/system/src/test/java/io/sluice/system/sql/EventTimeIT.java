/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What needs a node's commits, clock or restarts, and is too rare for the few seeds of {@link NodeOracleIT}. */
@Tag("slow")
class EventTimeIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String EARLIEST = "SET 'auto.offset.reset' = 'earliest';";

    private static TestCluster cluster;
    private static SqlNode sql;

    @BeforeAll
    static void start() throws Exception {
        cluster = CLUSTERS.start(
                1,
                builder -> builder.voters(1)
                        .set("log.retention.ms", "8888888888")
                        .set("sluice.sql.fetch.bytes.max", 2 << 20)
                        .withQuickSql());
        sql = new SqlNode(cluster.node(1));
        // A stall is reported after twenty seconds, which pass during the other tests.
        sql.run(stream("rates", 1) + stream("trades", 1) + """
                CREATE TABLE rate AS SELECT k, MAX(n) AS top FROM rates GROUP BY k;
                PAUSE CTAS_RATE_1;
                CREATE STREAM rated AS SELECT t.k, top FROM trades t JOIN rate r ON t.k = r.k;
                INSERT INTO rates VALUES ('a', 7);
                INSERT INTO trades VALUES ('a', 0);
                """);
    }

    private static String stream(String name, int partitions) {
        return "CREATE STREAM %s (k STRING KEY, n INT) WITH (kafka_topic = '%1$s', partitions = %d, value_format = 'JSON');"
                .formatted(name, partitions);
    }

    @Test
    void aJoinWaitsForAPausedQueryAndSaysSo() throws Exception {
        await().untilAsserted(() -> assertThat(sql.query("RATED").path("reason").asText())
                .contains("the queries that write the topic RATE"));

        sql.run("RESUME CTAS_RATE_1");

        sql.awaitRows("SELECT top FROM rated", "[7]");
        await().until(() -> !sql.query("RATED").has("reason"));
    }

    @Test
    void eachOrderMeetsThePriceJustBeforeItFromAnotherQuery() throws Exception {
        // Given
        JsonNode created = sql.run(stream("prices", 3) + stream("orders", 2) + """
                CREATE TABLE price AS SELECT k, LATEST_BY_OFFSET(n) AS latest FROM prices GROUP BY k;
                CREATE STREAM priced AS SELECT o.k, n, latest FROM orders o JOIN price p ON o.k = p.k;
                """);
        await().until(() -> sql.query("PRICED").get("state").asText(), "running"::equals);
        long first = System.currentTimeMillis();

        // When
        for (int i = 0; i < 20; i++) {
            sql.run(
                    "INSERT INTO prices (ROWTIME, k, n) VALUES (%d, 'a', %d); INSERT INTO orders (ROWTIME, k, n) VALUES (%1$d, 'a', %2$d)"
                            .formatted(first + i, i));
        }

        // Then
        sql.awaitRows(
                "SELECT n, latest FROM priced",
                IntStream.range(0, 20).mapToObj(i -> "[" + i + "," + i + "]").toArray(String[]::new));
        assertThat(created.get("warnings").toString()).contains("leaves out versions");
    }

    @Test
    void daysOfWindowsAreCommittedAndStayClosedAfterARestart() throws Exception {
        // Given
        long first = (System.currentTimeMillis() / 60_000 - 7_200) * 60_000;
        String insert = "INSERT INTO beats (ROWTIME, k, n) VALUES ";
        sql.run(stream("beats", 1)
                + insert
                + IntStream.range(0, 7_200)
                        .mapToObj(i -> "(" + (first + i * 60_000L) + ",'a',1)")
                        .collect(Collectors.joining(",")));
        sql.run(
                EARLIEST
                        + "SET 'processing.guarantee' = 'at_least_once'; CREATE TABLE minutes AS SELECT k, SUM(n) AS n FROM beats WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 10 SECONDS) GROUP BY k");
        String id = await().until(
                        () -> sql.query("MINUTES"), query -> query.path("lag").asInt(1) == 0)
                .get("id")
                .asText();

        // When
        sql.run("PAUSE " + id + "; RESUME " + id + ";" + insert + "(" + first + ", 'a', 5)");

        // Then
        await().until(() -> sql.query("MINUTES").at("/droppedBy/late").asInt() == 1);
        assertThat(sql.rows("SELECT n FROM minutes")).hasSize(7_200).containsOnly("[1]");
    }

    @Test
    void tablesThatChangeWithinOneCommitAreJoinedOnce() throws Exception {
        sql.run("""
                CREATE TABLE homes (id INT PRIMARY KEY, city STRING) WITH (kafka_topic = 'homes', partitions = 2, format = 'JSON');
                CREATE TABLE ages (id INT PRIMARY KEY, age INT) WITH (kafka_topic = 'ages', partitions = 3, format = 'JSON');
                INSERT INTO homes VALUES (1, 'Oslo'), (2, 'Oslo');
                INSERT INTO ages VALUES (1, 30), (2, 40);
                CREATE TABLE cities AS SELECT city, SUM(age) AS years FROM homes h JOIN ages a ON h.id = a.id GROUP BY city;
                """);

        sql.awaitRows("SELECT * FROM cities", "['Oslo',70]");
    }

    @Test
    void aQueryWhoseTransactionsKeepAbortingSaysSo() throws Exception {
        // Given
        sql.run(stream("tries", 1) + "SET 'commit.interval.ms' = '99999'; CREATE STREAM tried AS SELECT * FROM tries");
        String group = sql.query("TRIED").get("group").asText();

        try (Admin admin = cluster.admin()) {
            await().pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
                // When
                sql.run("INSERT INTO tries VALUES ('a', 1)");
                admin.fenceProducers(admin.listTransactions().all().get().stream()
                                .filter(open -> open.state() == TransactionState.ONGOING)
                                .map(TransactionListing::transactionalId)
                                .filter(id -> id.startsWith(group))
                                .toList())
                        .all()
                        .get();

                // Then
                assertThat(sql.query("TRIED").path("reason").asText()).contains("transactions keep aborting");
            });
        }
    }

    @Test
    void aResultIsKeptAsLongAsItsSource() throws Exception {
        sql.run("""
                CREATE STREAM years (n INT) WITH (kafka_topic = 'years', partitions = 1, format = 'JSON', retention_ms = 99999999999);
                CREATE STREAM kept AS SELECT * FROM years;
                """);

        assertThat(sql.node().get("/v1/topics/KEPT").toString()).contains("99999999999");
    }

    @Test
    void aResultIsKeptNoShorterThanOtherTopics() throws Exception {
        sql.run("""
                CREATE STREAM weeks (n INT) WITH (kafka_topic = 'weeks', partitions = 1, format = 'JSON', retention_ms = 7777777777);
                CREATE STREAM archive AS SELECT * FROM weeks;
                """);

        assertThat(sql.node().get("/v1/topics/ARCHIVE").toString()).doesNotContain("7777777777");
    }

    /** A commit between the rows would write a subtotal, so the first one comes long after the start. */
    @Test
    void aLiveQueryWithACacheGivesTotals() throws Exception {
        sql.run(stream("letters", 1) + "INSERT INTO letters VALUES ('a', 1), ('a', 1), ('a', 1), ('b', 1)");

        JsonNode rows = sql.node().post("/query", """
                {"ksql": "SELECT k, COUNT(*) FROM letters GROUP BY k EMIT CHANGES LIMIT 2;",
                 "streamsProperties": {"auto.offset.reset": "earliest", "cache.max.bytes.buffering": "10000000", "commit.interval.ms": "10000"}}""");

        assertThat(rows.findValues("columns")).map(JsonNode::toString).containsExactly("[\"a\",3]", "[\"b\",1]");
    }

    @Test
    void anUnmatchedRowOfHistoryComesBeforeLaterMatches() throws Exception {
        sql.run(stream("asks", 1) + stream("bids", 1) + EARLIEST + """
                INSERT INTO asks (ROWTIME, k, n) VALUES (%1$d, 'a', 1), (%1$d + 60000, 'a', 2);
                INSERT INTO bids (ROWTIME, k, n) VALUES (%1$d + 60000, 'a', 0);
                CREATE TABLE asked AS SELECT a.k, COLLECT_LIST(a.n) AS ns
                  FROM asks a LEFT JOIN bids b WITHIN 1 SECOND GRACE PERIOD 0 SECONDS ON a.k = b.k GROUP BY a.k;
                """.formatted(System.currentTimeMillis() - 600_000));

        sql.awaitRows("SELECT ns FROM asked", "[[1,2]]");
    }

    @Test
    void aQueryAndALookupAgreeOnKeysThatLieInSeveralPartitions() throws Exception {
        // Given
        sql.run("""
                CREATE TABLE moved (k STRING PRIMARY KEY, at BIGINT)
                  WITH (kafka_topic = 'moved', partitions = 2, format = 'DELIMITED', timestamp = 'at')
                """);
        long now = System.currentTimeMillis();
        write(Stream.of(
                new ProducerRecord<>("moved", 0, now - 9, "gone", "10"),
                new ProducerRecord<>("moved", 0, now - 8, "back", "20"),
                new ProducerRecord<>("moved", 1, now - 9, "gone", (String) null),
                new ProducerRecord<>("moved", 1, now - 6, "back", (String) null),
                new ProducerRecord<>("moved", 0, now - 5, "back", "30"),
                new ProducerRecord<>("moved", 0, now - 4, "twice", "50"),
                new ProducerRecord<>("moved", 1, now - 3, "twice", "40")));

        // When
        sql.run("CREATE TABLE copied AS SELECT * FROM moved");

        // Then
        sql.awaitRows("SELECT * FROM copied", "['back',30]", "['twice',50]");
        sql.awaitRows("SELECT * FROM moved", "['back',30]", "['twice',50]");
    }

    @Test
    void batchesBeyondTheFetchLimitAreMergedInOrder() throws Exception {
        // Given
        writePadded("wide", 4_000, 1_000);

        // When
        sql.run(EARLIEST + "CREATE TABLE widened AS SELECT k, COLLECT_LIST(n) AS ns FROM wide GROUP BY k");

        // Then
        sql.awaitRows(
                "SELECT ns FROM widened",
                IntStream.range(0, 40)
                        .mapToObj(key -> IntStream.range(100 * key, 100 * key + 100)
                                .mapToObj(Integer::toString)
                                .collect(Collectors.joining(",", "[[", "]]")))
                        .toArray(String[]::new));
    }

    @Test
    void aQueryFailsIfOneRecordOfEachPartitionExceedsTheFetchLimit() throws Exception {
        writePadded("huge", 8, 400_000);

        sql.run(EARLIEST + "CREATE STREAM refused AS SELECT * FROM huge");

        await().untilAsserted(() ->
                assertThat(sql.query("REFUSED").path("reason").asText()).contains("sluice.sql.fetch.bytes.max"));
        sql.run("DROP STREAM refused");
    }

    /** The rows take turns among eight partitions, and each hundred has one key. */
    private static void writePadded(String name, int rows, int padding) throws Exception {
        sql.run(stream(name, 8));
        long first = System.currentTimeMillis() - 600_000;
        write(IntStream.range(0, rows)
                .mapToObj(i -> new ProducerRecord<>(
                        name, i % 8, first + i, "k" + i / 100, "{\"n\":" + " ".repeat(padding) + i + "}")));
    }

    private static void write(Stream<ProducerRecord<String, String>> records) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", 900_000, "linger.ms", 10_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> results = records.map(producer::send).toList();
            producer.flush();
            for (Future<RecordMetadata> result : results) {
                result.get();
            }
        }
    }
}
