/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import akka.actor.typed.ActorSystem;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AppendResult.RecordError;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchHeader;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Appends the records of many clients to one partition, with retries and without duplicates. Unlike in a {@link
 * ProducerStream}, a refused record fails alone. The caller has checked the rights.
 *
 * <p>Each append is a single batch, which the partition takes or refuses as a whole. What remains of a refused batch
 * gets new sequence numbers, so no number ever stands for two records; a named producer may leave gaps.
 */
public final class PartitionProducer {
    private final RecordProducer producer;
    private final TopicInfo topic;
    private final int partition;
    private final ActorSystem<?> system;
    private final InstantSource clock;
    private String name;
    private long sequence;

    /** @param topic if it is deleted, all appends fail, even if another one gets its name */
    public PartitionProducer(
            RecordProducer producer, TopicInfo topic, int partition, ActorSystem<?> system, InstantSource clock) {
        this.producer = producer;
        this.topic = topic;
        this.partition = partition;
        this.system = system;
        this.clock = clock;
    }

    /**
     * Appends records in their order, whatever partition they name. Call it again only after it has completed.
     *
     * @return for each record, null if it is committed. Unless a failure {@linkplain ProduceException#blamesRecords
     *     blames the record}, it may have been written
     */
    public CompletionStage<List<ProduceException>> append(List<ProducerRecord> records) {
        return new Round(records).start();
    }

    /**
     * Appends a record unless the partition has this or a higher number of the producer. Any thread, at any time.
     *
     * @return as for {@link #append}
     */
    public CompletionStage<ProduceException> appendOnce(
            ProducerRecord record, IdempotentProducer named, Duration giveUpAfter) {
        // A single record is out of order only if its number lies in a gap below a higher one.
        return send(List.of(placed(record)), named, giveUpAfter)
                .thenApply(failure ->
                        failure != null && failure.error() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER ? null : failure);
    }

    private ProducerRecord placed(ProducerRecord record) {
        return new ProducerRecord(partition, record.timestampMs(), record.key(), record.value(), record.headers());
    }

    private CompletionStage<ProduceException> send(
            List<ProducerRecord> batch, IdempotentProducer named, Duration giveUpAfter) {
        return new RetriedAppend(() -> producer.prepareOneBatch(current(), batch, named), giveUpAfter, system, clock)
                .start()
                .thenApply(PartitionProducer::failure);
    }

    private TopicInfo current() {
        TopicInfo current = producer.writable(topic.name());
        if (!current.id().equals(topic.id())) {
            throw new ProduceException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic " + topic.name() + " has been deleted.");
        }
        return current;
    }

    /** A leader checks records before their numbers, so it can refuse the retry of a batch that it has. */
    private static ProduceException failure(RetriedAppend.Outcome outcome) {
        ProduceException failure = outcome.failure();
        if (failure != null && failure.blamesRecords() && outcome.mayBeWritten()) {
            return new ProduceException(
                    ErrorCode.REQUEST_TIMED_OUT, "The records may have been written before a retry was refused.");
        }
        return failure;
    }

    /** One call of {@link #append}. A batch is a list of places among its records. */
    private final class Round {
        private final List<ProducerRecord> records;
        private final ProduceException[] failures;
        private final Deque<List<Integer>> batches = new ArrayDeque<>();
        private final CompletableFuture<List<ProduceException>> done = new CompletableFuture<>();

        Round(List<ProducerRecord> records) {
            this.records = records;
            this.failures = new ProduceException[records.size()];
        }

        CompletionStage<List<ProduceException>> start() {
            long bytesMax = producer.batchBytesMax(topic);
            long bytes = 0;
            for (int place = 0; place < records.size(); place++) {
                ProducerRecord record = records.get(place);
                if (record.value() != null && record.value().length > bytesMax) {
                    failures[place] = new ProduceException(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "The topic " + topic.name() + " takes at most " + bytesMax + " bytes in a batch.");
                    continue;
                }
                long size = record.sizeMax();
                if (batches.isEmpty() || bytes + size > bytesMax) {
                    batches.add(new ArrayList<>());
                    bytes = BatchHeader.SIZE;
                }
                batches.getLast().add(place);
                bytes += size;
            }
            next();
            return done;
        }

        private void next() {
            List<Integer> batch = batches.poll();
            if (batch == null) {
                done.complete(Arrays.asList(failures));
                return;
            }
            List<ProducerRecord> placed = new ArrayList<>(batch.size());
            batch.forEach(place -> placed.add(placed(records.get(place))));
            name = name == null ? "in-process-" + UUID.randomUUID() : name;
            var named = new IdempotentProducer(name, sequence);
            sequence += batch.size();
            // The answer arrives on the partition's thread, which must not build the next batch.
            send(placed, named, RetriedAppend.GIVE_UP_AFTER)
                    .thenAcceptAsync(failure -> answered(batch, failure), system.executionContext())
                    .exceptionally(bug -> {
                        done.completeExceptionally(bug);
                        return null;
                    });
        }

        private void answered(List<Integer> batch, ProduceException failure) {
            if (failure != null && failure.blamesRecords()) {
                refused(batch, failure);
            } else if (failure != null) {
                // Later records must not overtake those that their client will send again.
                batches.addFirst(batch);
                batches.forEach(places -> places.forEach(place -> failures[place] = failure));
                batches.clear();
            }
            next();
        }

        private void refused(List<Integer> batch, ProduceException failure) {
            if (!failure.recordErrors().isEmpty()) {
                for (RecordError error : failure.recordErrors()) {
                    failures[batch.get(error.index())] = new ProduceException(failure.error(), error.message());
                }
                List<Integer> rest =
                        batch.stream().filter(place -> failures[place] == null).toList();
                if (!rest.isEmpty()) {
                    batches.addFirst(rest);
                }
            } else if (batch.size() == 1) {
                failures[batch.get(0)] = failure;
            } else {
                batches.addFirst(batch.subList(batch.size() / 2, batch.size()));
                batches.addFirst(batch.subList(0, batch.size() / 2));
            }
        }
    }
}
