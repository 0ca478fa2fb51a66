/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.system.broker.SluiceProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Real serializers use the registry of a node with logins, ACLs and validation. The test carries their bytes over Kafka's
 * protocol. The writer has only WRITE. The reader has only READ on the topics, and no right to the referenced subjects.
 */
@Tag("clients")
class SchemaClientsIT {
    private static final String ADMIN = "admin";
    private static final String WRITER = "writer";
    private static final String READER = "reader";
    private static final String HEADER = "__value_schema_id";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final List<SchemaClient> ALL = List.of(SchemaClient.values());
    private static final List<SchemaClient> ALL_BUT_KAFKAJS =
            ALL.stream().filter(client -> client != SchemaClient.KAFKAJS).toList();
    private static final Map<String, String> VALIDATION =
            Map.of("confluent.value.schema.validation", "true", "sluice.schema.validation.content", "true");

    private static SchemaClients clients;
    private static SluiceProcess broker;
    private static Admin admin;
    private static KafkaProducer<byte[], byte[]> producer;
    private static KafkaConsumer<byte[], byte[]> consumer;
    private static int topics;

    private String topic;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        clients = new SchemaClients();
        String users = Stream.of(ADMIN, WRITER, READER)
                .map(user -> " user_%s=\"%s\"".formatted(user, SchemaClients.password(user)))
                .collect(Collectors.joining());
        Path config = Files.writeString(folder.resolve("broker.properties"), """
                listeners=SASL_PLAINTEXT://127.0.0.1:0
                sluice.http.listen=127.0.0.1:0
                sasl.enabled.mechanisms=PLAIN
                sasl.jaas.config=%s%s;
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:admin
                """.formatted(PLAIN, users));
        broker = SluiceProcess.in(folder.resolve("data")).config(config).start();
        admin = Admin.create(login(ADMIN));
        admin.createAcls(List.of(allow(WRITER, AclOperation.WRITE, "shop"), allow(READER, AclOperation.READ, "shop-")))
                .all()
                .get();
        producer = new KafkaProducer<>(login(WRITER), new ByteArraySerializer(), new ByteArraySerializer());
        consumer = new KafkaConsumer<>(login(READER), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : Arrays.<AutoCloseable>asList(consumer, producer, admin, broker, clients)) {
            if (each != null) {
                each.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CONFLUENT_JS, AVRO", "CONFLUENT_JS, PROTOBUF", "CONFLUENT_JS, JSON",
        "CONFLUENT_PYTHON, AVRO", "CONFLUENT_PYTHON, PROTOBUF", "CONFLUENT_PYTHON, JSON",
        "KAFKAJS, AVRO", "KAFKAJS, JSON"
    })
    void allReadWhatOneWrites(SchemaClient writer, String type) throws Exception {
        ObjectNode order = newTopic(type, VALIDATION);

        produce(clients.run(writer, WRITER, "write", order));

        assertRead(ALL, order);
    }

