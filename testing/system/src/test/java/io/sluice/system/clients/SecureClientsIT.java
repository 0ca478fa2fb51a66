/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static io.sluice.system.clients.SecuredBroker.ALICE;
import static io.sluice.system.clients.SecuredBroker.password;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.clients.SecuredBroker.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real clients over every combination of TLS and SASL mechanism. Each one creates a topic, produces the topic's name and
 * consumes it in a group. ACLs allow this only for the principal that the combination must result in.
 *
 * <p>The programs {@code secure.*} read one JSON object for each combination (see {@link #input}) and print what they consume.
 */
@Tag("clients")
class SecureClientsIT {
    private static final String OAUTHBEARER = "OAUTHBEARER";

    private static SecuredBroker broker;

    /** @param mechanism null without SASL */
    record Combination(Port port, String mechanism) {
        String topic(String client) {
            return (port == Port.TLS ? "ANONYMOUS" : ALICE) + "-" + client + "-" + port
                    + (mechanism == null ? "" : "-" + mechanism);
        }

        String credential() {
            return OAUTHBEARER.equals(mechanism) ? broker.issuer.token(ALICE, Duration.ofHours(1)) : password(ALICE);
        }
    }

    static List<Combination> combinations() {
        List<Combination> all =
                new ArrayList<>(List.of(new Combination(Port.TLS, null), new Combination(Port.MUTUAL_TLS, null)));
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTHBEARER)) {
            all.add(new Combination(Port.SASL_SSL, mechanism));
            all.add(new Combination(Port.SASL_PLAINTEXT, mechanism));
        }
        return all;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new SecuredBroker(folder, "info");
        List<AclBinding> acls = new ArrayList<>();
        for (String user : List.of(ALICE, "ANONYMOUS")) {
            for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP)) {
                acls.add(new AclBinding(
                        new ResourcePattern(type, user, PatternType.PREFIXED),
                        new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW)));
            }
        }
        try (Admin admin = Admin.create(broker.admin())) {
            admin.createAcls(acls).all().get();
        }
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void theJavaClientWorks(Combination combination) throws Exception {
        String topic = combination.topic("java");
        Map<String, Object> settings = combination.mechanism() == null
                ? broker.client(combination.port())
                : broker.client(combination.port(), combination.mechanism(), ALICE, combination.credential());
        create(settings, topic);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, topic)).get();
        }
        assertThat(consume(settings, topic, 1)).containsExactly(topic);
    }

    @ParameterizedTest
    @ValueSource(strings = {"python3-confluent-kafka", "python3-kafka", "kafkajs"})
    void otherLibrariesWork(String client) throws IOException {
        Command program =
                client.equals("kafkajs") ? Command.kafkajs("secure.cjs") : Command.python(client + "/secure.py");
        StringBuilder input = new StringBuilder();
        for (Combination combination : combinations()) {
            input.append(input(combination, client));
        }
        assertThat(program.run(input.toString()))
                .isEqualTo(combinations().stream().map(one -> one.topic(client)).toList());
    }

    /** librdkafka 2.0.2 can't authenticate again, so the broker closes its connection. */
    @Test
    void librdkafkaLosesNothingWhenItsSessionExpires() throws Exception {
        Combination combination = new Combination(Port.SHORT_SESSIONS, "SCRAM-SHA-256");
        create(broker.admin(), combination.topic("expiring"));
        Command.python("python3-confluent-kafka/secure.py").with("60").run(input(combination, "expiring"));
        assertThat(consume(broker.admin(), combination.topic("expiring"), 60))
                .isEqualTo(IntStream.range(0, 60).mapToObj(Integer::toString).toList());
    }

    @Test
    void kafkaConfigsAndKafkaAclsManageAUser() throws Exception {
        String[] connection = {
            "--bootstrap-server",
            broker.address(Port.SASL_SSL),
            "--command-config",
            broker.write("admin.properties", broker.admin())
        };
        Command configs = Command.java("kafka-tools-4.3.1", "kafka.admin.ConfigCommand")
                .with(connection)
                .with("--user", "bob");
        Command acls = Command.java("kafka-tools-4.3.1", "org.apache.kafka.tools.AclCommand")
                .with(connection)
                .with("--topic", "bob", "--resource-pattern-type", "prefixed");
        Map<String, Object> bob = broker.client(Port.SASL_SSL, "SCRAM-SHA-512", "bob", "builder");

        configs.with("--alter", "--add-config", "SCRAM-SHA-512=[iterations=8192,password=builder]")
                .run("");
        assertThat(configs.with("--describe").run(""))
                .containsExactly("SCRAM credential configs for user-principal 'bob' are SCRAM-SHA-512=iterations=8192");

        acls.with("--add", "--allow-principal", "User:bob", "--producer").run("");
        assertThat(acls.with("--list").run(""))
                .map(String::strip)
                .contains("(principal=User:bob, host=*, operation=WRITE, permissionType=ALLOW)");
        create(bob, "bob-1");

        acls.with("--remove", "--force").run("");
        assertThatThrownBy(() -> create(bob, "bob-2")).hasCauseInstanceOf(TopicAuthorizationException.class);

        configs.with("--alter", "--delete-config", "SCRAM-SHA-512").run("");
        assertThatThrownBy(() -> create(bob, "bob-3")).hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    private static String input(Combination combination, String client) throws IOException {
        Port port = combination.port();
        Map<String, String> fields = new HashMap<>(Map.of(
                "topic", combination.topic(client), "bootstrap", broker.address(port), "protocol", port.protocol));
        if (port != Port.SASL_PLAINTEXT) {
            fields.put("ca", broker.write("ca.pem", broker.authority.certificatePem()));
        }
        if (port == Port.MUTUAL_TLS) {
            fields.put("certificate", broker.write("alice.pem", broker.alice.certificatePem()));
            fields.put("key", broker.write("alice.key", broker.alice.keyPem()));
        }
        if (combination.mechanism() != null) {
            fields.put("mechanism", combination.mechanism());
            fields.put("user", ALICE);
            fields.put(combination.mechanism().equals(OAUTHBEARER) ? "token" : "password", combination.credential());
        }
        return new ObjectMapper().writeValueAsString(fields) + "\n";
    }

    private static void create(Map<String, Object> settings, String topic) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
    }

    private static List<String> consume(Map<String, Object> connection, String topic, int count) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest", "fetch.max.wait.ms", "10"));
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
            consumer.commitSync();
        }
        return values;
    }
}
