/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.ConfigChange;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.schemas.Json;
import io.sluice.server.stored.StoredVersion;
import io.sluice.testing.Patience;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients may do with {@code _schemas}. Each test begins with the topic of another registry. */
@Tag("slow")
class TopicOwnerIT {
    private static final String TOPIC = "_schemas";
    private static final String PATH = "/v1/topics/_schemas";
    private static final String OWNER = "sluice.schemas.owner";
    private static final ConfigResource RESOURCE = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
    private static final byte[] KEY = "{\"keytype\":\"NOOP\",\"magic\":0}".getBytes(StandardCharsets.UTF_8);
    private static SluiceBroker broker;
    private static RawWriter writer;
    private static Admin admin;

    @BeforeAll
    static void start() {
        broker = SluiceBroker.builder()
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("allow.everyone.if.no.acl.found", "true")
                .start();
        writer = new RawWriter(broker);
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @BeforeEach
    void aToolCopiesTheTopicWithItsSettings() throws Exception {
        writer.require("POST", "/v1/topics", Map.of("name", TOPIC, "configs", Map.of(OWNER, "sluice")));
    }

    @AfterEach
    void anAdministratorReleasesAndDeletesIt() throws Exception {
        set(OWNER, "other");
        admin.deleteTopics(List.of(TOPIC)).all().get();
    }

    private static void set(String key, String value) throws Exception {
        var op = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(RESOURCE, List.of(op))).all().get();
    }

    private static ConfigEntry setting(String key) throws Exception {
        return admin.describeConfigs(List.of(RESOURCE))
                .all()
                .get()
                .get(RESOURCE)
                .get(key);
    }

    @Test
    void clientsWriteOnlyUntilTheNodeOwnsIt() throws Exception {
        try (var producer = writer.producer(Map.of())) {
            producer.send(new ProducerRecord<>(TOPIC, KEY, null)).get();

            set(OWNER, "sluice");

            assertThatThrownBy(producer.send(new ProducerRecord<>(TOPIC, KEY, null))::get)
                    .hasMessageContaining("only the broker");
            assertThat(writer.post(TOPIC, KEY, null).body()).contains("Only the broker");
            assertThat(writer.send("GET", PATH + "/partitions/0/records", null).body())
                    .contains("NOOP");
        }
    }

    @Test
    void theNodesTopicKeepsItsRecordsAndPartitions() throws Exception {
        set(OWNER, "sluice");

        assertThatThrownBy(() -> set("cleanup.policy", "compact,delete")).hasMessageContaining("must stay compact");
        assertThatThrownBy(admin.deleteTopics(List.of(TOPIC)).all()::get).hasMessageContaining("can't be deleted");
        assertThatThrownBy(admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                        .all()::get)
                .hasMessageContaining("can't be changed");
        assertThatThrownBy(admin.deleteRecords(Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(-1)))
                        .all()::get)
                .hasCauseInstanceOf(PolicyViolationException.class);
        assertThat(List.of(
                        writer.send("DELETE", PATH, null),
                        writer.send("PATCH", PATH, Map.of("partitions", 2)),
                        writer.send("POST", PATH + "/purge", Map.of())))
                .extracting(HttpResponse::statusCode)
                .containsOnly(403);
    }

    @Test
    void aTopicWithSeveralPartitionsIsNotTakenOver() throws Exception {
        writer.require("PATCH", PATH, Map.of("partitions", 2));

        await().untilAsserted(() -> assertThat(
                        writer.send("POST", "/v1/schemas/take-over", null).body())
                .contains("must have one partition"));

        assertThat(setting(OWNER)).isNull();
    }

    @Test
    void replacingAllSettingsKeepsTheOwnerAndThePolicy() throws Exception {
        set(OWNER, "sluice");
        set("segment.ms", "99999");

        Patience.resultOf(broker.broker()
                .node()
                .controller()
                .alterConfigs(List.of(new ConfigChange(Controller.ResourceType.TOPIC, TOPIC, true, List.of())), false));

        assertThat(setting("segment.ms").isDefault()).isTrue();
        assertThat(setting(OWNER).value()).isEqualTo("sluice");
        assertThat(setting("cleanup.policy").value()).isEqualTo("compact");
    }

    @Test
    void mirrorMakerSeesTheTopicAndSkipsItsOwner() throws Exception {
        set(OWNER, "sluice");

        assertThat(admin.listTopics().names().get()).contains(TOPIC);
        assertThat(setting(OWNER).isReadOnly()).isTrue();
    }

    @Test
    void rightsOnTheTopicDoNotChangeItsOwner() throws Exception {
        var onlyAlter = new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.ALTER, AclPermissionType.ALLOW));
        admin.createAcls(List.of(onlyAlter)).all().get();
        try {
            set("segment.ms", "99999");

            assertThatThrownBy(() -> set(OWNER, "sluice")).hasCauseInstanceOf(ClusterAuthorizationException.class);
            assertThat(writer.send("PATCH", PATH, Map.of("configs", Map.of(OWNER, "sluice")))
                            .body())
                    .contains("ALTER_CONFIGS on the cluster");
        } finally {
            admin.deleteAcls(List.of(onlyAlter.toFilter())).all().get();
        }
    }

    @Test
    void anOlderClusterKeepsItsTopicAndTakesTheNewSettings(@TempDir Path data) throws Exception {
        StoredVersion.unpack("version-1-level-7", data);
        try (SluiceBroker older = SluiceBroker.start(data)) {
            RawWriter client = new RawWriter(older);
            String key = "confluent.value.schema.validation";
            Map<String, Object> validated = Map.of("name", "t", "configs", Map.of(key, "true"));
            client.require("POST", "/v1/topics", Map.of("name", TOPIC));
            // MirrorMaker deletes the settings that have their defaults in its source.
            client.require(
                    "PATCH",
                    PATH,
                    Map.of(
                            "configs",
                            Json.MAPPER.createObjectNode().putNull(key).putNull("confluent.tier.enable")));

            client.require("POST", "/v1/topics", validated);
            assertThat(client.post(TOPIC, KEY, null).statusCode()).isEqualTo(200);
        }
    }
}
