/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.PINGREQ;
import static io.sluice.testing.mqtt.PacketType.PINGRESP;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.PacketType.PUBCOMP;
import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.PacketType.PUBREC;
import static io.sluice.testing.mqtt.PacketType.PUBREL;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions that outlive their connection. */
abstract class SessionCases extends ConformanceCases {
    @BothVersions
    @DisplayName("[MQTT-3.1.2-5] [MQTT-3.1.2-6] [MQTT-3.1.2-23] [MQTT-3.1.3-2] [MQTT-3.2.2-3] [3.1.1: MQTT-3.1.2-4]"
            + " [3.1.1: MQTT-3.1.3-2] [3.1.1: MQTT-3.2.2-2] [3.1.1: MQTT-3.2.2-3] [3.1.1: MQTT-4.1.0-1]"
            + " a session is resumed by its client id, with its subscriptions")
    void resumed(Version version) {
        RawMqtt first = resume(version).subscribe(topic, 1).subscribe(topic + "/ended", 1);
        assertThat(first.connAck().sessionPresent()).isFalse();
        first.unsubscribe(topic + "/ended");
        first.close();
        assertThat(connect(version, client(id + "b").persistent()).connAck().sessionPresent())
                .isFalse();

        RawMqtt second = resume(version);

        assertThat(second.connAck().sessionPresent()).isTrue();
        connect(version).publish(topic + "/ended", "b", 1).publish(topic, "a", 1);
        assertThat(texts(second.receiveUntil("a"))).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-4] [MQTT-3.1.4-4] [MQTT-3.2.2-2] [3.1.1: MQTT-3.1.2-6] [3.1.1: MQTT-3.1.4-3]"
            + " [3.1.1: MQTT-3.2.2-1] a clean start discards the session")
    void cleanStart(Version version) {
        resume(version).subscribe(topic, 1).disconnect();
        RawMqtt publisher = connect(version).publish(topic, "waiting", 1);

        RawMqtt clean = connect(version, client(id));

        assertThat(clean.connAck().sessionPresent()).isFalse();
        publisher.publish(topic, "later", 1);
        assertThat(delivered(clean)).isEmpty();
        clean.disconnect();
        assertThat(resume(version).connAck().sessionPresent()).isFalse();
    }

    @Test
    @DisplayName("the options of a subscription belong to the session")
    void optionsKept() {
        RawMqtt first = resume(V5);
        first.subscribe(filter(topic, 1 | Subscribe.NO_LOCAL | Subscribe.RETAIN_AS_PUBLISHED)
                .with(Property.SUBSCRIPTION_ID, 9));
        first.disconnect();
        connect(V5).publish(message(topic, "foreign").qos(2).retain());

        RawMqtt second = resume(V5).publish(topic, "own", 1);

        assertThat(delivered(second))
                .extracting(Packet::text, Packet::qos, Packet::retain, packet -> packet.all(Property.SUBSCRIPTION_ID))
                .containsExactly(tuple("foreign", 1, true, List.of(9L)));
    }

    @BothVersions
    @DisplayName("[MQTT-4.5.0-1] [3.1.1: MQTT-3.1.2-5] [3.1.1: MQTT-4.5.0-1]"
            + " messages with QoS 1 and 2 wait for an offline session, and are delivered once")
    void offline(Version version) {
        resume(version).subscribe(topic, 2).disconnect();
        connect(version)
                .publish(topic, "0", 0)
                .publish(topic, "1", 1)
                .publish(topic + "/other", "x", 1)
                .publish(topic, "2", 2);

        RawMqtt back = resume(version);

        assertThat(delivered(back))
                .extracting(Packet::text, Packet::qos, Packet::dup)
                .containsExactly(tuple("1", 1, false), tuple("2", 2, false));
        back.disconnect();
        assertThat(delivered(resume(version))).isEmpty();
    }

    @BothVersions
    @DisplayName(
            "5,000 messages wait for an offline session, and arrive in order over two connections, before later ones")
    void longQueue(Version version) {
        resume(version).subscribe(topic, 1).disconnect();
        RawMqtt publisher = connect(version);
        publishAll(
                publisher, numbers(5_000).stream().map(n -> message(topic, n)).toList());

        RawMqtt first = resume(version);
        List<String> received = new ArrayList<>(texts(receive(first, 1_500)));
        first.disconnect();
        RawMqtt second = resume(version);
        publisher.publish(topic, MARKER, 1);
        received.addAll(texts(second.receiveUntil(MARKER)));

        assertThat(received).isEqualTo(numbers(5_000));
    }

    @Test
    @DisplayName("a subscription that is added to a session with a backlog gets no older messages")
    void subscriptionBehindBacklog() {
        resume(V5).subscribe(topic + "/old", 1).disconnect();
        RawMqtt publisher = connect(V5);
        publishAll(
                publisher,
                numbers(20).stream()
                        .map(n -> message(topic + (n.endsWith("5") ? "/new" : "/old"), n))
                        .toList());
        RawMqtt back = connect(V5, client(id).persistent().with(Property.RECEIVE_MAXIMUM, 1));

        back.subscribe(topic + "/new", 1);

        publisher.publish(topic + "/new", MARKER, 1);
        assertThat(back.receiveUntil(MARKER))
                .hasSize(18)
                .allMatch(packet -> packet.topic().endsWith("/old"));
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, true", "V3_1_1, false", "V5, true", "V5, false"})
    @DisplayName("[MQTT-3.3.1-1] [MQTT-4.3.2-3] [MQTT-4.3.3-3] [MQTT-4.3.3-5] [MQTT-4.3.3-6] [MQTT-4.4.0-1]"
            + " [MQTT-4.6.0-1] [3.1.1: MQTT-2.3.1-3] [3.1.1: MQTT-3.3.1-1] [3.1.1: MQTT-4.3.2-1]"
            + " [3.1.1: MQTT-4.3.3-1] [3.1.1: MQTT-4.4.0-1] [3.1.1: MQTT-4.6.0-1]"
            + " the next connection gets what was not acknowledged, with the same ids")
    void repeatedAfterReconnect(Version version, boolean takeover) {
        RawMqtt first = resume(version).subscribe(topic, 2);
        connect(version)
                .publish(topic, "released", 2)
                .publish(topic, "a", 1)
                .publish(topic, "done", 1)
                .publish(topic, "b", 2)
                .publish(topic, "c", 1);
        List<Packet> sent =
                Stream.generate(() -> first.expect(PUBLISH)).limit(5).toList();
        first.acknowledge(sent.get(2));
        first.send(PUBREC, sent.get(0).id()).acknowledgement(PUBREL, sent.get(0).id());
        assertNothingSent(first);
        if (!takeover) {
            first.close();
        }

        RawMqtt second = resume(version);

        second.acknowledgement(PUBREL, sent.get(0).id());
        second.send(PUBCOMP, sent.get(0).id());
        assertThat(delivered(second))
                .extracting(Packet::text, Packet::id, Packet::qos, Packet::dup)
                .containsExactly(
                        tuple("a", sent.get(1).id(), 1, true),
                        tuple("b", sent.get(3).id(), 2, true),
                        tuple("c", sent.get(4).id(), 1, true));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @DisplayName("[MQTT-4.4.0-2] a message that the client has refused is not repeated, and frees its place")
    void refusedByClient(int qos) {
        RawMqtt first = connect(V5, client(id).persistent().with(Property.RECEIVE_MAXIMUM, 1))
                .subscribe(topic, 2);
        connect(V5).publish(topic, "refused", qos).publish(topic, "next", 1);

        first.send(new Bytes().u16(first.expect(PUBLISH).id()).u8(0x80).packet(qos == 1 ? PUBACK : PUBREC));

        assertThat(first.receive().text()).isEqualTo("next");
        first.disconnect();
        assertThat(delivered(resume(V5))).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.4-3] [MQTT-3.14.2-1] [MQTT-3.14.2-2] [MQTT-3.14.4-1] [MQTT-3.14.4-2]"
            + " [3.1.1: MQTT-3.1.4-2] a second connection takes the session over")
    void takeover(Version version) {
        RawMqtt first = resume(version).subscribe(topic, 1);

        RawMqtt second = resume(version);

        assertThat(second.connAck().sessionPresent()).isTrue();
        connect(version).publish(topic, "a", 1);
        assertDisconnected(first, 0x8E);
        assertThat(deliveredTexts(second)).containsExactly("a");
    }

    @Test
    @DisplayName("of many connections that ask for one session at once, exactly one keeps it")
    void race() {
        List<RawMqtt> rivals = Stream.generate(() -> open(V5)).limit(8).toList();

        rivals.forEach(rival -> rival.send(client(id).persistent().encode(V5)));

        List<RawMqtt> accepted = rivals.stream()
                .filter(rival -> {
                    Packet answer = rival.next();
                    return answer != null && answer.reason() == 0;
                })
                .toList();
        assertThat(accepted.stream().filter(rival -> {
                    Packet answer = rival.send(new Bytes().packet(PINGREQ)).next();
                    return answer != null && answer.type() == PINGRESP;
                }))
                .hasSize(1);
    }

    @Test
    @DisplayName("[MQTT-4.1.0-1] [MQTT-4.1.0-2] [3.1.1: MQTT-4.1.0-2]"
            + " the expiry of a session begins when its connection ends")
    void expiry() {
        RawMqtt watcher = connect(V5).subscribe(topic + "/will", 1);
        Publish endOfSession = message(topic + "/will", "ended").qos(1).with(Property.WILL_DELAY, 3_600);
        RawMqtt brief = connect(V5, client(id).with(Property.SESSION_EXPIRY, 1).will(endOfSession))
                .subscribe(topic, 1);
        RawMqtt clean = connect(V3_1_1).subscribe(topic, 1);
        RawMqtt extended = connect(V5, client(id + "b").with(Property.SESSION_EXPIRY, 1));
        extended.send(disconnect(0, new Bytes().property(Property.SESSION_EXPIRY, 3_600)))
                .untilClosed();
        letPass(Duration.ofMillis(1_100));
        watcher.publish(topic, "still there", 1);
        assertThat(List.of(brief.receive(), clean.receive()))
                .extracting(Packet::text)
                .containsOnly("still there");
        long start = System.nanoTime();

        brief.close();

        assertThat(watcher.receive().text()).isEqualTo("ended");
        assertThat(since(start)).isGreaterThan(Duration.ofMillis(990));
        assertThat(resume(V5).connAck().sessionPresent()).isFalse();
        assertThat(connect(V5, client(id + "b").persistent()).connAck().sessionPresent())
                .isTrue();
    }

    @Test
    @DisplayName("without an expiry, a resumed session gets its messages and then ends with the connection")
    void resumedWithoutExpiry() {
        resume(V5).subscribe(topic, 1).disconnect();
        connect(V5).publish(topic, "a", 1);

        RawMqtt last = connect(V5, client(id).clean(false));

        assertThat(last.connAck().sessionPresent()).isTrue();
        assertThat(deliveredTexts(last)).containsExactly("a");
        last.disconnect();
        assertThat(resume(V5).connAck().sessionPresent()).isFalse();
    }

    @Test
    @DisplayName("DISCONNECT may end a persistent session")
    void endedByDisconnect() {
        resume(V5)
                .send(disconnect(0, new Bytes().property(Property.SESSION_EXPIRY, 0)))
                .untilClosed();

        assertThat(resume(V5).connAck().sessionPresent()).isFalse();
    }

    @Test
    @DisplayName("DISCONNECT cannot make a session persistent")
    void extendedTooLate() {
        RawMqtt brief = connect(V5, client(id));

        brief.send(disconnect(0, new Bytes().property(Property.SESSION_EXPIRY, 60)));

        assertDisconnected(brief, 0x82);
        assertThat(resume(V5).connAck().sessionPresent()).isFalse();
    }

    @Test
    @DisplayName("a client that asks for an endless session gets it")
    void endlessSession() {
        Packet connAck = connect(V5, client(id).with(Property.SESSION_EXPIRY, 0xFFFF_FFFFL))
                .connAck();

        assertThat(connAck.has(Property.SESSION_EXPIRY)).isFalse();
    }
}
