/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.DISCONNECT;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wills. One that is due is committed before the next CONNACK of its client id, so a test connects again to show that there is none. */
abstract class WillCases extends ConformanceCases {
    private RawMqtt watcher(Version version) {
        return connect(version).subscribe(topic, 2);
    }

    private Publish will() {
        return message(topic, "gone").qos(1);
    }

    private List<String> publishedOnceSessionEnds(RawMqtt watcher) {
        connect(watcher.version(), client(id));
        return deliveredTexts(watcher);
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, 0", "V3_1_1, 2", "V5, 1", "V5, 2"})
    @DisplayName("[MQTT-3.1.2-7] [MQTT-3.1.2-8] [MQTT-3.1.2-10] [MQTT-3.1.2-14] [3.1.1: MQTT-3.1.2-8]"
            + " [3.1.1: MQTT-3.1.2-10] [3.1.1: MQTT-3.1.2-16]"
            + " a lost connection publishes its will, once and not retained")
    void lostConnection(Version version, int qos) {
        RawMqtt watcher = watcher(version);

        connect(version, client(id).persistent().will(will().qos(qos))).close();

        Packet will = watcher.receive();
        assertThat(will.text()).isEqualTo("gone");
        assertThat(will.qos()).isEqualTo(qos);
        assertThat(publishedOnceSessionEnds(watcher)).isEmpty();
        assertThat(delivered(watcher(version))).isEmpty();
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-15] [3.1.1: MQTT-3.1.2-17] a will may be retained")
    void retainedWill(Version version) {
        RawMqtt watcher = watcher(version);

        connect(version, client(id).will(will().retain())).close();

        watcher.receive();
        assertThat(delivered(watcher(version)))
                .extracting(Packet::text, Packet::retain)
                .containsExactly(tuple("gone", true));
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-10] [MQTT-3.14.4-3] [3.1.1: MQTT-3.1.2-10] [3.1.1: MQTT-3.14.4-3]"
            + " DISCONNECT discards the will, also if the socket is closed at once")
    void disconnected(Version version) {
        RawMqtt watcher = watcher(version);
        RawMqtt leaving = connect(version, client(id).will(will()));

        leaving.send(message(topic, "last words"), 0)
                .send(new Bytes().packet(DISCONNECT))
                .close();

        assertThat(watcher.receive().text()).isEqualTo("last words");
        assertThat(publishedOnceSessionEnds(watcher)).isEmpty();
    }

    @BothVersions
    @DisplayName("[3.1.1: MQTT-3.1.2-12] a connection without a will does not inherit one")
    void noWill(Version version) {
        RawMqtt watcher = watcher(version);
        connect(version, client(id).persistent().will(will())).disconnect();

        resume(version).close();

        assertThat(publishedOnceSessionEnds(watcher)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0x04, 0x80})
    @DisplayName("[MQTT-3.1.2-8] DISCONNECT with any other reason than 0 publishes the will")
    void disconnectedWithWill(int reason) {
        RawMqtt watcher = watcher(V5);

        connect(V5, client(id).will(will())).send(disconnect(reason, new Bytes()));

        assertThat(watcher.receive().text()).isEqualTo("gone");
    }

    @BothVersions
    @DisplayName("[MQTT-3.1.2-8] [3.1.1: MQTT-3.1.2-8] a protocol error publishes the will")
    void protocolError(Version version) {
        RawMqtt watcher = watcher(version);

        connect(version, client(id).will(will())).send(client(id).encode(version));

        assertThat(watcher.receive().text()).isEqualTo("gone");
    }

    @Test
    @DisplayName("[MQTT-3.1.3-10] a will has its properties, except for the delay")
    void properties() {
        RawMqtt watcher = watcher(V5);

        connect(V5, client(id).will(PropertyCases.withAllProperties(will()).with(Property.WILL_DELAY, 0)))
                .close();

        Packet will = watcher.receive();
        PropertyCases.assertAllProperties(will);
        assertThat(will.has(Property.WILL_DELAY)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"V3_1_1, true", "V3_1_1, false", "V5, true", "V5, false"})
    @DisplayName("at a takeover, the old will cannot overtake the first message of the new connection")
    void takeover(Version version, boolean clean) {
        RawMqtt watcher = watcher(version);
        connect(version, client(id).persistent().will(will()));

        connect(version, client(id).persistent().clean(clean)).publish(topic, "back", 1);

        assertThat(deliveredTexts(watcher)).containsExactly("gone", "back");
    }

    @BothVersions
    @DisplayName("a will follows the messages that its connection sent before it was lost")
    void afterLastMessages(Version version) {
        RawMqtt watcher = watcher(version);
        RawMqtt lost = connect(version, client(id).will(will()));
        numbers(30).forEach(n -> lost.publish(topic, n, 0));

        lost.close();

        assertThat(texts(watcher.receiveUntil("gone"))).isEqualTo(numbers(30));
    }

    @Test
    @DisplayName("[MQTT-3.1.2-8] a will waits for its delay, and the session outlives it")
    void delayed() {
        RawMqtt watcher = watcher(V5);
        RawMqtt lost = connect(V5, client(id).persistent().will(will().with(Property.WILL_DELAY, 1)));
        long start = System.nanoTime();

        lost.close();

        assertThat(watcher.receive().text()).isEqualTo("gone");
        assertThat(since(start)).isGreaterThan(Duration.ofMillis(990));
        assertThat(resume(V5).connAck().sessionPresent()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @DisplayName("[MQTT-3.1.3-9] resuming the session within the delay cancels the will")
    void resumedInTime(boolean takeover) {
        RawMqtt watcher = watcher(V5);
        RawMqtt first = connect(V5, client(id).persistent().will(will().with(Property.WILL_DELAY, 3_000)));
        if (!takeover) {
            first.close();
        }

        resume(V5).close();

        assertThat(publishedOnceSessionEnds(watcher)).isEmpty();
    }

    @Test
    @DisplayName("[MQTT-3.1.2-8] a clean start ends the session, and with it the delay")
    void delayEndedByCleanStart() {
        RawMqtt watcher = watcher(V5);

        connect(V5, client(id).persistent().will(will().with(Property.WILL_DELAY, 3_000)))
                .close();

        assertThat(publishedOnceSessionEnds(watcher)).containsExactly("gone");
    }

    @Test
    @DisplayName("[MQTT-3.1.2-8] so does the end of a connection whose session has no expiry")
    void delayEndedWithConnection() {
        RawMqtt watcher = watcher(V5);

        connect(V5, client(id).will(will().with(Property.WILL_DELAY, 3_000))).close();

        assertThat(watcher.receive().text()).isEqualTo("gone");
    }
}
