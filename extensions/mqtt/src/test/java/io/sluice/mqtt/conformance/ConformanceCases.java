/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.PacketType.DISCONNECT;
import static io.sluice.testing.mqtt.PacketType.PINGREQ;
import static io.sluice.testing.mqtt.PacketType.PINGRESP;
import static io.sluice.testing.mqtt.PacketType.PUBACK;
import static io.sluice.testing.mqtt.Publish.message;
import static io.sluice.testing.mqtt.Version.V5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.mqtt.Bytes;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** What the subjects of {@link ConformanceIT} have in common. Each test has topics and client ids of its own. */
abstract class ConformanceCases {
    static final String MARKER = "marker";

    private static final AtomicInteger NAMES = new AtomicInteger();

    final String topic = unique("topic");
    final String id = unique("client");

    private final List<RawMqtt> opened = new ArrayList<>();

    static String unique(String prefix) {
        return prefix + NAMES.incrementAndGet();
    }

    @AfterEach
    void closeConnections() {
        opened.forEach(RawMqtt::close);
    }

    RawMqtt closedLater(RawMqtt connection) {
        opened.add(connection);
        return connection;
    }

    RawMqtt open(Version version) {
        return closedLater(RawMqtt.open(ConformanceIT.broker().address(), version));
    }

    RawMqtt connect(Version version, Connect connect) {
        return open(version).connect(connect);
    }

    /** Some other client, with a clean session. */
    RawMqtt connect(Version version) {
        return connect(version, client(unique("other")));
    }

    /** Starts or resumes the persistent session of this test. */
    RawMqtt resume(Version version) {
        return connect(version, client(id).persistent());
    }

    /** All that the client gets of the messages that are in the default topic by now. A marker shows where they end. */
    List<Packet> delivered(RawMqtt subscriber) {
        String marker = unique(MARKER);
        subscriber.subscribe(marker, 1).publish(marker, marker, 1);
        return subscriber.receiveUntil(marker);
    }

    List<String> deliveredTexts(RawMqtt subscriber) {
        return texts(delivered(subscriber));
    }

    static List<String> texts(List<Packet> messages) {
        return messages.stream().map(Packet::text).toList();
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    static List<Packet> receive(RawMqtt subscriber, int count) {
        return Stream.generate(subscriber::receive).limit(count).toList();
    }

    /** Publishes with QoS 1 and several messages in flight, and returns when all are acknowledged. */
    static void publishAll(RawMqtt publisher, List<Publish> messages) {
        int window = 20;
        for (int i = 0; i < messages.size() + window; i++) {
            if (i >= window) {
                assertThat(publisher.acknowledgement(PUBACK, i - window + 1).reason())
                        .isLessThan(0x80);
            }
            if (i < messages.size()) {
                publisher.send(messages.get(i).qos(1), i + 1);
            }
        }
    }

    /** A message that its topic refuses. */
    Publish refused() {
        return message(ConformanceBroker.SMALL + "/" + topic, new byte[2_000]);
    }

    static byte[] disconnect(int reason, Bytes properties) {
        return new Bytes().u8(reason).properties(V5, properties).packet(DISCONNECT);
    }

    /** Fails if a message comes before the answer to a ping. */
    static void assertNothingSent(RawMqtt subscriber) {
        subscriber.send(new Bytes().packet(PINGREQ)).expect(PINGRESP);
    }

    /** The server closes the connection. In version 5, its only packet before that is a DISCONNECT with this reason. */
    static void assertDisconnected(RawMqtt connection, int reason) {
        List<Packet> last = connection.untilClosed();
        if (connection.version() == V5) {
            assertThat(last).extracting(Packet::type, Packet::reason).containsExactly(tuple(DISCONNECT, reason));
        } else {
            assertThat(last).isEmpty();
        }
    }

    /** For tests of expiry, whose subject is time. */
    static void letPass(Duration time) {
        long start = System.nanoTime();
        await().until(() -> since(start).compareTo(time) > 0);
    }

    static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
