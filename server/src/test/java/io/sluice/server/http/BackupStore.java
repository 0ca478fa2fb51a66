/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.backup.job.BackupJob;
import io.sluice.backup.job.BackupService;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.registry.store.SavedSchemas;
import io.sluice.server.schemas.PatientRegistry;
import io.sluice.testing.NodeSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Brokers that follow each other on one store. Settings are written as {@code key=value}. */
record BackupStore(Path folder) {
    static final String KEY = "sluice.backup.key=the key of the operator";

    SluiceBroker start(String name, String... settings) {
        SluiceBroker.Builder builder = SluiceBroker.builder().dataDirectory(folder.resolve(name));
        NodeSettings.of(Map.of()).forEach(builder::config);
        configure(builder, settings);
        return builder.start();
    }

    void configure(SluiceBroker.Builder builder, String... settings) {
        PatientRegistry.apply(builder)
                .config("sluice.tier.store", folder.resolve("store").toString())
                .config("sluice.backup.pause.max.ms", "30000")
                .config("sluice.tier.upload.ms", "1")
                .config("log.retention.check.interval.ms", "100");
        Stream.of(settings).map(pair -> pair.split("=", 2)).forEach(pair -> builder.config(pair[0], pair[1]));
    }

    void awaitSchemas(SluiceBroker broker, Predicate<SavedSchemas> condition) {
        Path object =
                folder.resolve("store/" + broker.broker().node().metadata().clusterId() + "/" + SavedSchemas.KEY);
        await("the saved schemas")
                .until(() -> Files.exists(object)
                        && condition.test(SavedSchemas.decode(ByteBuffer.wrap(Files.readAllBytes(object)))));
    }

    /** Only while no broker runs. */
    List<Path> objects() throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("store"))) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    List<Path> objectsWith(byte[] content) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path object : objects()) {
            if (Files.readString(object, StandardCharsets.ISO_8859_1)
                    .contains(new String(content, StandardCharsets.ISO_8859_1))) {
                found.add(object);
            }
        }
        return found;
    }

    static void backUp(SluiceBroker broker, String name) throws Exception {
        BackupService backups = broker.broker().node().service(BackupService.class);
        String id = backups.create(name).get().id();
        BackupJob ended = await("backup " + name)
                .until(() -> backups.job(id).get(), job -> job.state() != BackupJob.State.RUNNING);
        assertThat(ended.error()).isNull();
    }

    /** Creates a topic with one partition. */
    static void createTopic(SluiceBroker broker, String topic, Map<String, String> configs) throws Exception {
        try (Admin admin = admin(broker)) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short)
                                    broker.broker().node().metadata().brokers().size())
                            .configs(configs)))
                    .all()
                    .get();
        }
    }

    static Admin admin(SluiceBroker broker) {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
    }

    static KafkaProducer<String, String> producer(SluiceBroker broker, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put("bootstrap.servers", broker.bootstrap());
        return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
    }

    /** @return the offset */
    static long write(SluiceBroker broker, String topic, String value) throws Exception {
        try (var producer = producer(broker, Map.of())) {
            return producer.send(new ProducerRecord<>(topic, value, value))
                    .get()
                    .offset();
        }
    }

    /** The committed values. */
    static List<String> read(SluiceBroker broker, String topic) {
        var partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        broker.bootstrap(),
                        "fetch.max.wait.ms",
                        10,
                        "isolation.level",
                        "read_committed",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            await("all records of " + topic).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
                return consumer.position(partition) >= end;
            });
        }
        return values;
    }
}
