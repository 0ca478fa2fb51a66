/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.input;

import io.sluice.sql.broker.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The main consumer of a query's application. The task topic is empty. This consumer makes up a record of it whenever the
 * input has work, so Kafka Streams runs and commits the task as it does any other.
 */
public final class TaskConsumer extends KafkaConsumer<byte[], byte[]> {
    /** One thread can wait for only one consumer. It keeps to that of the repartition topics while they have records. */
    private static final Duration BUSY = Duration.ofSeconds(1);

    private static final Duration BUSY_POLL = Duration.ofMillis(5);

    private final MergedInput input;
    private final TopicPartition task;
    private Deadline busy = Deadline.after(Duration.ZERO);

    public TaskConsumer(Map<String, Object> settings, MergedInput input) {
        super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.input = input;
        task = new TopicPartition(input.taskTopic(), 0);
        input.readOffsetsWith(super::committed);
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        ConsumerRecords<byte[], byte[]> real = super.poll(input.isReady() ? Duration.ZERO : timeout);
        if (!real.isEmpty()) {
            busy = Deadline.after(BUSY);
            input.noteChanges();
        }
        // Rows that are under way come first, so that the repartition topics stay short.
        if (!real.nextOffsets().isEmpty() || !input.isReady() || !assignment().contains(task)) {
            return real;
        } else if (input.poll(busy.hasPassed() ? timeout : Duration.ZERO)) {
            return new ConsumerRecords<>(
                    Map.of(task, List.of(new ConsumerRecord<>(task.topic(), 0, 0, null, null))),
                    Map.of(task, new OffsetAndMetadata(0)));
        }
        return busy.hasPassed() ? real : super.poll(BUSY_POLL);
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        super.commitSync(input.withSources(offsets));
        if (offsets.containsKey(task)) {
            input.hasCommitted();
        }
    }

    /** Streams would warn that it can't read a {@link Checkpoint}. */
    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(super.committed(partitions));
        offsets.replace(task, new OffsetAndMetadata(0));
        return offsets;
    }
}
