/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.ConnectNode.Response;
import io.sluice.testing.Patience;
import io.sluice.testing.TestCertificate;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whose rights statements and queries have, on one node with logins and ACLs. Ann and Bob each have the topics that begin
 * with their name. Wild has every ACL, but is no super user.
 */
@Tag("slow")
@Tag("sql")
class SqlSecurityIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String PREFIX = "_sluice_sql_";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path data;

    private static ConnectNode node;
    private static Admin root;

    @BeforeAll
    static void start() throws Exception {
        node = ConnectNode.start(
                data,
                Map.of(
                        "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256",
                        "sasl.jaas.config", PLAIN + "user_root=\"pw\" user_wild=\"pw\";",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:root",
                        "sluice.sql.requests.per.user.max", "3",
                        "sluice.sql.lookup.timeout.ms", "90000",
                        "sluice.sql.java.options", JvmOptions.SQL));
        root = admin("root");
        for (String user : List.of("ann", "bob", "cy", "di")) {
            create(user);
            grant(acl(user, ALL, ResourceType.TOPIC, user, PatternType.PREFIXED));
        }
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.CLUSTER)) {
            grant(acl("wild", ALL, type, type == ResourceType.CLUSTER ? "kafka-cluster" : "*", PatternType.LITERAL));
        }
        run("ann", stream("ann_in") + count("ann_out", "ann_in") + "INSERT INTO ann_in VALUES ('pen', 1);");
        awaitCount("ann", "ann_out", 1);
    }

    @AfterAll
    static void stop() {
        root.close();
        node.close();
    }

    @Test
    void aStatementNeedsTheRightsOnItsTopics() throws Exception {
        run("root", stream("shared"));
        grant(onTopic("bob", DESCRIBE, "shared"));

        assertForbidden("bob", "SELECT * FROM shared;", "READ");
        assertForbidden("bob", "INSERT INTO shared VALUES ('x', 1);", "WRITE");
        assertForbidden("bob", count("bob_count", "shared"), "READ");
        assertThat(send("bob", "POST", "/query-stream", Map.of("sql", "SELECT * FROM shared EMIT CHANGES;"))
                        .status())
                .isEqualTo(403);
        assertThat(send("bob", "POST", "/query-stream", Map.of("sql", "PRINT shared;"))
                        .status())
                .isEqualTo(403);
        assertThat(send("bob", "POST", "/inserts-stream", "{\"target\": \"shared\"}\n{\"k\": \"x\"}")
                        .body())
                .contains("40300");
        grant(onTopic("bob", READ, "shared"));
        assertForbidden("bob", count("others", "shared"), "others");
        assertThat(node.send("POST", "/v1/sql", Map.of("sql", "SHOW STREAMS;")).status())
                .isEqualTo(401);
        assertThat(node.send("POST", "/ksql", Map.of("ksql", "SHOW STREAMS;")).status())
                .isEqualTo(401);
    }

    @Test
    void aQueryThatInsertsNeedsTheRightsOnBothSides() throws Exception {
        run("root", stream("ledger") + stream("bob_own"));
        grant(onTopic("bob", DESCRIBE, "ledger"));

        assertForbidden("bob", "INSERT INTO bob_own SELECT * FROM ledger;", "READ");
        assertForbidden("bob", "INSERT INTO ledger SELECT * FROM bob_own;", "WRITE");
    }

    @Test
    void aRefusalShowsNoColumnOfAHiddenStream() {
        assertForbidden("cy", "EXPLAIN " + count("cy_plan", "ann_in"), "READ");
        assertThat(List.of("ALTER STREAM ann_in ADD COLUMN n INT;", "INSERT INTO ann_in SELECT * FROM ann_in;"))
                .allSatisfy(text -> assertThat(sql("cy", text).body()).contains("There is no stream or table ANN_IN"));
    }

    @Test
    void onlyItsUserSeesTheStatusOfACommand() {
        send("bob", "POST", "/ksql", Map.of("ksql", stream("bob_new"))).ok();

        assertThat(send("bob", "GET", "/status", null).ok().toString()).contains("stream/BOB_NEW/create");
        assertThat(send("cy", "GET", "/status", null).ok().toString()).doesNotContain("BOB_NEW");
        assertThat(send("cy", "GET", "/status/stream/BOB_NEW/create", null).status())
                .isEqualTo(404);
    }

    @Test
    void onlyItsUserClosesALiveQuery() throws Exception {
        try (Stream<String> lines = print("ann", "/query-stream", "").body()) {
            JsonNode header = ConnectNode.JSON.readTree(lines.iterator().next());
            Map<String, JsonNode> id = Map.of("queryId", header.get("queryId"));

            assertThat(send("wild", "POST", "/close-query", id).status()).isEqualTo(400);
            assertThat(send("ann", "POST", "/close-query", id).status()).isEqualTo(200);
        }
    }

    @Test
    void onlyItsUserSharesOrResumesARun() throws Exception {
        String id = firstEventId("");

        assertThat(firstEventId("")).isEqualTo(id);
        assertThat(firstEventId(id)).isEqualTo(id);
        assertThat(print("wild", "/v1/sql/events", id).statusCode()).isEqualTo(410);
    }

    @Test
    void listsLeaveOutWhatTheUserMayNotDescribe() {
        String all = "SHOW STREAMS; SHOW TABLES; SHOW QUERIES; SHOW ALL TOPICS;";

        assertThat(run("ann", all).toString()).contains("ANN_IN", "ANN_OUT");
        assertThat(run("cy", all)
                        + send("cy", "GET", "/v1/sql/sources", null).body()
                        + send("cy", "GET", "/v1/sql/queries", null).body())
                .doesNotContainIgnoringCase("ann_")
                .doesNotContain("_sluice_sql");
        assertThat(sql("cy", "DESCRIBE ann_in;").status()).isEqualTo(400);
    }

    @Test
    void onlyTheOwnerOrAnAdministratorChangesAQuery() throws Exception {
        run("ann", count("ann_mine", "ann_in"));
        grant(onTopic("bob", READ, "ann_in"), onTopic("bob", WRITE, "ann_mine"));
        String id = query("ANN_MINE").get("id").asText();
        String replace = count("ann_mine", "ann_in").replace("CREATE", "CREATE OR REPLACE");

        Stream.of("PAUSE " + id + ";", "TERMINATE " + id + ";", "DROP TABLE ann_mine;", replace)
                .forEach(change -> assertForbidden("bob", change, "ALTER"));
        assertThat(send("bob", "GET", "/v1/sql/queries/" + id + "/errors", null).status())
                .isEqualTo(403);
        send("ann", "GET", "/v1/sql/queries/" + id + "/errors", null).ok();
        run("wild", replace);

        assertThat(query("ANN_MINE").get("owner").asText()).isEqualTo("User:wild");
        await().untilAsserted(() -> assertThat(node.process().output())
                .containsPattern("result=changed principal=\"User:wild\".*CREATE OR REPLACE TABLE ann_mine")
                .containsPattern("result=refused principal=\"User:bob\".*does not own"));
    }

    @Test
    void deletingTheTopicNeedsItsOwnRight() throws Exception {
        root.createTopics(List.of(new NewTopic("kept", 1, (short) 1))).all().get();
        grant(onTopic("bob", READ, "kept"));
        run("bob", stream("kept"));

        assertForbidden("bob", "DROP STREAM kept DELETE TOPIC;", "DELETE");

        assertThat(root.listTopics().names().get()).contains("kept");
    }

    @Test
    void noAclOpensTheTopicsOfAQueryOrTheCatalog() throws Exception {
        String state = root.listTopics().names().get().stream()
                .filter(name -> name.startsWith(PREFIX) && name.endsWith("changelog"))
                .findFirst()
                .orElseThrow();
        Uuid id = root.describeTopics(List.of(state))
                .allTopicNames()
                .get()
                .get(state)
                .topicId();

        try (Admin wild = admin("wild")) {
            assertThat(wild.listTopics().names().get()).contains("ann_in").noneMatch(name -> name.contains(PREFIX));
            assertThat(root.listGroups().all().get())
                    .map(GroupListing::groupId)
                    .anyMatch(name -> name.startsWith(PREFIX));
            assertThat(wild.listGroups().all().get())
                    .map(GroupListing::groupId)
                    .noneMatch(name -> name.startsWith(PREFIX));
            assertDenied(wild.deleteTopics(List.of(state)).all());
            assertDenied(
                    wild.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all());
            assertDenied(wild.createTopics(List.of(new NewTopic(PREFIX + "next_state", 1, (short) 1)))
                    .all());
        }
        for (String topic : List.of(state, "__sluice_sql")) {
            String path = "/v1/topics/" + topic;
            assertThat(Stream.of(
                            send("ann", "GET", path + "/partitions/0/records", null),
                            send("wild", "GET", path + "/partitions/0/records", null),
                            send("wild", "GET", path + "/stream", null),
                            send("wild", "POST", path + "/records", Map.of("key", "k", "value", "v")),
                            send("wild", "POST", "/v1/queues/q/lease", Map.of("topics", List.of(topic))),
                            send(
                                    "wild",
                                    "POST",
                                    "/subjects/" + topic + "-value/versions",
                                    Map.of("schema", "\"long\"")),
                            send("wild", "POST", "/query-stream", Map.of("sql", "PRINT `" + topic + "` LIMIT 1;"))))
                    .allSatisfy(response ->
                            assertThat(response.status()).as(response.body()).isEqualTo(403));
        }
        assertThat(send("wild", "DELETE", "/v1/topics/" + state, null).status()).isEqualTo(403);
        assertThat(send("wild", "POST", "/v1/topics", Map.of("name", PREFIX + "next_state"))
                        .status())
                .isEqualTo(403);
        assertThat(send("wild", "GET", "/v1/topics?internal=true", null).body()
                        + send("wild", "GET", "/v1/groups", null).body())
                .doesNotContain(PREFIX);
        assertThat(send("root", "POST", "/v1/topics/__sluice_sql/records", Map.of("key", "k", "value", "v"))
                        .status())
                .isEqualTo(403);
        send("root", "GET", "/v1/topics/" + state + "/partitions/0/records", null)
                .ok();
    }

    @Test
    void aQueryStopsWithoutItsOwnersRightAndResumesWithoutLoss() throws Exception {
        run("root", stream("lent"));
        AclBinding right = onTopic("di", READ, "lent");
        grant(right);
        run("di", count("di_lent", "lent"));
        run("root", "INSERT INTO lent VALUES ('pen', 1);");
        awaitCount("di", "di_lent", 1);

        root.deleteAcls(List.of(right.toFilter())).all().get();

        JsonNode stopped = awaitStopped("DI_LENT");
        assertThat(stopped.get("reason").asText()).contains("lent");
        run("root", "INSERT INTO lent VALUES ('pen', 2);");
        grant(right);
        run("di", "RESUME " + stopped.get("id").asText() + ";");
        awaitCount("di", "di_lent", 2);
    }

    @Test
    void aQueryStopsWhenItsOwnerIsDeletedAndGoesOnWithAnother() throws Exception {
        create("eve");
        grant(acl("eve", ALL, ResourceType.TOPIC, "eve", PatternType.PREFIXED));
        run("eve", stream("eve_in") + count("eve_out", "eve_in") + "INSERT INTO eve_in VALUES ('pen', 1);");
        awaitCount("root", "eve_out", 1);

        alter(new UserScramCredentialDeletion("eve", ScramMechanism.SCRAM_SHA_256));

        assertThat(awaitStopped("EVE_OUT").get("reason").asText()).contains("deleted", "REASSIGN OWNED BY 'User:eve'");
        run("wild", "INSERT INTO eve_in VALUES ('pen', 2); REASSIGN OWNED BY eve TO wild;");
        awaitCount("root", "eve_out", 2);
    }

    @Test
    void aChangeOfTheOwnerGivesNobodyMoreRights() {
        assertForbidden("ann", "ALTER TABLE ann_out OWNER TO wild;", "ALTER");
        assertForbidden("cy", "REASSIGN OWNED BY ann TO cy;", "ALTER");
        assertForbidden("wild", "REASSIGN OWNED BY ann TO root;", "Only a super user");
        assertForbidden(
                "root",
                "ALTER TABLE ann_out OWNER TO cy;",
                "User:cy needs READ on the topic ann_in, WRITE on the topic ann_out");
        assertThat(List.of("nobody", "'Engine:sql'", "''"))
                .allSatisfy(user -> assertThat(
                                sql("root", "REASSIGN OWNED BY ann TO " + user).body())
                        .contains("There is no user"));

        assertThat(query("ANN_OUT").get("owner").asText()).isEqualTo("User:ann");
    }

    @Test
    void aRunningQueryKeepsItsStateWithANewOwner() {
        String insert = "INSERT INTO di_in VALUES ('pen', 1);";
        run("root", stream("di_in") + count("di_out", "di_in") + insert);
        awaitCount("di", "di_out", 1);

        run("wild", insert + "ALTER TABLE di_out OWNER TO di;" + insert);

        awaitCount("di", "di_out", 3);
        run("di", "DROP TABLE di_out;");
    }

    @Test
    void aClientSetsNoAddressAndNoLogin() {
        Response other =
                send("bob", "POST", "/v1/sql", Map.of("sql", "SHOW STREAMS;", "login", "sql.external.cm9vdA."));
        assertThat(other.status()).isEqualTo(400);
        assertThat(send("cy", "POST", "/ksql", Map.of("ksql", "SHOW STREAMS;", "login", "sql.external.cm9vdA."))
                        .ok()
                        .toString())
                .doesNotContain("ANN_IN");
        assertThat(run("ann", "SET 'ksql.streams.bootstrap.servers' = 'unused'; SHOW PROPERTIES;")
                        .at("/results/1")
                        .toString())
                .doesNotContain("unused");
    }

    @Test
    void aLookupNoticesAtOnceThatItsRightIsGone() throws Exception {
        AclBinding right = onTopic("bob", READ, "ann_out");
        for (int round = 0; round < 5; round++) {
            grant(right);
            awaitCount("bob", "ann_out", 1);

            root.deleteAcls(List.of(right.toFilter())).all().get();

            assertForbidden("bob", "SELECT n FROM ann_out WHERE k = 'pen';", "READ");
        }
    }

    @Test
    void aLookupSeesEachCommitAndNothingOfAnOpenTransaction() throws Exception {
        run(
                "root",
                "CREATE TABLE last (k STRING PRIMARY KEY, n INT) WITH (kafka_topic = 'last', partitions = 2, value_format = 'JSON');");
        Map<String, Object> settings = new HashMap<>(login("root"));
        settings.put("transactional.id", "last");
        try (var open = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            open.initTransactions();
            // Enough rounds that the node begins to send the ends of this topic.
            for (int n = 0; n < 200; n++) {
                run("root", "INSERT INTO last VALUES ('pen', " + n + ");");
                open.beginTransaction();
                open.send(new ProducerRecord<>("last", "pen", "{\"n\": -1}")).get();

                JsonNode rows =
                        run("root", "SELECT n FROM last WHERE k = 'pen';").at("/results/0/rows");

                assertThat(rows).hasToString("[[" + n + "]]");
                open.abortTransaction();
            }
        }
    }

    @Test
    void theSlowRequestsOfOneUserLeaveRoomForOthers() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<JsonNode>> slow = Stream.generate(
                        () -> threads.submit(() -> run("cy", "ASSERT TOPIC cy_gate TIMEOUT 90 SECONDS;")))
                .limit(70)
                .toList();
        threads.shutdown();
        await().until(() -> metric("sluice_sql_requests_waiting") == 67);

        awaitCount("ann", "ann_out", 1);

        assertThat(slow).noneMatch(Future::isDone);
        root.createTopics(List.of(new NewTopic("cy_gate", 1, (short) 1))).all().get();
        assertThat(slow).allSatisfy(one -> assertThat(one).succeedsWithin(Patience.WITHIN));
    }

    @Test
    void aQueryHasTheQuotaOfItsOwner() throws Exception {
        create("fay");
        grant(acl("fay", ALL, ResourceType.TOPIC, "fay", PatternType.PREFIXED));
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "fay")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 5e3)));
        root.alterClientQuotas(List.of(quota)).all().get();
        String wide =
                "CREATE STREAM %s WITH (kafka_topic = '%<s') AS SELECT k, RPAD(k, 100000, 'x') AS text FROM fay_in;";
        run("root", stream("fay_in") + wide.formatted("unlimited") + "INSERT INTO fay_in VALUES ('pen', 1);");
        await().until(() ->
                !run("root", "SELECT k FROM unlimited;").at("/results/0/rows").isEmpty());
        assertThat(metric("sluice_quota_throttled")).isZero();

        run("fay", "SET 'auto.offset.reset' = 'earliest';" + wide.formatted("fay_out"));

        await().until(() -> metric("sluice_quota_throttled") > 0);
    }

    @Test
    void theProcessReachesTheBrokerAndTheRegistryOverTls(@TempDir Path folder) throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=ca");
        Map<String, String> settings = new HashMap<>(authority.localhost().settings());
        settings.putAll(Map.of(
                "listeners", "SASL_SSL://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.jaas.config", PLAIN + "user_ann=\"pw\";",
                "sluice.http.listen", "https://127.0.0.1:0",
                "sluice.sql.java.options", JvmOptions.SQL));
        HttpClient https =
                HttpClient.newBuilder().sslContext(authority.context()).build();
        try (ConnectNode secure = ConnectNode.start(folder, settings)) {
            Function<String, String> ask = sql -> https.sendAsync(
                            HttpRequest.newBuilder(URI.create(secure.http().replace("http:", "https:") + "/v1/sql"))
                                    .headers("Authorization", basic("ann"), "Content-Type", "application/json")
                                    .POST(BodyPublishers.ofString("{\"sql\": \"" + sql + "\"}"))
                                    .build(),
                            BodyHandlers.ofString())
                    .join()
                    .body();

            String answer = ask.apply(stream("sold").replace("JSON", "AVRO") + count("counted", "sold")
                    + "INSERT INTO sold VALUES ('pen', 1);");

            assertThat(answer).contains("Inserted 1 row");
            await().untilAsserted(
                            () -> assertThat(ask.apply("SELECT * FROM counted")).contains("[[\"pen\",1]]"));
        }
    }

    private static String firstEventId(String last) throws Exception {
        try (Stream<String> lines = print("ann", "/v1/sql/events", last).body()) {
            return lines.filter(line -> line.startsWith("id: "))
                    .findFirst()
                    .orElseThrow()
                    .substring("id: ".length());
        }
    }

    private static HttpResponse<Stream<String>> print(String user, String path, String lastEventId) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.http() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .headers("Authorization", basic(user), "Content-Type", "application/json", "Last-Event-ID", lastEventId)
                .POST(BodyPublishers.ofString("{\"sql\": \"PRINT 'ann_in' FROM BEGINNING;\"}"))
                .build();
        return HTTP.send(request, BodyHandlers.ofLines());
    }

    /** The sum of its series. */
    private static double metric(String name) {
        return send("root", "GET", "/metrics", null)
                .body()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private static String stream(String name) {
        return "CREATE STREAM %s (k STRING KEY, n INT) WITH (kafka_topic = '%<s', partitions = 1, value_format = 'JSON');"
                .formatted(name);
    }

    private static String count(String name, String source) {
        return "CREATE TABLE %s WITH (kafka_topic = '%<s') AS SELECT k, COUNT(*) AS n FROM %s GROUP BY k;"
                .formatted(name, source);
    }

    private static void awaitCount(String user, String table, int count) {
        await().untilAsserted(() -> assertThat(run(user, "SELECT n FROM " + table + " WHERE k = 'pen';")
                        .at("/results/0/rows"))
                .hasToString("[[" + count + "]]"));
    }

    private static JsonNode awaitStopped(String sink) {
        return await().until(
                        () -> query(sink), query -> query.get("state").asText().equals("stopped"));
    }

    private static JsonNode query(String sink) {
        return send("root", "GET", "/v1/sql/queries", null)
                .ok()
                .get("queries")
                .valueStream()
                .filter(query -> query.get("sink").asText().equals(sink))
                .findFirst()
                .orElseThrow();
    }

    private static void assertForbidden(String user, String sql, String word) {
        Response response = sql(user, sql);
        assertThat(response.status()).as(response.body()).isEqualTo(403);
        assertThat(response.json().get("detail").asText()).contains(word);
    }

    private static void assertDenied(KafkaFuture<?> request) {
        assertThatThrownBy(request::get).hasCauseInstanceOf(AuthorizationException.class);
    }

    private static JsonNode run(String user, String sql) {
        return sql(user, sql).ok();
    }

    private static Response sql(String user, String sql) {
        return send(user, "POST", "/v1/sql", Map.of("sql", sql));
    }

    private static Response send(String user, String method, String path, Object body) {
        return node.send(method, path, body, "Authorization", basic(user));
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":pw").getBytes(UTF_8));
    }

    private static Admin admin(String user) {
        return Admin.create(login(user));
    }

    private static Map<String, Object> login(String user) {
        return Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"" + user + "\" password=\"pw\";");
    }

    private static void create(String user) throws Exception {
        alter(new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "pw"));
    }

    private static void alter(UserScramCredentialAlteration change) throws Exception {
        root.alterUserScramCredentials(List.of(change)).all().get();
    }

    private static void grant(AclBinding... acls) throws Exception {
        root.createAcls(List.of(acls)).all().get();
    }

    private static AclBinding onTopic(String user, AclOperation operation, String topic) {
        return acl(user, operation, ResourceType.TOPIC, topic, PatternType.LITERAL);
    }

    private static AclBinding acl(
            String user, AclOperation operation, ResourceType type, String name, PatternType pattern) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
