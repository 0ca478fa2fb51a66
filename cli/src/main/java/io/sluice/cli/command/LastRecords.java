/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.log.OffsetJumps;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The last records of several partitions, in the order of their time. The order within a partition stays: a record that is stamped earlier than the one before
 * it counts as written at the same time.
 */
final class LastRecords {
    private static final long BYTES_MAX = 256L << 20;

    /** By how much more is read where offsets are missing (compaction, transactions) and too few records were found. */
    private static final int WIDER = 8;

    private record Timed(long timeMs, ConsumerRecord<byte[], byte[]> record) {
        long bytes() {
            return Math.max(0L, record.serializedKeySize()) + Math.max(0L, record.serializedValueSize());
        }
    }

    /** Where a partition is read from. It starts narrow again before the jump of a restore, or it would take in the whole history. */
    record Window(long logStart, long end, long offsets) {
        long from() {
            return Math.max(logStart, end - Math.min(offsets, end % OffsetJumps.SIZE));
        }

        Window wider(int count) {
            if (from() == logStart) {
                return this;
            }
            return offsets < end % OffsetJumps.SIZE
                    ? new Window(logStart, end, offsets * WIDER)
                    : new Window(logStart, end - OffsetJumps.SIZE, count);
        }
    }

    private static final Comparator<Timed> ORDER = Comparator.comparingLong(Timed::timeMs)
            .thenComparingInt(timed -> timed.record().partition())
            .thenComparingLong(timed -> timed.record().offset());

    private final int count;
    private final PriorityQueue<Timed> last = new PriorityQueue<>(ORDER);
    private final Map<Integer, Long> times = new HashMap<>();
    private final Map<Integer, Integer> found = new HashMap<>();
    private long bytes;

    LastRecords(int count) {
        this.count = count;
    }

    /** Moves the consumer, which has these partitions, and leaves it at their ends. */
    static List<ConsumerRecord<byte[], byte[]>> read(
            int count, Consumer<byte[], byte[]> consumer, PartitionOffsets bounds, Duration timeout) {
        Map<TopicPartition, Window> windows = new HashMap<>();
        bounds.end()
                .forEach((partition, end) ->
                        windows.put(partition, new Window(bounds.start().get(partition), end, count)));
        while (true) {
            LastRecords records = new LastRecords(count);
            windows.forEach((partition, window) -> consumer.seek(partition, window.from()));
            Reading reading = Reading.upTo(bounds.end(), consumer, timeout);
            while (!reading.isDone()) {
                reading.next().forEach(records::add);
            }
            Map<TopicPartition, Window> searched = Map.copyOf(windows);
            windows.replaceAll((partition, window) ->
                    records.found.getOrDefault(partition.partition(), 0) >= count ? window : window.wider(count));
            if (windows.equals(searched)) {
                bounds.end().forEach(consumer::seek);
                return records.inOrder();
            }
        }
    }

    /** The records of a partition come in their order. */
    void add(ConsumerRecord<byte[], byte[]> record) {
        Timed timed = new Timed(times.merge(record.partition(), record.timestamp(), Math::max), record);
        found.merge(record.partition(), 1, Integer::sum);
        last.add(timed);
        bytes += timed.bytes();
        if (last.size() > count) {
            bytes -= last.remove().bytes();
        }
        if (bytes > BYTES_MAX) {
            throw CommandFailure.failed("the last " + plural(count, "record") + " need more than "
                    + Table.bytes(BYTES_MAX) + " of memory: choose fewer, or --from with a time");
        }
    }

    List<ConsumerRecord<byte[], byte[]>> inOrder() {
        return last.stream().sorted(ORDER).map(Timed::record).toList();
    }
}
