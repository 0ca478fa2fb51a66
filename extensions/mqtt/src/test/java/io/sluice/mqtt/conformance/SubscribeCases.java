/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.PacketType.PUBREC;
import static io.sluice.testing.mqtt.PacketType.PUBREL;
import static io.sluice.testing.mqtt.PacketType.SUBACK;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Subscriptions, their filters, and the messages that they get. */
abstract class SubscribeCases extends ConformanceCases {
    @BothVersions
    @DisplayName("[MQTT-2.2.1-6] [MQTT-3.8.4-1] [MQTT-3.8.4-2] [MQTT-3.8.4-5] [MQTT-3.8.4-6] [MQTT-3.8.4-7]"
            + " [MQTT-3.9.3-1] [MQTT-3.9.3-2] [3.1.1: MQTT-2.3.1-7] [3.1.1: MQTT-3.8.4-1] [3.1.1: MQTT-3.8.4-2]"
            + " [3.1.1: MQTT-3.8.4-4] [3.1.1: MQTT-3.8.4-5] [3.1.1: MQTT-3.9.3-1] [3.1.1: MQTT-3.9.3-2]"
            + " one SUBACK answers each filter, in order")
    void subAck(Version version) {
        RawMqtt subscriber = connect(version);
        Subscribe four = filter(topic + "/a", 2)
                .and(topic + "/b", 0)
                .and(topic + "/x".repeat(40), 1)
                .and(topic + "/c", 1);

        Packet subAck = subscriber.send(four.encode(version, 4_711)).acknowledgement(SUBACK, 4_711);

        assertThat(subAck.reasons()).containsExactly(2, 0, version == V5 ? 0x97 : 0x80, 1);
        subscriber.publish(topic + "/a", "a", 2).publish(topic + "/b", "b", 2).publish(topic + "/c", "c", 2);
        assertThat(delivered(subscriber)).extracting(Packet::qos).containsExactly(2, 0, 1);
    }

    @BothVersions
    @DisplayName("[MQTT-4.5.0-1] [3.1.1: MQTT-4.5.0-1]"
            + " SUBACK means that each later message is delivered, and no earlier one")
    void startOfSubscription(Version version) {
        RawMqtt subscriber = connect(version);
        RawMqtt publisher = connect(version);
        for (String n : numbers(20)) {
            publisher.publish(topic + "/" + n, "before", 1);

            subscriber.subscribe(topic + "/" + n, 1);
            publisher.publish(topic + "/" + n, n, 1);

            assertThat(subscriber.receive().text()).isEqualTo(n);
        }
    }

    @BothVersions
    @DisplayName("[MQTT-2.2.1-2] [MQTT-3.3.1-2] [MQTT-3.6.2-1] [MQTT-3.8.4-8] [MQTT-4.3.1-1] [MQTT-4.3.2-2]"
            + " [MQTT-4.3.3-2] [MQTT-4.3.3-4] [3.1.1: MQTT-2.2.2-1] [3.1.1: MQTT-2.3.1-5] [3.1.1: MQTT-3.3.1-2]"
            + " [3.1.1: MQTT-3.8.4-6] [3.1.1: MQTT-4.3.1-1]"
            + " a message arrives with the lower of its own QoS and the granted one")
    void qosOfDelivery(Version version) {
        List<RawMqtt> subscribers = IntStream.range(0, 3)
                .mapToObj(qos -> connect(version).subscribe(topic, qos))
                .toList();

        connect(version).publish(topic, "0", 0).publish(topic, "1", 1).publish(topic, "2", 2);

        for (int granted = 0; granted < 3; granted++) {
            assertThat(delivered(subscribers.get(granted)))
                    .extracting(Packet::text, Packet::qos, Packet::dup)
                    .containsExactly(
                            tuple("0", 0, false), tuple("1", Math.min(1, granted), false), tuple("2", granted, false));
        }
    }