    /** This client leaves out the position of the message. */
    @Test
    void onlyKafkaJsAndTheNodeReadItsProtobuf() throws Exception {
        ObjectNode order = newTopic("PROTOBUF", Map.of("confluent.value.schema.validation", "true"));

        produce(clients.run(SchemaClient.KAFKAJS, WRITER, "write", order));

        assertRead(List.of(SchemaClient.KAFKAJS, SchemaClient.SLUICE_JS), order);
        for (SchemaClient reader : List.of(SchemaClient.CONFLUENT_JS, SchemaClient.CONFLUENT_PYTHON)) {
            assertThat(clients.attempt(reader, READER, "read", withRecord(order))
                            .has("error"))
                    .as("%s fails", reader)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVRO", "PROTOBUF", "JSON"})
    void allReadWhatTheNodeEncodes(String type) throws Exception {
        ObjectNode order = newTopic(type, VALIDATION);
        registerAsText(order);

        clients.run(SchemaClient.SLUICE_JS, WRITER, "write", order);

        assertRead(ALL, order);
    }

    @ParameterizedTest
    @CsvSource({
        "CONFLUENT_JS, AVRO", "CONFLUENT_JS, PROTOBUF", "CONFLUENT_JS, JSON",
        "CONFLUENT_PYTHON, AVRO", "CONFLUENT_PYTHON, PROTOBUF", "CONFLUENT_PYTHON, JSON"
    })
    void aHeaderNamesTheSchema(SchemaClient writer, String type) throws Exception {
        ObjectNode order = newTopic(type, VALIDATION).put("idInHeader", true);

        produce(clients.run(writer, WRITER, "write", order));

        assertThat(withRecord(order).has("header")).isTrue();
        assertRead(ALL_BUT_KAFKAJS, order);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFLUENT_JS", "CONFLUENT_PYTHON"})
    void aNestedMessageHasABuiltInTypeAMapAndOneofs(SchemaClient writer) throws Exception {
        ObjectNode receipt = newTopic("PROTOBUF", VALIDATION).put("message", "shop.Payment.Receipt");
        receipt.set("value", SchemaClients.JSON.readTree("""
                {"at": "2024-02-29T12:30:01.250Z", "card": "visa", "tip": 0, "payment": {"fees": {"bank": 3}}}"""));

        produce(clients.run(writer, WRITER, "write", receipt));

        assertRead(ALL_BUT_KAFKAJS, receipt);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFLUENT_JS", "CONFLUENT_PYTHON"})
    void aDescriptorFindsTheSchemaThatWasRegisteredAsText(SchemaClient writer) throws Exception {
        ObjectNode order = newTopic("PROTOBUF", VALIDATION);
        registerAsText(order);

        produce(clients.run(writer, WRITER, "write", order.put("register", false)));

        assertRead(ALL, order);
    }

    @ParameterizedTest
    @CsvSource({
        "CONFLUENT_JS, nobody, 401", "CONFLUENT_PYTHON, nobody, 401", "KAFKAJS, nobody, 401",
        "CONFLUENT_JS, reader, 403", "CONFLUENT_PYTHON, reader, 403", "KAFKAJS, reader, 403"
    })
    void registeringNeedsALoginAndTheRightToWrite(SchemaClient client, String user, int status) throws Exception {
        JsonNode answer = clients.attempt(client, user, "write", newTopic("AVRO", Map.of()));

        assertThat(answer.path("status").asInt()).as("%s", answer).isEqualTo(status);
    }

    @Test
    void theTopicsOfTheseTestsRefuseADamagedRecord() throws Exception {
        JsonNode written = clients.run(SchemaClient.KAFKAJS, WRITER, "write", newTopic("AVRO", VALIDATION));
        byte[] cutOff = Arrays.copyOf(written.get("bytes").binaryValue(), 8);

        assertThatThrownBy(
                        () -> producer.send(new ProducerRecord<>(topic, cutOff)).get())
                .hasCauseInstanceOf(InvalidRecordException.class);
    }

    @Test
    void pythonManagesASubject() throws Exception {
        assertCalls(SchemaClient.CONFLUENT_PYTHON, """
                register_schema | "py", {"schema": "\\"int\\""} |
                test_compatibility | "py", {"schema": "\\"long\\""} | true
                set_compatibility | "py", "full" |
                get_compatibility | "py" | "FULL"
                test_compatibility_all_versions | "py", {"schema": "\\"long\\""} | false
                register_schema | "py", {"schema": "\\"long\\""} | 40901
                get_subjects | "py" | ["py"]
                get_versions | "py" | [1]
                get_referenced_by | "py" | []
                update_mode | "py", "READONLY" | "READONLY"
                delete_subject | "py" | 42205
                delete_mode | "py" | "READONLY"
                delete_subject | "py" | [1]
                delete_subject | "py", true | [1]
                get_versions | "py" | 40401
                """);
    }

    @Test
    void javaScriptManagesASubject() throws Exception {
        assertCalls(SchemaClient.CONFLUENT_JS, """
                register | "js", {"schema": "\\"int\\""} |
                testSubjectCompatibility | "js", {"schema": "\\"string\\""} | false
                register | "js", {"schema": "\\"string\\""} | 40901
                updateCompatibility | "js", "NONE" | "NONE"
                getCompatibility | "js" | "NONE"
                register | "js", {"schema": "\\"string\\""} |
                getVersion | "js", {"schema": "\\"string\\""} | 2
                deleteSubjectVersion | "js", 1 | 1
                getAllVersions | "js" | [2]
                deleteSubject | "js", true | 40405
                """);
    }

    /** Each line has a method, its arguments, and the result or error code. Without one, the call only has to succeed. */
    private static void assertCalls(SchemaClient client, String calls) throws IOException {
        for (String call : calls.lines().toList()) {
            String[] cells = call.split(" \\| ?", -1);
            ObjectNode request = SchemaClients.JSON
                    .createObjectNode()
                    .put("url", broker.http())
                    .put("method", cells[0]);
            request.set("arguments", SchemaClients.JSON.readTree("[" + cells[1] + "]"));
            if (cells[2].isEmpty()) {
                clients.run(client, ADMIN, "call", request);
            } else {
                JsonNode answer = clients.attempt(client, ADMIN, "call", request);
                assertThat(answer.path(answer.has("error") ? "code" : "result").toString())
                        .as("%s: %s", call, answer)
                        .isEqualTo(cells[2]);
            }
        }
    }

    private ObjectNode newTopic(String type, Map<String, String> settings) throws Exception {
        topic = "shop-" + topics++;
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                .all()
                .get();
        return SchemaClients.order(type).put("url", broker.http()).put("topic", topic);
    }

    private static void registerAsText(ObjectNode order) throws IOException {
        clients.run(SchemaClient.KAFKAJS, WRITER, "write", order);
    }

    private void produce(JsonNode written) throws Exception {
        var record =
                new ProducerRecord<byte[], byte[]>(topic, written.get("bytes").binaryValue());
        if (written.hasNonNull("header")) {
            record.headers().add(HEADER, written.get("header").binaryValue());
        }
        producer.send(record).get();
    }

    private void assertRead(List<SchemaClient> readers, ObjectNode request) throws IOException {
        ObjectNode stored = withRecord(request);
        for (SchemaClient reader : readers) {
            assertThat(clients.run(reader, READER, "read", stored))
                    .as("read by %s", reader)
                    .isEqualTo(request.get("value"));
        }
    }

    private ObjectNode withRecord(ObjectNode request) {
        var partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        var record = await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> consumer.poll(Duration.ofSeconds(1)).records(partition), records -> !records.isEmpty())
                .get(0);
        ObjectNode stored = request.deepCopy().put("bytes", record.value());
        record.headers().headers(HEADER).forEach(header -> stored.put("header", header.value()));
        return stored;
    }

    private static Map<String, Object> login(String user) {
        return Map.of(
                "bootstrap.servers", broker.bootstrap(),
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config",
                        "%s username=\"%s\" password=\"%s\";".formatted(PLAIN, user, SchemaClients.password(user)),
                "retry.backoff.ms", "10",
                "fetch.max.wait.ms", "10");
    }

    private static AclBinding allow(String user, AclOperation operation, String prefix) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
