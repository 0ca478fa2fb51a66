/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static io.sluice.security.engine.EngineResources.CONNECT;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.node.security.EngineClaim;
import io.sluice.queues.worker.QueueService;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.TestCertificate;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own clients with derived logins, on listeners without SASL. */
@Tag("slow")
class DerivedLoginsIT {
    private static final String CONFIGS = "__connect_configs";

    @TempDir
    private Path folder;

    private Broker broker;
    private DerivedLogins logins;

    private void start(Map<String, String> own) {
        Map<String, String> settings = new HashMap<>(own);
        settings.putIfAbsent("listeners", "PLAINTEXT://127.0.0.1:0");
        settings.putIfAbsent("sluice.http.listen", "127.0.0.1:0");
        settings.put("log.dirs", folder.resolve("data").toString());
        settings.put("group.initial.rebalance.delay.ms", "0");
        broker = Broker.start(BrokerSettings.parse(NodeSettings.of(settings)));
        logins = broker.node().security().derivedLogins();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void onAnOpenNodeOnlyTheEngineUsesItsTopicsAndItsGroup() throws Exception {
        start(Map.of());

        claim();

        write(with(engine(), "transactional.id", CONNECT.transactionalId()), CONFIGS);
        assertThat(read(engine(), CONNECT.group(), CONFIGS)).containsExactly("record");
        assertThatThrownBy(() -> write(engine(), "orders")).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> write(anonymous(), CONFIGS)).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> read(anonymous(), "g", CONFIGS)).isInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> read(anonymous(), CONNECT.group(), CONFIGS))
                .isInstanceOf(GroupAuthorizationException.class);
        assertThatThrownBy(() -> read(with(anonymous(), "group.protocol", "consumer"), CONNECT.group(), CONFIGS))
                .isInstanceOf(GroupAuthorizationException.class);
        assertThatThrownBy(() -> write(with(anonymous(), "transactional.id", CONNECT.transactionalId()), "orders"))
                .hasMessageContaining("Transactional Id authorization failed");
        assertThatThrownBy(
                        () -> broker.node().service(QueueService.class).queues().topic(CONFIGS))
                .hasMessageContaining("does not exist");
        try (Admin admin = Admin.create(new HashMap<>(anonymous()))) {
            assertThat(admin.listTopics().names().get()).isEmpty();
            assertThat(admin.listTopics(new ListTopicsOptions().listInternal(true))
                            .names()
                            .get())
                    .contains(CONFIGS);
            assertThatThrownBy(() -> admin.deleteTopics(List.of(CONFIGS)).all().get())
                    .hasMessageContaining("Internal topics can't be deleted");
            var member = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("worker")));
            assertThatThrownBy(() -> admin.removeMembersFromConsumerGroup(CONNECT.group(), member)
                            .all()
                            .get())
                    .hasCauseInstanceOf(GroupAuthorizationException.class);
        }
        assertThat(get("/v1/topics/" + CONFIGS + "/partitions/0/records", "Bearer other")
                        .body())
                .contains("belongs to Engine:connect");
        assertThat(get("/v1/session", logins.authorization(logins.ofEngine(CONNECT)))
                        .body())
                .contains("Engine:connect");
        assertThat(get("/v1/session", "Bearer sluice.00.connect").statusCode()).isEqualTo(401);
        String jaas = engine().get("sasl.jaas.config");
        assertThatThrownBy(() -> write(with(engine(), "sasl.jaas.config", jaas.replace("\";", "0\";")), CONFIGS))
                .hasCauseInstanceOf(SaslAuthenticationException.class);
        assertThatThrownBy(() -> write(with(engine(), "sasl.mechanism", "SCRAM-SHA-256"), CONFIGS))
                .hasCauseInstanceOf(IllegalSaslStateException.class);
    }

    @Test
    void aClientKeepsTheTopicAndTheGroupThatItHadFirst() throws Exception {
        start(Map.of());
        write(anonymous(), CONFIGS);
        write(anonymous(), "orders");

        try (Admin admin = Admin.create(new HashMap<>(anonymous()))) {
            admin.alterConsumerGroupOffsets(
                            CONNECT.group(), Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            assertThatThrownBy(this::claim).hasMessageContaining("needs the topic " + CONFIGS);
            assertThat(read(anonymous(), CONNECT.group(), CONFIGS)).containsExactly("record");

            admin.deleteTopics(List.of(CONFIGS)).all().get();
            assertThatThrownBy(this::claim).hasMessageContaining("needs the group " + CONNECT.group());

            admin.deleteConsumerGroups(List.of(CONNECT.group())).all().get();
            claim();
        }
        assertThat(CONNECT.isClaimed(broker.node().metadata())).isTrue();
    }

    @Test
    void aListenerThatRequiresCertificatesNeedsTheFileOfAClient() throws Exception {
        TestCertificate authority = TestCertificate.authority("CN=ca");
        Path file = folder.resolve("client.properties");
        Map<String, String> settings = authority.localhost().settings();
        settings.put("listeners", "SSL://127.0.0.1:0");
        settings.put("ssl.client.auth", "required");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        start(with(settings, "sluice.connect.client.config", file.toString()));
        claim();
        assertThatThrownBy(this::engine).hasMessageContaining("there is no such file");
        Files.writeString(file, "security.protocol=SSL\n");
        assertThatThrownBy(this::engine).hasMessageContaining("requires client certificates");

        StringBuilder text = new StringBuilder("security.protocol=SSL\r\n");
        authority.issue("CN=worker").settings().forEach((key, value) -> text.append(key + "=" + value + "\r\n"));
        Files.writeString(file, text, UTF_16);

        write(engine(), CONFIGS);
    }

    private void claim() {
        new EngineClaim(broker.node(), CONNECT).claim().toCompletableFuture().join();
    }

    private Map<String, String> engine() {
        return logins.clientProperties(logins.ofEngine(CONNECT));
    }

    private Map<String, String> anonymous() {
        return Map.of("bootstrap.servers", broker.bootstrap());
    }

    private static Map<String, String> with(Map<String, String> settings, String key, String value) {
        Map<String, String> more = new HashMap<>(settings);
        more.put(key, value);
        return more;
    }

    private static void write(Map<String, String> client, String topic) throws Exception {
        boolean transactional = client.containsKey("transactional.id");
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("enable.idempotence", transactional);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            if (transactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            producer.send(new ProducerRecord<>(topic, "key", "record")).get();
            if (transactional) {
                producer.commitTransaction();
            }
        }
    }

    private static List<String> read(Map<String, String> client, String group, String topic) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10));
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return !values.isEmpty();
            });
        }
        return values;
    }

    private HttpResponse<String> get(String path, String authorization) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + broker.http().orElseThrow() + path))
                .header("Authorization", authorization)
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }
}
