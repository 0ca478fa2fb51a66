/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import io.sluice.bench.security.WireClient;
import io.sluice.bench.security.WireClient.Request;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjDoubleConsumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** Kafka's consumer reads 200 partitions from their start. A response is full long before each partition has had its turn. */
final class Backlog implements Workload {
    private static final int PARTITIONS = 200;
    private static final int RECORD_BYTES = 1024;
    private static final int BATCH_RECORDS = 15;

    private final Map<Server, Topic> topics = new HashMap<>();
    private final int batches;

    Backlog(double scale) {
        batches = (int) Math.max(1, 667 * scale);
    }

    @Override
    public void run(Server server, boolean warmup, ObjDoubleConsumer<String> figures) throws Exception {
        if (!topics.containsKey(server)) {
            topics.put(server, filled(server));
        }
        List<TopicPartition> partitions = topics.get(server).partitions();
        long records = (long) PARTITIONS * batches * BATCH_RECORDS;
        // The buffer is that of Kafka's own consumer benchmark.
        try (var consumer = new KafkaConsumer<>(
                server.client(Map.of("receive.buffer.bytes", 2 << 20, "check.crcs", false)),
                new ByteBufferDeserializer(),
                new ByteBufferDeserializer())) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            double before = server.cpuSeconds();
            for (long read = 0; read < records; ) {
                int count = consumer.poll(Duration.ofMinutes(1)).count();
                if (count == 0) {
                    throw new IllegalStateException("only " + read + " of " + records + " records");
                }
                read += count;
            }
            figures.accept(
                    "read 200 partitions: CPU, s/GB", (server.cpuSeconds() - before) * 1e9 / records / RECORD_BYTES);
        }
    }

    private Topic filled(Server server) throws Exception {
        Topic topic = Topic.create(server, PARTITIONS);
        MemoryRecords batch = WireClient.batch(BATCH_RECORDS, new byte[RECORD_BYTES]);
        List<Request> each = topic.partitions().stream()
                .map(partition -> WireClient.produce(partition, batch))
                .toList();
        try (var client = new WireClient(WireClient.loops(1), server.port(), Optional.empty())) {
            client.run(
                            Collections.nCopies(batches, each).stream()
                                    .flatMap(List::stream)
                                    .toList(),
                            5)
                    .join();
        }
        return topic;
    }
}
