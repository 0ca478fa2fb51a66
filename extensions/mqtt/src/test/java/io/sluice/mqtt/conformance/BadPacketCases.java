/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.AUTH;
import static io.sluice.testing.mqtt.PacketType.CONNACK;
import static io.sluice.testing.mqtt.PacketType.CONNECT;
import static io.sluice.testing.mqtt.PacketType.DISCONNECT;
import static io.sluice.testing.mqtt.PacketType.PINGRESP;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.PacketType.PUBREL;
import static io.sluice.testing.mqtt.PacketType.SUBSCRIBE;
import static io.sluice.testing.mqtt.PacketType.UNSUBSCRIBE;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.PacketType;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged, oversized and slow packets cost only their own connection. The module of MQTT tests many more forms of damage, without sockets. */
abstract class BadPacketCases extends ConformanceCases {
    private static final byte[] NOT_UTF_8 = {(byte) 0xC3, 0x28};

    private static final int RESERVED_FLAG = 0x01;
    private static final int WILL = 0x04;
    private static final int WILL_QOS_1 = 0x08;
    private static final int WILL_QOS_3 = 0x18;
    private static final int WILL_RETAIN = 0x20;
    private static final int PASSWORD = 0x40;
    private static final int USER = 0x80;

    private void assertOnlySenderIsClosed(Version version, byte[] packet, int reason) {
        RawMqtt bystander = connect(version).subscribe(topic, 1);

        RawMqtt sender = connect(version)
                .send(new Bytes()
                        .raw(packet)
                        .raw(message(topic, "behind").encode(version, 0))
                        .toArray());

        assertDisconnected(sender, reason);
        assertThat(delivered(bystander)).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.1-4] [MQTT-4.13.1-1] [MQTT-4.13.2-1] [3.1.1: MQTT-3.3.1-4] [3.1.1: MQTT-4.8.0-1]"
            + " a malformed packet closes its connection, and nothing behind it counts")
    void malformed(Version version) {
        assertOnlySenderIsClosed(version, message(topic, "a").qos(3).encode(version, 1), 0x81);
        assertOnlySenderIsClosed(version, new Bytes().u16(500).u8('a').packet(PUBLISH), 0x81);
        assertOnlySenderIsClosed(
                version, new Bytes().u8(0x30, 0xFF, 0xFF, 0xFF, 0xFF, 1).toArray(), 0x81);
        assertOnlySenderIsClosed(version, new Bytes().packet(PacketType.RESERVED), 0x81);
    }

    @BothVersions
    @DisplayName("[MQTT-2.1.3-1] [MQTT-3.3.1-2] [MQTT-3.6.1-1] [MQTT-3.8.1-1] [MQTT-3.10.1-1] [MQTT-3.14.1-1]"
            + " [3.1.1: MQTT-2.2.2-2] [3.1.1: MQTT-3.3.1-2] [3.1.1: MQTT-3.6.1-1] [3.1.1: MQTT-3.8.1-1]"
            + " [3.1.1: MQTT-3.10.1-1] [3.1.1: MQTT-3.14.1-1] so do wrong flags")
    void wrongFlags(Version version) {
        List<byte[]> packets = List.of(
                new Bytes().u16(1).packet(PUBREL),
                filter(topic, 0).encode(version, 1),
                request(version, 1).string(topic).packet(UNSUBSCRIBE),
                new Bytes().packet(DISCONNECT));
        for (byte[] packet : packets) {
            packet[0] = (byte) (packet[0] ^ 2);
            assertOnlySenderIsClosed(version, packet, 0x81);
        }
        assertOnlySenderIsClosed(version, message(topic, "a").dup().encode(version, 0), 0x81);
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.2-1] [MQTT-3.8.3-1] [MQTT-3.10.3-1] [3.1.1: MQTT-3.3.2-1] [3.1.1: MQTT-3.8.3-1]"
            + " [3.1.1: MQTT-3.10.3-1] so does a topic or a filter that is not UTF-8")
    void topicNotUtf8(Version version) {
        assertOnlySenderIsClosed(version, new Bytes().binary(NOT_UTF_8).u8(0).packet(PUBLISH), 0x81);
        assertOnlySenderIsClosed(
                version, request(version, 1).binary(NOT_UTF_8).u8(0).packet(SUBSCRIBE), 0x81);
        assertOnlySenderIsClosed(version, request(version, 1).binary(NOT_UTF_8).packet(UNSUBSCRIBE), 0x81);
    }

    @BothVersions
    @DisplayName("[MQTT-2.2.1-3] [3.1.1: MQTT-2.3.1-1] so does the packet id 0")
    void packetIdZero(Version version) {
        assertOnlySenderIsClosed(version, message(topic, "a").qos(1).encode(version, 0), 0x82);
        assertOnlySenderIsClosed(version, filter(topic, 0).encode(version, 0), 0x82);
        assertOnlySenderIsClosed(version, request(version, 0).string(topic).packet(UNSUBSCRIBE), 0x82);
    }

    @BothVersions
    @DisplayName("[MQTT-3.8.3-2] [MQTT-3.8.3-5] [MQTT-3.10.3-2] [3.1.1: MQTT-3.8.3-3] [3.1.1: MQTT-3.8.3-4]"
            + " [3.1.1: MQTT-3.10.3-2] so does a request without filters, or with invalid options")
    void invalidRequest(Version version) {
        assertOnlySenderIsClosed(version, request(version, 1).packet(SUBSCRIBE), 0x82);
        assertOnlySenderIsClosed(version, request(version, 1).packet(UNSUBSCRIBE), 0x82);
        assertOnlySenderIsClosed(version, filter(topic, 3).encode(version, 1), 0x82);
        assertOnlySenderIsClosed(version, filter(topic, 0x80).encode(version, 1), 0x81);
    }

    /** What SUBSCRIBE and UNSUBSCRIBE have before their filters. */
    private static Bytes request(Version version, int packetId) {
        return new Bytes().u16(packetId).properties(version, new Bytes());
    }

    @BothVersions
    @DisplayName("[MQTT-4.7.3-2] [3.1.1: MQTT-4.7.3-2] so does U+0000 in a topic or a filter")
    void nullCharacter(Version version) {
        assertOnlySenderIsClosed(version, message("a\0b", "a").encode(version, 0), 0x81);
        assertOnlySenderIsClosed(version, filter("a\0b", 0).encode(version, 1), 0x81);
    }

    @Test
    @DisplayName("[MQTT-3.3.2-13] [MQTT-3.3.2-19] so does a property that is not UTF-8")
    void propertyNotUtf8() {
        assertOnlySenderIsClosed(
                V5, message(topic, "a").with(Property.RESPONSE_TOPIC, NOT_UTF_8).encode(V5, 0), 0x81);
        assertOnlySenderIsClosed(
                V5, message(topic, "a").with(Property.CONTENT_TYPE, NOT_UTF_8).encode(V5, 0), 0x81);
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.0-2] [MQTT-3.3.2-2] [MQTT-4.7.0-1] [3.1.1: MQTT-3.1.0-2] [3.1.1: MQTT-3.3.2-2]"
            + " [3.1.1: MQTT-4.7.1-1] so does a protocol error")
    void protocolError(Version version) {
        assertOnlySenderIsClosed(version, client(id).encode(version), 0x82);
        assertOnlySenderIsClosed(version, message(topic + "/#", "a").encode(version, 0), 0x82);
        assertOnlySenderIsClosed(version, new Bytes().packet(PINGRESP), 0x82);
    }

    @Test
    @DisplayName("[MQTT-4.12.0-7] so does AUTH")
    void auth() {
        assertOnlySenderIsClosed(
                V5,
                new Bytes()
                        .u8(0x19)
                        .properties(V5, new Bytes().property(Property.AUTHENTICATION_METHOD, "none"))
                        .packet(AUTH),
                0x82);
    }

    @BothVersions
    @DisplayName("so does the header of a SUBSCRIBE above the limit")
    void oversized(Version version) {
        assertOnlySenderIsClosed(version, new Bytes().u8(0x82).varint(8 << 20).toArray(), 0x95);
        assertOnlySenderIsClosed(
                version, new Bytes().u8(0x82).varint(268_435_455).toArray(), 0x95);
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.0-1] [3.1.1: MQTT-3.1.0-1]"
            + " a connection that does not begin with CONNECT is closed without an answer")
    void withoutConnect(Version version) {
        RawMqtt bystander = connect(version).subscribe(topic, 1);

        RawMqtt sender = open(version).send(message(topic, "a").qos(1), 1);

        assertThat(sender.untilClosed()).isEmpty();
        assertThat(delivered(bystander)).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-3] [MQTT-3.1.4-1] [3.1.1: MQTT-3.1.2-3] [3.1.1: MQTT-3.1.4-1] [3.1.1: MQTT-3.2.2-6]"
            + " a malformed CONNECT gets a code only in version 5, and takes no session over")
    void malformedConnect(Version version) {
        RawMqtt owner = resume(version);

        assertMalformedConnect(version, RESERVED_FLAG, new Bytes().string(id));

        owner.ping();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-9] [MQTT-3.1.2-11] [MQTT-3.1.2-12] [MQTT-3.1.2-13] [MQTT-3.1.3-11]"
            + " [3.1.1: MQTT-3.1.2-9] [3.1.1: MQTT-3.1.2-11] [3.1.1: MQTT-3.1.2-13] [3.1.1: MQTT-3.1.2-14]"
            + " [3.1.1: MQTT-3.1.2-15] [3.1.1: MQTT-3.1.3-10] a will must be well-formed, and agree with its flags")
    void malformedWill(Version version) {
        Supplier<Bytes> beforeTopic = () -> new Bytes().string(id).properties(version, new Bytes());
        Bytes withWill = beforeTopic.get().string(topic).string("gone");
        Bytes withoutWill = new Bytes().string(id);

        assertMalformedConnect(version, WILL, withoutWill);
        assertMalformedConnect(version, WILL_QOS_1, withoutWill);
        assertMalformedConnect(version, WILL_RETAIN, withoutWill);
        assertMalformedConnect(version, 0, withWill);
        assertMalformedConnect(version, WILL | WILL_QOS_3, withWill);
        assertMalformedConnect(
                version, WILL, beforeTopic.get().binary(NOT_UTF_8).string("gone"));
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-16] [MQTT-3.1.2-17] [MQTT-3.1.2-18] [MQTT-3.1.2-19] [MQTT-3.1.3-3] [MQTT-3.1.3-4]"
            + " [MQTT-3.1.3-12] [3.1.1: MQTT-3.1.2-18] [3.1.1: MQTT-3.1.2-19] [3.1.1: MQTT-3.1.2-20]"
            + " [3.1.1: MQTT-3.1.2-21] [3.1.1: MQTT-3.1.3-3] [3.1.1: MQTT-3.1.3-4] [3.1.1: MQTT-3.1.3-11]"
            + " so must the client id and the login")
    void malformedLogin(Version version) {
        assertMalformedConnect(version, 0, new Bytes());
        assertMalformedConnect(version, 0, new Bytes().binary(NOT_UTF_8));
        assertMalformedConnect(version, 0, new Bytes().string(id).string("user"));
        assertMalformedConnect(version, USER, new Bytes().string(id));
        assertMalformedConnect(version, USER, new Bytes().string(id).binary(NOT_UTF_8));
        assertMalformedConnect(
                version, USER, new Bytes().string(id).string("user").string("secret"));
        assertMalformedConnect(version, USER | PASSWORD, new Bytes().string(id).string("user"));
    }

    private void assertMalformedConnect(Version version, int flags, Bytes payload) {
        byte[] connect = new Bytes()
                .string("MQTT")
                .u8(version == V5 ? 5 : 4, flags)
                .u16(0)
                .properties(version, new Bytes())
                .raw(payload.toArray())
                .packet(CONNECT);

        assertThat(open(version).send(connect).untilClosed())
                .extracting(Packet::type, Packet::reason)
                .isEqualTo(version == V5 ? List.of(tuple(CONNACK, 0x81)) : List.of());
    }

    @BothVersions
    @DisplayName("packets may arrive byte by byte, while others are served")
    void byteByByte(Version version) {
        RawMqtt bystander = connect(version).subscribe(topic, 1);
        RawMqtt slow = connect(version);

        for (byte next : message(topic, "x".repeat(130)).qos(1).encode(version, 1)) {
            bystander.ping();
            slow.send(new byte[] {next});
        }

        slow.acknowledgement(PUBACK, 1);
        assertThat(deliveredTexts(bystander)).containsExactly("x".repeat(130));
    }

    @Test
    @DisplayName("a CONNECT or a message that is never finished ends at its time limit; a keep-alive above the limit is"
            + " lowered")
    void neverFinished(@TempDir Path data) throws Exception {
        Map<String, String> impatient = Map.of(
                "sluice.mqtt.connect.timeout.ms",
                "500",
                "sluice.mqtt.packet.timeout.ms",
                "500",
                "sluice.mqtt.keep.alive.max.seconds",
                "600");
        try (ConformanceBroker own = new ConformanceBroker(data, impatient)) {
            // On a slow machine, a good CONNECT may miss the limit too.
            Function<Connect, RawMqtt> connected = connect -> await().ignoreExceptions()
                    .until(() -> closedLater(RawMqtt.open(own.address(), V5)).connect(connect), connection -> true);
            RawMqtt bystander = connected.apply(client("bystander").keepAlive(601));
            assertThat(bystander.connAck().number(Property.SERVER_KEEP_ALIVE)).isEqualTo(600);

            RawMqtt sender = connected
                    .apply(client(id))
                    .send(Arrays.copyOf(message(topic, "a").qos(1).encode(V5, 1), 6));
            RawMqtt silent = closedLater(RawMqtt.open(own.address(), V3_1_1));
            RawMqtt halfway = closedLater(RawMqtt.open(own.address(), V3_1_1))
                    .send(Arrays.copyOf(client(id).encode(V3_1_1), 6));

            assertDisconnected(sender, 0x97);
            assertThat(silent.untilClosed()).isEmpty();
            assertThat(halfway.untilClosed()).isEmpty();
            bystander.ping();
        }
    }
}
