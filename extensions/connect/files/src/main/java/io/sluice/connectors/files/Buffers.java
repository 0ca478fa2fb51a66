/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/** The lines of one task that are not stored yet, and the decision when to store which. Not thread-safe. */
final class Buffers {
    /** A task with thousands of partitions must return to its consumer, or it loses them. */
    private static final long TURN_MS = 1_000;

    private final ObjectStore store;
    private final Function<Set<String>, Map<String, String>> topicIds;
    private final LongSupplier clockMs;
    private final long intervalMs;
    private final long bytesMax;
    private final Map<TopicPartition, Buffer> buffers = new HashMap<>();

    /** The earliest comes first. */
    private final Map<Buffer, Long> deadlinesMs = new LinkedHashMap<>();

    private long bytes;
    private long topicsCheckedMs;

    private static final class Buffer {
        final PartitionFiles files;
        List<Line> lines = new ArrayList<>();
        long bytes;
        long nextOffset;

        Buffer(PartitionFiles files) {
            this.files = files;
        }
    }

    /** @param topicIds leaves out the topics that do not exist */
    Buffers(
            ObjectStore store,
            Function<Set<String>, Map<String, String>> topicIds,
            LongSupplier clockMs,
            long intervalMs,
            long bytesMax) {
        this.store = store;
        this.topicIds = topicIds;
        this.clockMs = clockMs;
        this.intervalMs = intervalMs;
        this.bytesMax = bytesMax;
        this.topicsCheckedMs = clockMs.getAsLong();
    }

    /** Each partition gets a commit even without records, which completes that of a task that has died. */
    void open(Collection<TopicPartition> partitions) {
        close(partitions);
        Map<String, String> ids = idsOf(partitions);
        Map<Buffer, Long> later = new LinkedHashMap<>(deadlinesMs);
        deadlinesMs.clear();
        for (TopicPartition partition : partitions) {
            String id = ids.get(partition.topic());
            if (id == null) {
                throw new ConnectException("The topic " + partition.topic() + " was deleted. Restart the task");
            }
            var buffer = new Buffer(new PartitionFiles(store, partition, id));
            buffers.put(partition, buffer);
            deadlinesMs.put(buffer, clockMs.getAsLong());
        }
        deadlinesMs.putAll(later);
    }

    /** The next owner reads the lines again. */
    void close(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            Buffer buffer = buffers.remove(partition);
            if (buffer != null) {
                deadlinesMs.remove(buffer);
                bytes -= buffer.bytes;
            }
        }
    }

    void add(TopicPartition partition, Line line) {
        Buffer buffer = buffers.get(partition);
        if (line.offset() < buffer.nextOffset) {
            throw buffer.files.markRewound();
        }
        if (buffer.lines.isEmpty()) {
            deadlinesMs.putIfAbsent(buffer, clockMs.getAsLong() + intervalMs);
        }
        buffer.lines.add(line);
        buffer.nextOffset = line.offset() + 1;
        buffer.bytes += line.heapBytes();
        bytes += line.heapBytes();
    }

    /** Stores what is due or too much. Returns the offsets to which the consumer must skip, as the files are ahead. */
    Map<TopicPartition, Long> flush() throws IOException {
        Map<TopicPartition, Long> skips = new HashMap<>();
        if (clockMs.getAsLong() - topicsCheckedMs >= intervalMs) {
            // The consumer says nothing while it waits at its old offset in a new topic.
            requireSameTopics(buffers.keySet());
            topicsCheckedMs = clockMs.getAsLong();
        }
        long startMs = clockMs.getAsLong();
        while (untilDueMs() <= 0 && clockMs.getAsLong() - startMs < TURN_MS) {
            commit(deadlinesMs.keySet().iterator().next(), skips);
        }
        while (bytes > bytesMax) {
            commit(Collections.max(deadlinesMs.keySet(), Comparator.comparingLong(buffer -> buffer.bytes)), skips);
        }
        return skips;
    }

    long untilDueMs() {
        return deadlinesMs.isEmpty()
                ? intervalMs
                : deadlinesMs.values().iterator().next() - clockMs.getAsLong();
    }

    /** The offsets that the group may commit: a successor starts there, so all lines before them must be in files. */
    Map<TopicPartition, OffsetAndMetadata> committable(Map<TopicPartition, OffsetAndMetadata> consumed) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(consumed);
        offsets.keySet().retainAll(buffers.keySet());
        offsets.replaceAll((partition, offset) -> {
            List<Line> lines = buffers.get(partition).lines;
            return lines.isEmpty()
                    ? offset
                    : new OffsetAndMetadata(
                            Math.min(offset.offset(), lines.get(0).offset()));
        });
        return offsets;
    }

    private void commit(Buffer buffer, Map<TopicPartition, Long> skips) throws IOException {
        requireSameTopics(Set.of(buffer.files.partition()));
        long stored = buffer.files.commit(buffer.lines);
        // The old list would keep its capacity, in each of many partitions.
        buffer.lines = buffer.lines.stream()
                .filter(line -> line.offset() >= stored)
                .collect(Collectors.toCollection(ArrayList::new));
        bytes -= buffer.bytes;
        buffer.bytes = buffer.lines.stream().mapToLong(Line::heapBytes).sum();
        bytes += buffer.bytes;
        if (buffer.lines.isEmpty()) {
            deadlinesMs.remove(buffer);
        }
        // Before its first record, the consumer's position is unknown, and may have been moved ahead on purpose.
        if (buffer.nextOffset > 0 && stored > buffer.nextOffset) {
            // Connect commits a position only after it has read a record there, so the last one is read again.
            buffer.nextOffset = stored - 1;
            skips.put(buffer.files.partition(), buffer.nextOffset);
        }
    }

    /** If a topic has the same id before and after some records were read, they are its records. */
    private void requireSameTopics(Set<TopicPartition> partitions) {
        Map<String, String> ids = idsOf(partitions);
        for (TopicPartition partition : partitions) {
            if (ids.containsKey(partition.topic())) {
                buffers.get(partition).files.requireTopic(ids.get(partition.topic()));
            }
        }
    }

    private Map<String, String> idsOf(Collection<TopicPartition> partitions) {
        return topicIds.apply(partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    }
}
