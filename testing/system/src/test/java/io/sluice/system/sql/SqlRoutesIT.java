/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.ConnectNode.Response;
import io.sluice.testing.ReservedPorts;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code /v1/sql} and the routes of ksqlDB, on one node with its real process. JSON in this class has ' for ". */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SqlRoutesIT {
    private static final String WITH = " WITH (kafka_topic = '%s', partitions = 1, value_format = 'JSON');";

    @TempDir
    static Path data;

    private static ConnectNode node;
    private static String second;

    @BeforeAll
    static void start() throws Exception {
        second = "127.0.0.1:" + ReservedPorts.next();
        node = ConnectNode.start(
                data,
                Map.of(
                        "sluice.sql.java.options",
                        JvmOptions.SQL,
                        "sluice.sql.nesting.max",
                        "20",
                        "sluice.sql.listen",
                        second));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void lookingAndBadRequestsStartNoProcess() {
        assertThat(text(node.get("/v1/sql/sources").ok())).isEqualTo("{'sources':[]}");
        assertThat(text(node.get("/v1/sql/queries").ok())).isEqualTo("{'queries':[]}");
        assertThat(node.get("/info").ok().at("/KsqlServerInfo/serverStatus").asText())
                .isEqualTo("RUNNING");
        assertThat(node.get("/healthcheck").ok().get("isHealthy").asBoolean()).isTrue();
        for (String body : List.of(
                "",
                "[]",
                "{'sql': 1}",
                "{'sql': '', 'run': 'x'}",
                "{'sql': '', 'parameters': []}",
                "{'sql': '', 'settings': {'a': {}}}",
                "{'sql': '', 'parameters': {'a': 1e99999999999}}")) {
            assertThat(post("/v1/sql", body).body()).as(body).contains("bad-body");
        }
        for (String path : List.of("/ksql", "/query", "/query-stream", "/close-query", "/inserts-stream")) {
            assertThat(post(path, "{}").json().path("error_code").asInt())
                    .as(path)
                    .isEqualTo(40_000);
            assertThat(node.send("POST", path, "{}", "Origin", node.http(), "Content-Type", "text/plain")
                            .status())
                    .isEqualTo(415);
        }

        assertThat(node.metric("sluice_engine_starts_total")).isZero();
        assertThat(data.resolve("sql")).doesNotExist();
        assertThat(data.resolve("logs/sql.log")).doesNotExist();
    }

    @Test
    @Order(2)
    void thePortOfTheProcessRefusesEverybodyButTheNode() {
        ksql("SHOW TYPES;").ok();
        Pattern ready = Pattern.compile("is ready on port (\\d+)");
        Matcher port = await().ignoreExceptions()
                .until(() -> ready.matcher(Files.readString(data.resolve("logs/sql.log"))), Matcher::find);

        for (String path : List.of("/statements", "/query", "/runs", "/status")) {
            String url = "http://127.0.0.1:" + port.group(1) + path;
            assertThat(List.of(
                            ConnectNode.request("POST", url, "{}"),
                            ConnectNode.request("POST", url, "{}", "Authorization", "Bearer 00")))
                    .as(path)
                    .map(Response::status)
                    .containsOnly(401);
        }
    }

    @Test
    void aStatementCreatesNoTopicWithThePrefixOfInternalOnes() {
        Response response = ksql("CREATE STREAM intruder (n INT)" + WITH.formatted("_sluice_sql_intruder"));

        assertThat(response.body()).contains("begin with _sluice_sql_ are reserved");
        assertThat(node.get("/v1/sql/sources").body()).doesNotContain("INTRUDER");
    }

    @Test
    void aScriptKeepsDigitsAndStopsAtItsFirstError() {
        String script = "CREATE STREAM prices (p DECIMAL(30, 22))" + WITH.formatted("prices")
                + "DEFINE a = 'b'; INSERT INTO prices VALUES (:p); SELECT p FROM prices;\nSELECT q FROM prices; DROP STREAM prices;";
        String digits = "1.0000000000000000000010";

        Response response =
                node.send("POST", "/v1/sql", Map.of("sql", script, "parameters", Map.of("p", new BigDecimal(digits))));

        JsonNode problem = response.json();
        assertThat(response.status()).isEqualTo(400);
        assertThat(text(problem))
                .contains("bad-sql", "'line':2,'column':8", "'rows':[['" + digits + "']]")
                .containsIgnoringCase("'variables':{'a':'b'}");
        assertThat(problem.get("results")).hasSize(4);
        assertThat(node.get("/v1/sql/sources").body()).contains("PRICES");
    }

    @Test
    void aLimitThatIsReachedIsCounted() {
        Response response = ksql("CREATE STREAM deep AS SELECT " + "(".repeat(30) + "1" + ")".repeat(30) + " FROM s;");

        assertThat(text(response.json())).contains("'error_code':40001", "sluice.sql.nesting.max");
        await().until(() -> node.metric("sluice_sql_limit_reached_total{limit=\"sluice.sql.nesting.max\"") == 1);
    }

    @Test
    void ksqlAnswersWithTypedObjects() {
        JsonNode created = ksql("CREATE STREAM clicks (k STRING KEY, tags ARRAY<STRUCT<`a, b` DECIMAL(4, 2)>>)"
                        + WITH.formatted("clicks") + "CREATE STREAM copied AS SELECT * FROM clicks;")
                .ok();

        assertThat(created.findValuesAsText("commandId"))
                .containsExactly("stream/CLICKS/create", "stream/COPIED/create");
        assertThat(node.get("/status/stream/COPIED/create").ok().get("status").asText())
                .isEqualTo("SUCCESS");
        String id = created.at("/1/commandStatus/queryId").asText();
        JsonNode shown = ksql("SHOW STREAMS; DESCRIBE clicks; SHOW QUERIES; SHOW TOPICS; EXPLAIN " + id
                        + "; SHOW FUNCTIONS; SHOW PROPERTIES; SHOW TABLES;")
                .ok();
        assertThat(shown.findValuesAsText("@type"))
                .containsExactly(
                        "streams",
                        "sourceDescription",
                        "queries",
                        "kafka_topics",
                        "queryDescription",
                        "function_names",
                        "properties",
                        "tables");
        assertThat(text(shown.get(0)))
                .contains(
                        "{'name':'CLICKS','topic':'clicks','keyFormat':'KAFKA','valueFormat':'JSON','type':'STREAM','isWindowed':false}");
        assertThat(text(shown.at("/1/sourceDescription/fields/1/schema/memberSchema/fields/0")))
                .contains("'name':'a, b'", "'precision':4");
        assertThat(shown.at("/1/sourceDescription/readQueries/0/id").asText()).isEqualTo(id);
        assertThat(text(shown.get(3))).contains("{'name':'clicks','replicaInfo':[1]}");
        await().until(() -> node.metric("sluice_sql_queries{") == 1);
        JsonNode refused =
                ksql("TERMINATE " + id + "; SELECT * FROM clicks EMIT CHANGES;").json();
        assertThat(refused.get("error_code").asInt()).isEqualTo(40_002);
        assertThat(refused.get("entities")).hasSize(1);
    }

    @Test
    void insertedRowsComeBackInEachForm() {
        ksql("CREATE STREAM mixed (k STRING KEY, d DECIMAL(4, 2), a ARRAY<INT>, m MAP<STRING, DOUBLE>, s STRUCT<x BYTES, y DATE>)"
                        + WITH.formatted("mixed"))
                .ok();
        String first = "['a',1.50,[1,null],{'x':2.5},{'X':'AQI=','Y':'2020-01-02'}]";
        String second = "['b',null,[],{},{'X':null,'Y':null}]";

        List<String> acks =
                post("/inserts-stream", """
                {'target': 'mixed'}
                {'k': 'a', 'd': 1.50, 'a': [1, null], 'm': {'x': 2.5}, 's': {'x': 'AQI=', 'y': '2020-01-02'}}
                {'K': 'b', 'd': null, 'a': [], 'm': {}, 's': {}}
                {'k': 'c', 'a': 'no array'}
                {'k': 'd'}
                """).body().replace('"', '\'').lines().toList();

        assertThat(acks).hasSize(3).startsWith("{'status':'ok','seq':0}", "{'status':'ok','seq':1}");
        assertThat(acks.get(2)).contains("'error_code':40001", "'status':'error','seq':2");
        String select = "{'sql': 'SELECT * FROM mixed;', 'ksql': 'SELECT * FROM mixed;'}";
        assertThat(post("/query-stream", select)
                        .body()
                        .replace('"', '\'')
                        .lines()
                        .skip(1))
                .containsExactly(first, second);
        assertThat(post("/query-stream", select, "Accept", "application/json").ok())
                .hasSize(3);
        JsonNode objects = post("/query", select).ok();
        assertThat(objects.at("/0/header/schema").asText())
                .startsWith("`K` STRING")
                .contains(", `D` DECIMAL(4, 2), ");
        assertThat(text(objects.get(2))).isEqualTo("{'row':{'columns':" + second + "}}");
        assertThat(objects.get(3).has("finalMessage")).isTrue();
        assertThat(text(post(
                                "/inserts-stream",
                                "{'target': 'mixed'}\n{'k': 'e'}\n{'k': 'f'}",
                                "Accept",
                                "application/json")
                        .ok()))
                .isEqualTo("[{'status':'ok','seq':0},{'status':'ok','seq':1}]");
    }

    @Test
    void aLiveQueryOverHttp2RunsUntilItIsClosed() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        // The first request changes the connection to HTTP/2. This port has no other routes.
        assertThat(client.send(
                                HttpRequest.newBuilder(URI.create("http://" + second + "/v1/topics"))
                                        .build(),
                                BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(404);
        ksql("CREATE STREAM ticks (n INT)" + WITH.formatted("ticks")).ok();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + second + "/query-stream"))
                .POST(BodyPublishers.ofString("{\"sql\": \"SELECT n FROM ticks EMIT CHANGES;\"}"))
                .build();

        var response = client.send(request, BodyHandlers.ofLines());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        try (Stream<String> body = response.body()) {
            Iterator<String> lines =
                    body.map(String::strip).filter(line -> !line.isEmpty()).iterator();
            JsonNode header = ConnectNode.JSON.readTree(lines.next());
            ksql("INSERT INTO ticks VALUES (7);").ok();

            assertThat(text(header)).endsWith("'columnNames':['N'],'columnTypes':['INTEGER']}");
            assertThat(lines.next()).isEqualTo("[7]");
            assertThat(node.send("POST", "/close-query", Map.of("queryId", header.get("queryId")))
                            .status())
                    .isEqualTo(200);
            assertThat(lines).isExhausted();
        }
    }

    @Test
    void eachRowHasItsOwnFrameOfHttp2() throws Exception {
        ksql("CREATE STREAM burst (n INT)" + WITH.formatted("burst")).ok();
        node.send(
                        "POST",
                        "/v1/topics/burst/records",
                        IntStream.range(0, 5_000)
                                .mapToObj(n -> Map.of("value", "{\"n\": " + n + "}"))
                                .toList())
                .ok();

        List<String> frames = Http2Frames.post(
                URI.create("http://" + second + "/query-stream"),
                "{\"sql\": \"SELECT n, 'enough for several windows' FROM burst;\"}");

        assertThat(frames.size()).isEqualTo(5_001);
        assertThat(frames.subList(1, frames.size()))
                .isEqualTo(IntStream.range(0, 5_000)
                        .mapToObj("[%d,\"enough for several windows\"]\n"::formatted)
                        .toList());
    }

    @Test
    void extendedListsHaveWholeDescriptions() {
        String id =
                ksql("CREATE STREAM wide (k STRING KEY, t BIGINT) WITH (kafka_topic = 'wide', partitions = 3, value_format = 'JSON', timestamp = 't');"
                                + "CREATE TABLE widths AS SELECT k, COUNT(*) AS n FROM wide GROUP BY k;")
                        .ok()
                        .at("/1/commandStatus/queryId")
                        .asText();

        JsonNode shown =
                ksql("SHOW STREAMS EXTENDED; SHOW TABLES EXTENDED; SHOW QUERIES EXTENDED; SHOW TOPICS EXTENDED;"
                                + "DESCRIBE wide; EXPLAIN SELECT t FROM wide; TERMINATE " + id + ";")
                        .ok();

        assertThat(shown.findValuesAsText("@type"))
                .startsWith(
                        "source_descriptions", "source_descriptions", "query_descriptions", "kafka_topics_extended");
        assertThat(text(shown.at("/0/sourceDescriptions")))
                .contains("'timestamp':'T','partitions':3,'replication':1,'extended':true")
                .doesNotContain("'type':'TABLE'");
        assertThat(text(shown.at("/1/sourceDescriptions"))).contains("'name':'WIDTHS'");
        assertThat(text(shown.at("/4/sourceDescription"))).contains("'partitions':3,'replication':1,'extended':false");
        assertThat(shown.at("/5/queryDescription/fields").findValuesAsText("name"))
                .containsExactly("T");
        assertThat(rows("SHOW STREAMS EXTENDED;"))
                .anyMatch(row -> row.contains("'User:ANONYMOUS','CREATE STREAM wide"));
    }

    @Test
    void anExtendedQueryHasItsStatementAndColumns() {
        String id = ksql("CREATE STREAM plain (k STRING KEY, n INT)" + WITH.formatted("plain")
                        + "CREATE STREAM twice AS SELECT k, 2 * n AS m FROM plain;")
                .ok()
                .at("/1/commandStatus/queryId")
                .asText();

        JsonNode query = ksql("SHOW QUERIES EXTENDED;").ok().at("/0/queryDescriptions/0");

        ksql("TERMINATE " + id + ";").ok();
        assertThat(query.path("statementText").asText()).startsWith("CREATE STREAM twice");
        assertThat(query.path("fields").findValuesAsText("name")).containsExactly("K", "M");
    }

    @Test
    void anAssertionSaysWhatItHasChecked() {
        JsonNode shown = ksql("ASSERT NOT EXISTS TOPIC 'absent'; ASSERT NOT EXISTS SCHEMA SUBJECT 'absent';")
                .ok();

        assertThat(text(shown.get(0))).contains("'@type':'assert_topic'", "'topicName':'absent','exists':false");
        assertThat(text(shown.get(1)))
                .contains("'@type':'assert_schema'", "'subject':'absent','id':null,'exists':false");
    }

    @Test
    void everyFunctionIsDescribed() {
        String script = ksql("SHOW FUNCTIONS;").ok().findValuesAsText("name").stream()
                .map("DESCRIBE FUNCTION `%s`;"::formatted)
                .collect(Collectors.joining());

        JsonNode shown = ksql("DESCRIBE FUNCTION abs;" + script).ok();

        assertThat(shown.findValuesAsText("@type")).hasSizeGreaterThan(100).containsOnly("describe_function");
        assertThat(text(shown.get(0)))
                .contains(
                        "'name':'ABS','type':'SCALAR'",
                        "'returnType':'INTEGER','arguments':[{'name':'x','type':'INTEGER'");
        assertThat(ksql("DESCRIBE FUNCTION abss;").body()).contains("There is no function");
    }

    @Test
    void printBeginsWithTheFirstRecordIfAsked() {
        ksql("CREATE STREAM printed (word STRING)" + WITH.formatted("printed")
                        + "INSERT INTO printed VALUES ('first'), ('second'), ('third');")
                .ok();

        assertThat(live("PRINT 'printed' FROM BEGINNING LIMIT 2;"))
                .containsSubsequence("first", "second")
                .doesNotContain("third");
    }

    @Test
    void insertsAndLookupsFollowATopicThatIsCreatedAgain() {
        int round = 0;
        for (int partitions : List.of(4, 1, 1, 3)) {
            String script = "DROP TABLE IF EXISTS again DELETE TOPIC;" + table("again", partitions)
                    + "INSERT INTO again VALUES ('a', %d), ('b', %<d), ('c', %<d), ('d', %<d), ('e', %<d);"
                            .formatted(++round);

            assertThat(rows(script + "SELECT n FROM again;")).hasSize(5).containsOnly("[" + round + "]");
        }
    }

    @Test
    void insertsAndLookupsFollowNewPartitions() throws Exception {
        String script =
                "INSERT INTO grown VALUES ('a', %d), ('b', %<d), ('c', %<d), ('d', %<d); SELECT n, ROWPARTITION > 0 FROM grown;";
        rows(table("grown", 1) + script.formatted(1));

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.createPartitions(Map.of("grown", NewPartitions.increaseTo(4)))
                    .all()
                    .get();
        }
        ksql("ASSERT TOPIC 'grown' WITH (partitions = 4) TIMEOUT 20 SECONDS;").ok();

        assertThat(rows(script.formatted(2))).hasSize(4).containsOnly("[2,true]", "[2,false]");
    }

    @Test
    void theOffsetDecidesInAPartitionAndTheTimestampBetweenThem() throws Exception {
        record Write(int partition, long time, String value, List<String> expected) {}
        ksql(table("moved", 2)).ok();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (Write write : List.of(
                    new Write(0, 50, "{\"n\": 1}", List.of("[1]")),
                    new Write(1, 40, null, List.of("[1]")),
                    new Write(1, 30, "{\"n\": 2}", List.of("[1]")),
                    new Write(0, 20, "{\"n\": 3}", List.of("[2]")),
                    new Write(0, 70, null, List.of()),
                    new Write(1, 60, "{\"n\": 4}", List.of()),
                    new Write(1, 70, "{\"n\": 5}", List.of("[5]")))) {
                producer.send(new ProducerRecord<>("moved", write.partition(), write.time(), "a", write.value()))
                        .get();

                assertThat(List.of(rows("SELECT n FROM moved WHERE k = 'a';"), rows("SELECT n FROM moved;")))
                        .as("%s", write)
                        .allMatch(write.expected()::equals);
            }
        }
    }

    @Test
    void aLookupLeavesOutDeletedAndKeylessRows() throws Exception {
        // The stream creates the topic, because the compacted one of a table takes no record without a key.
        ksql("CREATE STREAM moves (k STRING KEY, n INT)" + WITH.formatted("stock") + table("stock", 1))
                .ok();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("stock", "a", "{\"n\": 1}")).get();
            producer.send(new ProducerRecord<>("stock", "b", "{\"n\": 2}")).get();
            producer.send(new ProducerRecord<>("stock", "{\"n\": 3}")).get();
            producer.send(new ProducerRecord<>("stock", "a", null)).get();
        }

        assertThat(rows("SELECT n FROM stock;")).containsExactly("[2]");
    }

    @Test
    void nothingIsInsertedAfterAnUnreadableLine() {
        ksql("CREATE STREAM torn (n INT)" + WITH.formatted("torn")).ok();

        Response acks = post("/inserts-stream", "{'target': 'torn'}\n{'n': 1}\n{'n':\n" + "{'n': 2}\n".repeat(150));

        assertThat(acks.body().replace('"', '\''))
                .hasLineCount(2)
                .containsSubsequence("'status':'ok','seq':0", "'status':'error','seq':1");
        assertThat(rows("SELECT n FROM torn;")).containsExactly("[1]");
    }

    @Test
    void theRoutesForRowsRunNoOtherStatement() {
        ksql("CREATE STREAM spared (n INT)" + WITH.formatted("spared")).ok();

        assertThat(post("/inserts-stream", "{'target': 'spared; DROP STREAM spared'}")
                        .body())
                .contains("The target must be the name");
        assertThat(live("DROP STREAM spared;")).contains("Only SELECT and PRINT");
        assertThat(live("SELECT n FROM spared; DROP STREAM spared;")).contains("there are 2 statements");

        ksql("DESCRIBE spared;").ok();
    }

    @Test
    void aFailedAssertionStopsItsScript() {
        ksql("CREATE STREAM guarded (n INT)" + WITH.formatted("guarded")).ok();

        Response response = ksql("ASSERT TOPIC 'backup' TIMEOUT 1 MILLISECONDS; DROP STREAM guarded DELETE TOPIC;");

        assertThat(response.body()).contains("The topic backup does not exist");
        ksql("DESCRIBE guarded;").ok();
    }

    @Test
    void aBrowserThatReconnectsGetsNoRowOfALookupTwice() {
        ksql("CREATE STREAM once (n INT)" + WITH.formatted("once") + "INSERT INTO once VALUES (7);")
                .ok();
        String select = "{'sql': 'SELECT n FROM once;'}";

        assertThat(post("/v1/sql/events", select).body()).containsSubsequence("id: lookup", "[7]", "id: end");
        assertThat(post("/v1/sql/events", select, "Last-Event-ID", "lookup").status())
                .isEqualTo(410);
        assertThat(post("/v1/sql/events", select, "Last-Event-ID", "end").status())
                .isEqualTo(204);
    }

    private static String table(String name, int partitions) {
        return "CREATE TABLE %s (k STRING PRIMARY KEY, n INT) WITH (kafka_topic = '%<s', partitions = %d, value_format = 'JSON');"
                .formatted(name, partitions);
    }

    /** Those of the last statement. */
    private static List<String> rows(String script) {
        JsonNode results =
                node.send("POST", "/v1/sql", Map.of("sql", script)).ok().get("results");
        return results.get(results.size() - 1)
                .get("rows")
                .valueStream()
                .map(SqlRoutesIT::text)
                .toList();
    }

    private static String live(String sql) {
        return node.send("POST", "/query-stream", Map.of("sql", sql)).body();
    }

    private static Response ksql(String script) {
        return node.send("POST", "/ksql", Map.of("ksql", script), "Content-Type", "application/vnd.ksql.v1+json");
    }

    private static Response post(String path, String json, String... headers) {
        return node.send("POST", path, json.replace('\'', '"'), headers);
    }

    private static String text(JsonNode json) {
        return json.toString().replace('"', '\'');
    }
}
