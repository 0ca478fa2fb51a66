/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.producer.Sequences;
import io.sluice.node.produce.ProducerLookup.Kind;
import io.sluice.node.produce.ProducerLookup.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Finds the repeats that a partition would take for new records, because their numbers are above the last one that it
 * knows. It asks all partitions for their last numbers, and has a log searched only where these leave a doubt:
 *
 * <pre>
 *   doubt                                                   cause, if the record is found
 *   another partition is past the record's number           partitions were added, or its own has forgotten the producer
 *   its partition's last batch may have gaps in its numbers an earlier version wrote it, or a failover cut the request
 * </pre>
 *
 * One for each request.
 */
final class RestartCheck implements ProduceRequest.Precondition {
    private final IdempotentProducer producer;
    private final List<ProducerRecord> records;
    private final Map<Integer, Leaders.Leader> leaders;
    private final Executor executor;
    private final LongConsumer newFrom;
    private final Map<Integer, Fingerprint> fingerprints = new HashMap<>();

    /**
     * @param leaders of the partitions that have one
     * @param executor computes fingerprints, which a partition's thread must not
     * @param newFrom is told the number from which no record is written, if the partitions know it
     */
    RestartCheck(
            IdempotentProducer producer,
            List<ProducerRecord> records,
            Map<Integer, Leaders.Leader> leaders,
            Executor executor,
            LongConsumer newFrom) {
        this.producer = producer;
        this.records = records;
        this.leaders = leaders;
        this.executor = executor;
        this.newFrom = newFrom;
    }

    @Override
    public CompletionStage<Optional<ProduceException>> refusal(int[] partitions, int timeoutMs) {
        if (!IntStream.of(partitions).allMatch(leaders::containsKey)) {
            return CompletableFuture.completedFuture(Optional.of(ProducerLookups.NOT_LEADER.failure()));
        }
        ProducerLookup lookup = new ProducerLookup(Kind.LAST_NUMBER, producer.id(), false, timeoutMs, List.of());
        List<Integer> asked = List.copyOf(leaders.keySet());
        return all(asked.stream().map(partition -> ask(partition, lookup)).toList())
                .thenComposeAsync(
                        results -> failure(results).isPresent()
                                ? CompletableFuture.completedFuture(results)
                                : resolveDoubts(asked, results, partitions, timeoutMs),
                        executor)
                .thenApplyAsync(RestartCheck::failure, executor);
    }

    private CompletionStage<List<Result>> resolveDoubts(
            List<Integer> asked, List<Result> results, int[] partitions, int timeoutMs) {
        Map<Integer, Result> last = new HashMap<>();
        IntStream.range(0, asked.size()).forEach(i -> last.put(asked.get(i), results.get(i)));
        long next = ProducerPosition.of(producer, results).next();
        boolean exact = results.stream().allMatch(Result::exact);
        if (exact) {
            newFrom.accept(next);
        }
        List<Integer> doubted = places(place ->
                !hasReached(last.get(partitions[place]), place) && (!exact || producer.sequence() + place < next));
        List<CompletableFuture<Result>> searches = new ArrayList<>();
        last.forEach((partition, known) -> {
            List<Integer> copies = doubted.stream()
                    .filter(place -> partitions[place] == partition
                            ? known.lastSequence() < 0 && producer.sequence() + place < next
                            : mayHaveMoved(place, known))
                    .toList();
            search(Kind.COPIES, partition, copies, timeoutMs).ifPresent(searches::add);
            if (!known.exact() && !isOnlyPartition(partition, results, partitions)) {
                List<Integer> own = places(place -> partitions[place] == partition);
                // With a used number among them, the partition has all of them compared anyway.
                if (own.stream().noneMatch(place -> hasReached(known, place))) {
                    search(Kind.REST_OF_LAST_BATCH, partition, own, timeoutMs).ifPresent(searches::add);
                }
            }
        });
        return all(searches);
    }

    private List<Integer> places(IntPredicate wanted) {
        return IntStream.range(0, records.size()).filter(wanted).boxed().toList();
    }

    private boolean hasReached(Result partition, int place) {
        return partition.lastSequence() >= 0
                && Sequences.difference(partition.lastSequence(), producer.sequenceAt(place)) <= 0;
    }

    private boolean mayHaveMoved(int place, Result from) {
        return records.get(place).partition() == ProducerRecord.ANY_PARTITION
                && (!from.exact() || hasReached(from, place));
    }

    /** Gaps are numbers that went to other partitions of the topic: those are written, or come again now. */
    private static boolean isOnlyPartition(int partition, List<Result> results, int[] partitions) {
        return results.stream().filter(result -> result.lastSequence() >= 0).count() == 1
                && IntStream.of(partitions).allMatch(other -> other == partition);
    }

    private Optional<CompletableFuture<Result>> search(Kind kind, int partition, List<Integer> places, int timeoutMs) {
        if (places.isEmpty()) {
            return Optional.empty();
        }
        List<Fingerprint> sent = places.stream().map(this::fingerprint).toList();
        return Optional.of(ask(partition, new ProducerLookup(kind, producer.id(), false, timeoutMs, sent)));
    }

    /** Several partitions may be asked for one record. */
    private Fingerprint fingerprint(int place) {
        return fingerprints.computeIfAbsent(place, at -> Fingerprint.of(producer.sequenceAt(at), records.get(at)));
    }

    private CompletableFuture<Result> ask(int partition, ProducerLookup lookup) {
        return leaders.get(partition).lookups().apply(lookup).toCompletableFuture();
    }

    private static CompletableFuture<List<Result>> all(List<CompletableFuture<Result>> results) {
        return CompletableFuture.allOf(results.toArray(CompletableFuture[]::new))
                .thenApply(done -> results.stream().map(CompletableFuture::join).toList());
    }

    private static Optional<ProduceException> failure(List<Result> results) {
        return results.stream().map(Result::failure).filter(Objects::nonNull).findFirst();
    }
}
