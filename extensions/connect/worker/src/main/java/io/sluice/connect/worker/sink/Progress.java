/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.sink;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * How far the task of a sink has read each partition. It asks where a partition begins only after a gap in the offsets.
 *
 * <p>Connect commits the offset after the last record, so the markers of transactions that follow look unread. The
 * metadata of the commit therefore says how far the task has really come.
 */
final class Progress {
    private static final String READ_TO = "read to ";
    private static final Pattern NOTE = Pattern.compile(READ_TO + "(\\d{1,18})");

    private final Consumer<?, ?> consumer;
    private final Map<TopicPartition, Long> reached = new HashMap<>();

    /** The partitions whose start is not checked yet. The value is null unless the task has chosen its offset. */
    private final Map<TopicPartition, Long> opened = new HashMap<>();

    /** The commit at which each partition was opened. The consumer stays at its offset until its first fetch. */
    private final Map<TopicPartition, OffsetAndMetadata> resumed = new HashMap<>();

    private boolean isOvertaken;

    Progress(Consumer<?, ?> consumer) {
        this.consumer = consumer;
    }

    void open(Collection<TopicPartition> partitions, Map<TopicPartition, Long> chosenByTask) {
        partitions.forEach(partition -> opened.put(partition, chosenByTask.get(partition)));
    }

    void close(Collection<TopicPartition> partitions) {
        partitions.forEach(opened::remove);
        partitions.forEach(resumed::remove);
        partitions.forEach(reached::remove);
    }

    /** Connect calls this after each poll, also without records. */
    void deliver(Collection<SinkRecord> records, java.util.function.Consumer<Collection<SinkRecord>> task) {
        Map<TopicPartition, Long> positions;
        try {
            positions = check(records);
        } catch (WakeupException e) {
            // Connect wakes the consumer to pause or stop the task, and expects that from its next poll.
            consumer.wakeup();
            throw new RetriableException("The task is being paused or stopped", e);
        } catch (TimeoutException e) {
            throw new RetriableException("The brokers do not tell where the partitions begin", e);
        }
        task.accept(records);
        positions.forEach(this::reach);
        opened.clear();
    }

    /** Returns the consumer's positions. */
    private Map<TopicPartition, Long> check(Collection<SinkRecord> records) {
        noteWhereOpened();
        Map<TopicPartition, Long> positions = new HashMap<>();
        consumer.assignment().forEach(partition -> positions.put(partition, consumer.position(partition)));
        Map<TopicPartition, Long> first = new HashMap<>(positions);
        for (SinkRecord record : records) {
            var partition = new TopicPartition(record.originalTopic(), record.originalKafkaPartition());
            first.merge(partition, record.originalKafkaOffset(), Math::min);
        }
        Set<TopicPartition> doubtful = new HashSet<>(reached.keySet());
        doubtful.removeIf(partition ->
                !opened.containsKey(partition) && first.getOrDefault(partition, 0L) <= reached.get(partition));
        if (!doubtful.isEmpty()) {
            consumer.beginningOffsets(doubtful).forEach(this::requireNotOvertaken);
        }
        return positions;
    }

    /** A sink without an offset begins at the first record that is left. */
    private void noteWhereOpened() {
        if (opened.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> commits = consumer.committed(new HashSet<>(opened.keySet()));
        opened.forEach((partition, chosen) -> {
            OffsetAndMetadata commit = commits.get(partition);
            if (commit != null && (chosen == null || chosen == commit.offset())) {
                resumed.put(partition, commit);
                reach(partition, commit.offset());
            } else if (chosen != null) {
                reached.put(partition, chosen);
            }
        });
    }

    private void reach(TopicPartition partition, long position) {
        OffsetAndMetadata commit = resumed.get(partition);
        Matcher note = commit != null && commit.offset() == position ? NOTE.matcher(commit.metadata()) : null;
        reached.put(partition, note != null && note.matches() ? Long.parseLong(note.group(1)) : position);
    }

    private void requireNotOvertaken(TopicPartition partition, long start) {
        if (start > reached.get(partition)) {
            isOvertaken = true;
            throw new ConnectException("The offsets " + reached.get(partition) + " to " + (start - 1) + " of "
                    + partition + " were deleted before the sink read them. To go on without them, set its offset"
                    + " there to " + start + " with 'sluice connect offsets'");
        }
    }

    /**
     * @param written what the task wants to commit
     * @param delivered the offsets after the last records that it has got
     */
    Map<TopicPartition, OffsetAndMetadata> toCommit(
            Map<TopicPartition, OffsetAndMetadata> written, Map<TopicPartition, OffsetAndMetadata> delivered) {
        if (written == null || isOvertaken) {
            return Map.of();
        }
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>(written);
        commits.replaceAll((partition, commit) -> {
            OffsetAndMetadata last = delivered.get(partition);
            long readTo = reached.getOrDefault(partition, 0L);
            return last != null
                            && commit.offset() == last.offset()
                            && commit.offset() < readTo
                            && commit.metadata().isEmpty()
                    ? new OffsetAndMetadata(commit.offset(), commit.leaderEpoch(), READ_TO + readTo)
                    : commit;
        });
        return commits;
    }
}
