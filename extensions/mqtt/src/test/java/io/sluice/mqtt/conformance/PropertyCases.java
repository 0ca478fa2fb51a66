/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.PUBCOMP;
import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.PacketType.PUBREC;
import static io.sluice.testing.mqtt.PacketType.PUBREL;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The properties of version 5. */
abstract class PropertyCases extends ConformanceCases {
    private static final byte[] CORRELATION = {0, -1, 2};
    private static final List<Map.Entry<String, String>> USER_PROPERTIES = List.of(
            Map.entry("b", "1"),
            Map.entry("a", "2"),
            Map.entry("b", "1"),
            Map.entry("", ""),
            Map.entry("mqtt.qos", "0"),
            Map.entry("mqtt.topic", "forged"),
            Map.entry("b", "ü"));

    static Publish withAllProperties(Publish message) {
        USER_PROPERTIES.forEach(pair -> message.with(Property.USER_PROPERTY, pair));
        return message.with(Property.PAYLOAD_FORMAT, 1)
                .with(Property.CONTENT_TYPE, "text/plain")
                .with(Property.RESPONSE_TOPIC, "answers/ü")
                .with(Property.CORRELATION_DATA, CORRELATION)
                .with(Property.MESSAGE_EXPIRY, 1_000);
    }

    static void assertAllProperties(Packet received) {
        assertThat(received.all(Property.USER_PROPERTY)).isEqualTo(USER_PROPERTIES);
        assertThat(received.number(Property.PAYLOAD_FORMAT)).isEqualTo(1);
        assertThat(received.get(Property.CONTENT_TYPE)).isEqualTo("text/plain");
        assertThat(received.get(Property.RESPONSE_TOPIC)).isEqualTo("answers/ü");
        assertThat(received.get(Property.CORRELATION_DATA)).isEqualTo(CORRELATION);
        assertThat(received.number(Property.MESSAGE_EXPIRY)).isBetween(700L, 1_000L);
    }

    @Test
    @DisplayName("[MQTT-3.3.2-4] [MQTT-3.3.2-15] [MQTT-3.3.2-16] [MQTT-3.3.2-17] [MQTT-3.3.2-18] [MQTT-3.3.2-20]"
            + " properties arrive unchanged: live, after a wait, and retained")
    void forwarded() {
        resume(V5).subscribe(topic, 1).disconnect();
        RawMqtt live = connect(V5).subscribe(topic, 1);

        connect(V5).publish(withAllProperties(message(topic, "a").qos(1).retain()));

        for (RawMqtt subscriber : List.of(live, resume(V5), connect(V5).subscribe(topic, 1))) {
            Packet received = subscriber.receive();
            assertAllProperties(received);
            assertThat(received.topic()).isEqualTo(topic);
            assertThat(received.qos()).isEqualTo(1);
        }
    }

    @Test
    @DisplayName("empty properties arrive too, except for a response topic")
    void emptyProperties() {
        RawMqtt subscriber = connect(V5).subscribe(topic, 1);

        subscriber.publish(message(topic, "a")
                .qos(1)
                .with(Property.CONTENT_TYPE, "")
                .with(Property.CORRELATION_DATA, "")
                .with(Property.RESPONSE_TOPIC, ""));

        assertThat(Stream.of(Property.values()).filter(subscriber.receive()::has))
                .containsExactly(Property.CONTENT_TYPE, Property.CORRELATION_DATA);
    }

    @Test
    @DisplayName("[MQTT-2.2.2-1] [MQTT-3.1.2-27] the versions exchange messages, and no property is invented")
    void betweenVersions() {
        RawMqtt three = connect(V3_1_1).subscribe(topic + "/down", 1);
        RawMqtt five = connect(V5).subscribe(topic + "/up", 1);

        five.publish(withAllProperties(message(topic + "/down", "down").qos(1)));
        three.publish(topic + "/up", "up", 1);

        assertThat(three.receive().text()).isEqualTo("down");
        assertThat(Property.values()).noneMatch(five.receive()::has);
    }

    @Test
    @DisplayName("[MQTT-3.3.2-5] [MQTT-3.3.2-6] [MQTT-4.3.3-7]"
            + " a message expires while it waits, unless it has been sent, and its wait is deducted")
    void expiry() {
        RawMqtt publisher = connect(V5);
        resume(V5).subscribe(topic, 2).disconnect();
        RawMqtt slow = connect(V5, client(id + "slow").persistent()).subscribe(topic + "/sent", 2);
        publisher.publish(message(topic, "short").qos(1).retain().with(Property.MESSAGE_EXPIRY, 1));
        publisher.publish(message(topic, "long").qos(2).with(Property.MESSAGE_EXPIRY, 1_000));
        // On a slow machine, such a message may expire before it is sent. Then the marker comes first.
        await().until(() -> {
            publisher
                    .publish(message(topic + "/sent", "sent").qos(2).with(Property.MESSAGE_EXPIRY, 2))
                    .publish(topic + "/sent", MARKER, 0);
            return slow.expect(PUBLISH).qos() == 2;
        });
        slow.close();

        letPass(Duration.ofMillis(2_100));

        assertThat(delivered(resume(V5))).singleElement().satisfies(left -> {
            assertThat(left.text()).isEqualTo("long");
            assertThat(left.number(Property.MESSAGE_EXPIRY)).isBetween(700L, 998L);
        });
        assertThat(delivered(connect(V5).subscribe(topic, 1))).isEmpty();
        assertThat(deliveredTexts(connect(V5, client(id + "slow").persistent())))
                .contains("sent");
    }

