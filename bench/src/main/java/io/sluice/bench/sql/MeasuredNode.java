/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.sql;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.bench.measure.Options;
import io.sluice.bench.measure.ServerProcess;
import io.sluice.bench.schemas.HttpPort;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The node of a run, and its SQL process. */
final class MeasuredNode implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static final Duration SILENCE = Duration.ofMinutes(1);

    final String bootstrap;
    final HttpPort http;
    final Admin admin;
    private final ProcessHandle broker;
    private final Set<String> finished = new HashSet<>();

    MeasuredNode(Options options) {
        bootstrap = options.text("bootstrap");
        http = HttpPort.of(options);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        broker = ProcessHandle.of(ServerProcess.of(options).pid()).orElseThrow();
    }

    void run(String sql) {
        http.post("/v1/sql", JsonNodeFactory.instance.objectNode().put("sql", sql));
    }

    void createTopic(String name) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(name, Shop.PARTITIONS, (short) 1)))
                .all()
                .get();
    }

    ServerProcess sqlProcess() {
        return new ServerProcess(broker.children().findFirst().orElseThrow().pid());
    }

    /** Waits until one more group has committed this many records of a topic. It does not disturb the SQL process. */
    void awaitCommit(String topic, long records, LongConsumer meanwhile)
            throws ExecutionException, InterruptedException {
        for (Instant end = Instant.now().plus(PATIENCE); Instant.now().isBefore(end); ) {
            TimeUnit.MILLISECONDS.sleep(100);

            for (GroupListing group : admin.listGroups().all().get()) {
                long committed = finished.contains(group.groupId()) ? 0 : committed(group.groupId(), topic);
                meanwhile.accept(committed);
                if (committed == records) {
                    finished.add(group.groupId());
                    return;
                }
            }
        }
        throw new IllegalStateException("no group has read " + topic + " in " + PATIENCE);
    }

    private long committed(String group, String topic) throws ExecutionException, InterruptedException {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .filter(entry -> entry.getKey().topic().equals(topic))
                .mapToLong(entry -> entry.getValue().offset())
                .sum();
    }

    /** Waits until a topic has this many committed records, or their writer has ended or fallen silent. */
    void awaitRecords(String topic, long records, ServerProcess writer) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(topic)) {
            Instant last = Instant.now();
            long read = 0;
            while (read < records
                    && ProcessHandle.of(writer.pid()).isPresent()
                    && Instant.now().isBefore(last.plus(SILENCE))) {
                int count = consumer.poll(Duration.ofMillis(100)).count();
                read += count;
                last = count > 0 ? Instant.now() : last;
            }
        }
    }

    /** All committed records. */
    void read(String topic, Consumer<ConsumerRecord<byte[], byte[]>> each) {
        try (KafkaConsumer<byte[], byte[]> consumer = consumer(topic)) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                consumer.poll(Duration.ofMillis(100)).forEach(each);
            }
        }
    }

    private KafkaConsumer<byte[], byte[]> consumer(String topic) {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "fetch.max.wait.ms", 100),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(IntStream.range(0, Shop.PARTITIONS)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList());
        consumer.seekToBeginning(consumer.assignment());
        return consumer;
    }

    @Override
    public void close() {
        admin.close();
    }
}
