/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.StringPair;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacketCheckTest {
    private static final List<String> VALID_3 = List.of(
            "10 1a 0004 4d515454 04 ee 003c 0001 61 0001 77 0001 78 0001 75 0002 7000",
            "3b 08 0002 c3a4 0001 6869",
            "30 83 00 0001 74",
            "40 02 0001",
            "62 02 0001",
            "82 0a 0001 0001 23 02 0001 2b 00",
            "a2 05 0001 0001 23",
            "c0 00",
            "e0 00");

    private static final List<String> VALID_5 = List.of(
            "10 25 0004 4d515454 05 46 003c 08 11 ffffffff 21 0001 0000 07 18 00000001 01 01 0001 77 0000 0001 70",
            "34 17 0001 74 0001 10 01 01 08 0001 72 09 0001 00 26 0001 6b 0000 68",
            "30 06 0000 03 23 0001",
            "40 03 0001 10",
            "50 08 0001 80 04 1f 0001 78",
            "82 0a 0001 03 0b 8001 0001 23 2e",
            "a2 06 0001 00 0001 23",
            "f0 06 19 04 15 0001 6d",
            "e0 07 04 05 11 00000001");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        [MQTT-3.1.0-1] [3.1.1: MQTT-3.1.0-1] not CONNECT      | 82 | c0 00
        a TLS handshake                                       | 81 | 16 03 01
        [MQTT-3.1.2-1] [3.1.1: MQTT-3.1.2-1] another name     | 84 | 10 0d 0004 4d515458 04 02 003c 0001 61
        [MQTT-3.1.2-2] [3.1.1: MQTT-3.1.2-2] version 6        | 84 | 10 0d 0004 4d515454 06 02 003c 0001 61
        MQTT 3.1 without a client id                          | 85 | 10 0e 0006 4d5149736470 03 02 003c 0000
        [MQTT-3.1.2-3] [3.1.1: MQTT-3.1.2-3] reserved flag    | 81 | 10 0d 0004 4d515454 04 03 003c 0001 61
        [MQTT-3.1.2-9] [3.1.1: MQTT-3.1.2-9] missing will     | 81 | 10 0d 0004 4d515454 04 06 003c 0001 61
        [MQTT-3.1.2-11] [3.1.1: MQTT-3.1.2-13] only will QoS  | 81 | 10 0d 0004 4d515454 04 0a 003c 0001 61
        [MQTT-3.1.2-12] [3.1.1: MQTT-3.1.2-14] will QoS 3     | 81 | 10 12 0004 4d515454 04 1e 003c 0001 61 0001 77 0000
        [MQTT-3.1.2-13] [3.1.1: MQTT-3.1.2-15] only retain    | 81 | 10 0d 0004 4d515454 04 22 003c 0001 61
        [MQTT-3.1.2-16] [3.1.1: MQTT-3.1.2-18] surplus user   | 81 | 10 10 0004 4d515454 04 02 003c 0001 61 0001 75
        [MQTT-3.1.2-17] [3.1.1: MQTT-3.1.2-19] missing user   | 81 | 10 0d 0004 4d515454 04 82 003c 0001 61
        [MQTT-3.1.2-18] [3.1.1: MQTT-3.1.2-20] extra password | 81 | 10 13 0004 4d515454 04 82 003c 0001 61 0001 75 0001 70
        [MQTT-3.1.2-19] [3.1.1: MQTT-3.1.2-21] no password    | 81 | 10 10 0004 4d515454 04 c2 003c 0001 61 0001 75
        [3.1.1: MQTT-3.1.2-22] a password without a user      | 81 | 10 10 0004 4d515454 04 42 003c 0001 61 0001 70
        [MQTT-3.1.3-3] [3.1.1: MQTT-3.1.3-3] no client id     | 81 | 10 0a 0004 4d515454 04 02 003c
        [MQTT-3.1.3-4] [3.1.1: MQTT-3.1.3-4] id is not UTF-8  | 81 | 10 0d 0004 4d515454 04 02 003c 0001 ff
        [MQTT-3.1.3-11] [3.1.1: MQTT-3.1.3-10] will topic     | 81 | 10 12 0004 4d515454 04 06 003c 0001 61 0001 ff 0000
        [MQTT-3.1.3-12] [3.1.1: MQTT-3.1.3-11] user name      | 81 | 10 10 0004 4d515454 04 82 003c 0001 61 0001 ff
        a wildcard in the will                                | 82 | 10 12 0004 4d515454 04 06 003c 0001 61 0001 23 0000
        an empty will topic                                   | 82 | 10 11 0004 4d515454 04 06 003c 0001 61 0000 0000
        Receive Maximum 0                                     | 82 | 10 10 0004 4d515454 05 02 003c 03 21 0000 0000
        Maximum Packet Size 0                                 | 82 | 10 12 0004 4d515454 05 02 003c 05 27 00000000 0000
        authentication data without a method                  | 82 | 10 10 0004 4d515454 05 02 003c 03 16 0000 0000
        """)
    void aBadFirstPacketIsRefused(String name, String code, String packet) {
        Socket socket = new Socket().send(packet);

        assertThat(socket.failure().reasonCode()).as(name).isEqualTo(Integer.parseInt(code, 16));
        assertThat(socket.failure().isVersion5()).isEqualTo(packet.contains("4d515454 05"));
        assertThat(socket.packets).isEmpty();
    }

    @Test
    void aWillTopicOfMoreThan32767BytesIsRefused() {
        Socket socket = new Socket();

        socket.send("10 918002 0004 4d515454 04 06 003c 0001 61 8000 " + "77".repeat(32_768) + " 0000");

        assertThat(socket.failure().reasonCode()).isEqualTo(0x95);
        assertThat(socket.failure()).hasMessageContaining("the topic of the will");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        [MQTT-1.5.4-1] a surrogate                     | 5 | 81 | 30 06 0003 eda080 00
        [3.1.1: MQTT-1.5.3-1] an overlong character    | 3 | 81 | 30 04 0002 c080
        [MQTT-1.5.4-2] U+0000                          | 5 | 81 | 30 04 0001 00 00
        [3.1.1: MQTT-1.5.3-2] U+0000                   | 3 | 81 | 30 03 0001 00
        [MQTT-1.5.5-1] a length that could be shorter  | 5 | 81 | c0 8000
        [MQTT-1.5.7-1] a user property is not UTF-8    | 5 | 81 | 30 0a 0001 74 06 26 0000 0001 ff
        a length of five bytes                         | 3 | 81 | 30 80808080 01
        the type 0                                     | 3 | 81 | 00 00
        [MQTT-2.1.3-1] reserved flags                  | 5 | 81 | c1 00
        [3.1.1: MQTT-2.2.2-2] reserved flags           | 3 | 81 | 42 02 0001
        [MQTT-2.2.1-3] packet id 0                     | 5 | 82 | 32 06 0001 74 0000 00
        [3.1.1: MQTT-2.3.1-1] packet id 0              | 3 | 82 | 82 06 0000 0001 74 00
        [MQTT-2.2.2-1] no property length              | 5 | 81 | 30 03 0001 74
        [MQTT-3.1.0-2] [3.1.1: MQTT-3.1.0-2] CONNECT   | 3 | 82 | 10 0d 0004 4d515454 04 02 003c 0001 61
        [MQTT-3.3.1-2] [3.1.1: MQTT-3.3.1-2] DUP       | 3 | 81 | 38 03 0001 74
        [MQTT-3.3.1-4] [3.1.1: MQTT-3.3.1-4] QoS 3     | 3 | 81 | 36 05 0001 74 0001
        [MQTT-3.3.2-2] [3.1.1: MQTT-3.3.2-2] wildcard  | 3 | 82 | 30 03 0001 2b
        [MQTT-3.3.2-8] the alias 0                     | 5 | 94 | 30 07 0001 74 03 23 0000
        [MQTT-3.3.2-14] a wildcard in a response topic | 5 | 82 | 30 08 0001 74 04 08 0001 23
        [MQTT-3.3.4-6] a subscription identifier       | 5 | 82 | 30 06 0001 74 02 0b 01
        [MQTT-4.7.3-1] an empty topic without an alias | 5 | 82 | 30 03 0000 00
        [3.1.1: MQTT-4.7.3-1] an empty topic           | 3 | 82 | 30 02 0000
        a repeated property                            | 5 | 82 | 30 08 0001 74 04 01 00 01 00
        a property of another packet                   | 5 | 81 | 30 07 0001 74 03 21 0001
        an unknown property                            | 5 | 81 | 30 06 0001 74 02 41 00
        a value beyond the properties                  | 5 | 81 | 30 06 0001 74 01 01 00
        a topic beyond the packet                      | 3 | 81 | 30 03 0002 74
        a reason code in MQTT 3.1.1                    | 3 | 81 | 40 03 0001 00
        a payload in PINGREQ                           | 5 | 81 | c0 01 00
        [MQTT-3.6.1-1] [3.1.1: MQTT-3.6.1-1] PUBREL    | 3 | 81 | 60 02 0001
        [MQTT-3.8.1-1] [3.1.1: MQTT-3.8.1-1] SUBSCRIBE | 3 | 81 | 80 06 0001 0001 74 00
        [MQTT-3.8.3-1] [3.1.1: MQTT-3.8.3-1] not UTF-8 | 3 | 81 | 82 06 0001 0001 ff 00
        [MQTT-3.8.3-2] [3.1.1: MQTT-3.8.3-3] no filter | 5 | 82 | 82 03 0001 00
        [MQTT-3.8.3-4] No Local when shared            | 5 | 82 | 82 10 0001 00 000a 2473686172652f672f74 04
        [MQTT-3.8.3-5] reserved options                | 5 | 81 | 82 07 0001 00 0001 74 40
        [3.1.1: MQTT-3.8.3-4] reserved options         | 3 | 81 | 82 06 0001 0001 74 04
        a subscription with QoS 3                      | 5 | 82 | 82 07 0001 00 0001 74 03
        Retain Handling 3                              | 5 | 82 | 82 07 0001 00 0001 74 30
        the subscription identifier 0                  | 5 | 82 | 82 09 0001 02 0b 00 0001 74 00
        [MQTT-3.10.1-1] [3.1.1: MQTT-3.10.1-1] flags   | 3 | 81 | a0 05 0001 0001 74
        [MQTT-3.10.3-1] [3.1.1: MQTT-3.10.3-1] UTF-8   | 3 | 81 | a2 05 0001 0001 ff
        [MQTT-3.10.3-2] [3.1.1: MQTT-3.10.3-2] empty   | 3 | 82 | a2 02 0001
        [MQTT-3.14.1-1] [3.1.1: MQTT-3.14.1-1] flags   | 5 | 81 | e1 00
        [MQTT-3.15.1-1] the flags of AUTH              | 5 | 81 | f1 00
        AUTH in MQTT 3.1.1                             | 3 | 81 | f0 00
        a packet of servers                            | 5 | 82 | d0 00
        """)
    void nothingIsReadAfterABadPacket(String name, int version, String code, String packet) {
        Socket socket = new Socket().send(version == 5 ? Socket.CONNECT_5 : Socket.CONNECT_3);

        socket.send(packet + "c0 00").send("c0 00");

        assertThat(socket.failure().reasonCode()).as(name).isEqualTo(Integer.parseInt(code, 16));
        assertThat(socket.failure().isVersion5()).isEqualTo(version == 5);
        assertThat(socket.packets).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "3, 3", "3, 1000", "5, 1", "5, 7", "5, 1000"})
    void validPacketsPassHoweverTheyAreSplit(int version, int pieceBytes) {
        List<String> packets = version == 5 ? VALID_5 : VALID_3;

        Socket socket = new Socket().send(Socket.bytes(String.join("", packets)), pieceBytes);

        assertThat(socket.failures).isEmpty();
        assertThat(socket.packets)
                .hasSameSizeAs(packets)
                .allMatch(packet -> packet.decoderResult().isSuccess());
    }

    @Test
    @DisplayName("[MQTT-1.5.4-3] [3.1.1: MQTT-1.5.3-3] a long client id passes, with its U+FEFF")
    void aClientIdIsNotChanged() {
        Socket socket = new Socket().send("10 73 0004 4d515454 04 02 003c 0067 efbbbf" + "61".repeat(100));

        assertThat(((MqttConnectMessage) socket.packets.get(0)).payload().clientIdentifier())
                .isEqualTo("\uFEFF" + "a".repeat(100));
    }

    @Test
    void userPropertiesKeepTheirOrder() {
        Socket socket = new Socket().send(Socket.CONNECT_5);

        socket.send("30 16 0001 74 12 26 0001 62 0000 26 0001 61 0000 26 0001 62 0000");

        MqttProperties properties =
                ((MqttPublishMessage) socket.packets.get(1)).variableHeader().properties();
        assertThat(properties.getProperties(MqttProperties.USER_PROPERTY).stream()
                        .map(property -> ((StringPair) property.value()).key))
                .containsExactly("b", "a", "b");
    }

    @Property(tries = 3000)
    void damageNeverReachesTheDecoderHoweverTheStreamIsSplit(@ForAll Random random) {
        byte[] stream = Socket.bytes(String.join("", random.nextBoolean() ? VALID_5 : VALID_3));
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int at = 1 + random.nextInt(stream.length - 1);
            stream[at] = (byte) (random.nextBoolean() ? random.nextInt(256) : stream[at] ^ (1 << random.nextInt(8)));
        }

        Socket whole = new Socket().send(stream);
        Socket split = new Socket().send(stream, 1 + random.nextInt(9));

        assertThat(whole.packets).allMatch(packet -> packet.decoderResult().isSuccess());
        assertThat(outcome(split)).isEqualTo(outcome(whole));
    }

    private static List<String> outcome(Socket socket) {
        List<String> outcome = new ArrayList<>();
        socket.packets.forEach(packet -> outcome.add(packet.fixedHeader().toString()));
        if (!socket.failures.isEmpty()) {
            outcome.add(Integer.toHexString(socket.failure().reasonCode()));
        }
        socket.channel.finishAndReleaseAll();
        assertThat(socket.limits.memoryUsed()).isZero();
        return outcome;
    }
}
