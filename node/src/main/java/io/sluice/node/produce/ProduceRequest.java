/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * The records of one request on their way into their partitions. All partitions are found before anything is written; then each takes its records as a whole
 * or not at all, and by itself.
 */
public final class ProduceRequest {
    /** Hands records to the leader of their partition. */
    @FunctionalInterface
    interface Writer {
        CompletionStage<AppendOutcome> write(PartitionRecords records, Acks acks, int timeoutMs);

        /** Trusts that a used number means the same record. */
        static Writer of(PartitionSink sink) {
            return (records, acks, timeoutMs) -> sink.append(
                    records.batches(false),
                    records.producer() instanceof TransactionalProducer producer ? producer.enrolment() : null,
                    acks,
                    timeoutMs);
        }
    }

    /** Can refuse the whole request before any of it is written. */
    @FunctionalInterface
    interface Precondition {
        /** @param partitions of the records, by their places in the request */
        CompletionStage<Optional<ProduceException>> refusal(int[] partitions, int timeoutMs);
    }

    /** The records for one partition, by their places in the request. */
    private static final class Part {
        final Writer writer;
        final List<Integer> places = new ArrayList<>();
        CompletableFuture<AppendOutcome> result;

        Part(Writer writer) {
            this.writer = writer;
        }
    }

    private final List<ProducerRecord> records;
    private final ProducerIdentity producer;
    private final long batchBytesMax;
    private final long nowMs;
    private final Map<Integer, Part> parts = new TreeMap<>();
    private Precondition precondition;

    private ProduceRequest(List<ProducerRecord> records, ProducerIdentity producer, long batchBytesMax, long nowMs) {
        this.records = records;
        this.producer = producer;
        this.batchBytesMax = batchBytesMax;
        this.nowMs = nowMs;
    }

    /**
     * Finds the partitions.
     *
     * @param producer null if the records have no sequence numbers
     * @param keyless the partition of records that have no key and name none
     * @param batchBytesMax of the topic
     * @throws ProduceException if one of them does not exist, or has no leader that can be reached
     */
    static ProduceRequest of(
            IntFunction<Writer> leaders,
            TopicInfo topic,
            List<ProducerRecord> records,
            ProducerIdentity producer,
            int keyless,
            long batchBytesMax,
            long nowMs) {
        ProduceRequest request = new ProduceRequest(records, producer, batchBytesMax, nowMs);
        int count = topic.partitions().size();
        for (int place = 0; place < records.size(); place++) {
            ProducerRecord record = records.get(place);
            int partition = record.partition();
            if (partition >= count) {
                throw new ProduceException(
                        ErrorCode.INVALID_REQUEST,
                        "Invalid record " + place + ": it is for partition " + partition
                                + ", and the topic has the partitions 0 to " + (count - 1) + ".");
            }
            if (partition == ProducerRecord.ANY_PARTITION) {
                partition = record.key() == null ? keyless : KeyPartitioner.of(record.key(), count);
            }
            Part part = request.parts.get(partition);
            if (part == null) {
                part = new Part(leaders.apply(partition));
                request.parts.put(partition, part);
            }
            part.places.add(place);
        }
        return request;
    }

    void require(Precondition condition) {
        precondition = condition;
    }

    /** The partitions that get records. */
    public Set<Integer> partitions() {
        return Collections.unmodifiableSet(parts.keySet());
    }

    /**
     * Hands everything to the partitions; completes, on any thread, when all have answered.
     *
     * @throws IllegalArgumentException if records with sequence numbers need not reach all replicas: a retry could not tell lost records from written ones
     */
    public CompletionStage<Void> send(Acks acks, int timeoutMs) {
        if (producer != null && acks != Acks.ALL) {
            throw new IllegalArgumentException("Records with sequence numbers need acks=all.");
        }
        if (precondition == null) {
            return write(acks, timeoutMs);
        }
        int[] partitions = new int[records.size()];
        parts.forEach((partition, part) -> part.places.forEach(place -> partitions[place] = partition));
        return precondition
                .refusal(partitions, timeoutMs)
                .thenCompose(refusal -> refusal.map(this::refuse).orElseGet(() -> write(acks, timeoutMs)));
    }

    private CompletionStage<Void> refuse(ProduceException refusal) {
        parts.values().forEach(part -> part.result = CompletableFuture.completedFuture(AppendOutcome.refused(refusal)));
        return CompletableFuture.completedFuture(null);
    }

    private CompletionStage<Void> write(Acks acks, int timeoutMs) {
        List<CompletableFuture<AppendOutcome>> results = new ArrayList<>();
        for (Part part : parts.values()) {
            PartitionRecords own = new PartitionRecords(records, part.places, producer, batchBytesMax, nowMs);
            part.result = part.writer.write(own, acks, timeoutMs).toCompletableFuture();
            results.add(part.result);
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new));
    }

    /** The result of each record, in the order of the request. Call it after all partitions have answered. */
    public List<RecordResult> results() {
        RecordResult[] results = new RecordResult[records.size()];
        parts.forEach((partition, part) -> {
            AppendOutcome outcome = part.result.join();
            outcome.places(
                    part.places.size(),
                    (index, offset, duplicate) -> results[part.places.get(index)] =
                            new RecordResult(partition, offset, duplicate, outcome.failure()));
        });
        return List.of(results);
    }

    /** Why the lowest partition that refused its records did so. Call it after all partitions have answered. */
    public Optional<ProduceException> failure() {
        return parts.values().stream()
                .map(part -> part.result.join().failure())
                .filter(Objects::nonNull)
                .findFirst();
    }
}
