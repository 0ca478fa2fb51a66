/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import io.sluice.system.checker.Event;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads a few committed records at a random offset, again and again. In a tiered topic, it keeps downloads going during every fault. */
final class SeekingReader extends Client {
    private static final int RECORDS_AT_A_TIME = 20;
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final String name;
    private final RecordingReader ahead;
    private final Workload.Options options;
    private final Recorder recorder;
    private final Random random;

    /** @param ahead no offset is chosen beyond its position */
    SeekingReader(String name, RecordingReader ahead, Workload.Options options, Recorder recorder) {
        super(name);
        this.name = name;
        this.ahead = ahead;
        this.options = options;
        this.recorder = recorder;
        this.random = new Random(options.seed());
    }

    @Override
    void run() {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                options.bootstrap(),
                "client.id",
                name,
                "auto.offset.reset",
                "none",
                "isolation.level",
                "read_committed",
                "max.poll.records",
                RECORDS_AT_A_TIME);
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            while (!isStopping()) {
                readSome(consumer, options.partitions().get(random.nextInt(options.partitionCount())));
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (KafkaException e) {
            if (!isStopping()) {
                recorder.error(name, e);
            }
        }
    }

    private void readSome(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition) {
        long offset = random.nextLong(ahead.position(partition) + 1);
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        recorder.add(new Event.Positioned(recorder.now(), name, "", partition.toString(), offset));
        ConsumerRecords<byte[], byte[]> records = ConsumerRecords.empty();
        try {
            while (records.isEmpty() && !isStopping()) {
                records = consumer.poll(Duration.ofMillis(100));
            }
        } catch (KafkaException e) {
            if (!recorder.tolerate(e)) {
                throw e;
            }
        }
        recorder.polled(name, "", records);
    }
}
