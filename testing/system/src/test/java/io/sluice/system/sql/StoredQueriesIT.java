/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A stored query of each kind of plan keeps its state and offsets. The script beside the zip has the queries and the
 * stored rows. Only a part has local state, so the rest is restored from the changelogs.
 */
@Tag("slow")
@Tag("sql")
@ParameterizedClass
@ValueSource(strings = {"queries", "merged-queries"})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StoredQueriesIT {
    @TempDir
    static Path folder;

    @Parameter
    String stored;

    private static StoredNode node;

    @BeforeParameterizedClassInvocation
    static void writeFurtherRows(String stored) throws IOException {
        node = StoredNode.start("version-1-level-10-" + stored + ".zip", Files.createDirectory(folder.resolve(stored)));
        node.run("""
                INSERT INTO orders (ROWTIME, id, shop, amount) VALUES (11000, 'ann', 'south', 10), (12000, 'ben', 'north', 20);
                INSERT INTO accounts (ROWTIME, id, bank, balance) VALUES (11000, 'ann', 'south', 10), (11000, 'ben', 'south', 20);
                INSERT INTO banks (ROWTIME, id, rate) VALUES (11000, 'north', 9);
                INSERT INTO parcels (ROWTIME, id, sent) VALUES (11000, 'bob', 40);
                INSERT INTO receipts (ROWTIME, id, received) VALUES (11000, 'cat', 30);
                """);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        node.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    filtered           | [ben,2] [ann,10] [ben,20]
                    exploded           | [ann,1] [ann,-1] [ben,2] [ben,-2] [ann,10] [ann,-10] [ben,20] [ben,-20]
                    rekeyed            | [south,1] [north,2] [south,10] [north,20]
                    ledger             | [ann,1] [ben,2] [ann,10] [ben,20]
                    by_key             | [ann,11,5.5,[1,10]] [ben,22,11.0,[2,20]]
                    by_value           | [south,11,2,1] [north,22,2,2]
                    with_having        | [ben,22]
                    tumbled            | [south,0,60000,11] [north,0,60000,22]
                    hopped             | [ann,0,20000,11] [ann,10000,30000,10] [ben,0,20000,22] [ben,10000,30000,20]
                    sessions           | [ann,1000,11000,11] [ben,2000,12000,22]
                    finals             | [ann,0,10000,1] [ben,0,10000,2]
                    over_rows          | [ann,1] [ben,2] [ann,11] [ben,22]
                    over_range         | [ann,1] [ben,2] [ann,11] [ben,22]
                    join_in_place      | [ann,1,Bern] [ben,2,Oslo] [ann,10,Bern] [ben,20,Oslo]
                    join_repartitioned | [south,1,6] [north,2,5] [south,10,6] [north,20,5]
                    inner_join         | [eve,5,6] [cat,3,30] [bob,40,4]
                    join_groups        | [Bern,11] [Oslo,22]
                    """)
    void aQueryOfAStreamContinues(String sink, String rows) {
        node.awaitRows("SELECT * FROM " + sink, rows);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
                    table_filter | cat  | [cat,7] [dan,4]
                    table_groups | west | [north,4,4] [south,30,10] [west,7,7]
                    table_join   | cat  | [ann,10,Bern] [ben,20,Oslo] [cat,7,Lima]
                    foreign_join | cat  | [ann,10,2] [ben,20,2] [cat,7,3] [dan,4,9]
                    """)
    void aQueryOfATableContinues(String sink, String unchangedKey, String rows) {
        node.awaitRows("SELECT * FROM " + sink, rows);

        assertThat(node.rows("SELECT * FROM %s_changes WHERE id = '%s'".formatted(sink, unchangedKey)))
                .as("the records of a row that has not changed")
                .hasSize(1);
    }

    @Test
    void anOuterJoinWritesTheStoredRowsThatFindNoMatch() {
        // Given
        String lookup = "SELECT * FROM outer_join WHERE sent > 0 OR received > 0";
        node.awaitRows(lookup, "[eve,5,6] [cat,3,30] [bob,40,4]");
        AtomicLong time = new AtomicLong(600_000);

        // Streams looks for unmatched rows only when a record arrives, and at most once a second.
        await().untilAsserted(() -> {
            // When
            node.run("""
                    INSERT INTO parcels (ROWTIME, id, sent) VALUES (%1$d, 'ann', 0), (%1$d, 'cat', 0);
                    INSERT INTO receipts (ROWTIME, id, received) VALUES (%1$d, 'bob', 0), (%1$d, 'ben', 0);
                    """.formatted(time.incrementAndGet()));

            // Then
            assertThat(node.rows(lookup))
                    .containsExactlyInAnyOrder("[eve,5,6]", "[cat,3,30]", "[bob,40,4]", "[ann,1,null]", "[ben,null,2]");
        });
    }

    @Test
    void onlyPartitionedQueriesWithStateMustBeCreatedAgain() {
        Set<String> stateless = Set.of("FILTERED", "EXPLODED", "REKEYED", "LEDGER");

        assertThat(node.node().get("/v1/sql/queries").ok().get("queries"))
                .hasSize(25)
                .allMatch(query -> query.has("advice")
                        == (stored.equals("queries")
                                && !stateless.contains(query.get("sink").asText())));
    }

    @Test
    void aPausedQueryReadsWhatItHasMissed() {
        // Given
        JsonNode queries = node.node().get("/v1/sql/queries").ok().get("queries");
        assertThat(queries)
                .filteredOn(query -> query.get("state").asText().equals("paused"))
                .map(query -> query.get("id").asText())
                .containsExactly("CTAS_PAUSED_SUMS_23");
        node.run("INSERT INTO clicks (ROWTIME, id, n) VALUES (11000, 'ann', 10), (11000, 'ben', 20)");
        assertThat(node.rows("SELECT * FROM paused_sums")).containsExactlyInAnyOrder("[ann,1]", "[ben,2]");

        // When
        node.run("RESUME CTAS_PAUSED_SUMS_23");

        // Then
        node.awaitRows("SELECT * FROM paused_sums", "[ann,111] [ben,222]");
    }

    @Test
    void aReplacedAggregateKeepsItsState() {
        // When
        JsonNode results = node.run("""
                SET 'max.task.idle.ms' = '0';
                CREATE OR REPLACE TABLE replaced_sums AS SELECT id, SUM(n) AS total FROM visits WHERE n > 0 GROUP BY id;
                INSERT INTO visits (ROWTIME, id, n) VALUES (11000, 'ann', -5), (11000, 'ann', 10), (11000, 'ben', 20);
                """);

        // Then
        node.awaitRows("SELECT * FROM replaced_sums", "[ann,11] [ben,22]");
        assertThat(results.toString().contains("max.task.idle.ms has no effect"))
                .as("%s", results)
                .isEqualTo(stored.equals("queries"));
    }

    @Test
    void aReplacedJoinKeepsItsState() {
        // When
        node.run("""
                CREATE OR REPLACE STREAM replaced_join AS SELECT b.id AS id, bid, ask, ask - bid AS spread
                  FROM bids b JOIN asks a WITHIN 1 MINUTE ON b.id = a.id;
                INSERT INTO asks (ROWTIME, id, ask) VALUES (11000, 'ann', 10), (11000, 'ben', 20);
                """);

        // Then
        node.awaitRows("SELECT * FROM replaced_join", "[ann,1,10,9] [ben,2,20,18]");
    }

    @Test
    void aFilteredTableCanBeReplaced() {
        // Given
        node.awaitRows("SELECT * FROM table_filter", "[cat,7] [dan,4]");

        // When
        node.run("""
                CREATE OR REPLACE TABLE table_filter AS SELECT id, balance FROM accounts WHERE balance < 10;
                INSERT INTO accounts (ROWTIME, id, bank, balance) VALUES (12000, 'dan', 'north', 4);
                """);

        // Then
        node.awaitRows("SELECT ROWTIME FROM table_filter_changes WHERE id = 'dan'", "[1000] [12000]");
    }

    @Test
    void aJoinDoesNotWaitForAQueryThatHasOnlyAnAbortedTransactionLeft() throws Exception {
        // Given
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.node().bootstrap(), "transactional.id", "aborting");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("customers", "ann", "{}")).get();
            producer.abortTransaction();
        }

        try {
            // When
            node.run("""
                    CREATE STREAM calls (id STRING KEY, n INT) WITH (kafka_topic = 'calls', partitions = 2, value_format = 'JSON');
                    CREATE STREAM located AS SELECT c.id, city FROM calls c JOIN table_join t ON c.id = t.id;
                    INSERT INTO calls VALUES ('ann', 1);
                    """);

            // Then
            node.awaitRows("SELECT * FROM located", "[ann,Bern]");
        } finally {
            node.run("DROP STREAM IF EXISTS located");
        }
    }

    /** It comes last, because its rows change the results of other queries. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aRestartDoesNotReopenAStoredWindow() {
        // Given
        String insert = "INSERT INTO orders (ROWTIME, id, shop, amount) VALUES (%d, 'ann', 'south', 1);";
        String totals = "SELECT WINDOWSTART, total FROM tumbled WHERE shop = 'south'";
        node.run(insert.formatted(600_000));
        node.awaitRows(totals, "[0,11] [600000,1]");
        String id = node.node().get("/v1/sql/queries").ok().findValuesAsText("id").stream()
                .filter(name -> name.startsWith("CTAS_TUMBLED_"))
                .findAny()
                .orElseThrow();

        // When
        node.run("PAUSE %1$s; RESUME %1$s;".formatted(id) + insert.formatted(3) + insert.formatted(600_001));

        // Then
        node.awaitRows(totals, "[0,11] [600000,2]");
    }
}
