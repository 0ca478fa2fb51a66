/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.hivemq.client.mqtt.MqttClient;
import com.hivemq.client.mqtt.MqttClientBuilder;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt3.Mqtt3BlockingClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.server.stored.SampleMqtt;
import io.sluice.testing.Checkout;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.Packet;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Subscribe;
import io.sluice.testing.mqtt.Version;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four libraries in both versions of MQTT, a Kafka client and a page chat with each other. Each greets once with each QoS. */
@Tag("slow")
class RealClientsIT {
    private static final String HOST = "127.0.0.1";
    private static final String PYTHON = "/usr/bin/python3";
    private static final String GREETING = "Grüße ";

    /** What each member has received, as lines of topic and payload. */
    private final Map<String, Callable<List<String>>> members = new LinkedHashMap<>();

    /** For the members that do not greet by themselves when they get "go". */
    private final List<Greeter> greeters = new ArrayList<>();

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path folder;

    private SluiceBroker broker;
    private int port;

    private interface Greeter {
        void greet(int qos) throws Exception;
    }

    @BeforeAll
    static void requireClients() {
        Requirement.NODE.check();
        Requirement.check(
                "the MQTT clients of testing/system/install-clients.sh",
                Files.isDirectory(nodeModules())
                        && Requirement.succeeds("sh", "-c", "command -v mosquitto_sub")
                        && Requirement.succeeds(PYTHON, "-c", "import paho.mqtt.client"));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void everyClientGetsTheMessagesOfAllOnceAndInOrder() throws Exception {
        // Given: the retained message shows that a member has subscribed
        startBroker();
        mosquittoPub("-t", "chat/host", "-q", "1", "-r", "-m", "welcome");
        joinAll();
        awaitEverywhere(List.of("chat/host welcome"));

        // When
        mosquittoPub("-t", "chat/host", "-q", "1", "-m", "go");
        for (Greeter greeter : greeters) {
            for (int qos = 0; qos <= 2; qos++) {
                greeter.greet(qos);
            }
        }

        // Then
        awaitEverywhere(members.keySet().stream()
                .flatMap(name -> Stream.of(0, 1, 2).map(qos -> "chat/" + name + " " + GREETING + qos))
                .toList());
        mosquittoPub("-t", "chat/host", "-q", "2", "-m", "bye");
        awaitEverywhere(List.of("chat/host bye"));
        List<String> log = members.get("kafka").call();
        assertThat(log).hasSize(3 * members.size() + 3);
        for (var member : members.entrySet()) {
            List<String> received = member.getValue().call();
            assertThat(received).as(member.getKey()).containsExactlyInAnyOrderElementsOf(log);
            // Libraries may hand over a message with QoS 2 only after PUBREL, so others can overtake it.
            assertThat(received)
                    .as(member.getKey())
                    .containsSubsequence(
                            log.stream().filter(line -> line.endsWith(" 1")).toList());
        }
    }

    @Test
    void aBridgeOfMosquittoAndAClientOfVersion31PassEachMessageOnce() throws Exception {
        // Given
        startBroker();
        mosquittoPub("-V", "31", "-t", "chat/host", "-q", "1", "-r", "-m", "welcome");
        String far = String.valueOf(ReservedPorts.next());
        Path settings = Files.writeString(folder.resolve("mosquitto.conf"), """
            listener %s %s
            allow_anonymous true
            connection sluice
            address %s:%d
            topic chat/# both 1
            """.formatted(far, HOST, HOST, port));
        start(folder.resolve("mosquitto"), List.of("/usr/sbin/mosquitto", "-c", settings.toString()));
        var address = SampleMqtt.address(HOST + ":" + far);
        try (RawMqtt device =
                await().ignoreExceptions().until(() -> RawMqtt.open(address, Version.V5), opened -> true)) {
            device.connect(Connect.client("far")).subscribe("chat/#", 1 | Subscribe.RETAIN_AS_PUBLISHED);
            assertThat(device.receive().text()).isEqualTo("welcome");
            RawMqtt near = SampleMqtt.connect(broker, Connect.client("near")).subscribe("chat/far", 1);
            opened.push(near);

            // When
            device.publish("chat/far", "hello", 1);
            assertThat(near.receive().text()).isEqualTo("hello");
            mosquittoPub("-t", "chat/host", "-q", "1", "-r", "-m", "bye");

            // Then
            assertThat(List.of(device.receive(), device.receive()))
                    .extracting(Packet::text, Packet::retain)
                    .containsExactly(tuple("hello", false), tuple("bye", true));
        }
    }

    private void startBroker() {
        SluiceBroker.Builder builder = SluiceBroker.builder()
                .config("sluice.http.listen", HOST + ":0")
                .config("sluice.mqtt.listen", HOST + ":0");
        NodeSettings.of(Map.of("sluice.mqtt.routes", "chat/{key}=chat")).forEach(builder::config);
        broker = builder.start();
        opened.push(broker);
        port = URI.create("mqtt://" + broker.broker().mqtt().orElseThrow()).getPort();
    }

    private void joinAll() throws IOException {
        for (String level : List.of("4", "5")) {
            joinWithMosquitto(level.equals("4") ? "mqttv311" : "mqttv5");
            for (String transport : List.of("tcp", "websockets")) {
                String name = "paho-" + level + "-" + transport;
                join(name, PYTHON, program("chat.py"), name, "" + port, level, transport);
            }
            for (String scheme : List.of("mqtt", "ws")) {
                String name = "npm-" + level + "-" + scheme;
                join(name, "node", program("chat.cjs"), name, scheme + "://" + HOST + ":" + port, level);
            }
        }
        String http = broker.http().orElseThrow().toString();
        join("page", "node", "--no-warnings", program("page.mjs"), "page", http);
        joinWithHiveMq3();
        joinWithHiveMq5();
        joinWithKafka();
    }

    private void joinWithMosquitto(String version) throws IOException {
        String name = "mosquitto-" + version;
        join(name, "mosquitto_sub", "-h", HOST, "-p", "" + port, "-V", version, "-q", "2", "-v", "-t", "chat/+");
        greeters.add(qos -> {
            // The locale could change an argument.
            Path payload = Files.writeString(folder.resolve("payload"), GREETING + qos);
            mosquittoPub("-V", version, "-t", "chat/" + name, "-q", "" + qos, "-f", payload.toString());
        });
    }

    private void joinWithHiveMq3() {
        List<String> received = new CopyOnWriteArrayList<>();
        Mqtt3BlockingClient client = hiveMq().useMqttVersion3().buildBlocking();
        client.connect();
        opened.push(client::disconnect);
        client.toAsync()
                .subscribeWith()
                .topicFilter("chat/+")
                .qos(MqttQos.EXACTLY_ONCE)
                .callback(each -> received.add(each.getTopic() + " " + new String(each.getPayloadAsBytes(), UTF_8)))
                .send()
                .join();
        members.put("hivemq-4", () -> List.copyOf(received));
        greeters.add(qos -> client.publishWith()
                .topic("chat/hivemq-4")
                .qos(MqttQos.fromCode(qos))
                .payload((GREETING + qos).getBytes(UTF_8))
                .send());
    }

    private void joinWithHiveMq5() {
        List<String> received = new CopyOnWriteArrayList<>();
        Mqtt5BlockingClient client = hiveMq().useMqttVersion5().buildBlocking();
        client.connect();
        opened.push(client::disconnect);
        client.toAsync()
                .subscribeWith()
                .topicFilter("chat/+")
                .qos(MqttQos.EXACTLY_ONCE)
                .callback(each -> received.add(each.getTopic() + " " + new String(each.getPayloadAsBytes(), UTF_8)))
                .send()
                .join();
        members.put("hivemq-5", () -> List.copyOf(received));
        greeters.add(qos -> client.publishWith()
                .topic("chat/hivemq-5")
                .qos(MqttQos.fromCode(qos))
                .payload((GREETING + qos).getBytes(UTF_8))
                .send());
    }

    private MqttClientBuilder hiveMq() {
        return MqttClient.builder().serverHost(HOST).serverPort(port);
    }

    private void joinWithKafka() {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrap());
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        opened.push(producer);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        opened.push(consumer);
        consumer.assign(List.of(new TopicPartition("chat", 0)));
        consumer.seekToBeginning(consumer.assignment());
        List<String> received = new CopyOnWriteArrayList<>();
        members.put("kafka", () -> {
            consumer.poll(Duration.ofMillis(20))
                    .forEach(each -> received.add("chat/" + each.key() + " " + each.value()));
            return List.copyOf(received);
        });
        greeters.add(number -> producer.send(new ProducerRecord<>("chat", "kafka", GREETING + number))
                .get());
    }

    private void join(String name, String... command) throws IOException {
        Path output = folder.resolve(name);
        start(output, List.of(command));
        members.put(
                name,
                () -> new String(Files.readAllBytes(output), UTF_8).lines().toList());
    }

    private void mosquittoPub(String... options) throws Exception {
        Path output = folder.resolve("mosquitto_pub");
        Process process = start(
                output,
                Stream.concat(Stream.of("mosquitto_pub", "-h", HOST, "-p", "" + port), Stream.of(options))
                        .toList());
        assertThat(process.waitFor(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(output).content().isEmpty();
        assertThat(process.exitValue()).isZero();
    }

    private Process start(Path output, List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("NODE_PATH", nodeModules().toString());
        builder.environment().put("PYTHONUTF8", "1");
        Process process = builder.start();
        opened.push(() -> process.destroyForcibly().waitFor());
        return process;
    }

    private void awaitEverywhere(List<String> lines) {
        members.forEach((name, received) -> await().pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(received.call()).as(name).containsAll(lines)));
    }

    private static String program(String name) {
        return Checkout.file("testing/system/clients/mqtt/" + name).toString();
    }

    private static Path nodeModules() {
        return Checkout.file("testing/system").resolve("target/clients/mqtt/node_modules");
    }
}
