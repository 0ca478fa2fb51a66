/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.SluiceProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A browser, Kafka's share consumer and a Python worker with REST leases share one queue. */
@Tag("browser")
@Timeout(600)
class MixedQueueIT {
    private static final String NAME = "jobs";
    private static final int RECORDS = 100_000;

    private final List<String> acceptedInJava = new ArrayList<>();
    private int produced;

    @Test
    void everyRecordIsAcceptedOnce(@TempDir Path data) throws Exception {
        try (SluiceProcess broker = SluiceProcess.in(data)
                .httpPort(0)
                .set("group.share.record.lock.duration.ms", 300_000)
                .set("group.share.max.record.lock.duration.ms", 300_000)
                .start()) {
            Map<String, Object> config = Map.of("bootstrap.servers", broker.bootstrap(), "group.id", NAME);
            createQueue(config);
            String[] queue = {broker.http(), NAME, NAME};
            Command chromium = Command.of(
                            "node", Installed.program("browser/worker.cjs").toString())
                    .withEnvironment(
                            "NODE_PATH",
                            Installed.folder("browser").resolve("node_modules").toString());
            try (Daemon browser = new Daemon("queue-browser", chromium.with(queue));
                    Daemon python = new Daemon(
                            "queue-python",
                            Command.python("python3-rest/worker.py").with(queue));
                    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
                    var consumer =
                            new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(NAME));
                browser.awaiting("all three work").until(() -> {
                    python.assertAlive();
                    produce(producer, 300);
                    if (acceptedInJava.isEmpty()) {
                        // A consumer that keeps polling could take everything.
                        consume(consumer);
                    }
                    return !browser.output().isEmpty() && !python.output().isEmpty() && !acceptedInJava.isEmpty();
                });

                produce(producer, RECORDS);
                browser.awaiting("all records are accepted")
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> {
                            python.assertAlive();
                            return consume(consumer) == 0
                                    && accepted(browser, python).size() >= produced;
                        });

                assertThat(accepted(browser, python).stream()
                                .mapToInt(Integer::parseInt)
                                .sorted()
                                .toArray())
                        .isEqualTo(IntStream.range(0, produced).toArray());
            }
        }
    }

    private static void createQueue(Map<String, Object> config) throws Exception {
        try (Admin admin = Admin.create(config)) {
            admin.createTopics(List.of(new NewTopic(NAME, 3, (short) 1))).all().get();
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, NAME), List.of(earliest)))
                    .all()
                    .get();
        }
    }

    private void produce(KafkaProducer<String, String> producer, int count) {
        for (int i = 0; i < count; i++) {
            String number = Integer.toString(produced++);
            Future<?> unused = producer.send(new ProducerRecord<>(NAME, number, number));
        }
        producer.flush();
    }

    private int consume(KafkaShareConsumer<String, String> consumer) {
        var records = consumer.poll(Duration.ofMillis(200));
        assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
        records.forEach(record -> acceptedInJava.add(record.value()));
        return records.count();
    }

    private List<String> accepted(Daemon... workers) throws IOException {
        List<String> all = new ArrayList<>(acceptedInJava);
        for (Daemon worker : workers) {
            String output = worker.output();
            output.substring(0, output.lastIndexOf('\n') + 1).lines().forEach(all::add);
        }
        return all;
    }
}
