/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Clusters;
import io.sluice.testing.Seed;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The limits that only a node has, each with a small value. The module {@code sql} tests those of statements and rows. */
@Tag("slow")
@Tag("sql")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SqlLimitsIT {
    private static final String TEXTS = "CREATE STREAM texts (k STRING KEY, text STRING)"
            + " WITH (kafka_topic = 'texts', partitions = 1, value_format = 'JSON')";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @RegisterExtension
    final Clusters own = new Clusters();

    private static SqlNode sql;
    private static Stream<String> kept = Stream.empty();
    private static String left;

    @BeforeAll
    static void start() throws Exception {
        sql = new SqlNode(CLUSTERS.start(
                        1,
                        builder -> builder.voters(1)
                                .withQuickSql()
                                .set("sluice.sql.request.bytes.max", 200_000)
                                .set("sluice.sql.statements.max", 5)
                                .set("sluice.sql.catalog.bytes.max", 300_000)
                                .set("sluice.sql.queries.per.user.max", 1)
                                .set("sluice.sql.live.per.user.max", 2)
                                .set("sluice.sql.lookups.max", 2)
                                .set("sluice.sql.lookup.timeout.ms", 90_000)
                                .set("sluice.sql.result.bytes.max", 150_000))
                .node(1));
        sql.run(
                "CREATE STREAM notes (at BIGINT, text STRING) WITH (kafka_topic = 'notes', partitions = 1, value_format = 'JSON', timestamp = 'at')");
        sql.run(TEXTS);
    }

    @AfterAll
    static void stopReading() {
        kept.close();
    }

    @Test
    void aScriptHasAMostNumberOfStatementsAndBytes() throws Exception {
        assertThat(sql.refusal("SHOW TYPES;".repeat(5))).isEqualTo("accepted");
        assertThat(sql.refusal("SHOW TYPES;".repeat(6))).contains("statements.max");
        assertThat(sql.refusal("SHOW TYPES;" + " ".repeat(199_000))).isEqualTo("accepted");
        assertThat(sql.refusal("SHOW TYPES;" + " ".repeat(200_000))).contains("request.bytes.max");
        assertThat(sql.send("SELECT :a, :a, :a FROM notes", Map.of("a", "x".repeat(70_000)))
                        .path("detail")
                        .asText())
                .contains("request.bytes.max");
    }

    @Test
    void aFullCatalogStillLetsOneDrop() throws Exception {
        String create = "CREATE TYPE t%d /* " + "x".repeat(110_000) + " */ AS INT";
        sql.run(create.formatted(1));
        sql.run(create.formatted(2));

        assertThat(sql.refusal(create.formatted(3))).contains("catalog.bytes.max");

        sql.run("DROP TYPE t1; DROP TYPE t2");
    }

    @Test
    void anAnswerIsRefusedAndNotCut() throws Exception {
        sql.run("CREATE STREAM long (text STRING) WITH (kafka_topic = 'long', partitions = 1, value_format = 'JSON')");
        for (int i = 0; i < 2; i++) {
            sql.run("INSERT INTO long VALUES ('" + "x".repeat(80_000) + "')");
        }

        assertThat(sql.rows("SELECT * FROM long LIMIT 1")).hasSize(1);
        assertThat(sql.refusal("SELECT * FROM long")).contains("result.bytes.max");
    }

    @Test
    void aUserHasAMostNumberOfQueriesAndOneSurvivesATimeFromTheFuture() throws Exception {
        sql.run("CREATE TABLE counted AS SELECT text, COUNT(*) AS n FROM notes GROUP BY text");

        assertThat(sql.send("CREATE STREAM second AS SELECT * FROM notes", Map.of())
                        .path("status")
                        .asInt())
                .isEqualTo(429);

        sql.run("INSERT INTO notes (ROWTIME, at, text) VALUES (1, 99999999999999, 'a')");
        sql.awaitRows("SELECT * FROM counted", "['a',1]");
        await().until(() -> sql.query("COUNTED").path("lag").asInt(1) == 0);
    }

    @Test
    void lookupsHaveAMostNumberAtOnce() throws Exception {
        List<FutureTask<String>> waiting = new ArrayList<>();
        for (int count = 1; count <= 2; count++) {
            assertThat(sql.refusal("SELECT * FROM texts")).isEqualTo("accepted");
            waiting.add(new FutureTask<>(() -> sql.refusal("ASSERT TOPIC gate TIMEOUT 90 SECONDS")));
            new Thread(waiting.get(count - 1)).start();
            await().until(() -> sql.node().metric("sluice_sql_lookups") == waiting.size());
        }

        assertThat(sql.refusal("SELECT * FROM texts")).contains("lookups.max");

        sql.node().post("/v1/topics", "{\"name\": \"gate\"}");
        for (FutureTask<String> one : waiting) {
            assertThat(one.get()).isEqualTo("accepted");
        }
        assertThat(sql.refusal("SELECT * FROM texts")).isEqualTo("accepted");
    }

    @Test
    void lookupsWhoseReadersHaveStalledGiveWayToAHealthyOne() throws Exception {
        // Given more rows than the sockets on their way hold
        SqlNode node = with(Map.of("sluice.sql.lookups.max", 2, "sluice.sql.lookup.timeout.ms", 600_000));
        node.run("INSERT INTO texts VALUES " + "('k', 'a'),".repeat(999) + "('k', 'a')");
        String large = URLEncoder.encode("SELECT LPAD(text, 100000, 'x') FROM texts", UTF_8);
        URI http = URI.create(node.node().http());
        try (Socket one = new Socket(http.getHost(), http.getPort());
                Socket two = new Socket(http.getHost(), http.getPort())) {
            for (Socket stalled : List.of(one, two)) {
                String request = "GET /v1/sql/events?sql=" + large + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
                stalled.getOutputStream().write(request.getBytes(UTF_8));
                assertThat(stalled.getInputStream().readNBytes(12))
                        .asString(UTF_8)
                        .endsWith("200");
            }
            await().until(() -> node.node().metric("sluice_sql_lookups") == 2
                    && node.node().metric("sluice_subscription_memory_bytes") > 0);

            // When
            await().until(() -> node.refusal("SELECT * FROM texts LIMIT 1").equals("accepted"));

            // Then
            await().until(() -> node.node().metric("sluice_subscription_memory_evicted_total") > 0);
        }
        await().until(() -> node.node().metric("sluice_subscription_memory_bytes") == 0);
    }

    @Test
    void aLookupHasAMostTime() throws Exception {
        SqlNode node = with(Map.of("sluice.sql.lookup.timeout.ms", 1));
        node.run("INSERT INTO texts VALUES " + "('k', 'a'),".repeat(5_000) + "('k', 'a')");

        assertThat(node.refusal("ASSERT TOPIC texts TIMEOUT 1 MILLISECOND")).isEqualTo("accepted");
        assertThat(node.refusal("ASSERT TOPIC texts TIMEOUT 2 MILLISECONDS")).contains("lookup.timeout.ms");
        assertThat(node.refusal("SELECT * FROM texts")).contains("lookup.timeout.ms");
    }

    @Test
    void stateHasAMostSizeInAQueryInALiveRunAndInACopy() throws Exception {
        // Given: the small cache makes RocksDB write early
        SqlNode node = with(Map.of("sluice.sql.state.bytes.max", 2 << 20, "sluice.sql.cache.bytes", 2 << 20));
        String latest = "SELECT k, LATEST_BY_OFFSET(text) AS text FROM texts GROUP BY k";
        node.run("CREATE TABLE kept AS " + latest + "; CREATE TABLE copied (k STRING PRIMARY KEY, text STRING)"
                + " WITH (kafka_topic = 'texts', value_format = 'JSON')");
        try (Stream<String> live = node.follow(latest + " EMIT CHANGES", "")) {
            writeNoise(node, 0, 10);
            await().until(() -> node.rows("SELECT k FROM kept").size() == 10);
            assertThat(node.rows("SELECT k FROM copied")).hasSize(10);

            // When
            writeNoise(node, 10, 200);

            // Then
            await().until(() -> node.query("KEPT").get("state").asText().equals("stopped"));
            assertThat(node.query("KEPT").get("reason").asText()).contains("state.bytes.max");
            assertThat(live.anyMatch(line -> line.contains("state.bytes.max"))).isTrue();
            for (int i = 0; i < 3; i++) {
                assertThat(node.refusal("SELECT k FROM copied")).contains("state.bytes.max");
            }
        }
    }

    @Test
    @Order(1)
    void aUserHasAMostNumberOfLiveRuns() throws Exception {
        String third = "SELECT k, text FROM texts EMIT CHANGES";
        kept = sql.follow("SELECT k FROM texts EMIT CHANGES", "");
        try (Stream<String> second = sql.follow("SELECT text FROM texts EMIT CHANGES", "")) {
            left = id(second);

            assertThat(outcome(sql.follow("SELECT text FROM texts EMIT CHANGES", "")))
                    .contains(run(left));
            assertThat(outcome(sql.follow(third, ""))).contains("live.per.user.max");
            assertThat(sql.node().get("/v1/topics?internal=true").toString()).contains(run(left));
        }
        // The node notices a closed connection when it writes.
        sql.run("INSERT INTO texts VALUES ('a', 'a'); INSERT INTO texts VALUES ('b', 'b')");
    }

    /** This continues the first test. The others run in between, because a run outlives its reader by a minute. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aLiveRunEndsAfterItsLastReader() throws Exception {
        await().atMost(Duration.ofMinutes(3))
                .until(() ->
                        !sql.node().get("/v1/topics?internal=true").toString().contains(run(left)));

        assertThat(outcome(sql.follow("SELECT text FROM texts EMIT CHANGES", left)))
                .contains("run-gone");
        sql.run("INSERT INTO texts VALUES ('still', 'x')");
        assertThat(kept.anyMatch(line -> line.contains("still"))).isTrue();
    }

    @Test
    void aLiveRunKeepsAMostNumberOfBytes() throws Exception {
        // Given: rows of half a MiB, and segments of 32 MiB
        SqlNode node = with(Map.of("sluice.sql.live.bytes.max", 4 << 20, "log.retention.check.interval.ms", 100));
        String wide = "SELECT RPAD(text, 524288, 'x') FROM texts EMIT CHANGES";
        String start = id(node.follow(wide, ""));
        node.run("INSERT INTO texts VALUES " + "('k', 'a'),".repeat(6) + "('k', 'seventh')");
        try (Stream<String> below = node.follow(wide, start)) {
            assertThat(below.anyMatch(line -> line.contains("seventh"))).isTrue();
        }

        // When
        node.run("INSERT INTO texts VALUES " + "('k', 'a'),".repeat(79) + "('k', 'a')");

        // Then
        await().until(() -> {
            try (Stream<String> above = node.follow(wide, start)) {
                return above.filter(line -> line.contains("values") || line.contains("run-gone"))
                        .findFirst()
                        .orElseThrow()
                        .contains("live.bytes.max");
            }
        });
    }

    /** A node of its own, with the stream {@code texts}. */
    private SqlNode with(Map<String, Integer> limits) throws Exception {
        SqlNode node = new SqlNode(own.start(1, builder -> {
                    limits.forEach(builder::set);
                    builder.voters(1).withQuickSql();
                })
                .node(1));
        node.run(TEXTS);
        return node;
    }

    /** Rows of 64 KiB that no compression shrinks. */
    private static void writeNoise(SqlNode node, int from, int to) throws Exception {
        for (int key = from; key < to; key++) {
            byte[] noise = new byte[48 << 10];
            new Random(Seed.get() + key).nextBytes(noise);
            node.run("INSERT INTO texts VALUES ('" + key + "', '"
                    + Base64.getEncoder().encodeToString(noise) + "')");
        }
    }

    /** Of the first event. */
    private static String id(Stream<String> events) {
        return events.filter(line -> line.startsWith("id: "))
                .findFirst()
                .orElseThrow()
                .substring("id: ".length());
    }

    private static String run(String id) {
        return id.substring(id.indexOf("live-"));
    }

    /** The columns, or the problem. */
    private static String outcome(Stream<String> events) {
        try (events) {
            return events.filter(line -> line.contains("{")).findFirst().orElseThrow();
        }
    }
}
