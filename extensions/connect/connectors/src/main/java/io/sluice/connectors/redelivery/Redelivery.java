/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import io.sluice.connectors.Change;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;

/** One pass through the dead letters of a sink. It works in rounds, so that its memory does not depend on their number. */
final class Redelivery {
    /** The heap for the letters of a round, and again for the partial updates that have followed them. */
    private static final long ROUND_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private static final long BATCH_BYTES = 1 << 20;

    private final RedeliveringTask task;
    private final Function<ConsumerRecord<byte[], byte[]>, SinkRecord> conversion;
    private final TopicReader reader;
    private final DeadLetters deadLetters;
    private final Progress progress;
    private final Map<TopicPartition, Long> offsetsInTarget = new HashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final IdentityHashMap<SinkRecord, Letter> writing = new IdentityHashMap<>();
    private final Map<Letter, CompletableFuture<Void>> returned = new HashMap<>();
    private final TopicPartition ledger;

    Redelivery(
            RedeliveringTask task,
            Function<ConsumerRecord<byte[], byte[]>, SinkRecord> conversion,
            TopicReader reader,
            DeadLetters deadLetters,
            Progress progress) {
        this.task = task;
        this.conversion = conversion;
        this.reader = reader;
        this.deadLetters = deadLetters;
        this.progress = progress;
        this.ledger = deadLetters.open();
    }

    /** The topics are searched for newer changes, besides those of the letters and their tables. */
    void run(Map<String, String> settings, Set<String> topics, boolean force) {
        task.initialize(new DetachedContext(
                settings, offsetsInTarget, (record, why) -> keep(writing.get(record), why.getMessage())));
        task.start(settings);
        task.open(List.of(ledger));
        long end = deadLetters.end();
        long next = offsetsInTarget.getOrDefault(ledger, 0L);
        do {
            DeadLetters.Round round = deadLetters.read(next, end, ROUND_BYTES);
            History history = historyOf(round.letters.values(), topics);
            for (Iterator<Letter> letters = round.letters.values().iterator(); letters.hasNext(); ) {
                deliverBatch(letters, letter -> history.decide(letter, force));
            }
            returned.clear();
            next = round.end;
            deadLetters.deleteBefore(next);
        } while (next < end);
        progress.report();
        if (deadLetters.end() == end) {
            task.forgetRefusals();
        }
    }

    private History historyOf(Collection<Letter> letters, Set<String> topics) {
        Map<String, Long> since = new HashMap<>();
        Map<TopicPartition, LongSummaryStatistics> offsets = new HashMap<>();
        for (Letter letter : letters) {
            since.merge(letter.original().topic(), letter.original().timestamp(), Math::min);
            offsets.computeIfAbsent(letter.id().partition(), added -> new LongSummaryStatistics())
                    .accept(letter.original().offset());
        }
        Map<TopicPartition, Set<Long>> unwritten = new HashMap<>();
        Predicate<Letter.Id> isUnwritten = id -> {
            LongSummaryStatistics own = offsets.get(id.partition());
            return unwritten
                    .computeIfAbsent(id.partition(), one -> task.unwritten(one, own.getMin(), own.getMax()))
                    .contains(id.offset());
        };
        History history = new History(letters, this::effectOf, task::foldKeys, isUnwritten, positions, ROUND_BYTES);
        since.values().stream()
                .min(Long::compare)
                .ifPresent(first -> Stream.concat(topics.stream(), task.mergedTopics().stream())
                        .forEach(topic -> since.put(topic, first)));
        List<TopicPartition> partitions = since.keySet().stream()
                .flatMap(topic -> reader.partitions(topic).stream())
                .toList();
        List<TopicPartition> unknown =
                partitions.stream().filter(one -> !positions.containsKey(one)).toList();
        task.open(unknown);
        unknown.forEach(one -> positions.put(
                one, offsetsInTarget.containsKey(one) ? offsetsInTarget.get(one) : reader.committed(one)));
        for (TopicPartition partition : partitions) {
            LongSummaryStatistics own = offsets.getOrDefault(partition, new LongSummaryStatistics());
            long from = Math.min(own.getMin(), reader.firstSince(partition, since.get(partition.topic())));
            reader.read(partition, from, Math.max(positions.get(partition), own.getMax() + 1), history::add);
        }
        history.end();
        return history;
    }

    private Effect effectOf(ConsumerRecord<byte[], byte[]> raw) {
        SinkRecord record;
        try {
            record = conversion.apply(raw);
        } catch (RuntimeException e) {
            return new Effect.Unreadable(Messages.rootCause(e));
        }
        try {
            Change change = record == null ? null : Change.of(record);
            return change == null ? new Effect.Nothing() : Effect.of(change, task.rowOf(change));
        } catch (Refusal e) {
            return new Effect.Unreadable(e.getMessage());
        }
    }

    private void deliverBatch(Iterator<Letter> letters, Function<Letter, History.Decision> decisions) {
        Set<Letter> changes = new LinkedHashSet<>();
        List<Letter> tried = new ArrayList<>();
        List<CompletableFuture<Void>> kept = new ArrayList<>();
        long next = 0;
        for (long bytes = 0; bytes < BATCH_BYTES && letters.hasNext(); ) {
            Letter letter = letters.next();
            next = letter.offset() + 1;
            History.Decision decision = decisions.apply(letter);
            if (decision instanceof History.Deliver deliver) {
                tried.add(letter);
                for (Letter change : deliver.changes()) {
                    // A change that the batch has already must move behind this letter.
                    changes.remove(change);
                    changes.add(change);
                    bytes += change.heapBytes();
                }
            } else if (decision instanceof History.Keep keep) {
                String position = letter.id().partition() + "@" + letter.id().offset();
                kept.add(keep(letter, "The record " + position + " was refused: " + Messages.oneLine(keep.reason())));
            } else if (decision == History.Drop.PENDING) {
                progress.pending++;
            } else {
                progress.superseded++;
            }
        }
        // Before the write, which may store that these letters are done.
        kept.forEach(CompletableFuture::join);
        if (!changes.isEmpty()) {
            write(changes, next);
        }
        progress.delivered +=
                tried.stream().filter(letter -> !returned.containsKey(letter)).count();
    }

    private void write(Collection<Letter> changes, long nextLetter) {
        List<SinkRecord> records = new ArrayList<>();
        Map<TopicPartition, Long> offsets = new HashMap<>(Map.of(ledger, nextLetter));
        writing.clear();
        for (Letter change : changes) {
            SinkRecord record = conversion.apply(change.original());
            records.add(record);
            writing.put(record, change);
            TopicPartition partition = change.id().partition();
            if (positions.containsKey(partition)) {
                offsets.put(partition, offsetsInTarget.getOrDefault(partition, 0L));
            }
        }
        progress.report();
        task.rewrite(records, offsets);
    }

    private CompletableFuture<Void> keep(Letter letter, String reason) {
        return returned.computeIfAbsent(letter, first -> {
            progress.refused++;
            return deadLetters.append(letter, reason);
        });
    }
}
