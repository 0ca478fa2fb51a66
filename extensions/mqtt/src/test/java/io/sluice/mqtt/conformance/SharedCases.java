/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.PacketType.PINGREQ;
import static io.sluice.testing.mqtt.PacketType.PINGRESP;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.PacketType.PUBLISH;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Subscribe.filter;
import static io.sluice.testing.mqtt.Version.V3_1_1;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.RawMqtt;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shared subscriptions. */
abstract class SharedCases extends ConformanceCases {
    private final String jobs = ConformanceBroker.JOBS + "/" + topic;
    private final String shared = "$share/workers/" + jobs;

    /** Takes what each member has been sent, until there are this many messages. */
    private static List<String> receiveTogether(List<RawMqtt> members, int count) {
        List<String> received = new ArrayList<>();
        await().until(() -> {
            for (RawMqtt member : members) {
                member.send(new Bytes().packet(PINGREQ));
                for (Packet packet = member.next(); packet.type() != PINGRESP; packet = member.next()) {
                    received.add(member.acknowledge(packet).text());
                }
            }
            return received.size() >= count;
        });
        return received;
    }

    @Test
    @DisplayName("members of both versions share the matching messages, and other groups and subscribers get their own"
            + " copies")
    void eachMessageOnce() {
        List<RawMqtt> members =
                List.of(connect(V5).subscribe(shared, 1), connect(V3_1_1).subscribe(shared, 1));
        RawMqtt otherGroup = connect(V5).subscribe("$share/others/" + jobs, 1);
        RawMqtt ordinary = connect(V5).subscribe(jobs, 1);

        publishAll(
                connect(V5).publish(jobs + "/no", "no match", 1),
                numbers(100).stream().map(n -> message(jobs, n)).toList());

        assertThat(receiveTogether(members, 100)).containsExactlyInAnyOrderElementsOf(numbers(100));
        assertThat(texts(receive(otherGroup, 100))).containsExactlyInAnyOrderElementsOf(numbers(100));
        assertThat(texts(receive(ordinary, 100))).isEqualTo(numbers(100));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1"})
    @DisplayName("[MQTT-4.8.2-3] a member gets at most QoS 1, its subscription identifier, and no retained message")
    void grantedQos(int requested, int granted) {
        RawMqtt publisher =
                connect(V5).publish(message(topic, "retained").qos(1).retain());
        RawMqtt member = connect(V5);

        Packet subAck =
                member.subscribe(filter("$share/workers/" + topic, requested).with(Property.SUBSCRIPTION_ID, 4));

        assertThat(subAck.reasons()).containsExactly(granted);
        publisher.publish(topic, "new", 2);
        assertThat(List.of(member.receive()))
                .extracting(Packet::topic, Packet::text, Packet::qos, packet -> packet.all(Property.SUBSCRIPTION_ID))
                .containsExactly(tuple(topic, "new", granted, List.of(4L)));
    }

    @Test
    @DisplayName("[MQTT-4.8.2-1] [MQTT-4.8.2-2] a share needs a name without wildcards, and a filter")
    void invalid() {
        for (String invalid :
                List.of("$share//a", "$share/name", "$share/name/", "$share/+/a", "$share/n#/a", "$share/name/a#")) {
            assertThat(connect(V5).subscribe(filter(invalid, 1)).reasons())
                    .as(invalid)
                    .containsExactly(0x8F);
        }
    }

    @Test
    @DisplayName("[MQTT-4.8.2-6]"
            + " when a member is lost, another gets its open message, but not the accepted or the refused one")
    void lostMember() {
        RawMqtt first = connect(V5).subscribe(shared, 1);
        RawMqtt publisher = connect(V5)
                .publish(jobs, "accepted", 1)
                .publish(jobs, "refused", 1)
                .publish(jobs, "open", 1);
        first.receive();
        first.send(new Bytes().u16(first.expect(PUBLISH).id()).u8(0x80).packet(PUBACK));
        first.expect(PUBLISH);
        RawMqtt second = connect(V5).subscribe(shared, 1);

        first.ping().close();

        assertThat(second.receive().text()).isEqualTo("open");
        publisher.publish(jobs, MARKER, 1);
        assertThat(second.receiveUntil(MARKER)).isEmpty();
    }

    @Test
    @DisplayName("a member that has unsubscribed gets nothing more")
    void unsubscribed() {
        RawMqtt leaving = connect(V5).subscribe(shared, 1);
        RawMqtt staying = connect(V5).subscribe(shared, 1);

        assertThat(leaving.unsubscribe(shared).reasons()).containsExactly(0);

        publishAll(connect(V5), numbers(10).stream().map(n -> message(jobs, n)).toList());
        assertThat(texts(receive(staying, 10))).containsExactlyInAnyOrderElementsOf(numbers(10));
        assertNothingSent(leaving);
    }

    @Test
    @DisplayName("a persistent session is a member again when it returns, and finds the backlog")
    void resumedMember() {
        resume(V5).subscribe(shared, 1).disconnect();
        connect(V5).publish(jobs, "waiting", 1);

        RawMqtt back = resume(V5);

        assertThat(back.receive().text()).isEqualTo("waiting");
    }
}
