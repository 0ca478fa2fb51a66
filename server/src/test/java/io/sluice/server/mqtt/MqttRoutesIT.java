/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.mqtt;

import static io.sluice.server.stored.SampleMqtt.connect;
import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.Publish.message;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.mqtt.session.Clients;
import io.sluice.schemas.client.RegistryClient;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.server.schemas.PatientRegistry;
import io.sluice.server.stored.SampleMqtt;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.PacketType;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.net.http.HttpClient;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Devices and Kafka's clients exchange messages through routes. */
@Tag("slow")
class MqttRoutesIT {
    private static SluiceBroker broker;
    private static Set<String> topicsBeforeUse;

    @BeforeAll
    static void start() throws Exception {
        SluiceBroker.Builder builder = PatientRegistry.apply(SluiceBroker.builder())
                .config("sluice.mqtt.listen", "127.0.0.1:0")
                .config(
                        "sluice.mqtt.routes",
                        "trucks/{key}/position=positions,trucks/{key}/commands=commands,checked/#=checked");
        NodeSettings.of(Map.of()).forEach(builder::config);
        broker = builder.start();
        broker.broker()
                .node()
                .service(Clients.class)
                .list("", "", "", 1)
                .toCompletableFuture()
                .get();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(
                            new NewTopic("commands", 3, (short) 1),
                            new NewTopic("checked", 1, (short) 1)
                                    .configs(Map.of("confluent.value.schema.validation", "true"))))
                    .all()
                    .get();
        }
        topicsBeforeUse = Set.copyOf(broker.broker().node().metadata().topics().keySet());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void anOpenPortAndAListOfClientsCreateNoTopic() {
        assertThat(topicsBeforeUse).doesNotContain("positions").noneMatch(topic -> topic.contains("mqtt"));
    }

    @Test
    void aConsumerReadsTheMessageOfADevice() {
        connect(broker, client("17"))
                .publish(message("trucks/17/position", "52.5,13.4").qos(1).userProperty("unit", "degrees"))
                .disconnect();

        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrap(), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("positions", 0)));
            assertThat(consumer.poll(Patience.WITHIN)).singleElement().satisfies(record -> {
                assertThat(record.key()).isEqualTo("17");
                assertThat(record.value()).isEqualTo("52.5,13.4");
                assertThat(record.headers().lastHeader("unit").value())
                        .asString(UTF_8)
                        .isEqualTo("degrees");
            });
        }
    }

    @Test
    void aDeviceReceivesItsCommittedRecordsAndNoOthers() throws Exception {
        try (RawMqtt device = connect(broker, client("")).subscribe("trucks/18/commands", 2);
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", broker.bootstrap(), "transactional.id", "office"),
                        new StringSerializer(),
                        new StringSerializer())) {
            // Given
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("commands", "18", "aborted")).get();
            producer.abortTransaction();
            var command = new ProducerRecord<>("commands", "18", "stop");
            command.headers().add("by", "ann".getBytes(UTF_8));

            // When
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("commands", "19", "for another")).get();
            producer.send(command).get();
            producer.commitTransaction();

            // Then
            Packet received = device.receive();
            assertThat(received.text()).isEqualTo("stop");
            assertThat(received.topic()).isEqualTo("trucks/18/commands");
            assertThat(received.qos()).isEqualTo(1);
            assertThat(received.all(Property.USER_PROPERTY)).containsExactly(Map.entry("by", "ann"));
        }
    }

    @Test
    void onlyTheMessageThatViolatesItsSchemaIsRefused() throws Exception {
        // Given
        int id = new RegistryClient(HttpClient.newHttpClient(), broker.http().orElseThrow(), Optional.empty())
                .register("checked-value", new SchemaSource(SchemaType.AVRO, "\"int\"", List.of()))
                .id();
        byte[] valid =
                ByteBuffer.allocate(6).put((byte) 0).putInt(id).put((byte) 2).array();
        try (RawMqtt subscriber = connect(broker, client("")).subscribe("checked/#", 1);
                RawMqtt device = connect(broker, client("checked").persistent());
                RawMqtt old =
                        RawMqtt.open(SampleMqtt.address(broker.broker().mqtt().orElseThrow()), Version.V3_1_1)) {
            // When
            old.connect(client("old")).send(message("checked/old", "text").qos(1), 1);
            device.send(message("checked/1", valid).qos(1), 101)
                    .send(message("checked/2", "text").qos(1), 102)
                    .send(message("checked/3", "text").qos(2), 103)
                    .send(message("checked/4", valid).qos(2), 104);

            // Then
            assertThat(old.acknowledgement(PacketType.PUBACK, 1).reason()).isZero();
            assertThat(device.acknowledgement(PacketType.PUBACK, 101).reason()).isZero();
            assertThat(device.acknowledgement(PacketType.PUBACK, 102).reason()).isEqualTo(0x99);
            assertThat(device.acknowledgement(PacketType.PUBREC, 103).reason()).isEqualTo(0x99);
            assertThat(device.acknowledgement(PacketType.PUBREC, 104).reason()).isZero();
            assertThat(List.of(subscriber.receive(), subscriber.receive()))
                    .map(Packet::topic)
                    .containsExactly("checked/1", "checked/4");
        }
    }
}
