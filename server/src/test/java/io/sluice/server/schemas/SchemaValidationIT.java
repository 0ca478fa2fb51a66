/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.Produce;
import io.sluice.client.Record;
import io.sluice.client.RecordSubscriber;
import io.sluice.client.SluiceClient;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.http.record.NewRecord;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Readiness;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Validation on three nodes. Each test has a topic with one partition, whose values are validated. */
@Tag("slow")
class SchemaValidationIT {
    private static final byte[] PLAIN = {'n', 'o'};
    private static final String NO_ID = "does not begin with the id of a schema";
    private static final String TWO_MESSAGES = "syntax = 'proto3'; message A { string a = 1; } message B {}";
    private static List<SluiceBroker> brokers;
    private static RawWriter writer;
    private static int topics;

    private String topic;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        brokers = ThreeBrokers.start(data, (builder, index) -> PatientRegistry.apply(builder));
        writer = new RawWriter(brokers.get(0));
    }

    @AfterAll
    static void stop() {
        ThreeBrokers.stop(brokers);
    }

    private static String nextTopic() {
        return "t" + topics++;
    }

    private void create(Map<String, String> settings) throws Exception {
        topic = nextTopic();
        Map<String, String> configs = new HashMap<>(settings);
        configs.putIfAbsent("confluent.value.schema.validation", "true");
        writer.require("POST", "/v1/topics", Map.of("name", topic, "partitions", 1, "replicas", 3, "configs", configs));
        Readiness.awaitTopic(
                brokers.stream().map(broker -> broker.broker().node()).toList(), topic);
    }

    private JsonNode register() throws Exception {
        return writer.register(topic + "-value", "AVRO", "\"int\"");
    }

    private static byte[] framed(JsonNode version, String hex) {
        return HexFormat.of().parseHex("00%08x%s".formatted(version.get("id").asInt(), hex));
    }

    private void assertWritten(byte[] key, byte[] value) throws Exception {
        HttpResponse<String> response = writer.post(topic, key, value);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void assertRefused(byte[] key, byte[] value, String reason) throws Exception {
        assertThat(writer.post(topic, key, value).body()).contains("refused-record", reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "lz4"})
    void aBatchFailsWithItsInvalidRecordsAndTheProducerGoesOn(String codec) throws Exception {
        create(Map.of());
        byte[] valid = framed(register(), "02");
        try (var producer = writer.producer(Map.of("compression.type", codec, "linger.ms", 60_000))) {
            Future<RecordMetadata> good = producer.send(new ProducerRecord<>(topic, valid));
            Future<RecordMetadata> bad = producer.send(new ProducerRecord<>(topic, PLAIN));
            producer.flush();
            Future<RecordMetadata> next = producer.send(new ProducerRecord<>(topic, PLAIN, valid));
            producer.flush();

            assertThatThrownBy(good::get).hasMessageNotContaining(NO_ID);
            assertThatThrownBy(bad::get)
                    .hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining(NO_ID);
            assertThat(next.get().offset()).isZero();
        }
    }

    @Test
    void aTransactionIsValidatedFromItsFirstRecord() throws Exception {
        create(Map.of("sluice.schema.validation.content", "true"));
        JsonNode version = register();
        try (var producer = writer.producer(Map.of("transactional.id", topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThatThrownBy(producer.send(new ProducerRecord<>(topic, framed(version, "80")))::get)
                    .hasCauseInstanceOf(InvalidRecordException.class);
            producer.abortTransaction();

            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, framed(version, "02"))).get();
            producer.send(new ProducerRecord<>(topic, framed(version, "04"))).get();
            producer.commitTransaction();
        }
    }

    @Test
    void theLastHeaderNamesTheSchema() throws Exception {
        create(Map.of("sluice.schema.validation.content", "true"));
        byte[] guid =
                HexFormat.of().parseHex("01" + register().get("guid").asText().replace("-", ""));
        var good = new ProducerRecord<byte[], byte[]>(topic, new byte[] {2});
        good.headers()
                .add("__value_schema_id", PLAIN)
                .add("__value_schema_id", guid)
                .add("other", null);
        var bad = new ProducerRecord<byte[], byte[]>(topic, new byte[] {2});
        bad.headers().add("__key_schema_id", guid);

        try (var producer = writer.producer(Map.of())) {
            assertThat(producer.send(good).get().offset()).isZero();
            assertThatThrownBy(producer.send(bad)::get).hasMessageContaining(NO_ID);
        }
    }

    @Test
    void aHeaderIsCheckedEvenIfTheValueHasTheIdOfTheRecordBeforeIt() throws Exception {
        create(Map.of());
        byte[] valid = framed(register(), "02");
        assertWritten(null, valid);
        var withHeader = new ProducerRecord<byte[], byte[]>(topic, valid);
        withHeader.headers().add("__value_schema_id", new byte[] {0, 9, 9, 9, 9});

        try (var producer = writer.producer(Map.of("linger.ms", 60_000))) {
            Future<RecordMetadata> good = producer.send(new ProducerRecord<>(topic, valid));
            Future<RecordMetadata> bad = producer.send(withHeader);
            producer.flush();

            assertThatThrownBy(good::get).hasMessageNotContaining("has no schema");
            assertThatThrownBy(bad::get).hasMessageContaining("has no schema");
        }
    }

    @Test
    void restWebSocketsAndTheJvmAreValidatedOnEveryNode() throws Exception {
        create(Map.of());
        for (SluiceBroker broker : brokers) {
            var system = broker.broker().actorSystem();
            try (SluiceClient client =
                    SluiceClient.connect(broker.http().orElseThrow().toString())) {
                RecordSubscriber socket = client.produce(Produce.to(topic));
                Source.single(Record.of(topic, null, PLAIN)).runWith(Sink.fromSubscriber(socket), system);
                var inJvm = Source.single(NewRecord.of(null, PLAIN)).runWith(broker.sink(topic), system);

                assertThat(new RawWriter(broker).post(topic, null, PLAIN).body())
                        .contains(NO_ID);
                assertThatThrownBy(() -> Patience.resultOf(socket.done())).hasStackTraceContaining(NO_ID);
                assertThatThrownBy(() -> Patience.resultOf(inJvm)).hasStackTraceContaining(NO_ID);
            }
        }
    }

    @Test
    void aRefusedIdIsValidAsSoonAsAnyNodeHasRegisteredIt() throws Exception {
        create(Map.of());
        double before = invalidRecords();
        for (int i = 0; i < 9; i++) {
            String schema = "{\"type\": \"int\", \"round\": " + i + "}";
            byte[] value = framed(writer.register("another", "AVRO", schema), "02");
            assertRefused(null, value, "The subject " + topic + "-value has no schema with the id");

            new RawWriter(brokers.get(i % 3)).register(topic + "-value", "AVRO", schema);

            assertWritten(null, value);
        }
        assertThat(invalidRecords() - before).isEqualTo(9);
    }

    private static double invalidRecords() throws Exception {
        double sum = 0;
        for (SluiceBroker broker : brokers) {
            sum += new RawWriter(broker)
                    .send("GET", "/metrics", null)
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("sluice_schemas_validation_invalid"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
        return sum;
    }

    @Test
    void keysHaveTheirOwnSubjectAndNullPasses() throws Exception {
        create(Map.of("confluent.key.schema.validation", "true"));
        byte[] key = framed(writer.register(topic + "-key", "AVRO", "\"long\""), "");
        byte[] value = framed(register(), "");

        assertWritten(key, null);
        assertWritten(null, value);
        assertRefused(value, value, "its key fails");
        assertRefused(key, key, "its value fails");
        assertRefused(key, new byte[0], NO_ID);
    }

    @Test
    void onlyAPermanentDeleteMakesAnIdInvalid() throws Exception {
        create(Map.of());
        byte[] value = framed(register(), "02");
        writer.require("DELETE", "/subjects/" + topic + "-value", null);
        assertWritten(null, value);

        writer.require("DELETE", "/subjects/" + topic + "-value?permanent=true", null);

        await().untilAsserted(() -> assertRefused(null, value, "has no schema"));
    }

    @Test
    void validationBeginsWhenTheSettingChanges() throws Exception {
        create(Map.of("confluent.value.schema.validation", "false"));
        assertWritten(null, PLAIN);

        writer.require(
                "PATCH", "/v1/topics/" + topic, Map.of("configs", Map.of("confluent.value.schema.validation", "true")));

        await().untilAsserted(() -> assertRefused(null, PLAIN, NO_ID));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RecordNameStrategy", "TopicRecordNameStrategy"})
    void eachMessageOfAFileHasItsOwnSubject(String strategy) throws Exception {
        create(Map.of("confluent.value.subject.name.strategy", "io.confluent.kafka.serializers.subject." + strategy));
        String prefix = strategy.startsWith("Topic") ? topic + "-" : "";
        JsonNode version = writer.register(prefix + "A", "PROTOBUF", TWO_MESSAGES);

        assertWritten(null, framed(version, "00"));
        assertWritten(null, framed(version, "000a0161"));
        assertRefused(null, framed(version, "0202"), "The subject " + prefix + "B has no");
        assertRefused(null, framed(register(), "02"), "has no name");
        assertRefused(null, new byte[] {0, 9, 9, 9, 9}, "No schema has the id");
    }

    @ParameterizedTest
    @CsvSource({
        "AVRO,\"string\",0261,0461",
        "JSON,{\"type\":\"integer\"},31,2222",
        "PROTOBUF," + TWO_MESSAGES + ",000a0161,000a05"
    })
    void theContentMustFitTheSchema(String type, String schema, String good, String bad) throws Exception {
        create(Map.of("sluice.schema.validation.content", "true"));
        JsonNode version = writer.register(topic + "-value", type, schema);

        assertWritten(null, framed(version, good));
        assertRefused(null, framed(version, bad), "its value fails schema validation");
    }
}
