/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;

/** A node with Sluice's own connectors installed, and the clients that feed its sinks and read its topics. */
final class OwnConnectors implements AutoCloseable {
    static final String PASSWORD = "s3cret of the tests";
    private static final int POLLS_PER_LISTING = 10;

    final ConnectNode node;
    private final KafkaProducer<String, String> producer;

    /** Each installation is the arguments of one {@code sluice connect install}. */
    OwnConnectors(Path data, String... installations) throws IOException {
        this(data, Map.of(), installations);
    }

    OwnConnectors(Path data, Map<String, String> settings, String... installations) throws IOException {
        for (String arguments : installations) {
            ConnectNode.command("connect", "install", "--data", data.toString())
                    .with(arguments.split(" "))
                    .run("");
        }
        node = ConnectNode.start(data, settings);
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        node.bootstrap(),
                        "batch.size",
                        1 << 18,
                        "compression.type",
                        "lz4",
                        "max.request.size",
                        4 << 20),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Runs {@code sluice connect create}, which reads the password from its input. */
    Command.Result tryCreate(String password, String... arguments) {
        return creation(arguments).tryRun(password + "\n");
    }

    void create(String... arguments) {
        LoadedCli.run(creation(arguments), PASSWORD + "\n");
    }

    private Command creation(String... arguments) {
        return ConnectNode.command("connect", "create", "--bootstrap", node.bootstrap())
                .with(arguments);
    }

    /** Runs a command that needs no input, without the start of a JVM. */
    Command.Result run(String... words) {
        return LoadedCli.tryRun(ConnectNode.command(words).with("--bootstrap", node.bootstrap()));
    }

    void createTopics(String... topics) {
        for (String topic : topics) {
            node.send("POST", "/v1/topics", Map.of("name", topic, "partitions", 1))
                    .ok();
        }
    }

    /** Sends keys and values in turn. Single quotes in them stand for double quotes. */
    void send(String topic, String... keysAndValues) {
        for (int i = 0; i < keysAndValues.length; i += 2) {
            var unused = producer.send(new ProducerRecord<>(topic, json(keysAndValues[i]), json(keysAndValues[i + 1])));
        }
        producer.flush();
    }

    /** A wait that ends soon after a task has failed. Listing all tasks at each poll would slow them down. */
    ConditionFactory awaiting() {
        var polls = new AtomicInteger();
        Callable<Boolean> failed = () -> {
            if (polls.getAndIncrement() % POLLS_PER_LISTING == 0) {
                String states = node.get("/connect/connectors?expand=status").body();
                assertThat(states).doesNotContain("\"FAILED\"");
            }
            return false;
        };
        return await().failFast(failed);
    }

    /** The committed records of a topic with one partition, once there are that many. */
    List<ConsumerRecord<String, String>> read(String topic, int count) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                50);
        var records = new ArrayList<ConsumerRecord<String, String>>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            awaiting().until(() -> {
                for (var polled = consumer.poll(Duration.ofMillis(100));
                        !polled.isEmpty();
                        polled = consumer.poll(Duration.ofMillis(100))) {
                    polled.forEach(records::add);
                }
                return records.size() >= count;
            });
        }
        return records;
    }

    /** The lines that say why a connector has refused records. */
    List<String> deadLetters(String connector, int count) {
        return read(connector + ".dead-letters", count).stream()
                .map(record -> record.headers().lastHeader("__connect.errors.exception.message"))
                .map(header -> new String(header.value(), UTF_8))
                .toList();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        node.close();
    }

    private static String json(String text) {
        return text == null ? null : text.replace('\'', '"');
    }
}
