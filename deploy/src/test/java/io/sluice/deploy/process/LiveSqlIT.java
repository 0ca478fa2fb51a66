/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.Row;
import io.sluice.client.SluiceClient;
import io.sluice.http.route.Json;
import io.sluice.testing.Patience;
import io.sluice.testing.QuickJvm;
import io.sluice.testing.Requirement;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Live queries and lookups from the real SQL process, through each kind of client. */
@Tag("slow")
class LiveSqlIT {
    private static final Map<String, String> EARLIEST = Map.of("auto.offset.reset", "earliest");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    static Path folder;

    private static Distribution.Running node;

    private final List<InputStream> readers = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        node = Distribution.start(
                folder.resolve("data"),
                Distribution.QUICK_JVM,
                "--log-level",
                "info",
                "-D",
                "sluice.sql.live.per.subject.max=1",
                "-D",
                "sluice.sql.java.options=" + QuickJvm.OPTIONS + QuickJvm.archive("sql"));
        String script = """
                CREATE STREAM orders (item STRING, amount DECIMAL(10, 2))
                  WITH (kafka_topic = 'orders', value_format = 'JSON', partitions = 1);
                CREATE STREAM ticks (n INT) WITH (kafka_topic = 'ticks', value_format = 'JSON', partitions = 1);
                INSERT INTO orders VALUES ('pen', 1.50);
                INSERT INTO orders VALUES ('ink', 4.00);
                INSERT INTO orders VALUES ('pen', 2.10);
                """;
        HttpResponse<String> answer = await().until(
                        () -> send(post("/v1/sql", Map.of("sql", script))), response -> response.statusCode() < 503);
        assertThat(answer.statusCode()).as("%s", answer.body()).isEqualTo(200);
    }

    @AfterEach
    void closeReaders() throws Exception {
        for (InputStream reader : readers) {
            reader.close();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        try (var running = node) {
            running.stop();
        }
    }

    private static HttpRequest.Builder post(String path, Map<String, ?> body) {
        return HttpRequest.newBuilder(URI.create(node.http() + path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(Json.bytes(body)));
    }

    private static HttpRequest.Builder get(String sql, String parameters) {
        return HttpRequest.newBuilder(
                URI.create(node.http() + "/v1/sql/events?sql=" + encoded(sql) + "&parameters=" + encoded(parameters)));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.sendAsync(request.build(), BodyHandlers.ofString())
                .get(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
    }

    private static List<String> fields(HttpResponse<String> events, String name) {
        assertThat(events.statusCode()).as("%s", events.body()).isEqualTo(200);
        return events.body()
                .lines()
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .toList();
    }

    private static List<String> values(HttpResponse<String> events) throws Exception {
        JsonNode all = Json.MAPPER.readTree(fields(events, "data").toString());
        return all.findValues("values").stream().map(JsonNode::toString).toList();
    }

    @Test
    void aLookupArrivesAsEventsAndItsEndStopsABrowser() throws Exception {
        var request = get("SELECT item, amount FROM orders WHERE amount = :amount", "{\"amount\": 2.10}");

        HttpResponse<String> events = send(request);

        assertThat(fields(events, "event")).containsExactly("columns", "rows", "end");
        assertThat(values(events)).containsExactly("[\"pen\",\"2.10\"]");
        assertThat(send(request.header("Last-Event-ID", fields(events, "id").get(2)))
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void eventsOfALiveQueryResumeAtTheirId() throws Exception {
        var request = post(
                "/v1/sql/events", Map.of("sql", "SELECT item FROM orders EMIT CHANGES LIMIT 2", "settings", EARLIEST));
        HttpResponse<String> events = send(request);
        String run = fields(events, "id").get(0).split("\\.", 3)[2];

        HttpResponse<String> resumed = send(request.setHeader("Last-Event-ID", "1.1." + run));

        assertThat(values(events)).containsExactly("[\"pen\"]", "[\"ink\"]");
        assertThat(values(resumed)).containsExactly("[\"ink\"]");
        assertThat(send(request.setHeader("Last-Event-ID", "1.1.unknown")).statusCode())
                .isEqualTo(410);
    }

    private static String grant(String sql, Map<String, ?> parameters) throws Exception {
        return grant("ann", sql, parameters);
    }

    private static String grant(String subject, String sql, Map<String, ?> parameters) throws Exception {
        var query = Map.of("sql", sql, "parameters", parameters, "settings", EARLIEST);
        HttpResponse<String> issued = send(post("/v1/grants", Map.of("subject", subject, "query", query)));
        assertThat(issued.statusCode()).as("%s", issued.body()).isEqualTo(201);
        return Json.MAPPER.readTree(issued.body()).get("grant").asText();
    }

    private static HttpRequest.Builder post(String grant, String path, Map<String, ?> body) {
        return post(path, body).header("Authorization", "Bearer " + grant);
    }

    @Test
    void aGrantRunsItsOwnQueryAndNoOther() throws Exception {
        String sql = "SELECT item FROM orders WHERE amount = :amount";
        String grant = grant(sql, Map.of("amount", new BigDecimal("4.00")));

        HttpResponse<String> events =
                send(HttpRequest.newBuilder(URI.create(node.http() + "/v1/sql/events?ticket=" + grant)));

        assertThat(values(events)).containsExactly("[\"ink\"]");
        assertThat(send(post(grant, "/v1/sql", Map.of())).body()).contains("[[\"ink\"]]");
        try (SluiceClient client =
                SluiceClient.builder(node.http()).grant(() -> grant).build()) {
            assertThat(all(client.query(sql, Map.of("amount", 4)))).hasSize(1);
        }
        for (Map<String, ?> other : List.<Map<String, ?>>of(
                Map.of("sql", "SELECT * FROM orders"),
                Map.of("sql", sql, "parameters", Map.of("amount", 1.5)),
                Map.of("settings", Map.of("auto.offset.reset", "latest")),
                Map.of("variables", Map.of("a", "b")))) {
            assertThat(send(post(grant, "/v1/sql", other)).statusCode()).isEqualTo(403);
            assertThat(send(post(grant, "/v1/sql/events", other)).statusCode()).isEqualTo(403);
        }
    }

    @Test
    void aGrantChangesNothingAndIsToldNoReasons() throws Exception {
        for (String sql :
                List.of("DROP STREAM orders", "SELECT * FROM orders; SHOW TOPICS", "SELECT itam FROM orders")) {
            for (String path : List.of("/v1/sql", "/v1/sql/events")) {
                assertThat(send(post(grant(sql, Map.of()), path, Map.of())).body())
                        .contains("bad-sql")
                        .doesNotContainIgnoringCase("item");
            }
        }
        String failing = "SELECT amount FROM orders WHERE CAST(item AS INT) = 1";
        assertThat(send(post("/v1/sql", Map.of("sql", failing))).body()).contains("pen");
        assertThat(send(post(grant(failing, Map.of()), "/v1/sql", Map.of())).body())
                .contains("Errors have cost")
                .doesNotContain("pen");
    }

    @Test
    void aGrantResumesNeitherAnotherRunNorBeyondItsLimit() throws Exception {
        String sql = "SELECT amount FROM orders WHERE item = :item EMIT CHANGES LIMIT 1";
        var pens = post(grant(sql, Map.of("item", "pen")), "/v1/sql/events", Map.of());
        var inks = post(grant(sql, Map.of("item", "ink")), "/v1/sql/events", Map.of());

        String run = fields(send(pens), "id").get(0).split("\\.", 3)[2];

        assertThat(values(send(pens.setHeader("Last-Event-ID", "0.0." + run)))).containsExactly("[\"1.50\"]");
        assertThat(values(send(pens.setHeader("Last-Event-ID", "1.0." + run)))).isEmpty();
        assertThat(send(inks.setHeader("Last-Event-ID", "0.0." + run)).statusCode())
                .isEqualTo(410);
    }

    /** Returns "started" and leaves the query open, or returns the problem document. */
    private String follow(String subject, String sql) throws Exception {
        var request = post(grant(subject, sql, Map.of()), "/v1/sql/events", Map.of());
        var answer = HTTP.send(request.timeout(Patience.WITHIN).build(), BodyHandlers.ofInputStream());
        readers.add(answer.body());
        return answer.statusCode() == 200
                ? "started"
                : new String(answer.body().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void aSubjectThatRepeatsAQueryLeavesRunsForTheOthers() throws Exception {
        String sql = "SELECT item FROM orders EMIT CHANGES LIMIT 100";
        assertThat(follow("eve", sql)).isEqualTo("started");

        String refusal = await().until(() -> follow("eve", sql), outcome -> !outcome.equals("started"));

        assertThat(refusal).contains("sql-limit", "sluice.sql.live.per.subject.max");
        assertThat(follow("bob", sql)).isEqualTo("started");
        await().untilAsserted(() -> assertThat(node.stderr()).containsPattern("grant for eve.*live.per.subject.max"));
    }

    @Test
    void aSharedRunCountsForNoSubjectButEachOfItsReadersDoes() throws Exception {
        String shared = "SELECT item FROM orders EMIT CHANGES";
        for (int i = 0; i < 7; i++) {
            assertThat(follow("cat", shared)).isEqualTo("started");
        }
        assertThat(follow("dan", shared)).isEqualTo("started");

        assertThat(follow("cat", shared + " LIMIT 100")).isEqualTo("started");
        assertThat(follow("cat", shared)).contains("sluice.grants.subject.queries.max");
        assertThat(follow("cat", "SELECT item FROM orders")).contains("sluice.grants.subject.queries.max");
    }

    @Test
    void whatCannotStartIsAProblemDocument() throws Exception {
        HttpResponse<String> mistake = send(get("SELECT nothing FROM orders", "{}"));

        assertThat(mistake.statusCode()).isEqualTo(400);
        assertThat(Json.MAPPER.readTree(mistake.body()).path("column").asInt()).isEqualTo(8);
        assertThat(send(get("DROP STREAM orders", "{}")).statusCode()).isEqualTo(400);
        for (String parameters : List.of("", "[]", "{", "{\"a\": 1e9999999999}")) {
            assertThat(send(get("SELECT * FROM orders", parameters)).body()).contains("bad-parameter");
        }
    }

    @Test
    void sluiceJsFollowsATableAcrossALostConnection() throws Exception {
        List<String> lines = runScript("""
                import { query } from './sluice.mjs';
                let socket;
                class Watched extends WebSocket { constructor(...all) { super(...all); socket = this; } }
                const sql = 'SELECT item, SUM(amount) AS total FROM orders WHERE item <> :item GROUP BY item EMIT CHANGES LIMIT 3';
                const options = { WebSocket: Watched, window: { records: 1 }, settings: { 'auto.offset.reset': 'earliest' } };
                const keys = [];
                for await (const { row, key } of query(process.argv[2], sql, { item: "' OR '" }, options)) {
                  console.log(row.item, row.total, keys.indexOf(key));
                  keys.push(key);
                  socket.onerror({});
                }
                """);

        assertThat(lines).containsExactly("pen 1.50 -1", "ink 4.00 -1", "pen 3.60 0");
    }

    @Test
    void sluiceJsKeepsItsRowsAcrossRenewalsUntilItsSubjectIsRevoked() throws Exception {
        List<String> lines = runScript("""
                import { query } from './sluice.mjs';
                const url = process.argv[2];
                const post = (path, body) => fetch(url + path,
                  { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
                const insert = (n) => post('/v1/sql', { sql: `INSERT INTO ticks VALUES (${-n}); INSERT INTO ticks VALUES (${n})` });
                const sql = 'SELECT n FROM ticks WHERE n > :n EMIT CHANGES';
                let request = { subject: 'fay', lifetime_ms: 2000, query: { sql, parameters: { n: 0 } } };
                let token, socket, renewed, lasting;
                const grant = async () => {
                  if (lasting) return token;
                  const asked = request;
                  token = (await (await post('/v1/grants', asked)).json()).grant;
                  lasting = !asked.lifetime_ms;
                  return token;
                };
                class Watched extends WebSocket {
                  constructor(...all) {
                    super(...all);
                    socket = this;
                    this.addEventListener('message', ({ data }) => {
                      if (lasting && ['authenticated', 'columns'].includes(JSON.parse(data).type)) renewed();
                    });
                  }
                }
                let rows;
                await new Promise((onColumns) => {
                  rows = query(url, { grant, onColumns, WebSocket: Watched, window: { records: 1 } });
                });
                const print = async () => console.log(await rows.next().then(({ value }) => value.row.n, ({ code }) => code));

                // The second row waits for credit while the grant is replaced with one that outlasts the test.
                await insert(1);
                await insert(2);
                request = { ...request, lifetime_ms: undefined };
                await new Promise((resolve) => { renewed = resolve; });
                await insert(3);
                for (let i = 0; i < 3; i++) await print();

                socket.onerror({});
                await insert(4);
                await print();

                await post('/v1/grants/revocations', { subject: 'fay' });
                await print();
                """);

        assertThat(lines).containsExactly("1", "2", "3", "4", "UNAUTHORIZED");
    }

    private static List<String> runScript(String text) throws Exception {
        Requirement.NODE.check();
        Files.writeString(
                folder.resolve("sluice.mjs"),
                send(HttpRequest.newBuilder(URI.create(node.http() + "/sluice.js")))
                        .body());
        Files.writeString(folder.resolve("test.mjs"), text);
        Path output = folder.resolve("output");
        Process script = new ProcessBuilder("node", "--no-warnings", "test.mjs", node.http())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = script.waitFor(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
        script.destroyForcibly();
        assertThat(ended).as("%s", Files.readString(output)).isTrue();
        return Files.readAllLines(output);
    }

    @Test
    void sluiceClientPublishesTypedRows() throws Exception {
        try (SluiceClient client = SluiceClient.connect(node.http())) {
            Map<String, ?> parameters = Map.of("low", new BigDecimal("-0.01"), "high", 2.1);
            String sql = "SELECT item, amount FROM orders WHERE amount > :low AND amount <= :high";

            List<Row> lookup = all(client.query(sql, parameters));
            List<Row> live = all(client.query(sql + " EMIT CHANGES LIMIT 2", parameters, EARLIEST));

            for (List<Row> rows : List.of(lookup, live)) {
                assertThat(rows)
                        .extracting(row -> row.get("amount"))
                        .containsExactly(new BigDecimal("1.50"), new BigDecimal("2.10"));
            }
        }
    }

    @Test
    void sluiceClientRunsTheQueryOfItsGrant() throws Exception {
        var query = Map.of("sql", "SELECT amount FROM orders WHERE item = :item", "parameters", Map.of("item", "ink"));
        String issued = send(post("/v1/grants", Map.of("subject", "ann", "query", query)))
                .body();
        String grant = Json.MAPPER.readTree(issued).required("grant").asText();

        try (SluiceClient client =
                SluiceClient.builder(node.http()).grant(() -> grant).build()) {
            assertThat(all(client.grantedQuery()))
                    .extracting(row -> row.get("amount"))
                    .containsExactly(new BigDecimal("4.00"));
        }
    }

    private static List<Row> all(Flow.Publisher<Row> publisher) throws Exception {
        List<Row> rows = new CopyOnWriteArrayList<>();
        var done = new CompletableFuture<List<Row>>();
        publisher.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Row row) {
                rows.add(row);
            }

            @Override
            public void onError(Throwable error) {
                done.completeExceptionally(error);
            }

            @Override
            public void onComplete() {
                done.complete(rows);
            }
        });
        return done.get(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
    }
}
