/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import io.sluice.system.checker.Event;
import io.sluice.system.checker.History;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Where all clients of a workload tell what they see: the history, how far things are, and errors that must not be. */
final class Recorder {
    /** An acknowledged record. */
    record Written(long sentAt, long offset) {}

    private final Map<TopicPartition, Written> sentLast = new ConcurrentHashMap<>();
    private final History history = new History(System::nanoTime);
    private final ConcurrentLinkedQueue<String> errors = new ConcurrentLinkedQueue<>();
    private volatile boolean allowsWrongCrcs;
    private final Map<TopicPartition, AtomicLong> acknowledged = new ConcurrentHashMap<>();
    private final Map<TopicPartition, AtomicLong> lastAckAt = new ConcurrentHashMap<>();
    private final Map<TopicPartition, AtomicLong> longestGap = new ConcurrentHashMap<>();
    private final Map<String, AtomicLong> commits = new ConcurrentHashMap<>();
    private final AtomicLong failedSends = new AtomicLong();
    private final AtomicLong wrongCrcs = new AtomicLong();

    History history() {
        return history;
    }

    long now() {
        return history.now();
    }

    void add(Event event) {
        history.add(event);
    }

    /** An error that no client may be shown, whatever happens to nodes. */
    void error(String client, Throwable error) {
        String text = "%s at %.3f s: %s".formatted(client, now() / 1e9, withCauses(error));
        errors.add(text);
        add(new Event.Trouble(now(), "error: " + text));
    }

    void allowWrongCrcs() {
        allowsWrongCrcs = true;
    }

    /** Counts a wrong CRC if it is allowed. The consumer names it only in the text of a cause. */
    boolean tolerate(RuntimeException error) {
        boolean allowed = allowsWrongCrcs && withCauses(error).contains("is corrupt (stored crc");
        if (allowed) {
            wrongCrcs.incrementAndGet();
        }
        return allowed;
    }

    long wrongCrcs() {
        return wrongCrcs.get();
    }

    private static String withCauses(Throwable error) {
        return error + (error.getCause() == null ? "" : ", cause: " + withCauses(error.getCause()));
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    void acknowledged(TopicPartition partition) {
        long now = now();
        counter(acknowledged, partition).incrementAndGet();
        long before = counter(lastAckAt, partition).getAndSet(now);
        if (before > 0) {
            counter(longestGap, partition).accumulateAndGet(now - before, Math::max);
        }
    }

    void written(TopicPartition partition, Written record) {
        sentLast.merge(partition, record, (one, other) -> one.sentAt() > other.sentAt() ? one : other);
    }

    /** An acknowledged record that was sent after a moment, if there is one. */
    Optional<Written> writtenAfter(TopicPartition partition, long moment) {
        return Optional.ofNullable(sentLast.get(partition)).filter(record -> record.sentAt() > moment);
    }

    void committed(String group) {
        commits.computeIfAbsent(group, g -> new AtomicLong()).incrementAndGet();
    }

    /** Acknowledged commits of a group, or of a transactional producer. */
    long commits(String group) {
        return commits.computeIfAbsent(group, g -> new AtomicLong()).get();
    }

    void failedSend() {
        failedSends.incrementAndGet();
    }

    long failedSends() {
        return failedSends.get();
    }

    long acknowledgedIn(TopicPartition partition) {
        return counter(acknowledged, partition).get();
    }

    /** The longest time between two acknowledgements of a partition since this was asked last; partitions that never had any don't count. */
    Gap takeLongestGap() {
        Gap longest = new Gap(Duration.ZERO, "no partition");
        for (TopicPartition partition : lastAckAt.keySet()) {
            long sinceLast = now() - counter(lastAckAt, partition).get();
            long gap = Math.max(sinceLast, counter(longestGap, partition).getAndSet(0));
            if (gap > longest.length().toNanos()) {
                longest = new Gap(Duration.ofNanos(gap), partition.toString());
            }
        }
        return longest;
    }

    /** Asks for a group's committed offsets and records them; -1 stands for none. */
    Map<TopicPartition, Long> readCommitted(
            String member, String group, KafkaConsumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        long from = now();
        var committed = consumer.committed(Set.copyOf(partitions));
        long at = now();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata found = committed.get(partition);
            long offset = found == null ? -1 : found.offset();
            offsets.put(partition, offset);
            add(new Event.CommitRead(from, at, member, group, partition.toString(), offset));
        }
        return offsets;
    }

    /** What a poll gave, partition by partition. */
    void polled(String consumer, String group, ConsumerRecords<?, byte[]> records) {
        long now = now();
        for (TopicPartition partition : records.partitions()) {
            add(new Event.Polled(now, consumer, group, partition.toString(), entries(records.records(partition))));
        }
    }

    static List<Event.Entry> entries(List<? extends ConsumerRecord<?, byte[]>> records) {
        var entries = new ArrayList<Event.Entry>(records.size());
        for (ConsumerRecord<?, byte[]> one : records) {
            entries.add(new Event.Entry(one.offset(), new String(one.value(), StandardCharsets.US_ASCII).trim()));
        }
        return entries;
    }

    private static AtomicLong counter(Map<TopicPartition, AtomicLong> counters, TopicPartition partition) {
        return counters.computeIfAbsent(partition, p -> new AtomicLong());
    }
}
