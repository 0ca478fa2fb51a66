/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Reads what a consumer is assigned, up to the ends that the partitions had when it began, or for ever. A partition that has more records and gives none for as
 * long as the timeout has lost its leader: that is an error, and never a shorter answer.
 */
final class Reading {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Pattern WRONG_CRC =
            Pattern.compile("partition (\\S+) at offset (\\d+) is invalid.*stored crc");

    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Long> ends;
    private final boolean endless;
    private final Duration timeout;
    private final Standstill standstill;

    private Reading(
            Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, boolean endless, Duration timeout) {
        this.consumer = consumer;
        this.ends = ends;
        this.endless = endless;
        this.timeout = timeout;
        this.standstill = new Standstill(ends, timeout, System::nanoTime);
    }

    static Reading upTo(Map<TopicPartition, Long> ends, Consumer<byte[], byte[]> consumer, Duration timeout) {
        return new Reading(consumer, ends, false, timeout);
    }

    static Reading endless(Consumer<byte[], byte[]> consumer, Duration timeout) {
        return new Reading(consumer, Map.of(), true, timeout);
    }

    /** Whether all has been read. */
    boolean isDone() {
        Set<TopicPartition> assigned = consumer.assignment();
        return !endless
                && !assigned.isEmpty()
                && assigned.stream().allMatch(partition -> position(partition) >= ends.getOrDefault(partition, 0L));
    }

    /** What has come; perhaps nothing yet. */
    List<ConsumerRecord<byte[], byte[]>> next() {
        ConsumerRecords<byte[], byte[]> polled = poll();
        if (polled.isEmpty() && !endless) {
            Set<TopicPartition> lost = standstill.partitions(
                    consumer.assignment().stream().collect(Collectors.toMap(partition -> partition, this::position)));
            if (!lost.isEmpty()) {
                throw CommandFailure.failed(PartitionOffsets.withoutLeader(lost).getMessage()
                        + "; the node's log may name damage or, for a tiered topic, a fault of the store");
            }
        }
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>(polled.count());
        for (ConsumerRecord<byte[], byte[]> record : polled) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            if (record.offset() < ends.getOrDefault(partition, Long.MAX_VALUE)) {
                records.add(record);
            }
        }
        return records;
    }

    /** The consumer names a wrong CRC only in the text of a cause, and advises to skip the records. */
    private ConsumerRecords<byte[], byte[]> poll() {
        try {
            return consumer.poll(POLL);
        } catch (KafkaException failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                Matcher batch = WRONG_CRC.matcher(String.valueOf(cause.getMessage()));
                if (batch.find()) {
                    throw CommandFailure.failed(
                            "the batch at offset " + batch.group(2) + " of " + batch.group(1)
                                    + " has a wrong CRC; run sluice cluster scrub to repair it",
                            failure);
                }
            }
            throw failure;
        }
    }

    /** Where the consumer is; after a change of leader that takes an answer of the new one. */
    private long position(TopicPartition partition) {
        try {
            return consumer.position(partition, timeout);
        } catch (TimeoutException late) {
            throw PartitionOffsets.withoutLeader(List.of(partition));
        }
    }
}
