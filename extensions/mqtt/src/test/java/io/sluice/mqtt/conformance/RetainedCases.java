/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retained messages and the options for them. */
abstract class RetainedCases extends ConformanceCases {
    private List<Packet> retained(Version version, String filter) {
        return delivered(connect(version).subscribe(filter, 2));
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.1-5] [MQTT-3.3.1-9] [3.1.1: MQTT-3.1.2-7] [3.1.1: MQTT-3.3.1-5] [3.1.1: MQTT-3.3.1-6]"
            + " [3.1.1: MQTT-3.3.1-7] [3.1.1: MQTT-3.3.1-8]"
            + " a new subscription gets the last retained message of each topic, with its QoS")
    void lastOfEachTopic(Version version) {
        connect(version)
                .publish(message(topic + "/0", "old").qos(1).retain())
                .publish(message(topic + "/0", "0").retain())
                .publish(message(topic + "/1", "1").qos(1).retain())
                .publish(message(topic + "/2", "2").qos(2).retain())
                .publish(message(topic + "/2/deeper", "3").qos(1).retain())
                .disconnect();

        List<Packet> found = retained(version, topic + "/+");

        assertThat(found)
                .extracting(Packet::text, Packet::qos, Packet::retain)
                .containsExactlyInAnyOrder(tuple("0", 0, true), tuple("1", 1, true), tuple("2", 2, true));
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.1-8] [3.1.1: MQTT-3.3.1-12] a message without the flag changes nothing")
    void notRetained(Version version) {
        RawMqtt publisher =
                connect(version).publish(message(topic + "/a", "kept").qos(1).retain());

        publisher
                .publish(topic + "/a", "passing", 1)
                .publish(topic + "/a", "", 1)
                .publish(topic + "/b", "passing", 1);

        assertThat(texts(retained(version, topic + "/#"))).containsExactly("kept");
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.1-6] [MQTT-3.3.1-7] [3.1.1: MQTT-3.3.1-10] [3.1.1: MQTT-3.3.1-11]"
            + " an empty payload is delivered, and removes the retained message")
    void removed(Version version) {
        RawMqtt publisher = connect(version).publish(message(topic, "a").qos(1).retain());
        RawMqtt subscriber = connect(version).subscribe(topic, 1);

        publisher.publish(message(topic, "").qos(1).retain());

        assertThat(deliveredTexts(subscriber)).containsExactly("a", "");
        assertThat(retained(version, topic)).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.1-12] [3.1.1: MQTT-3.3.1-9] an existing subscription gets the message without the flag")
    void flagCleared(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 1);

        connect(version).publish(message(topic, "a").qos(1).retain());

        assertThat(delivered(subscriber)).extracting(Packet::retain).containsExactly(false);
    }

    @Test
    @DisplayName("[MQTT-3.3.1-13] Retain As Published keeps the flag")
    void flagKept() {
        RawMqtt subscriber = connect(V5).subscribe(topic, 1 | Subscribe.RETAIN_AS_PUBLISHED);

        connect(V5).publish(message(topic, "a").qos(1).retain()).publish(topic, "b", 1);

        assertThat(delivered(subscriber)).extracting(Packet::retain).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, 0, 1, 1", "V5, 0, 1, 1", "V5, 1, 1, 0", "V5, 2, 0, 0"})
    @DisplayName("[MQTT-3.3.1-9] [MQTT-3.3.1-10] [MQTT-3.3.1-11] [MQTT-3.8.4-4] [3.1.1: MQTT-3.8.4-3]"
            + " Retain Handling decides for a new and for a repeated subscription")
    void retainHandling(Version version, int handling, int whenNew, int whenRepeated) {
        RawMqtt subscriber = connect(version).publish(message(topic, "a").qos(1).retain());

        assertThat(delivered(subscriber.subscribe(topic, 1 | handling << 4))).hasSize(whenNew);
        assertThat(delivered(subscriber.subscribe(topic, 1 | handling << 4))).hasSize(whenRepeated);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "0, 2"})
    @DisplayName("[MQTT-3.3.1-10] [MQTT-3.8.4-5] a filter that is repeated in one SUBSCRIBE keeps its retained message")
    void filterRepeatedInOnePacket(int firstHandling, int secondHandling) {
        RawMqtt subscriber = connect(V5).publish(message(topic, "a").qos(1).retain());

        subscriber.subscribe(filter(topic, 1 | firstHandling << 4).and(topic, 1 | secondHandling << 4));

        assertThat(deliveredTexts(subscriber)).containsExactly("a");
    }

    @Test
    @DisplayName("[MQTT-3.3.4-3] [MQTT-3.8.4-8] a retained message has the QoS and the identifier of its subscription")
    void optionsOfSubscription() {
        RawMqtt subscriber = connect(V5).publish(message(topic, "a").qos(2).retain());

        subscriber.subscribe(filter(topic, 1).with(Property.SUBSCRIPTION_ID, 5));

        Packet received = subscriber.receive();
        assertThat(received.qos()).isEqualTo(1);
        assertThat(received.all(Property.SUBSCRIPTION_ID)).containsExactly(5L);
    }

    @BothVersions
    @DisplayName("[MQTT-4.7.2-1] [3.1.1: MQTT-4.7.2-1]"
            + " a leading wildcard finds retained messages of every route, but none under $")
    void acrossRoutes(Version version) {
        RawMqtt publisher = connect(version);
        Stream.of("$app", "plain", ConformanceBroker.SPREAD)
                .forEach(first -> publisher.publish(
                        message(first + "/" + topic, first).qos(1).retain()));

        List<Packet> found = retained(version, "+/" + topic);

        assertThat(texts(found)).containsExactlyInAnyOrder("plain", ConformanceBroker.SPREAD);
    }

    @Test
    @DisplayName("more retained messages than the client's window holds all arrive, before later messages")
    void many() {
        RawMqtt publisher = connect(V5);
        publishAll(
                publisher,
                numbers(500).stream()
                        .map(n -> message(topic + "/" + n, n).retain())
                        .toList());

        RawMqtt subscriber =
                connect(V5, client(id).with(Property.RECEIVE_MAXIMUM, 10)).subscribe(topic + "/+", 1);
        publisher.publish(topic + "/later", MARKER, 1);

        assertThat(texts(subscriber.receiveUntil(MARKER))).containsExactlyInAnyOrderElementsOf(numbers(500));
    }

    @Test
    @DisplayName("a subscription that begins while a topic changes sees each value from then on, once and in order")
    void whileChanging() {
        RawMqtt publisher = connect(V5).publish(message(topic, "0").qos(1).retain());
        List<RawMqtt> subscribers = Stream.generate(() -> connect(V5)).limit(5).toList();

        for (int n = 1; n < 50; n++) {
            publisher.publish(message(topic, "" + n).retain());
            if (n % 10 == 5) {
                subscribers.get(n / 10).subscribe(topic, 0);
            }
        }
        publisher.publish(topic, MARKER, 1);

        for (RawMqtt subscriber : subscribers) {
            List<String> seen = texts(subscriber.receiveUntil(MARKER));
            assertThat(seen).isNotEmpty().isEqualTo(numbers(50).subList(Math.max(0, 50 - seen.size()), 50));
        }
    }

    @BothVersions
    @DisplayName("[MQTT-4.4.0-1] [3.1.1: MQTT-4.4.0-1]"
            + " a retained message that was not acknowledged is repeated on the next connection")
    void repeated(Version version) {
        RawMqtt first =
                resume(version).publish(message(topic, "a").qos(1).retain()).subscribe(topic, 1);
        Packet sent = first.expect(PUBLISH);
        first.disconnect();

        List<Packet> again = delivered(resume(version));

        assertThat(again)
                .extracting(Packet::text, Packet::id, Packet::dup, Packet::retain)
                .containsExactly(tuple("a", sent.id(), true, true));
    }
}
