/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.PartitionHandle.ProducerInfo;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionFilter;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.actors.transaction.TransactionState;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.forward.Reports;
import io.sluice.http.route.ErrorProblems;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.node.Node;
import io.sluice.node.lag.GroupLags;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Finds the open transactions of all coordinators, and those that only a partition still knows. */
record OpenTransactions(Node node, Reports reports, Executor blocking, InstantSource clock) {
    static final String PATH = "/v1/transactions";

    private static final TransactionFilter OPEN = new TransactionFilter(
            Set.of(TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT),
            Set.of(),
            -1);

    /** @param partitions by topic */
    record Open(
            String transactionalId,
            long producerId,
            String state,
            long started,
            int timeoutMs,
            Map<String, List<Integer>> partitions) {}

    /** The oldest transaction of a partition, if it is open for longer than any timeout allows. */
    record Overdue(String topic, int partition, long startOffset, long producerId, long started) {}

    /** A node's part, which nodes send to each other as JSON. */
    record Part(List<Open> open, List<Overdue> overdue) {}

    /** @param hanging empty unless all coordinators have answered, because one of them might still commit it */
    record Found(List<Open> open, List<Overdue> hanging, SortedSet<Integer> missing) {}

    CompletableFuture<Found> all() {
        boolean ledBefore = allCoordinatorsAreLed();
        return reports.collect(PATH, Part.class, this::own)
                .thenApplyAsync(collected -> found(collected, ledBefore && allCoordinatorsAreLed()), blocking);
    }

    static Found found(Reports.Collected<Part> collected, boolean allCoordinatorsAreLed) {
        List<Open> open = collected.parts().stream()
                .flatMap(part -> part.open().stream())
                .sorted(Comparator.comparingLong(Open::started).thenComparing(Open::transactionalId))
                .toList();
        Map<Long, Open> byProducer = new HashMap<>();
        open.forEach(one -> byProducer.put(one.producerId(), one));
        List<Overdue> hanging = collected.parts().stream()
                .flatMap(part -> part.overdue().stream())
                .filter(overdue -> allCoordinatorsAreLed && collected.missing().isEmpty())
                .filter(overdue -> !covers(byProducer.get(overdue.producerId()), overdue))
                .sorted(Comparator.comparingLong(Overdue::started))
                .toList();
        return new Found(open, hanging, collected.missing());
    }

    private static boolean covers(Open open, Overdue overdue) {
        return open != null
                && open.partitions().getOrDefault(overdue.topic(), List.of()).contains(overdue.partition());
    }

    private boolean allCoordinatorsAreLed() {
        Set<Integer> live = node.liveBrokers();
        return node.metadata().topic(TransactionCoordinators.TOPIC).stream()
                .allMatch(topic -> topic.partitions().stream()
                        .allMatch(partition -> live.contains(node.leadership(topic.id(), partition.partition())
                                .brokerId())));
    }

    /** Fails while a coordinator is loading. */
    CompletionStage<Part> own() {
        CompletableFuture<TransactionResponse.Listed> listed = new CompletableFuture<>();
        node.transactions().list(OPEN, listed::complete);
        return listed.thenComposeAsync(
                all -> {
                    if (all.error() != ErrorCode.NONE) {
                        throw ErrorProblems.of(all.error(), null).asException();
                    }
                    return present(all.transactions().stream()
                                    .map(one -> describe(one.transactionalId()))
                                    .toList())
                            .thenCombine(overdue(), Part::new);
                },
                blocking);
    }

    private CompletableFuture<Optional<Open>> describe(String id) {
        CompletableFuture<TransactionResponse.Described> described = new CompletableFuture<>();
        node.transactions().submit(new TransactionRequest.Describe(id), described::complete);
        return described.thenApply(found -> {
            if (found.error() != ErrorCode.NONE) {
                throw ErrorProblems.of(found.error(), null).asException();
            }
            Map<String, List<Integer>> partitions = new TreeMap<>();
            found.partitions()
                    .forEach(partition -> partitions
                            .computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                            .add(partition.partition()));
            partitions.values().forEach(Collections::sort);
            return Optional.of(new Open(
                            id,
                            found.producerId(),
                            found.state().wireName(),
                            found.startTimeMs(),
                            found.timeoutMs(),
                            partitions))
                    .filter(open -> found.state().isOpen());
        });
    }

    private CompletableFuture<List<Overdue>> overdue() {
        long dueMs = clock.millis() - node.settings().intValue("transaction.max.timeout.ms");
        List<CompletableFuture<Optional<Overdue>>> asked = new ArrayList<>();
        for (TopicInfo topic : node.metadata().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                PartitionHandle leader = node.leader(topic.id(), partition.partition());
                LogView view = leader == null ? null : leader.view();
                long started = view == null ? -1 : view.oldestTransactionStartMs();
                if (started >= 0 && started < dueMs) {
                    long offset = view.lastStableOffset();
                    asked.add(producerAt(leader, offset)
                            .thenApply(found -> found.map(producer -> new Overdue(
                                    topic.name(), partition.partition(), offset, producer.producerId(), started))));
                }
            }
        }
        return present(asked);
    }

    /** The producer whose transaction holds the last stable offset here. The log may have lost its first records. */
    static CompletableFuture<Optional<ProducerInfo>> producerAt(PartitionHandle leader, long lastStable) {
        CompletableFuture<List<ProducerInfo>> producers = new CompletableFuture<>();
        leader.describeProducers(producers::complete);
        return producers.thenApply(all -> all.stream()
                .filter(one ->
                        one.currentTransactionStartOffset() >= 0 && one.currentTransactionStartOffset() <= lastStable)
                .min(Comparator.comparingLong(ProducerInfo::currentTransactionStartOffset)));
    }

    private static <T> CompletableFuture<List<T>> present(List<CompletableFuture<Optional<T>>> answers) {
        return GroupLags.all(answers)
                .thenApply(all -> all.stream().flatMap(Optional::stream).toList());
    }
}
