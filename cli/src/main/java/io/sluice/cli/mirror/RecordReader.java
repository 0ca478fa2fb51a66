/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Reads the records of one cluster, without a group. */
final class RecordReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Duration timeout;

    RecordReader(Connection connection, IsolationLevel isolation) {
        timeout = connection.timeout();
        consumer = connection.consumer(Map.of(
                "isolation.level",
                isolation.toString(),
                "enable.auto.commit",
                false,
                "allow.auto.create.topics",
                false,
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                10_000,
                // Each read waits for the last fetch of the one before, and for the metadata of its topic.
                "fetch.max.wait.ms",
                10,
                "retry.backoff.ms",
                10));
    }

    /** Reads each partition to its end, or until {@code more} returns false for one of its records. */
    void read(
            Map<TopicPartition, Long> from,
            Map<TopicPartition, Long> ends,
            Predicate<ConsumerRecord<byte[], byte[]>> more) {
        Map<TopicPartition, Long> positions = new HashMap<>(from);
        positions.entrySet().removeIf(position -> position.getValue() >= ends.get(position.getKey()));
        if (positions.isEmpty()) {
            return;
        }
        consumer.assign(positions.keySet());
        consumer.resume(positions.keySet());
        positions.forEach(consumer::seek);
        long moved = System.nanoTime();
        while (!positions.isEmpty()) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            for (TopicPartition partition : List.copyOf(positions.keySet())) {
                long end = ends.get(partition);
                long position = consumer.position(partition);
                if (positions.put(partition, position) != position) {
                    moved = System.nanoTime();
                }
                if (!records.records(partition).stream().allMatch(record -> record.offset() < end && more.test(record))
                        || position >= end) {
                    positions.remove(partition);
                    consumer.pause(List.of(partition));
                }
            }
            if (System.nanoTime() - moved > timeout.toNanos()) {
                throw CommandFailure.failed("cannot read "
                        + Conditions.some(positions.keySet().stream()
                                .map(TopicPartition::toString)
                                .toList())
                        + " to the end; a leader is missing, or a transaction is open");
            }
        }
    }

    /** The first offset with this timestamp or a later one. */
    OptionalLong offsetOf(TopicPartition partition, long timestamp) {
        OffsetAndTimestamp found =
                consumer.offsetsForTimes(Map.of(partition, timestamp)).get(partition);
        return found == null ? OptionalLong.empty() : OptionalLong.of(found.offset());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
