/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.PacketType.PUBCOMP;
import static io.sluice.testing.mqtt.PacketType.PUBREC;
import static io.sluice.testing.mqtt.PacketType.PUBREL;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages from clients, and what their acknowledgements promise. */
abstract class PublishCases extends ConformanceCases {
    private final String counted = ConformanceBroker.COUNTED + "/" + topic;

    private static long stored() throws Exception {
        return ConformanceIT.broker().counted();
    }

    @BothVersions
    @DisplayName("[MQTT-2.2.1-5] [MQTT-3.3.4-1] [MQTT-3.4.2-1] [MQTT-4.3.2-4] [3.1.1: MQTT-2.3.1-6]"
            + " [3.1.1: MQTT-3.3.4-1] PUBACK means that the record is committed")
    void pubAck(Version version) throws Exception {
        RawMqtt publisher = connect(version);
        long before = stored();

        Packet pubAck = publisher.send(message(counted, "a").qos(1), 65_535).acknowledgement(PUBACK, 65_535);

        assertThat(pubAck.reason()).isZero();
        assertThat(stored()).isEqualTo(before + 1);
    }

    @BothVersions
    @DisplayName("a message with QoS 0 is stored, also if DISCONNECT follows it at once")
    void qos0(Version version) throws Exception {
        long before = stored();

        connect(version).publish(counted, "a", 0).disconnect();

        await().until(() -> stored() == before + 1);
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.1-3] [MQTT-4.3.2-5] [3.1.1: MQTT-3.3.1-3] [3.1.1: MQTT-4.3.2-2]"
            + " after PUBACK the same id is a new message, and its DUP flag is not passed on")
    void idAfterPubAck(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 1);
        RawMqtt publisher = connect(version);
        publisher.send(message(topic, "a").qos(1), 7).acknowledgement(PUBACK, 7);

        publisher.send(message(topic, "a").qos(1).dup(), 7).acknowledgement(PUBACK, 7);

        assertThat(delivered(subscriber))
                .extracting(Packet::text, Packet::dup)
                .containsExactly(tuple("a", false), tuple("a", false));
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, true", "V3_1_1, false", "V5, true", "V5, false"})
    @DisplayName("[MQTT-2.2.1-5] [MQTT-3.3.4-1] [MQTT-3.5.2-1] [MQTT-3.7.2-1] [MQTT-4.3.3-8] [MQTT-4.3.3-10]"
            + " [MQTT-4.3.3-11] [MQTT-4.3.3-12] [3.1.1: MQTT-2.3.1-6] [3.1.1: MQTT-3.3.4-1] [3.1.1: MQTT-4.3.3-2]"
            + " PUBREC means stored once, and PUBCOMP frees the id")
    void qos2(Version version, boolean persistent) throws Exception {
        RawMqtt publisher = persistent ? resume(version) : connect(version);
        long before = stored();

        publisher
                .send(message(counted, "a").qos(2), 7)
                .send(message(counted, "a").qos(2).dup(), 7);
        publisher.acknowledgement(PUBREC, 7);
        assertThat(stored()).isEqualTo(before + 1);
        publisher.acknowledgement(PUBREC, 7);
        publisher.send(message(counted, "a").qos(2).dup(), 7).acknowledgement(PUBREC, 7);
        assertThat(stored()).isEqualTo(before + 1);

        assertThat(publisher.send(PUBREL, 7).acknowledgement(PUBCOMP, 7).reason())
                .isZero();
        publisher.send(message(counted, "b").qos(2), 7).acknowledgement(PUBREC, 7);
        assertThat(stored()).isEqualTo(before + 2);
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, true", "V3_1_1, false", "V5, true", "V5, false"})
    @DisplayName("[MQTT-4.3.3-10] [3.1.1: MQTT-4.3.3-2]"
            + " messages with QoS 2 that are repeated on a new connection are delivered once")
    void qos2AcrossConnections(Version version, boolean sawPubRec) {
        RawMqtt subscriber = connect(version).subscribe(topic, 2);
        RawMqtt first = resume(version);
        IntStream.rangeClosed(1, 5)
                .forEach(n -> first.send(message(topic, "m" + n).qos(2), n));
        if (sawPubRec) {
            IntStream.rangeClosed(1, 5).forEach(n -> first.acknowledgement(PUBREC, n));
        }
        first.close();

        RawMqtt second = resume(version);
        for (int n = 1; n <= 5; n++) {
            second.send(message(topic, "m" + n).qos(2).dup(), n).acknowledgement(PUBREC, n);
            second.send(PUBREL, n).acknowledgement(PUBCOMP, n);
        }

        assertThat(deliveredTexts(subscriber)).containsExactly("m1", "m2", "m3", "m4", "m5");
    }

    @BothVersions
    @DisplayName("[MQTT-4.3.3-12] an id that was released on one connection is free on the next")
    void releasedAcrossConnections(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 2);
        resume(version).publish(topic, "first", 2).close();

        resume(version).publish(topic, "second", 2);

        assertThat(deliveredTexts(subscriber)).containsExactly("first", "second");
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-4] [3.1.1: MQTT-3.1.2-6] a clean start also frees an id that was not released")
    void idAfterCleanStart(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 2);
        resume(version).send(message(topic, "first").qos(2), 7).acknowledgement(PUBREC, 7);

        connect(version, client(id).persistent().clean(true))
                .send(message(topic, "second").qos(2), 7)
                .acknowledgement(PUBREC, 7);

        assertThat(deliveredTexts(subscriber)).containsExactly("first", "second");
    }

    @BothVersions
    @DisplayName("[MQTT-4.3.3-11] PUBREL for an unknown id is answered, because the first PUBCOMP may have been lost")
    void unknownPubRel(Version version) {
        Packet pubComp = resume(version).send(PUBREL, 9).acknowledgement(PUBCOMP, 9);

        assertThat(pubComp.reason()).isEqualTo(version == V5 ? 0x92 : 0);
    }

    @Test
    @DisplayName("[MQTT-4.3.3-13] the exchange of QoS 2 is completed for a message that has expired")
    void expiredQos2() {
        Packet pubRec = connect(V5).tryPublish(message(topic, "a").qos(2).with(Property.MESSAGE_EXPIRY, 0));

        assertThat(pubRec.reason()).isLessThan(0x80);
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, true", "V3_1_1, false", "V5, true", "V5, false"})
    @DisplayName("[MQTT-4.6.0-2] [MQTT-4.6.0-3] [3.1.1: MQTT-4.6.0-2] [3.1.1: MQTT-4.6.0-3]"
            + " acknowledgements keep the order of their packets across partitions")
    void orderOfAcknowledgements(Version version, boolean persistent) {
        RawMqtt publisher = persistent ? resume(version) : connect(version);

        for (int n = 1; n <= 18; n++) {
            publisher.send(
                    message(n % 3 == 0 ? topic : ConformanceBroker.SPREAD + "/" + topic + "/" + n, "a")
                            .qos(1 + n % 2),
                    n);
        }

        for (int n = 1; n <= 18; n++) {
            assertThat(publisher
                            .acknowledgement(n % 2 == 0 ? PUBACK : PUBREC, n)
                            .reason())
                    .isLessThan(0x80);
        }
    }

    @BothVersions
    @DisplayName("[MQTT-4.6.0-5] [MQTT-4.6.0-6] [3.1.1: MQTT-4.6.0-5] [3.1.1: MQTT-4.6.0-6]"
            + " each MQTT topic keeps its order, also on a route with several partitions")
    void orderOfMessages(Version version) {
        String prefix = ConformanceBroker.SPREAD + "/" + topic + "/";
        RawMqtt subscriber = connect(version).subscribe(prefix + "+", 1);

        publishAll(
                connect(version),
                IntStream.range(0, 300)
                        .mapToObj(n -> message(prefix + n % 6, "" + n / 6))
                        .toList());

        Map<String, List<Packet>> byTopic =
                receive(subscriber, 300).stream().collect(Collectors.groupingBy(Packet::topic));
        assertThat(byTopic.values())
                .hasSize(6)
                .allSatisfy(messages -> assertThat(texts(messages)).isEqualTo(numbers(50)));
    }

    @BothVersions
    @DisplayName("a message with QoS 1 does not overtake one with QoS 2 from a persistent session")
    void orderAcrossQos(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 1);
        RawMqtt publisher = resume(version);

        IntStream.range(0, 9).forEach(n -> publisher.send(message(topic, "" + n).qos(2 - n % 3), n + 1));

        assertThat(texts(receive(subscriber, 9))).isEqualTo(numbers(9));
    }

    @BothVersions
    @DisplayName("payloads arrive unchanged, whether empty, binary or large")
    void payloads(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 1);
        RawMqtt publisher = connect(version);
        for (int size : new int[] {0, 1, 256, 20_000, 900_000}) {
            byte[] payload = new byte[size];
            IntStream.range(0, size).forEach(at -> payload[at] = (byte) (at * 31));

            publisher.publish(message(topic, payload).qos(1));

            assertThat(Arrays.mismatch(subscriber.receive().payload(), payload))
                    .as("%d bytes", size)
                    .isEqualTo(-1);
        }
    }

    @Test
    @DisplayName("a refused message gets a reason code in version 5, and its neighbours are stored")
    void refusal() {
        String small = ConformanceBroker.SMALL + "/" + topic;
        RawMqtt subscriber = connect(V5).subscribe(small, 1);
        RawMqtt publisher = connect(V5);

        publisher
                .send(message(small, "before").qos(1), 1)
                .send(refused().qos(1), 2)
                .send(message(small, "after").qos(1), 3);

        assertThat(publisher.acknowledgement(PUBACK, 1).reason()).isZero();
        assertThat(publisher.acknowledgement(PUBACK, 2).reason()).isGreaterThanOrEqualTo(0x80);
        assertThat(publisher.acknowledgement(PUBACK, 3).reason()).isZero();
        assertThat(texts(subscriber.receiveUntil("after"))).containsExactly("before");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("[MQTT-4.3.3-9] a refusal in PUBREC frees the id")
    void idAfterRefusal(boolean persistent) {
        String small = ConformanceBroker.SMALL + "/" + topic;
        RawMqtt subscriber = connect(V5).subscribe(small, 2);
        RawMqtt publisher = persistent ? resume(V5) : connect(V5);
        assertThat(publisher
                        .send(refused().qos(2), 7)
                        .acknowledgement(PUBREC, 7)
                        .reason())
                .isGreaterThanOrEqualTo(0x80);

        Packet pubRec = publisher.send(message(small, "new").qos(2), 7).acknowledgement(PUBREC, 7);

        assertThat(pubRec.reason()).isZero();
        assertThat(subscriber.receive().text()).isEqualTo("new");
    }
}
