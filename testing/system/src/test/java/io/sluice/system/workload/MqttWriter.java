/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.PacketType;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/** Publishes with QoS 1, and subscribes to its own messages in a persistent session. The session must stay, and deliver each acknowledged one. */
final class MqttWriter extends SingleWriter {
    /** The default route leads to this topic. */
    static final String TOPIC = "mqtt";

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private RawMqtt connection;
    private boolean isSubscribed;

    MqttWriter(Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super("mqtt", options, nodes, recorder);
        assertThat(options.topic()).as("the topic of the workload").isEqualTo(TOPIC);
    }

    @Override
    long write(TopicPartition partition, String value) throws IOException {
        if (connection == null) {
            connect();
        }
        connection.send(Publish.message(keyOf(partition), value).qos(1), 1);
        expect(PacketType.PUBACK);
        acknowledged.add(value);
        return -1;
    }

    private void connect() throws IOException {
        connection = RawMqtt.open(node().mqtt(), Version.V5);
        connection.send(Connect.client("device").persistent().encode(Version.V5));
        Packet connAck = expect(PacketType.CONNACK);
        if (isSubscribed) {
            assertThat(connAck.sessionPresent()).as("the session is present").isTrue();
        } else {
            connection.subscribe("device/#", 1);
            isSubscribed = true;
        }
    }

    /** Takes the messages that come first. */
    private Packet expect(PacketType type) throws IOException {
        Packet packet = connection.next();
        for (; packet != null && packet.type() == PacketType.PUBLISH; packet = connection.next()) {
            received.add(packet.text());
            connection.acknowledge(packet);
        }
        if (packet == null || packet.type() != type || packet.reason() >= 0x80) {
            throw new IOException("expected " + type + ", but got " + packet);
        }
        return packet;
    }

    /** The MQTT topic is the record's key, which chooses the partition. */
    private String keyOf(TopicPartition partition) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "device/" + i)
                .filter(key -> Utils.toPositive(Utils.murmur2(key.getBytes(UTF_8))) % options.partitionCount()
                        == partition.partition())
                .findFirst()
                .orElseThrow();
    }

    @Override
    void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    @Override
    void verify(Set<String> values) {
        acknowledged.removeAll(received);
        try (RawMqtt last = RawMqtt.open(node().mqtt(), Version.V5)) {
            last.connect(Connect.client("device").persistent());
            while (!acknowledged.isEmpty()) {
                acknowledged.remove(last.receive().text());
            }
        } catch (AssertionError e) {
            throw new AssertionError("the MQTT session has not delivered " + acknowledged, e);
        }
    }
}
