/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.connect.ConnectNode.Response;
import io.sluice.system.connect.careless.CarelessSink;
import io.sluice.testing.LiveFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One node with logins and ACLs, and one worker. The last test searches all that the others have caused for secrets. */
@Tag("connect")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConnectSecurityIT {
    private static final String MARK = "Mark3dS3cret";
    private static final String CONNECTORS = "/connect/connectors";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    /** Each has the name of its one right on the cluster. */
    private static final List<String> RIGHTS = List.of("DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS", "ALTER");

    private static final Map<String, String> IMPLIED = Map.of("ALTER", "DESCRIBE", "ALTER_CONFIGS", "DESCRIBE_CONFIGS");

    private static final String ROUTES = """
            DESCRIBE GET /v1/connectors /v1/connector-plugins /connect /connect/health /connect/connector-plugins
            DESCRIBE GET /connect/connector-plugins/x/config /connect/connectors @/status @/tasks/0/status
            DESCRIBE_CONFIGS GET @ @/config @/tasks @/topics @/offsets @/refused/redelivery /v1/connector-topics
            ALTER_CONFIGS PUT @/pause @/resume @/stop @/topics/reset
            ALTER_CONFIGS POST @/restart @/tasks/0/restart
            ALTER POST /connect/connectors @/refused/redelivery
            ALTER PUT @/config /connect/connector-plugins/x/config/validate
            ALTER PATCH @/config @/offsets
            ALTER DELETE @ @/offsets @/refused
            """;

    private static final List<String> ANSWERS = new ArrayList<>();

    @TempDir
    static Path folder;

    private static ConnectNode node;

    @BeforeAll
    static void start() throws Exception {
        Path secrets = Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(secrets.resolve("db"), "token=" + MARK + "-file\n");
        String users = Stream.concat(RIGHTS.stream(), Stream.of("root", "app", "nobody"))
                .map(user -> "user_" + user + "=\"pw\"")
                .collect(Collectors.joining(" "));
        Map<String, String> settings = Map.of(
                "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.jaas.config", PLAIN + users + ";",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:root",
                "sluice.sql.java.options", JvmOptions.SQL,
                "sluice.connect.restart.delay.ms", "0",
                "sluice.connect.worker.offset.flush.interval.ms", "200",
                "sluice.connect.worker.value.converter.basic.auth.user.info", MARK + "-worker",
                "sluice.connect.secret.folders", secrets.toString());
        node = ConnectNode.start(folder.resolve("data"), settings).installTestPlugin();
        installCarelessSink();
        Stream<AclBinding> ofCluster = RIGHTS.stream()
                .map(right -> acl(right, AclOperation.valueOf(right), ResourceType.CLUSTER, "kafka-cluster"));
        try (Admin admin = admin()) {
            admin.createAcls(Stream.concat(
                                    ofCluster, Stream.of(acl("app", AclOperation.ALL, ResourceType.TOPIC, "numbers")))
                            .toList())
                    .all()
                    .get();
        }
        send("root", "POST", "/v1/topics", Map.of("name", "numbers")).ok();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void whileThereIsNoConnectorLookingStartsNoWorker() {
        assertThat(get(CONNECTORS + "/")).hasToString("[]");
        assertThat(get(CONNECTORS + "?expand=status&expand=info")).hasToString("{}");
        assertThat(get("/v1/connectors").get("connectors")).isEmpty();
        assertThat(get("/v1/connector-plugins").at("/nodes/0/plugins")).hasToString("[\"careless\",\"test\"]");
        assertError(send("root", "GET", CONNECTORS + "/x/status", null), 404, "not found");
        assertThat(node.worker()).isEmpty();
    }

    @Test
    @Order(2)
    void eachRouteNeedsExactlyItsRight() {
        for (String line : ROUTES.replace("@", CONNECTORS + "/missing").lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            for (String path : words.subList(2, words.size())) {
                assertRight(words.get(0), words.get(1), path);
            }
        }
        assertError(
                send("DESCRIBE", "GET", CONNECTORS + "?expand=status&expand=%69nfo", null), 403, "DESCRIBE_CONFIGS");
        assertError(send("root", "GET", "/connectors", null), 403, "own workers");
        assertError(send("root", "PUT", "/connectors/x/fence", null), 403, "own workers");
        assertError(
                node.send("GET", CONNECTORS, null, "Authorization", login("root"), "Origin", "http://localhost:1"),
                403,
                "another origin");
    }

    private static void assertRight(String right, String method, String path) {
        Object body = method.startsWith("P") ? Map.of() : null;
        assertThat(node.send(method, path, body).status()).isEqualTo(401);
        for (String user : Stream.concat(RIGHTS.stream(), Stream.of("nobody")).toList()) {
            Response response = send(user, method, path, body);
            if (user.equals(right) || right.equals(IMPLIED.get(user))) {
                assertThat(response.status())
                        .as("%s %s as %s: %s", method, path, user, response.body())
                        .isIn(200, 400, 404);
            } else {
                assertThat(response.status())
                        .as("%s %s as %s", method, path, user)
                        .isEqualTo(403);
                assertThat(response.body()).contains("the right " + right + " on");
            }
        }
    }

    @Test
    @Order(3)
    void aConnectorHasTheRightsOfItsUserWhoeverChangesIt() {
        String settings = CONNECTORS + "/sink/config";
        Map<String, String> sink = TestPlugin.sink("numbers", folder.resolve("numbers"));
        put("ALTER", "source", TestPlugin.source("numbers", "sluice.user", "app"))
                .ok();
        put("ALTER", "sink", sink).ok();
        assertThat(get(settings).get("sluice.user").asText()).isEqualTo("ALTER");
        assertThat(overview("sink", entry -> entry.hasNonNull("error"))
                        .get("error")
                        .asText())
                .contains("Not authorized", "numbers");

        Response patched = send("ALTER", "PATCH", settings, Map.of("sluice.user", "User:app"));
        assertThat(patched.ok().get("config")).isEmpty();
        overview(
                "sink",
                entry ->
                        entry.path("records").asInt() == 10 && entry.path("lag").asInt(-1) == 0);
        assertThat(put("root", "sink", sink).ok().at("/config/sluice.user").asText())
                .isEqualTo("User:app");

        assertThat(get("/v1/connector-topics").toString()).contains("numbers");
        assertThat(send("DESCRIBE_CONFIGS", "GET", "/v1/connector-topics", null)
                        .ok()
                        .toString())
                .contains("sink")
                .doesNotContain("numbers");

        assertError(put("ALTER", "x", TestPlugin.source("t", "sluice.user", "root")), 403, "super user");
        assertError(put("ALTER", "x", TestPlugin.source("t", "sluice.user", "ghost")), 400, "no user \"ghost\"");
        assertError(
                put("root", "x", TestPlugin.source("t", "producer.override.sasl.mechanism", "PLAIN")), 400, "Remove");
    }

    @Test
    @Order(4)
    void aFailingSinkLagsAndShowsItsErrorOnlyToThoseWhoMayReadSettings() {
        Response created = send("root", "POST", CONNECTORS, Map.of("name", " a sink ü", "config", careless("task")));
        String sink = CONNECTORS + "/a%20sink%20%C3%BC";
        assertThat(created.headers().firstValue("Location")).as(created.body()).contains(sink);

        JsonNode entry = overview(
                "a sink ü", one -> one.hasNonNull("error") && one.path("lag").asInt() >= 10);

        int length = ("pin=" + MARK + "-type").length();
        assertThat(entry.get("error").asText()).isEqualTo("IllegalStateException: wrong [hidden] of length " + length);
        assertThat(entry.at("/tasks/0/node").asInt()).isEqualTo(1);
        for (String path : List.of(sink + "/status", sink + "/tasks/0/status", CONNECTORS + "?expand=status")) {
            assertThat(get(path).toString()).contains("cannot open [hidden]");
            assertThat(send("DESCRIBE", "GET", path, null).body())
                    .contains("FAILED")
                    .doesNotContain("trace");
        }
        assertThat(send("DESCRIBE", "GET", "/v1/connectors", null).body()).doesNotContain("wrong");
        assertThat(get(sink + "/tasks").at("/0/config/moved").asText()).startsWith("${sluice:");
        assertError(send("ALTER", "PATCH", sink + "/config", Map.of("tasks.max", 2)), 403, "super user");
        get(sink + "/offsets");
        get(CONNECTORS + "?expand=info&expand=status");
    }

    @Test
    @Order(5)
    void settingsCanBeWrittenBackButTheirSecretsWorkNowhereElse() {
        put("root", "failing", careless("connector")).ok();
        overview("failing", entry -> entry.hasNonNull("error"));
        JsonNode read = get(CONNECTORS + "/failing/config");
        assertThat(read.fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder(
                        "connector.class", "name", "topics", "fail", "pin", "api.token", "url", "file", "sluice.user");

        assertThat(put("root", "failing", read).ok().get("config")).isEqualTo(read);

        Map<String, String> copy = careless("task");
        copy.put("pin", read.get("pin").asText());
        assertError(put("root", "copy", copy), 400, "setting pin can't be read");
        assertError(
                send("root", "PATCH", CONNECTORS + "/failing/config", Map.of("topics", read.get("pin"))),
                400,
                "setting topics can't be read");
        assertThat(send("root", "DELETE", CONNECTORS + "/failing", null).status())
                .isEqualTo(204);
    }

    @Test
    @Order(6)
    void badSettingsAreRefusedWithTheirReason() {
        String validate = "/connect/connector-plugins/CarelessSink/config/validate";
        JsonNode result = send("root", "PUT", validate, careless("validation")).ok();

        assertThat(result.toString()).contains("refused [hidden]").doesNotContain("sasl.jaas.config");
        assertError(put("root", "x", careless("validation")), 400, "refused [hidden]");
        assertError(put("root", "x", TestPlugin.source("t", "tasks.max", MARK + "-worker")), 400, "[hidden]");
        assertError(put("root", "x", careless("exception")), 500, "cannot validate");
        assertError(put("root", "x", Map.of("password", MARK + "-classless")), 400, "connector.class is missing");
        assertError(put("root", "x", "{\"pin\": " + MARK + "}"), 400, "not valid JSON (line 1");
        assertError(put("root", "x", TestPlugin.source("${env:HOME}")), 400, "sluice.connect.secret.variables");
        assertError(
                send("root", "PUT", validate, Map.of("connector.class", "CarelessSink", "pin", "${env:X}")),
                400,
                "pin");
        assertError(put("root", "x", TestPlugin.source("t".repeat(600_000))), 413, "sluice.connect.config.max.bytes");
    }

    @Test
    @Order(7)
    void aPatchCanMakeAValueSecretAndKeepsTheUser() {
        String settings = CONNECTORS + "/sink/config";
        send("root", "PATCH", settings, Map.of("note", "text at first")).ok();

        JsonNode patched = send("root", "PATCH", settings, Map.of("sluice.secrets", "note", "sluice.user", ""))
                .ok();

        assertThat(patched.at("/config/note").asText()).startsWith("${sluice:");
        assertThat(patched.at("/config/sluice.user").asText()).isEqualTo("User:app");
        assertError(send("root", "PATCH", settings, Map.of("connector.class", "Elsewhere")), 404, "Unknown plugin");
    }

    @Test
    @Order(7)
    void aSecretThatHasChangedInItsFileIsStillEncryptedForTasks() throws IOException {
        Path file = Files.writeString(folder.resolve("secrets/rotated"), "pin=" + MARK + "-old");
        Map<String, String> sink = careless("task");
        sink.putAll(Map.of("pin", "${file:" + file + ":pin}", "rotates", file.toString()));

        put("root", "rotated", sink).ok();

        overview("rotated", entry -> entry.hasNonNull("error"));
        assertThat(get(CONNECTORS + "/rotated/tasks").at("/0/config/moved").asText())
                .startsWith("${sluice:");
    }

    @Test
    @Order(7)
    void theErrorOfADeadLetterHasNoSecret() {
        // Given a transformation that quotes a secret setting when it fails
        Map<String, String> sink = new HashMap<>(TestPlugin.sink("numbers", folder.resolve("refused")));
        sink.putAll(Map.of(
                "transforms", "wrap,take",
                "transforms.wrap.type", "org.apache.kafka.connect.transforms.HoistField$Value",
                "transforms.wrap.field", "number",
                "transforms.take.type", "org.apache.kafka.connect.transforms.ExtractField$Value",
                "transforms.take.field", MARK + "-field",
                "sluice.secrets", "transforms.take.field",
                "value.converter", "org.apache.kafka.connect.storage.StringConverter"));
        sink.putAll(Map.of(
                "errors.tolerance", "all",
                "errors.deadletterqueue.topic.name", "letters",
                "errors.deadletterqueue.topic.replication.factor", "1",
                "errors.deadletterqueue.context.headers.enable", "true"));

        put("root", "refusing", sink).ok();

        String letters = await().until(
                        () -> send("root", "GET", "/v1/topics/letters/partitions/0/records?offset=0", null)
                                .body(),
                        body -> body.contains("Unknown field"));
        assertThat(letters).contains("Unknown field: [hidden]").doesNotContain(MARK);
        overview("refusing", entry -> entry.at("/refusals/0/reason").asText().contains("Unknown field: [hidden]"));
        assertThat(send("DESCRIBE", "GET", "/v1/connectors", null).body()).doesNotContain("Unknown field");
    }

    @Test
    @Order(7)
    void aRecordThatIsRoutedToTheOffsetsOfAllSourcesFailsItsTask() {
        Map<String, String> source =
                new HashMap<>(TestPlugin.source("connect_offsets", "offsets.storage.topic", "own"));
        source.putAll(Map.of(
                "transforms", "route",
                "transforms.route.type", "org.apache.kafka.connect.transforms.RegexRouter",
                "transforms.route.regex", ".+",
                "transforms.route.replacement", "__$0"));

        put("root", "routed", source).ok();

        JsonNode entry = overview(
                "routed", one -> one.hasNonNull("error") || one.path("records").asInt() >= 10);
        assertThat(entry.path("error").asText()).contains("positions of all sources");
    }

    @Test
    @Order(7)
    void statementsOfSqlReachConnectWithTheRightsOfTheirSender() {
        String create =
                "CREATE SINK CONNECTOR IF NOT EXISTS `by sql` WITH ('connector.class' = 'FileSink', 'topics' = 'numbers',"
                        + " 'file' = '" + folder.resolve("sql") + "', 'pin' = '" + MARK + "-sql');";
        String drop = "DROP CONNECTOR IF EXISTS `by sql`;";

        assertThat(sql("DESCRIBE", create).body()).contains("the right ALTER on");
        assertThat(sql("nobody", "SHOW CONNECTORS;").status()).isEqualTo(403);
        assertThat(node.send(
                                "POST",
                                "/v1/sql",
                                Map.of("sql", create),
                                "Authorization",
                                login("root"),
                                "Sec-Fetch-Site",
                                "same-site")
                        .body())
                .contains("another origin");
        for (String wrong : List.of(
                "EXPLAIN " + create,
                "PRINT numbers; " + create,
                create.replace("'pin' =", "'pin'"),
                create.replace("FileSink", "None"))) {
            assertThat(sql("ALTER", wrong).status()).as(wrong).isEqualTo(400);
        }
        assertThat(ksql(
                        "ALTER",
                        create + create + "DESCRIBE CONNECTOR `by sql`; LIST SINK CONNECTORS; SHOW CONNECTOR PLUGINS;"))
                .containsSubsequence(
                        "connector_info", "`by sql` WITH (...);", "warning_entity", "connector_description")
                .containsSubsequence(
                        "connector_list", "\"by sql\",\"type\":\"sink\"", "connector_plugins_list", TestPlugin.SOURCE);
        assertThat(get(CONNECTORS + "/by%20sql/config").get("sluice.user").asText())
                .isEqualTo("ALTER");
        assertThat(sql("DESCRIBE", "SHOW SOURCE CONNECTORS;").ok().toString())
                .contains("CountingSource")
                .doesNotContain("by sql");
        overview("by sql", entry -> entry.hasNonNull("error"));
        assertThat(sql("root", "DESCRIBE CONNECTOR `by sql`;").body()).contains("Not authorized");
        assertThat(sql("DESCRIBE", "DESCRIBE CONNECTOR `by sql`;").body())
                .contains("FAILED")
                .doesNotContain("Not authorized");
        assertThat(sql("DESCRIBE", drop).status()).isEqualTo(403);
        assertThat(ksql("ALTER", drop + drop)).containsSubsequence("drop_connector", "warning_entity");
        assertThat(node.process().output())
                .contains("created connector by sql: user ALTER", "deleted connector by sql");
    }

    private static Response sql(String user, String script) {
        return send(user, "POST", "/v1/sql", Map.of("sql", script));
    }

    private static String ksql(String user, String script) {
        return send(user, "POST", "/ksql", Map.of("ksql", script)).ok().toString();
    }

    @Test
    @Order(8)
    void aChangeDoesNotReviveTheConnectorOfADeletedUser() throws Exception {
        // Given a stored user whose name also has another way to log in
        Map<String, String> sink = new HashMap<>(TestPlugin.sink("numbers", folder.resolve("orphan")));
        sink.put("sluice.user", "nobody");
        try (Admin admin = admin()) {
            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("nobody", scram, "pw")))
                    .all()
                    .get();
            send("root", "POST", CONNECTORS, Map.of("name", "orphan", "config", sink, "initial_state", "STOPPED"))
                    .ok();
            admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("nobody", scram.mechanism())))
                    .all()
                    .get();
        }

        // When
        sink.put("sluice.user", "User:nobody");
        put("root", "orphan", sink).ok();
        send("root", "PUT", CONNECTORS + "/orphan/resume", null).ok();

        // Then
        assertThat(overview("orphan", entry -> entry.hasNonNull("error"))
                        .get("error")
                        .asText())
                .contains("has been deleted");
    }

    @Test
    @Order(9)
    void aRequestThatMeetsARebalanceGetsAStatusThatClientsRetry() {
        String path = CONNECTORS + "/sink/config";
        AtomicBoolean changing = new AtomicBoolean(true);
        Set<Integer> statuses = ConcurrentHashMap.newKeySet();
        Runnable read = () -> {
            do {
                statuses.add(node.send("GET", path, null, "Authorization", login("root"))
                        .status());
            } while (changing.get());
        };
        var readers = Stream.generate(() -> CompletableFuture.runAsync(read, task -> new Thread(task).start()))
                .limit(4)
                .toList();

        try {
            for (int change = 0; change < 10; change++) {
                send("root", "PATCH", path, Map.of("change", change)).ok();
            }
        } finally {
            changing.set(false);
        }

        readers.forEach(CompletableFuture::join);
        assertThat(statuses).isSubsetOf(200, 409);
    }

    @Test
    @Order(10)
    void noAnswerLogOrDataFileHasASecret() throws IOException {
        assertThat(node.workerLog()).contains("careless connector: ", "cannot open [hidden]");
        assertThat(node.process().output()).contains("created connector sink: user ALTER", "deleted connector failing");
        Map<String, String> texts = new HashMap<>();
        texts.put("answers", String.join("\n", ANSWERS));
        texts.put("log", node.process().output());
        for (Path file : LiveFiles.below(node.data())) {
            try {
                texts.put(file.toString(), Files.readString(file, ISO_8859_1));
            } catch (NoSuchFileException renamed) {
                // The node replaces files such as that of its health all the time.
            }
        }

        assertThat(texts.entrySet())
                .as("the search can read Connect's topics")
                .anyMatch(text -> text.getKey().contains("__connect_status")
                        && text.getValue().contains("[hidden]"))
                .anyMatch(text -> text.getKey().contains("__connect_configs")
                        && text.getValue().contains("${login:"));
        assertThat(texts.keySet())
                .filteredOn(name ->
                        texts.get(name).contains(MARK) || texts.get(name).contains("DerivedLoginModule req"))
                .isEmpty();
        assertThat(texts.get("answers")).doesNotContain("${login:");
    }

    private static Map<String, String> careless(String fail) {
        return new HashMap<>(Map.of(
                "connector.class", CarelessSink.class.getName(),
                "topics", "numbers",
                "fail", fail,
                "pin", MARK + "-type",
                "api.token", MARK + "-name",
                "url", "db://me:" + MARK + "-url@db/shop",
                "file", "${file:" + folder.resolve("secrets/db") + ":token}"));
    }

    private static JsonNode overview(String name, Predicate<JsonNode> condition) {
        return await().until(
                        () -> get("/v1/connectors")
                                .get("connectors")
                                .valueStream()
                                .filter(entry -> entry.get("name").asText().equals(name))
                                .findFirst()
                                .orElseThrow(),
                        condition);
    }

    private static JsonNode get(String path) {
        return send("root", "GET", path, null).ok();
    }

    private static Response put(String user, String connector, Object settings) {
        return send(user, "PUT", CONNECTORS + "/" + connector + "/config", settings);
    }

    /** Connect answers 409 while it applies an earlier change. */
    private static Response send(String user, String method, String path, Object body) {
        Response response = node.send(method, path, body, "Authorization", login(user));
        if (response.status() == 409 || response.status() == 503) {
            response = await().until(
                            () -> node.send(method, path, body, "Authorization", login(user)),
                            next -> next.status() != 409 && next.status() != 503);
        }
        ANSWERS.add(response.toString());
        return response;
    }

    private static void assertError(Response response, int status, String message) {
        assertThat(response.json().fieldNames())
                .toIterable()
                .as(response.body())
                .containsExactly("error_code", "message");
        assertThat(response.json().get("message").asText()).contains(message);
        assertThat(response.status()).isEqualTo(status);
    }

    private static Admin admin() {
        return Admin.create(Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"root\" password=\"pw\";"));
    }

    private static String login(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":pw").getBytes(UTF_8));
    }

    private static AclBinding acl(String user, AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private static void installCarelessSink() throws IOException {
        Path jar = Files.createDirectory(node.plugins().resolve("careless")).resolve("careless.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : CarelessSink.class.getNestMembers()) {
                String file = type.getName().replace('.', '/') + ".class";
                try (InputStream in = type.getResourceAsStream("/" + file)) {
                    TestPlugin.add(zip, file, in.readAllBytes());
                }
            }
            String manifest = "META-INF/services/org.apache.kafka.connect.sink.SinkConnector";
            TestPlugin.add(zip, manifest, CarelessSink.class.getName().getBytes(UTF_8));
        }
    }
}
