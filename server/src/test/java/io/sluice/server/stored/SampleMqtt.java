/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.Publish.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.mqtt.session.Clients;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.PacketType;
import io.sluice.testing.mqtt.Property;
import io.sluice.testing.mqtt.Publish;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * All that MQTT keeps for a device: a session with a message at each step of its exchange, a delayed will and a retained message.
 *
 * @param name begins its client ids and its MQTT topics
 */
public record SampleMqtt(String name) {
    public static final long FOREVER_SECONDS = 0xFFFF_FFFFL;

    private static final int UNRELEASED_ID = 77;
    private static final String END = "end";

    /** Argument: the data folder to write. */
    public static void main(String[] arguments) throws Exception {
        try (SluiceBroker broker = builder(Path.of(arguments[0])).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("mqtt", 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
                    .all()
                    .get();
            new SampleMqtt("truck").create(broker);
            // Without their checkpoints, a later version would derive the contents of these topics from the messages.
            Map<TopicPartition, Long> before = ends(admin);
            await("the checkpoints")
                    .until(() ->
                            ends(admin).entrySet().stream().allMatch(end -> end.getValue() > before.get(end.getKey())));
        }
    }

    private static Map<TopicPartition, Long> ends(Admin admin) throws Exception {
        return admin
                .listOffsets(Map.of(
                        new TopicPartition("__mqtt_sessions", 0),
                        OffsetSpec.latest(),
                        new TopicPartition("__mqtt_retained", 0),
                        OffsetSpec.latest()))
                .all()
                .get()
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, end -> end.getValue().offset()));
    }

    /** A single node on which no session expires. */
    public static SluiceBroker.Builder builder(Path data) {
        return SluiceBroker.builder()
                .dataDirectory(data)
                .config("sluice.mqtt.listen", "127.0.0.1:0")
                .config("sluice.mqtt.sessions.topic.num.partitions", "1")
                .config("sluice.mqtt.session.expiry.max.seconds", Long.toString(FOREVER_SECONDS));
    }

    public static InetSocketAddress address(String hostAndPort) {
        URI uri = URI.create("mqtt://" + hostAndPort);
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }

    /** Connects with MQTT 5, and tries again as a device would while the server is unavailable or busy. */
    public static RawMqtt connect(SluiceBroker broker, Connect connect) {
        RawMqtt accepted = await("CONNACK")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            RawMqtt client =
                                    RawMqtt.open(address(broker.broker().mqtt().orElseThrow()), Version.V5);
                            if (!client.isAnswered(connect)) {
                                client.close();
                            }
                            return client;
                        },
                        client -> client.connAck() != null);
        assertThat(accepted.connAck().reason()).as("%s", accepted.connAck()).isZero();
        return accepted;
    }

    /** Leaves all clients offline. */
    public void create(SluiceBroker broker) {
        connectDevice(broker).close();
        Clients clients = broker.broker().node().service(Clients.class);
        await("the end of all connections")
                .until(() ->
                        clients.list("", "", "", 1).toCompletableFuture().get().connected() == 0);
        publishWaiting(broker);
    }

    /** Returns the connection of the device, with its exchanges unfinished. */
    public RawMqtt connectDevice(SluiceBroker broker) {
        connect(broker, session("office")).subscribe(name + "/up", 2).disconnect();
        Publish will = message(name + "/will", "gone").qos(1).with(Property.WILL_DELAY, FOREVER_SECONDS - 1);
        connect(broker, session("sleeper").will(will)).close();

        RawMqtt device = connect(broker, session("device")).subscribe(name + "/down", 2);
        RawMqtt sender = connect(broker, client(""));
        sender.publish(message(name + "/state", "parked").qos(1).retain().userProperty("unit", "none"));
        sender.publish(name + "/down", "received 2", 2);
        int id = device.expect(PacketType.PUBLISH).id();
        device.send(PacketType.PUBREC, id).acknowledgement(PacketType.PUBREL, id);
        sender.publish(name + "/down", "sent 1", 1)
                .publish(name + "/down", "sent 2", 2)
                .disconnect();
        assertThat(device.expect(PacketType.PUBLISH).text()).isEqualTo("sent 1");
        assertThat(device.expect(PacketType.PUBLISH).text()).isEqualTo("sent 2");
        device.send(unreleased(), UNRELEASED_ID);
        assertThat(device.acknowledgement(PacketType.PUBREC, UNRELEASED_ID).reason())
                .isZero();
        return device;
    }

    public void publishWaiting(SluiceBroker broker) {
        connect(broker, client(""))
                .publish(name + "/down", "waiting 1", 1)
                .publish(name + "/down", "waiting 2", 2)
                .disconnect();
    }

    /** Uses up what was kept. */
    public void assertComplete(SluiceBroker broker) {
        try (RawMqtt other = connect(broker, client(""));
                RawMqtt device = connect(broker, session("device"))) {
            assertThat(device.connAck().sessionPresent())
                    .as("the session of %s", name)
                    .isTrue();
            other.publish(name + "/down", END, 1);
            assertOutgoingContinues(device);
            assertIncomingIsStoredOnce(broker, device);

            Packet retained = other.subscribe(name + "/state", 1).receive();
            assertThat(retained.text()).isEqualTo("parked");
            assertThat(retained.retain()).isTrue();
            assertThat(retained.all(Property.USER_PROPERTY)).containsExactly(Map.entry("unit", "none"));

            assertWillIsDueWhenItsSessionEnds(broker, other);
        }
    }

    private static void assertOutgoingContinues(RawMqtt device) {
        List<Packet> messages = new ArrayList<>();
        List<Packet> releases = new ArrayList<>();
        while (messages.isEmpty() || !messages.get(messages.size() - 1).text().equals(END)) {
            Packet packet = device.next();
            assertThat(packet).as("the packet after %s", messages).isNotNull();
            assertThat(packet.type()).as("%s", packet).isIn(PacketType.PUBLISH, PacketType.PUBREL);
            (packet.type() == PacketType.PUBLISH ? messages : releases).add(packet);
        }
        assertThat(messages).map(Packet::text).containsExactly("sent 1", "sent 2", "waiting 1", "waiting 2", END);
        assertThat(messages).map(Packet::qos).containsExactly(1, 2, 1, 2, 1);
        assertThat(messages.get(1).dup())
                .as("the DUP flag of the repeated QoS 2 message")
                .isTrue();
        assertThat(releases).hasSize(1);
        device.send(PacketType.PUBCOMP, releases.get(0).id());
        messages.forEach(device::acknowledge);
    }

    private void assertIncomingIsStoredOnce(SluiceBroker broker, RawMqtt device) {
        device.send(unreleased().dup(), UNRELEASED_ID);
        assertThat(device.acknowledgement(PacketType.PUBREC, UNRELEASED_ID).reason())
                .isZero();
        device.send(PacketType.PUBREL, UNRELEASED_ID);
        assertThat(device.acknowledgement(PacketType.PUBCOMP, UNRELEASED_ID).reason())
                .isZero();
        device.publish(name + "/up", END, 2);
        try (RawMqtt office = connect(broker, session("office"))) {
            assertThat(office.receiveUntil(END)).map(Packet::text).containsExactly("unreleased");
        }
    }

    private void assertWillIsDueWhenItsSessionEnds(SluiceBroker broker, RawMqtt watcher) {
        watcher.subscribe(name + "/will", 1);
        connect(broker, client(name + "-sleeper"))
                .publish(name + "/will", END, 1)
                .disconnect();
        assertThat(watcher.receiveUntil(END)).map(Packet::text).containsExactly("gone");
    }

    private Publish unreleased() {
        return message(name + "/up", "unreleased").qos(2);
    }

    private Connect session(String role) {
        return client(name + "-" + role).clean(false).with(Property.SESSION_EXPIRY, FOREVER_SECONDS);
    }
}
