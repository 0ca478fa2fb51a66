/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.log.LogView;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.node.SluiceNode;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A tiered topic with one partition, in which each record begins with its offset. It keeps only its active segment on disk. */
final class TopicUnderTest implements AutoCloseable {
    static final int RECORD_BYTES = 1_000;
    static final int RECORDS_PER_SEGMENT = 16;

    final String name;
    final UUID id;
    final TopicPartition partition;

    private final Cluster cluster;
    private final Path store;
    private KafkaProducer<byte[], byte[]> producer;
    private long written;

    /** @param replicas the first leads */
    TopicUnderTest(Cluster cluster, Path store, String name, List<Integer> replicas, Map<String, String> own)
            throws Exception {
        Map<String, String> configs = new HashMap<>(Map.of(
                "remote.storage.enable", "true",
                "local.retention.bytes", "0",
                "internal.segment.bytes", Integer.toString(RECORDS_PER_SEGMENT * (RECORD_BYTES + 100))));
        configs.putAll(own);
        cluster.create(new NewTopic(name, Map.of(0, replicas)).configs(configs));
        this.cluster = cluster;
        this.store = store.resolve(cluster.nodes().get(0).metadata().clusterId());
        this.name = name;
        this.id = cluster.nodes().get(0).metadata().topic(name).orElseThrow().id();
        this.partition = new TopicPartition(name, 0);
    }

    long written() {
        return written;
    }

    /** An idempotent producer that puts each record into a batch of its own. */
    KafkaProducer<byte[], byte[]> newProducer(Map<String, Object> own) {
        Map<String, Object> configs = new HashMap<>(own);
        configs.putAll(Map.of("bootstrap.servers", cluster.bootstrap(), "batch.size", RECORD_BYTES, "linger.ms", 0));
        return new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer());
    }

    void write(int records) throws Exception {
        write(records, RECORD_BYTES);
    }

    void write(int records, int bytes) throws Exception {
        if (producer == null) {
            producer = newProducer(Map.of());
        }
        write(producer, records, bytes);
    }

    void write(KafkaProducer<byte[], byte[]> with, int records, int bytes) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            sent.add(with.send(new ProducerRecord<>(
                    name, ByteBuffer.allocate(bytes).putLong(written + i).array())));
        }
        for (Future<RecordMetadata> one : sent) {
            assertThat(one.get().offset()).isEqualTo(written);
            written++;
        }
    }

    /** A consumer that starts at the beginning gets every record from this offset on. */
    void assertReadableFrom(long start) {
        List<Long> read = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "auto.offset.reset", "none", "fetch.max.wait.ms", 50),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record ->
                                        read.add(ByteBuffer.wrap(record.value()).getLong()));
                        return consumer.position(partition) >= written;
                    });
        }
        assertThat(read).isEqualTo(LongStream.range(start, written).boxed().toList());
    }

    /** Waits until the replica on a node leads or follows. */
    LogView view(int node) {
        SluiceNode on = cluster.member(node).node();
        return await().until(
                        () -> Optional.ofNullable(on.leader(id, 0)).or(() -> Optional.ofNullable(on.follower(id, 0))),
                        Optional::isPresent)
                .orElseThrow()
                .view();
    }

    /** Waits until each of these nodes has all records, but at most two segments on its disk. */
    void awaitEvicted(int... nodes) {
        for (int node : nodes) {
            await("node " + node + " evicts").untilAsserted(() -> {
                assertThat(view(node).highWatermark()).isEqualTo(written);
                assertThat(view(node).localStartOffset()).isGreaterThanOrEqualTo(written - 2 * RECORDS_PER_SEGMENT);
            });
        }
    }

    Path folder(int generation) {
        return store.resolve(PartitionObjects.topicPrefix(id, generation));
    }

    /** The first offsets of the segments in the store. */
    List<Long> objects(int generation) {
        return Stream.ofNullable(folder(generation).resolve("0").toFile().list())
                .flatMap(Stream::of)
                .filter(file -> file.endsWith(".segment"))
                .map(file -> ObjectName.parse(file).orElseThrow().baseOffset())
                .sorted()
                .toList();
    }

    void configure(Map<String, String> configs) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, name),
                            configs.entrySet().stream()
                                    .map(one -> new AlterConfigOp(
                                            new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                                    .toList()))
                    .all()
                    .get();
        }
    }

    void delete() throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.deleteTopics(List.of(name)).all().get();
        }
    }

    /** Closes the producer. The next write makes a new one. */
    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
            producer = null;
        }
    }
}