    @Test
    @DisplayName("[MQTT-3.3.2-12] a client may use each alias up to the maximum, and give it a new topic")
    void aliasesOfClient() {
        RawMqtt subscriber = connect(V5).subscribe(topic + "/+", 1);
        RawMqtt publisher = connect(V5);
        long max = publisher.connAck().number(Property.TOPIC_ALIAS_MAXIMUM);
        List<String> expected = new ArrayList<>();

        for (String round : List.of("/a", "/b")) {
            for (boolean named : List.of(true, false)) {
                for (int alias = 1; alias <= max; alias++) {
                    publisher.publish(message(named ? topic + round + alias : "", "a")
                            .qos(1)
                            .with(Property.TOPIC_ALIAS, alias));
                    expected.add(topic + round + alias);
                }
            }
        }

        List<Packet> received = delivered(subscriber);
        assertThat(received).extracting(Packet::topic).isEqualTo(expected);
        assertThat(received).noneMatch(packet -> packet.has(Property.TOPIC_ALIAS));
    }

    @Test
    @DisplayName("[MQTT-3.2.2-17] [MQTT-3.3.2-9] an alias above the maximum closes the connection")
    void aliasTooHigh() {
        RawMqtt publisher = connect(V5);

        publisher.send(
                message(topic, "a")
                        .qos(1)
                        .with(Property.TOPIC_ALIAS, publisher.connAck().number(Property.TOPIC_ALIAS_MAXIMUM) + 1),
                1);

        assertDisconnected(publisher, 0x94);
    }

    @Test
    @DisplayName("[MQTT-3.3.2-7] the aliases of a client end with its connection")
    void aliasOfEarlierConnection() {
        resume(V5)
                .publish(message(topic, "a").qos(1).with(Property.TOPIC_ALIAS, 1))
                .disconnect();

        RawMqtt again = resume(V5).send(message("", "b").qos(1).with(Property.TOPIC_ALIAS, 1), 1);

        assertDisconnected(again, 0x82);
    }

    @Test
    @DisplayName("[MQTT-3.1.2-26] [MQTT-3.3.2-8] [MQTT-3.3.2-11]"
            + " the server uses aliases, but only as many as the client allows")
    void aliasesOfServer() {
        RawMqtt subscriber =
                connect(V5, client(id).with(Property.TOPIC_ALIAS_MAXIMUM, 2)).subscribe(topic + "/+", 1);
        List<String> names = Stream.of("a", "a", "b", "c", "d", "a", "c", "b")
                .map(end -> topic + "/" + end)
                .toList();

        publishAll(connect(V5), names.stream().map(name -> message(name, name)).toList());

        List<Packet> received = receive(subscriber, names.size());
        assertThat(received.get(1).topic()).isEmpty();
        Map<Long, String> aliases = new HashMap<>();
        for (Packet packet : received) {
            String name = packet.topic();
            if (packet.has(Property.TOPIC_ALIAS)) {
                name = aliases.merge(
                        packet.number(Property.TOPIC_ALIAS), name, (old, now) -> now.isEmpty() ? old : now);
            }
            assertThat(name).isEqualTo(packet.text());
        }
        assertThat(aliases.keySet()).isSubsetOf(1L, 2L);
    }

    @Test
    @DisplayName("[MQTT-3.1.2-27] a client that allows 0 aliases gets none")
    void noAliasesOfServer() {
        RawMqtt subscriber =
                connect(V5, client(id).with(Property.TOPIC_ALIAS_MAXIMUM, 0)).subscribe(topic, 1);

        connect(V5).publish(topic, "a", 1).publish(topic, "b", 1);

        assertThat(receive(subscriber, 2)).noneMatch(packet -> packet.has(Property.TOPIC_ALIAS));
    }

    @Test
    @DisplayName("[MQTT-3.3.2-7] a message that is repeated on a new connection has its topic again")
    void aliasInRepeatedMessage() {
        RawMqtt first = connect(V5, client(id).persistent().with(Property.TOPIC_ALIAS_MAXIMUM, 2))
                .subscribe(topic, 1);
        connect(V5).publish(topic, "a", 1).publish(topic, "b", 1);
        first.receive();
        first.expect(PUBLISH);
        first.disconnect();

        Packet repeated = connect(V5, client(id).persistent().with(Property.TOPIC_ALIAS_MAXIMUM, 2))
                .receive();

        assertThat(repeated.text()).isEqualTo("b");
        assertThat(repeated.topic()).isEqualTo(topic);
    }