    @BothVersions
    @DisplayName("[MQTT-2.2.1-4] [MQTT-4.3.2-1] [MQTT-4.3.3-1] [MQTT-4.6.0-4] [3.1.1: MQTT-2.3.1-4]"
            + " [3.1.1: MQTT-4.3.2-1] [3.1.1: MQTT-4.6.0-4]"
            + " messages in flight have different ids, and PUBREL follows the order of PUBREC")
    void packetIds(Version version) {
        RawMqtt subscriber = resume(version).subscribe(topic, 2);
        RawMqtt publisher = connect(version);

        IntStream.range(0, 10).forEach(n -> publisher.publish(topic, "a", 1 + n % 2));

        List<Packet> inFlight =
                Stream.generate(() -> subscriber.expect(PUBLISH)).limit(10).toList();
        assertThat(inFlight).extracting(Packet::id).doesNotHaveDuplicates();
        List<Packet> exactlyOnce =
                IntStream.of(5, 1, 9, 3, 7).mapToObj(inFlight::get).toList();
        exactlyOnce.forEach(packet -> subscriber.send(PUBREC, packet.id()));
        exactlyOnce.forEach(packet -> subscriber.acknowledgement(PUBREL, packet.id()));
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.2-1] [MQTT-3.3.2-3] [3.1.1: MQTT-3.3.2-1] [3.1.1: MQTT-3.3.2-3] [3.1.1: MQTT-3.8.3-2]"
            + " wildcards match whole levels, also empty ones, and # matches its parent")
    void wildcards(Version version) {
        List<String> names = List.of("", "/", "/a", "/a/", "/a/b", "//b", "/a/b/c", "/ab", "x");
        Map<String, List<String>> matches = Map.of(
                "/#", List.of("", "/", "/a", "/a/", "/a/b", "//b", "/a/b/c", "/ab"),
                "/+", List.of("/", "/a", "/ab"),
                "/+/b", List.of("/a/b", "//b"),
                "/a/#", List.of("/a", "/a/", "/a/b", "/a/b/c"),
                "/+/+/#", List.of("/a/", "/a/b", "//b", "/a/b/c"),
                "/a", List.of("/a"));
        Map<String, RawMqtt> subscribers = new HashMap<>();
        matches.keySet().forEach(end -> subscribers.put(end, connect(version).subscribe(topic + end, 1)));

        publishAll(
                connect(version),
                names.stream().map(end -> message(topic + end, end)).toList());

        matches.forEach((end, expected) -> assertThat(delivered(subscribers.get(end)))
                .as(end)
                .extracting(Packet::topic)
                .isEqualTo(expected.stream().map(name -> topic + name).toList()));
    }

    @BothVersions
    @DisplayName("[MQTT-4.7.2-1] [3.1.1: MQTT-4.7.2-1] a leading wildcard does not match a topic that begins with $")
    void dollarTopics(Version version) {
        RawMqtt wild = connect(version).subscribe("+/" + topic, 1).subscribe("#", 1);
        RawMqtt exact = connect(version).subscribe("$" + topic + "/+", 1);

        connect(version).publish("$" + topic + "/" + topic, "hidden", 1).publish("/" + topic, "shown", 1);

        assertThat(deliveredTexts(wild)).contains("shown").doesNotContain("hidden");
        assertThat(deliveredTexts(exact)).containsExactly("hidden");
    }

    @BothVersions
    @DisplayName("[MQTT-1.5.4-3] [MQTT-4.7.3-4] [3.1.1: MQTT-1.5.3-3] [3.1.1: MQTT-4.7.3-4]"
            + " topics are compared without normalisation")
    void noNormalisation(Version version) {
        String composed = "caf" + Character.toString(0xE9);
        List<String> names = List.of(
                composed,
                "cafe" + Character.toString(0x301),
                "Caf" + Character.toString(0xE9),
                composed + " ",
                Character.toString(0xFEFF) + composed,
                Character.toString(0x1F69A));
        List<RawMqtt> subscribers = names.stream()
                .map(name -> connect(version).subscribe(name + "/" + topic, 1))
                .toList();

        publishAll(
                connect(version),
                names.stream().map(name -> message(name + "/" + topic, "a")).toList());

        for (int i = 0; i < names.size(); i++) {
            assertThat(delivered(subscribers.get(i)))
                    .extracting(Packet::topic)
                    .containsExactly(names.get(i) + "/" + topic);
        }
    }

    @BothVersions
    @DisplayName("[MQTT-4.7.3-3] [3.1.1: MQTT-4.7.3-3] a topic name may have 65,535 bytes")
    void longestTopic(Version version) {
        String name = topic + "/" + "x".repeat(65_534 - topic.length());
        RawMqtt subscriber = connect(version).subscribe(topic + "/+", 1);

        connect(version).publish(name, "a", 1);

        assertThat(subscriber.receive().topic()).isEqualTo(name);
    }

    @BothVersions
    @DisplayName("[MQTT-4.7.1-1] [MQTT-4.7.1-2] [MQTT-4.7.3-1] [3.1.1: MQTT-4.7.1-2] [3.1.1: MQTT-4.7.1-3]"
            + " [3.1.1: MQTT-4.7.3-1] an invalid filter is refused")
    void invalidFilters(Version version) {
        for (String invalid : List.of("a/#/b", "a#", "a/b+", "+a/b", "")) {
            Packet subAck = connect(version).subscribe(filter(invalid, 0).and(topic, 1));

            assertThat(subAck.reasons()).as(invalid).containsExactly(version == V5 ? 0x8F : 0x80, 1);
        }
    }

    @BothVersions
    @DisplayName("[MQTT-3.8.4-7] [3.1.1: MQTT-3.8.4-5] so is a filter that the client has no right to read")
    void deniedFilter(Version version) {
        Packet subAck = connect(version)
                .subscribe(filter(ConformanceBroker.DENIED + "/" + topic, 2).and(topic, 1));

        assertThat(subAck.reasons()).containsExactly(version == V5 ? 0x87 : 0x80, 1);
    }

    @BothVersions
    @DisplayName("[MQTT-3.3.4-2] [3.1.1: MQTT-3.3.5-1] overlapping filters get one copy, with their highest QoS")
    void overlappingFilters(Version version) {
        RawMqtt subscriber = connect(version)
                .subscribe(topic + "/a", 0)
                .subscribe(topic + "/#", 2)
                .subscribe(topic + "/+", 1);

        connect(version).publish(topic + "/a", "a", 2);

        assertThat(delivered(subscriber)).extracting(Packet::qos).containsExactly(2);
    }

    @Test
    @DisplayName("[MQTT-3.3.4-3] [MQTT-3.3.4-4] the one copy has the identifiers of all matching subscriptions")
    void subscriptionIds() {
        RawMqtt subscriber = connect(V5).subscribe(topic + "/a", 1);
        subscriber.subscribe(filter(topic + "/#", 1).with(Property.SUBSCRIPTION_ID, 1));
        subscriber.subscribe(filter(topic + "/+", 1).with(Property.SUBSCRIPTION_ID, 268_435_455));
        subscriber.subscribe(filter(topic + "/b", 1).with(Property.SUBSCRIPTION_ID, 3));

        connect(V5).publish(topic + "/a", "a", 1);

        assertThat(delivered(subscriber))
                .singleElement()
                .satisfies(copy ->
                        assertThat(copy.all(Property.SUBSCRIPTION_ID)).containsExactlyInAnyOrder(1L, 268_435_455L));
    }

    @Test
    @DisplayName("[MQTT-3.3.4-5] a shared subscription gets a copy of its own, with its own identifier")
    void subscriptionIdsOfCopies() {
        String jobs = ConformanceBroker.JOBS + "/" + topic;
        RawMqtt subscriber = connect(V5);
        subscriber.subscribe(filter(jobs, 1).with(Property.SUBSCRIPTION_ID, 1));
        subscriber.subscribe(filter("$share/copies/" + jobs, 1).with(Property.SUBSCRIPTION_ID, 2));

        connect(V5).publish(jobs, "a", 1);

        assertThat(receive(subscriber, 2).stream().map(copy -> copy.all(Property.SUBSCRIPTION_ID)))
                .containsExactlyInAnyOrder(List.of(1L), List.of(2L));
    }

    @BothVersions
    @DisplayName("[MQTT-3.8.4-3] [MQTT-3.8.4-4] [3.1.1: MQTT-3.8.4-3]"
            + " the same filter replaces its subscription, and loses no message")
    void replacedSubscription(Version version) {
        RawMqtt subscriber = connect(version);
        subscriber.subscribe(filter(topic, 2).with(Property.SUBSCRIPTION_ID, 1));
        RawMqtt publisher = connect(version);

        for (String n : numbers(20)) {
            publisher.publish(topic, n, 0);
            subscriber.subscribe(topic, 1);
        }
        publisher.publish(topic, "last", 2);

        assertThat(texts(receive(subscriber, 20))).isEqualTo(numbers(20));
        assertThat(delivered(subscriber))
                .extracting(Packet::qos, last -> last.has(Property.SUBSCRIPTION_ID))
                .containsExactly(tuple(1, false));
    }

    @Test
    @DisplayName("[MQTT-3.8.3-3] No Local keeps out the messages of the same client id")
    void noLocal() {
        RawMqtt subscriber = resume(V5).subscribe(topic, 1 | Subscribe.NO_LOCAL);
        RawMqtt other = connect(V5).subscribe(topic, 1 | Subscribe.NO_LOCAL);

        subscriber.publish(topic, "own", 1);
        other.publish(topic, "foreign", 1);

        assertThat(deliveredTexts(subscriber)).containsExactly("foreign");
        assertThat(deliveredTexts(other)).containsExactly("own");
    }

    @BothVersions
    @DisplayName("[MQTT-3.10.4-1] [MQTT-3.10.4-2] [MQTT-3.10.4-4] [MQTT-3.10.4-6] [MQTT-3.11.3-1] [MQTT-3.11.3-2]"
            + " [MQTT-2.2.1-6] [3.1.1: MQTT-2.3.1-7] [3.1.1: MQTT-3.10.4-1] [3.1.1: MQTT-3.10.4-2]"
            + " [3.1.1: MQTT-3.10.4-4] [3.1.1: MQTT-3.10.4-6] UNSUBSCRIBE removes exactly the filters that it names")
    void unsubscribe(Version version) {
        RawMqtt subscriber = connect(version)
                .subscribe(topic + "/a", 1)
                .subscribe(topic + "/b", 1)
                .subscribe(topic + "/c/#", 1);

        Packet unsubAck = subscriber.unsubscribe(topic + "/a", topic + "/+", topic + "/c/#", topic + "/a");

        assertThat(unsubAck.reasons()).isEqualTo(version == V5 ? List.of(0, 0x11, 0, 0x11) : List.of());
        connect(version)
                .publish(topic + "/a", "a", 1)
                .publish(topic + "/b", "b", 1)
                .publish(topic + "/c", "c", 1);
        assertThat(deliveredTexts(subscriber)).containsExactly("b");
    }

    @BothVersions
    @DisplayName("[MQTT-3.10.4-5] [3.1.1: MQTT-3.10.4-5] UNSUBSCRIBE is answered if it removes nothing")
    void unsubscribeFromNothing(Version version) {
        assertThat(connect(version).unsubscribe(topic).reason()).isEqualTo(version == V5 ? 0x11 : 0);
    }

    @BothVersions
    @DisplayName("[MQTT-3.10.4-3] [3.1.1: MQTT-3.10.4-3]"
            + " a delivery that has begun is completed after UNSUBSCRIBE, also on the next connection")
    void unsubscribeInFlight(Version version) {
        RawMqtt subscriber = resume(version).subscribe(topic, 2);
        connect(version).publish(topic, "a", 2).publish(topic, "b", 1);
        Packet first = subscriber.expect(PUBLISH);
        subscriber.expect(PUBLISH);

        subscriber.unsubscribe(topic);

        subscriber.acknowledge(first);
        subscriber.disconnect();
        assertThat(deliveredTexts(resume(version))).containsExactly("b");
    }
}
