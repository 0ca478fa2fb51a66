/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupPlacement;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The records and offsets of one transaction, assigned to their partitions. */
final class TransactionWrites {
    private final Transaction transaction;
    private final TransactionalProducer producer;
    private final Executor executor;
    private final Map<String, ProduceRequest> requests = new LinkedHashMap<>();
    private final List<NewOffset> offsets = new ArrayList<>();
    private final List<TopicPartition> partitions = new ArrayList<>();

    /** Writes nothing yet. Throws a {@link ProduceException} if a partition does not exist or has no leader. */
    TransactionWrites(
            Transaction transaction,
            TransactionalProducer producer,
            GroupPlacement placement,
            RecordProducer records,
            Executor executor) {
        this.transaction = transaction;
        this.producer = producer;
        this.executor = executor;
        assignRecords(records);
        assignOffsets(records, placement);
    }

    private void assignRecords(RecordProducer records) {
        Map<String, List<ProducerRecord>> byTopic = new LinkedHashMap<>();
        transaction
                .records()
                .forEach(each -> byTopic.computeIfAbsent(each.topic(), topic -> new ArrayList<>())
                        .add(each.record()));
        byTopic.forEach((name, ofTopic) -> {
            TopicInfo topic = records.writable(name);
            ofTopic.stream()
                    .filter(record -> record.partition() != ProducerRecord.ANY_PARTITION)
                    .forEach(record -> UnknownPartitionException.check(topic, record.partition()));
            ProduceRequest request = records.prepare(topic, ofTopic, producer);
            requests.put(name, request);
            request.partitions().forEach(partition -> partitions.add(new TopicPartition(topic.id(), name, partition)));
        });
    }

    private void assignOffsets(RecordProducer records, GroupPlacement placement) {
        transaction.offsets().forEach((key, offset) -> {
            TopicInfo topic = records.topic(key.topic());
            int partition = key.partition();
            UnknownPartitionException.check(topic, partition);
            offsets.add(new NewOffset(topic.name(), topic.id(), partition, offset, -1, ""));
        });
        if (!offsets.isEmpty()) {
            TopicInfo topic = records.topic(GroupCoordinators.TOPIC);
            partitions.add(new TopicPartition(
                    topic.id(),
                    topic.name(),
                    placement.partitionOf(
                            transaction.group(), topic.partitions().size())));
        }
    }

    /** All partitions that are written to, including the group's. */
    List<TopicPartition> partitions() {
        return partitions;
    }

    /** Writes everything at once. Completes with the location of each record, in the order of the request, or fails if anything was refused. */
    CompletableFuture<List<RecordResult>> send(CoordinatorClient coordinators) {
        int timeoutMs = coordinators.remainingMs();
        List<CompletableFuture<?>> sent = new ArrayList<>();
        if (!offsets.isEmpty()) {
            sent.add(coordinators.commitOffsets(producer, transaction.group(), offsets));
        }
        requests.values()
                .forEach(request -> sent.add(request.send(Acks.ALL, timeoutMs).toCompletableFuture()));
        return CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new))
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .thenApplyAsync(all -> results(), executor);
    }

    private List<RecordResult> results() {
        Map<String, Iterator<RecordResult>> byTopic = new HashMap<>();
        requests.forEach(
                (topic, request) -> byTopic.put(topic, request.results().iterator()));
        List<RecordResult> results = new ArrayList<>();
        for (TopicRecord record : transaction.records()) {
            RecordResult result = byTopic.get(record.topic()).next();
            if (result.failure() != null) {
                throw new ProduceException(
                        result.failure().error(),
                        "Partition " + record.topic() + "-" + result.partition() + ": "
                                + result.failure().getMessage());
            }
            results.add(result);
        }
        return results;
    }
}
