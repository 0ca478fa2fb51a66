/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.PacketType.PUBCOMP;
import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.PacketType.PUBREC;
import static io.sluice.testing.mqtt.PacketType.PUBREL;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Receive maximum in both directions, and subscribers that do not keep up. */
abstract class FlowCases extends ConformanceCases {
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @DisplayName("[MQTT-3.3.4-9] [MQTT-3.3.4-10] [MQTT-4.9.0-1] [MQTT-4.9.0-2] [MQTT-4.9.0-3]"
            + " a full window stops messages, and nothing else")
    void windowOfClient(int qos) {
        RawMqtt subscriber =
                connect(V5, client(id).with(Property.RECEIVE_MAXIMUM, 2)).subscribe(topic, 2);
        RawMqtt witness = connect(V5).subscribe(topic, 0);

        numbers(4).forEach(n -> witness.publish(topic, n, qos));

        receive(witness, 4);
        Packet first = subscriber.expect(PUBLISH);
        subscriber.expect(PUBLISH);
        subscriber
                .subscribe(topic + "/more", 1)
                .publish(topic + "/other", "a", 2)
                .unsubscribe(topic + "/more");
        if (qos == 2) {
            subscriber.send(PUBREC, first.id()).acknowledgement(PUBREL, first.id());
        }
        assertNothingSent(subscriber);
        assertThat(subscriber
                        .send(qos == 1 ? PUBACK : PUBCOMP, first.id())
                        .expect(PUBLISH)
                        .text())
                .isEqualTo("2");
        assertNothingSent(subscriber);
    }

    @Test
    @DisplayName("[MQTT-3.3.4-9] [MQTT-4.9.0-1] repeated messages obey the smaller window of a new connection")
    void smallerWindow() {
        RawMqtt first = resume(V5).subscribe(topic, 1);
        publishAll(connect(V5), numbers(4).stream().map(n -> message(topic, n)).toList());
        numbers(4).forEach(n -> first.expect(PUBLISH));
        first.close();

        RawMqtt second = connect(V5, client(id).persistent().with(Property.RECEIVE_MAXIMUM, 1));

        for (String n : numbers(4)) {
            Packet repeated = second.expect(PUBLISH);
            assertThat(repeated.text()).isEqualTo(n);
            assertNothingSent(second);
            second.acknowledge(repeated);
        }
    }

    @Test
    @DisplayName("[MQTT-3.3.4-10] a repeated PUBREL does not wait for room in that window")
    void pubRelInSmallerWindow() {
        RawMqtt first = resume(V5).subscribe(topic, 2);
        connect(V5).publish(topic, "open", 1).publish(topic, "b", 2).publish(topic, "c", 2);
        first.expect(PUBLISH);
        List<Integer> released =
                List.of(first.expect(PUBLISH).id(), first.expect(PUBLISH).id());
        released.forEach(each -> first.send(PUBREC, each).acknowledgement(PUBREL, each));
        first.disconnect();

        RawMqtt second = connect(V5, client(id).persistent().with(Property.RECEIVE_MAXIMUM, 1));

        released.forEach(each -> second.acknowledgement(PUBREL, each));
        released.forEach(each -> second.send(PUBCOMP, each));
        assertThat(second.receive().text()).isEqualTo("open");
    }

    @Test
    @DisplayName("[MQTT-3.3.4-7] a client that exceeds the server's window, as MQTT.js does, stays connected")
    void burstAboveWindowOfServer() {
        RawMqtt publisher = connect(V5);
        Bytes burst = new Bytes();
        IntStream.rangeClosed(1, 200)
                .forEach(n -> burst.raw(message(topic, "a").qos(2).encode(V5, n)));

        publisher.send(burst.toArray());

        IntStream.rangeClosed(1, 200)
                .forEach(n -> assertThat(publisher.acknowledgement(PUBREC, n).reason())
                        .isZero());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @DisplayName("a client of 3.1.1 knows no window, and all of its burst is acknowledged")
    void burstWithoutWindow(int qos) {
        RawMqtt publisher = connect(V3_1_1);
        Bytes burst = new Bytes();
        IntStream.rangeClosed(1, 300)
                .forEach(n -> burst.raw(message(topic, "a").qos(qos).encode(V3_1_1, n)));

        publisher.send(burst.toArray());

        IntStream.rangeClosed(1, 300).forEach(n -> publisher.acknowledgement(qos == 1 ? PUBACK : PUBREC, n));
        if (qos == 2) {
            IntStream.rangeClosed(1, 300).forEach(n -> publisher.send(PUBREL, n).acknowledgement(PUBCOMP, n));
        }
    }

    @BothVersions
    @DisplayName("a burst with QoS 0 is slowed down, not dropped")
    void burstWithQos0(Version version) {
        RawMqtt subscriber = connect(version).subscribe(topic, 0);
        Bytes burst = new Bytes();
        numbers(3_000).forEach(n -> burst.raw(message(topic, n).encode(version, 0)));

        connect(version).send(burst.toArray()).publish(topic, MARKER, 1);

        assertThat(texts(subscriber.receiveUntil(MARKER))).isEqualTo(numbers(3_000));
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, 1", "V5, 0"})
    @DisplayName("a subscriber that stops reading delays nobody, and later gets every message")
    void stalledSubscriber(Version version, int qos) throws IOException {
        Socket narrow = new Socket();
        narrow.setReceiveBufferSize(32_768);
        narrow.connect(ConformanceIT.broker().address());
        RawMqtt stalled =
                closedLater(new RawMqtt(narrow, version)).connect(client(id)).subscribe(topic, qos);
        RawMqtt healthy = connect(version).subscribe(topic, 1);
        // Together, the messages exceed the buffers of both sockets.
        String padding = " ".repeat(20_000);

        publishAll(
                connect(version),
                numbers(400).stream().map(n -> message(topic, n + padding)).toList());

        for (RawMqtt subscriber : List.of(healthy, stalled)) {
            assertThat(deliveredTexts(subscriber).stream().map(String::strip).toList())
                    .isEqualTo(numbers(400));
        }
    }
}
