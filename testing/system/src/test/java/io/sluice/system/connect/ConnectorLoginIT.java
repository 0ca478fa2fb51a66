/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.Security;
import io.sluice.system.connect.ConnectNode.Response;
import io.sluice.testing.Patience;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The connectors of a user who may read all topics and write one, on a node that {@code sluice security init} has set up. */
@Tag("connect")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConnectorLoginIT {
    private static final String CONFIGS = "__connect_configs";
    private static final String PASSWORD = "ann-secret";
    private static final String DELETED = "the user of this connector has been deleted";

    @TempDir
    static Path folder;

    private static Path security;
    private static ConnectNode node;
    private static Admin admin;
    private static HttpClient https;

    @BeforeAll
    static void start() throws Exception {
        security = folder.resolve("security");
        ConnectNode.command("security", "init", security.toString()).run("");
        Path data = folder.resolve("data");
        Map<String, String> settings = Map.of(
                "listeners", "SASL_SSL://127.0.0.1:0",
                "sluice.http.listen", "https://127.0.0.1:0",
                "sluice.connect.worker.key.converter", "SchemaConverter",
                "sluice.connect.restart.delay.ms", "0",
                "sluice.connect.worker.offset.flush.interval.ms", "200");
        node = new ConnectNode(
                data,
                ConnectNode.builder(data, settings)
                        .config(security.resolve("broker.properties"))
                        .start());
        node.installTestPlugin();
        https = new Security(security).httpClient();
        admin = Admin.create(administrator());
        alter(new UserScramCredentialUpsertion(
                "ann", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD));
        admin.createAcls(List.of(
                        allow(AclOperation.ALL, ResourceType.CLUSTER, "kafka-cluster"),
                        allow(AclOperation.READ, ResourceType.TOPIC, "*"),
                        allow(AclOperation.WRITE, ResourceType.TOPIC, "numbers")))
                .all()
                .get();
        admin.createTopics(List.of(new NewTopic("numbers", 1, (short) 1), new NewTopic("payroll", 1, (short) 1)))
                .all()
                .get();
        create("source", TestPlugin.source("numbers", "count", "1000000", "interval.ms", "50"));
    }

    @AfterAll
    static void stop() {
        node.close();
        admin.close(Duration.ZERO);
    }

    @Test
    @Order(1)
    void connectorsNeedNoAclsForTheirGroupTheirTransactionsAndTheirOffsets() throws Exception {
        Path file = Files.createFile(folder.resolve("numbers.txt"));

        create("sink", TestPlugin.sink("numbers", file));

        await().untilAsserted(() -> assertThat(Files.readAllLines(file)).startsWith("0", "1", "2"));
        assertThat(ann("/connect/connectors/source/offsets", null).ok().get("offsets"))
                .hasSize(1);
    }

    @Test
    @Order(2)
    void aSourceIsRefusedATopicThatItsCreatorMayNotWrite() {
        create("forbidden", TestPlugin.source("payroll", "key.converter", "StringConverter"));

        await().untilAsserted(() -> assertThat(status("ann:" + PASSWORD, "forbidden"))
                .contains("FAILED", "Not authorized to access topics: [payroll]"));
    }

    @Test
    @Order(2)
    void aConverterHasTheRightsOfItsConnector() {
        create("avro", TestPlugin.source("payroll", "key.converter", "SchemaConverter", "errors.tolerance", "all"));

        await().untilAsserted(() -> assertThat(status("ann:" + PASSWORD, "avro"))
                .contains("FAILED", "The schema registry can't be used", "payroll"));
        await().untilAsserted(() -> assertThat(ann("/subjects", null).ok()).hasToString("[\"numbers-key\"]"));
    }

    @Test
    @Order(3)
    void neitherAnAclForAllTopicsNorASuperUserReadsTheSettings() throws Exception {
        Properties ofAnn = administrator();
        ofAnn.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=ann password=\"" + PASSWORD
                        + "\";");
        String records = "/v1/topics/" + CONFIGS + "/partitions/0/records";

        for (Properties client : List.of(ofAnn, administrator())) {
            client.put("auto.offset.reset", "earliest");
            try (var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
                consumer.assign(List.of(new TopicPartition(CONFIGS, 0)));
                assertThatThrownBy(() -> consumer.poll(Patience.WITHIN))
                        .isInstanceOf(TopicAuthorizationException.class);
            }
        }

        assertThat(ann(records, null).status()).isEqualTo(403);
        assertThat(send(adminLogin(), records, null).status()).isEqualTo(403);
    }

    @Test
    @Order(4)
    void deletingTheCreatorEndsTheLoginsOfRunningConnectors() throws Exception {
        String login = adminLogin();
        assertThat(status(login, "sink")).contains("RUNNING").doesNotContain("FAILED");

        alter(new UserScramCredentialDeletion("ann", ScramMechanism.SCRAM_SHA_512));

        await().untilAsserted(() -> assertThat(status(login, "sink")).contains("FAILED", DELETED));
        // A producer with records in flight retries, so the source need not fail.
        await().untilAsserted(() -> assertThat(node.workerLog().lines())
                .anyMatch(line -> line.contains("connector-producer-source-0") && line.contains(DELETED)));
    }

    private static void create(String name, Map<String, String> config) {
        await().until(
                        () -> ann("/connect/connectors/" + name + "/config", config),
                        response -> response.status() < 503 && response.status() != 409)
                .ok();
    }

    private static String status(String login, String connector) throws Exception {
        return send(login, "/connect/connectors/" + connector + "/status", null).body();
    }

    private static Response ann(String path, Object body) throws Exception {
        return send("ann:" + PASSWORD, path, body);
    }

    /** A PUT if there is a body, and otherwise a GET. */
    private static Response send(String login, String path, Object body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(node.http().replace("http:", "https:") + path))
                .timeout(Patience.WITHIN)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        if (body != null) {
            request.PUT(BodyPublishers.ofString(ConnectNode.JSON.writeValueAsString(body)))
                    .header("Content-Type", "application/json");
        }
        HttpResponse<String> response = https.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.headers(), response.body());
    }

    private static String adminLogin() throws Exception {
        return "admin:" + Files.readString(security.resolve("admin.password")).strip();
    }

    private static Properties administrator() throws Exception {
        Properties client = new Properties();
        try (InputStream in = Files.newInputStream(security.resolve("client.properties"))) {
            client.load(in);
        }
        client.put("bootstrap.servers", node.bootstrap());
        return client;
    }

    private static void alter(UserScramCredentialAlteration change) throws Exception {
        admin.alterUserScramCredentials(List.of(change)).all().get();
    }

    private static AclBinding allow(AclOperation operation, ResourceType type, String name) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", operation, AclPermissionType.ALLOW));
    }
}
