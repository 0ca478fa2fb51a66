/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.PacketType.CONNACK;
import static io.sluice.testing.mqtt.PacketType.CONNECT;
import static io.sluice.testing.mqtt.PacketType.SUBACK;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What real devices send must not leave them stuck. */
abstract class DeviceCases extends ConformanceCases {
    @ParameterizedTest
    @CsvSource({
        "V3_1_1, 0, denied, 1, 0x87, may not publish",
        "V3_1_1, 1, denied, 1, 0x87, may not publish",
        "V3_1_1, 2, denied, 1, 0x87, may not publish",
        "V5, 0, denied, 1, 0x87, may not publish",
        "V3_1_1, 1, small, 2000, 0x83, 1000",
        "V3_1_1, 2, small, 2000, 0x83, 1000",
        "V3_1_1, 1, any, 9000000, 0x83, sluice.mqtt.packet.max.bytes"
    })
    @DisplayName(
            "[3.1.1: MQTT-3.3.5-2] a message that can't be refused is kept and acknowledged, and the next is stored")
    void keptAndAcknowledged(Version version, int qos, String level, int bytes, String code, String reason) {
        // Given
        RawMqtt subscriber = connect(V5).subscribe("+/" + topic, 1).subscribe(topic, 1);
        RawMqtt device = resume(version);

        // When
        device.publish(message(level + "/" + topic, new byte[bytes]).qos(qos)).publish(topic, "next", 1);

        // Then
        assertThat(subscriber.receiveUntil("next")).isEmpty();
        ConsumerRecord<String, byte[]> kept = ConformanceIT.broker().refused(level + "/" + topic);
        assertThat(header(kept, "mqtt.client.id")).isEqualTo(id);
        assertThat(header(kept, "mqtt.refused.code")).isEqualTo(code);
        assertThat(header(kept, "mqtt.refused.reason")).contains(reason);
        assertThat(kept.value().length).isBetween(Math.min(bytes, 8_000_000), bytes);
    }

    @Test
    @DisplayName("[MQTT-3.2.2-15] a message above the limit is refused in version 5, and is kept too")
    void oversizedMessage() {
        RawMqtt device = connect(V5);

        Packet pubAck = device.tryPublish(message(topic, new byte[9_000_000]).qos(1));

        assertThat(pubAck.reason()).isEqualTo(0x83);
        assertThat(header(ConformanceIT.broker().refused(topic), "mqtt.refused.code"))
                .isEqualTo("0x83");
        device.ping();
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        return new String(record.headers().lastHeader(name).value(), UTF_8);
    }

    @Test
    void aListOfDevicesAsLargeAsThatOfZigbee2mqttIsRetained() {
        String devices = "d".repeat(3_000_000);
        connect(V3_1_1).publish(message(topic, devices).qos(1).retain());

        Packet retained = connect(V3_1_1).subscribe(topic, 1).receive();

        assertThat(retained.text().equals(devices)).isTrue();
    }

    @Test
    void aSessionTakesAsManyFiltersAsHomeAssistantSends() {
        RawMqtt assistant = connect(V3_1_1);

        List<Integer> codes = subscribe(assistant, 10_000);

        assertThat(codes).containsOnly(1);
        assistant.subscribe(topic + "/light/#", 1).unsubscribe(entity(7));
        for (String name : List.of(entity(0), entity(7), entity(9_999), topic + "/light/hall")) {
            assistant.publish(name, "on", 1);
        }
        assertThat(delivered(assistant))
                .extracting(Packet::topic)
                .containsExactly(entity(0), entity(9_999), topic + "/light/hall");
    }

    @Test
    void aPersistentSessionRefusesTheFiltersThatItCannotSave() {
        RawMqtt device = resume(V5);

        List<Integer> codes = subscribe(device, 4_000);

        assertThat(codes).startsWith(1).endsWith(0x97);
        device.disconnect();
        assertThat(resume(V5).publish(entity(1_000), "on", 1).receive().text()).isEqualTo("on");
    }

    private List<Integer> subscribe(RawMqtt client, int count) {
        List<Integer> codes = new ArrayList<>();
        for (int first = 0; first < count; first += 500) {
            Subscribe packet = filter(entity(first), 1);
            for (int i = 1; i < 500; i++) {
                packet = packet.and(entity(first + i), 1);
            }
            codes.addAll(client.subscribe(packet).reasons());
        }
        return codes;
    }

    private String entity(int number) {
        return topic + "/sensor/living-room-" + number + "/state";
    }

    @Test
    void aClientOfVersion31MayMarkARepeatedSubscribe() {
        RawMqtt device = connectAs("MQIsdp", 3);
        byte[] subscribe = filter(topic, 2).encode(V3_1_1, 1);
        subscribe[0] |= 0x08;

        device.send(subscribe).acknowledgement(SUBACK, 1);

        assertThat(device.publish(topic, "old", 2).receive().text()).isEqualTo("old");
    }

    @ParameterizedTest
    @ValueSource(ints = {0x83, 0x84})
    void aBridgeGetsTheRetainFlagButNotItsOwnMessages(int level) {
        RawMqtt bridge = connectAs(level == 0x83 ? "MQIsdp" : "MQTT", level).subscribe(topic, 1);
        bridge.publish(topic, "own", 1);

        connect(V5).publish(message(topic, "other").qos(1).retain());

        Packet first = bridge.receive();
        assertThat(first.text()).isEqualTo("other");
        assertThat(first.retain()).isTrue();
    }

    @Test
    void aBridgeNeedsNoRightForTheWillThatMosquittoGivesIt() {
        Publish state =
                message(ConformanceBroker.DENIED_BRIDGE_STATE, "0").qos(1).retain();

        Packet connAck = open(V3_1_1).tryConnect(Connect.client(id).will(state));

        assertThat(connAck.reason()).isZero();
    }

    private RawMqtt connectAs(String name, int level) {
        RawMqtt client = open(V3_1_1)
                .send(new Bytes().string(name).u8(level, 2).u16(0).string(id).packet(CONNECT));
        assertThat(client.expect(CONNACK).reason()).isZero();
        return client;
    }
}
