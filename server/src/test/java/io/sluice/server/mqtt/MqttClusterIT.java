/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.mqtt;

import static io.sluice.server.stored.SampleMqtt.connect;
import static io.sluice.testing.mqtt.Connect.client;
import static io.sluice.testing.mqtt.Publish.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.node.SluiceNode;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.server.stored.SampleMqtt;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Patience;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.node.Readiness;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of MQTT on three nodes, each of which coordinates a third of the sessions. */
@Tag("slow")
class MqttClusterIT {
    private static final List<String> TOPICS = List.of("mqtt", "__mqtt_sessions", "__mqtt_retained");

    /** With this many, the node that stops coordinates some of them, and others do too. */
    private static final int DEVICES = 4;

    private static final List<SluiceBroker.Builder> BUILDERS = new ArrayList<>();
    private static List<SluiceBroker> brokers;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        brokers = ThreeBrokers.start(
                data,
                (builder, index) -> BUILDERS.add(builder.config("sluice.mqtt.listen", "127.0.0.1:0")
                        .config("sluice.mqtt.sessions.topic.num.partitions", "3")));
        connect(brokers.get(0), client(""))
                .subscribe("first", 1)
                .publish("first", "use", 1)
                .disconnect();
    }

    @BeforeEach
    void restartStoppedNodes() {
        for (int i = 0; i < brokers.size(); i++) {
            if (brokers.get(i).broker().whenStopped().toCompletableFuture().isDone()) {
                brokers.set(i, BUILDERS.get(i).start());
            }
        }
    }

    @AfterAll
    static void stop() {
        ThreeBrokers.stop(brokers);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theMessagesOfOneNodeReachTheSubscribersOfAllInOrder(int from) {
        String topic = "across/" + from;
        List<RawMqtt> subscribers = brokers.stream()
                .map(broker -> connect(broker, client("")).subscribe(topic, 2))
                .toList();

        RawMqtt publisher = connect(brokers.get(from), client(""));
        IntStream.rangeClosed(0, 2).forEach(qos -> publisher.publish(topic, "with " + qos, qos));
        publisher.publish(topic, "end", 1).disconnect();

        for (RawMqtt subscriber : subscribers) {
            assertThat(subscriber.receiveUntil("end")).map(Packet::text).containsExactly("with 0", "with 1", "with 2");
            subscriber.disconnect();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRetainedMessageThatAnotherNodeHasJustAcknowledgedIsFound(int from) {
        try (RawMqtt publisher = connect(brokers.get(from), client(""));
                RawMqtt subscriber = connect(brokers.get((from + 1) % 3), client(""))) {
            for (int i = 0; i < 10; i++) {
                String topic = "retained/" + from + "/" + i;
                publisher.publish(message(topic, "old").qos(1).retain());
                publisher.publish(message(topic, "new").qos(1).retain());

                Packet found = subscriber.subscribe(topic, 1).receive();

                assertThat(found.text()).isEqualTo("new");
                assertThat(found.retain()).isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theWillOfATakeoverFromAnotherNodeComesBeforeTheMessagesOfTheSuccessor(int from) {
        // Given
        String topic = "status/" + from;
        try (RawMqtt watcher = connect(brokers.get((from + 2) % 3), client("")).subscribe(topic, 1)) {
            RawMqtt first = connect(
                    brokers.get(from),
                    client("twin").will(message(topic, "offline").qos(1)));

            // When
            RawMqtt second = connect(brokers.get((from + 1) % 3), client("twin"));
            second.publish(topic, "online", 1).disconnect();

            // Then
            assertThat(first.untilClosed()).map(Packet::reason).containsExactly(0x8E);
            assertThat(watcher.receiveUntil("online")).map(Packet::text).containsExactly("offline");
        }
    }

    /** The node that stops also leads the partition of the messages. */
    @ParameterizedTest(name = "abruptly: {0}")
    @ValueSource(booleans = {false, true})
    void theSessionsOfAStoppedNodeContinueElsewhereAndItsWillsArePublishedOnce(boolean abruptly) {
        // Given
        var nodes = brokers.stream().map(broker -> broker.broker().node()).toList();
        TOPICS.forEach(topic -> Readiness.awaitTopic(nodes, topic));
        var messages = nodes.get(0).metadata().topic("mqtt").orElseThrow();
        int leader = messages.partitions().get(0).replicas().get(0) - 1;
        SluiceBroker lost = brokers.get(leader);
        SluiceBroker second = brokers.get((leader + 1) % 3);
        SluiceBroker third = brokers.get((leader + 2) % 3);
        String wills = "wills/" + abruptly;
        List<String> names =
                IntStream.range(0, DEVICES).mapToObj(i -> abruptly + "-" + i).toList();
        List<RawMqtt> connections = new ArrayList<>();
        for (String name : names) {
            connections.add(new SampleMqtt(name).connectDevice(lost));
            connections.add(connect(lost, client(name).will(message(wills, name).qos(1))));
        }
        RawMqtt watcher = connect(third, client("")).subscribe(wills, 1);

        // When
        if (abruptly) {
            // Unlike a broker that closes, this saves no session and hands no partition over.
            Patience.resultOf(((SluiceNode) lost.broker().node()).stop());
        }
        CompletableFuture<Void> closed = CompletableFuture.runAsync(lost::close, OwnThread::start);
        if (!abruptly) {
            closed.join();
        }

        // Then
        assertThat(names.stream().map(name -> watcher.receive().text()).toList())
                .containsExactlyInAnyOrderElementsOf(names);
        for (String name : names) {
            new SampleMqtt(name).publishWaiting(third);
            new SampleMqtt(name).assertComplete(second);
        }
        assertThat(watcher.publish(wills, "end", 1).receiveUntil("end")).isEmpty();
        watcher.disconnect();
        closed.join();
        connections.forEach(RawMqtt::close);
    }
}