    @Test
    @DisplayName("[MQTT-3.1.2-24] [MQTT-3.1.2-25]"
            + " a message above the client's packet size is skipped, and takes no place in its window")
    void maximumPacketSize() {
        RawMqtt subscriber = connect(
                        V5, client(id).with(Property.MAXIMUM_PACKET_SIZE, 100).with(Property.RECEIVE_MAXIMUM, 1))
                .subscribe(topic, 1);
        int fitting = 100 - message(topic, "").qos(1).encode(V5, 1).length;

        connect(V5).publish(topic, "x".repeat(fitting + 1), 1).publish(topic, "x".repeat(fitting), 1);

        assertThat(delivered(subscriber)).extracting(Packet::size).containsExactly(100);
    }

    @Test
    @DisplayName("[MQTT-3.1.2-24] a message that is skipped for its size defines no alias")
    void aliasOfSkippedMessage() {
        RawMqtt subscriber = connect(
                        V5, client(id).with(Property.MAXIMUM_PACKET_SIZE, 100).with(Property.TOPIC_ALIAS_MAXIMUM, 2))
                .subscribe(topic, 1);
        int fitting = 100 - message(topic, "").qos(1).encode(V5, 1).length;

        connect(V5)
                .publish(topic, "x".repeat(200), 1)
                .publish(topic, "x".repeat(fitting), 1)
                .publish(topic, MARKER, 1);

        Packet first = subscriber.receive();
        assertThat(first.topic()).isEqualTo(topic);
        assertThat(first.size()).isLessThanOrEqualTo(100);
    }

    @Test
    @DisplayName("[MQTT-3.4.2-2] [MQTT-3.4.2-3] [MQTT-3.5.2-2] [MQTT-3.5.2-3] [MQTT-3.6.2-2] [MQTT-3.6.2-3]"
            + " [MQTT-3.7.2-2] [MQTT-3.7.2-3] [MQTT-3.9.2-1] [MQTT-3.9.2-2] [MQTT-3.11.2-1] [MQTT-3.11.2-2]"
            + " [MQTT-3.14.2-3] [MQTT-3.14.2-4] explanations are left out if they exceed the client's packet size")
    void explanationsTooLarge() {
        RawMqtt tiny = connect(V5, client(id).with(Property.MAXIMUM_PACKET_SIZE, 32));

        List<Packet> answers = new ArrayList<>(failures(tiny));
        answers.addAll(tiny.send(message(topic, "a").with(Property.TOPIC_ALIAS, 999), 0)
                .untilClosed());

        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.size()).as("%s", answer).isLessThanOrEqualTo(32));
        assertThat(answers.get(answers.size() - 1).reason()).isEqualTo(0x94);
    }

    @Test
    @DisplayName("[MQTT-3.2.2-19] [MQTT-3.2.2-20] so is the explanation of a refused CONNECT")
    void explanationInConnAck() {
        Packet connAck = open(V5).tryConnect(
                        client(id).with(Property.MAXIMUM_PACKET_SIZE, 20).with(Property.AUTHENTICATION_METHOD, "none"));

        assertThat(connAck.reason()).isEqualTo(0x8C);
        assertThat(connAck.size()).isLessThanOrEqualTo(20);
    }

    @Test
    @DisplayName("an answer whose necessary fields exceed the client's packet size is sent anyway")
    void necessaryFieldsTooLarge() {
        Packet connAck =
                connect(V5, client("").with(Property.MAXIMUM_PACKET_SIZE, 32)).connAck();

        assertThat(connAck.has(Property.ASSIGNED_CLIENT_ID)).isTrue();
        assertThat(connAck.size()).isGreaterThan(32);
    }

    @Test
    @DisplayName("[MQTT-3.1.2-29] acknowledgements explain a refusal, unless the client has declined that")
    void problemInformation() {
        assertThat(failures(connect(V5))).anyMatch(answer -> answer.has(Property.REASON_STRING));

        List<Packet> answers = failures(connect(V5, client(id).with(Property.REQUEST_PROBLEM_INFORMATION, 0)));

        assertThat(answers)
                .noneMatch(answer -> answer.has(Property.REASON_STRING) || answer.has(Property.USER_PROPERTY));
    }

    /** One acknowledgement of each type, each about something that went wrong. */
    private List<Packet> failures(RawMqtt connection) {
        List<Packet> answers = List.of(
                connection.tryPublish(refused().qos(1)),
                connection.tryPublish(refused().qos(2)),
                connection.send(PUBREC, 99).acknowledgement(PUBREL, 99),
                connection.send(PUBREL, 99).acknowledgement(PUBCOMP, 99),
                connection.subscribe(filter("a#", 0)),
                connection.unsubscribe(topic));
        assertThat(answers).noneMatch(answer -> answer.reason() == 0);
        return answers;
    }
}
