/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.CONNACK;
import static io.sluice.testing.mqtt.PacketType.CONNECT;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.PacketType.SUBACK;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CONNECT, CONNACK, client ids and keep-alive. */
abstract class ConnectCases extends ConformanceCases {
    @BothVersions
    @DisplayName("[MQTT-3.1.3-1] [MQTT-3.1.4-5] [MQTT-3.2.0-1] [MQTT-3.2.0-2] [MQTT-3.2.2-1] [MQTT-3.12.4-1]"
            + " [MQTT-4.2.0-1] [3.1.1: MQTT-3.1.3-1] [3.1.1: MQTT-3.1.4-4] [3.1.1: MQTT-3.2.0-1]"
            + " [3.1.1: MQTT-3.12.4-1] [3.1.1: MQTT-7.0.0-2] [3.1.1: MQTT-7.1.1-1]"
            + " one CONNACK comes first, also if the client does not wait for it")
    void packetsBehindConnect(Version version) {
        RawMqtt eager = open(version);

        eager.send(new Bytes()
                .raw(client(id)
                        .will(message(topic + "/will", "gone"))
                        .login("user", "secret")
                        .encode(version))
                .raw(filter(topic, 1).encode(version, 1))
                .raw(message(topic, "early").qos(1).encode(version, 2))
                .toArray());

        assertThat(eager.expect(CONNACK).reason()).isZero();
        eager.acknowledgement(SUBACK, 1);
        eager.acknowledgement(PUBACK, 2);
        assertThat(eager.receive().text()).isEqualTo("early");
        assertNothingSent(eager);
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.3-5] [3.1.1: MQTT-3.1.3-5]"
            + " client ids of 1 and 23 letters and digits are accepted, and so are others")
    void clientIds(Version version) {
        List<String> names = List.of(
                "Z",
                "0123456789abcdefghijklm",
                "nopqrstuvwxyzABCDEFGHIJ",
                "KLMNOPQRSTUVWXYZ",
                "Lkw 17/ü:+#",
                "x".repeat(200));
        for (String name : names) {
            assertThat(open(version).tryConnect(client(name)).reason()).as(name).isZero();
        }
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.3-8] [3.1.1: MQTT-3.1.3-9] a client id that is too long is refused")
    void longId(Version version) {
        RawMqtt refused = open(version);

        Packet connAck = refused.tryConnect(client("x".repeat(65_535)));

        assertThat(connAck.reason()).isEqualTo(version == V5 ? 0x85 : 2);
        assertThat(refused.untilClosed()).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.3-6] [3.1.1: MQTT-3.1.3-6] clients without an id do not replace each other")
    void emptyIds(Version version) {
        RawMqtt first = connect(version, client("")).subscribe(topic, 1);

        connect(version, client("")).publish(topic, "hello", 1);

        assertThat(first.receive().text()).isEqualTo("hello");
    }

    @Test
    @DisplayName("[MQTT-3.1.3-7] [MQTT-3.2.2-16] an assigned id is new, and resumes its session")
    void assignedId() {
        RawMqtt first = connect(V5, client("").persistent());
        String assigned = (String) first.connAck().get(Property.ASSIGNED_CLIENT_ID);
        assertThat(connect(V5, client("")).connAck().get(Property.ASSIGNED_CLIENT_ID))
                .isNotEqualTo(assigned);
        first.disconnect();

        Packet again = connect(V5, client(assigned).persistent()).connAck();

        assertThat(again.sessionPresent()).isTrue();
        assertThat(again.has(Property.ASSIGNED_CLIENT_ID)).isFalse();
    }

    @Test
    @DisplayName("[3.1.1: MQTT-3.1.3-7] [3.1.1: MQTT-3.1.3-8] [3.1.1: MQTT-3.1.3-9] [3.1.1: MQTT-3.2.2-4]"
            + " [3.1.1: MQTT-3.2.2-5] a persistent session needs an id")
    void persistentWithoutId() {
        RawMqtt nameless = open(V3_1_1);

        Packet connAck = nameless.tryConnect(client("").clean(false));

        assertThat(connAck.reason()).isEqualTo(2);
        assertThat(connAck.sessionPresent()).isFalse();
        assertThat(nameless.untilClosed()).isEmpty();
    }

    @Test
    @DisplayName("[MQTT-3.1.4-2] [MQTT-3.2.2-6] [MQTT-3.2.2-7] [MQTT-3.2.2-8] [MQTT-3.14.0-1] [MQTT-4.12.0-1]"
            + " enhanced authentication is refused")
    void authenticationMethod() {
        resume(V5).disconnect();
        RawMqtt refused = open(V5);

        Packet connAck =
                refused.tryConnect(client(id).persistent().with(Property.AUTHENTICATION_METHOD, "SCRAM-SHA-1"));

        assertThat(connAck.reason()).isEqualTo(0x8C);
        assertThat(connAck.sessionPresent()).isFalse();
        assertThat(refused.untilClosed()).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.4-6] [3.1.1: MQTT-3.1.4-5] nothing behind a refused CONNECT counts")
    void packetsBehindRefusal(Version version) {
        RawMqtt watcher = connect(version).subscribe(topic, 1);
        Connect refused = client("")
                .clean(false)
                .with(Property.AUTHENTICATION_METHOD, "none")
                .will(message(topic, "will"));

        List<Packet> answers = open(version)
                .send(new Bytes()
                        .raw(refused.encode(version))
                        .raw(message(topic, "early").qos(1).encode(version, 1))
                        .toArray())
                .untilClosed();

        assertThat(answers).extracting(Packet::type).containsExactly(CONNACK);
        assertThat(delivered(watcher)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MQTT, 3", "MQTT, 6", "MQIsdp, 4", "MQTX, 4", "MQTX, 5"})
    @DisplayName("[MQTT-3.1.2-1] [MQTT-3.1.2-2] [3.1.1: MQTT-3.1.2-1] [3.1.1: MQTT-3.1.2-2]"
            + " another protocol or version is refused in the form that old clients understand")
    void otherVersion(String name, int level) {
        byte[] connect = new Bytes().string(name).u8(level, 2).u16(0).string(id).packet(CONNECT);

        List<Packet> answers = open(V3_1_1).send(connect).untilClosed();

        assertThat(answers).extracting(Packet::type, Packet::reason).containsExactly(tuple(CONNACK, 1));
    }

    @Test
    @DisplayName("[MQTT-3.1.2-28] [MQTT-4.12.0-6] CONNACK names the limits, and withdraws no feature")
    void connAckProperties() {
        Packet connAck = connect(V5).connAck();

        assertThat(connAck.number(Property.RECEIVE_MAXIMUM)).isEqualTo(64);
        assertThat(connAck.number(Property.TOPIC_ALIAS_MAXIMUM)).isEqualTo(16);
        assertThat(connAck.number(Property.MAXIMUM_PACKET_SIZE)).isEqualTo(8 << 20);
        assertThat(List.of(
                        Property.RESPONSE_INFORMATION,
                        Property.AUTHENTICATION_METHOD,
                        Property.MAXIMUM_QOS,
                        Property.SERVER_KEEP_ALIVE))
                .noneMatch(connAck::has);
        assertThat(List.of(
                        Property.RETAIN_AVAILABLE,
                        Property.WILDCARDS_AVAILABLE,
                        Property.SUBSCRIPTION_IDS_AVAILABLE,
                        Property.SHARED_SUBSCRIPTIONS_AVAILABLE))
                .noneMatch(feature -> connAck.all(feature).contains(0L));
    }

    @Test
    @DisplayName("[MQTT-3.1.2-22] [MQTT-3.2.2-22] [3.1.1: MQTT-3.1.2-24]"
            + " silence for one and a half keep-alives ends a connection like a failure")
    void keepAlive() {
        RawMqtt watcher = connect(V5).subscribe(topic, 1);
        long start = System.nanoTime();

        RawMqtt five =
                connect(V5, client(id).keepAlive(1).will(message(topic, "five").qos(1)));
        RawMqtt three = connect(
                V3_1_1,
                client(id + "b").keepAlive(1).will(message(topic, "three").qos(1)));

        assertDisconnected(five, 0x8D);
        assertThat(since(start)).isGreaterThan(Duration.ofMillis(1_490));
        assertDisconnected(three, 0x8D);
        assertThat(texts(receive(watcher, 2))).containsExactlyInAnyOrder("five", "three");
    }
}
