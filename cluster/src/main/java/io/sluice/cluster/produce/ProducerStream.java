/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import akka.stream.javadsl.Flow;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Appends a stream of records to one topic, with backpressure and retries.
 *
 * <pre>
 *   records --> a batch gathers (at most {@link #BATCH_BYTES_MAX}) --> one batch is in flight --> results, in order
 *                                                  ^                            |
 *                                                  +--- retry ------------------+ retriable error
 * </pre>
 *
 * The next batch gathers while one is in flight, so a stream holds two at most. Each stream is an idempotent producer, so a retry writes nothing twice.
 */
public final class ProducerStream {
    /** Of records as they are in a batch, about. One record more always fits. */
    public static final int BATCH_BYTES_MAX = 1 << 20;

    /** How long a partition may refuse records for now: it has no leader, or too few replicas. */
    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(2);

    /** For the replicas to have a batch, at each try. */
    private static final int TIMEOUT_MS = 30_000;

    private static final Duration WAIT_MIN = Duration.ofMillis(20);
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private final RecordProducer producer;
    private final Supplier<TopicInfo> topic;
    private final ActorSystem<?> system;
    private final InstantSource clock;
    private final String name = "in-process-" + UUID.randomUUID();
    private long sequence;
    private int turn;

    /**
     * A batch never changes, so that the partitions recognise a retry.
     *
     * @param keyless the partition of records without a key; batches take turns with the partitions
     */
    private record Batch(List<ProducerRecord> records, long sequence, int keyless, long giveUpMs) {}

    private ProducerStream(
            RecordProducer producer, Supplier<TopicInfo> topic, ActorSystem<?> system, InstantSource clock) {
        this.producer = producer;
        this.topic = topic;
        this.system = system;
        this.clock = clock;
    }

    /**
     * Each run of the flow is a new producer. It fails with a {@link ProduceException}, so its results have no failure.
     *
     * @param topic asked for each batch, as {@link RecordProducer#writable(io.sluice.cluster.security.acl.Access, String, String)}
     */
    public static Flow<ProducerRecord, RecordResult, NotUsed> flow(
            RecordProducer producer, Supplier<TopicInfo> topic, ActorSystem<?> system, InstantSource clock) {
        return Flow.<ProducerRecord, RecordResult, NotUsed>fromMaterializer(
                        (materializer, attributes) -> new ProducerStream(producer, topic, system, clock).flow())
                .mapMaterializedValue(started -> NotUsed.getInstance());
    }

    private Flow<ProducerRecord, RecordResult, NotUsed> flow() {
        return Flow.of(ProducerRecord.class)
                .batchWeighted(
                        BATCH_BYTES_MAX,
                        ProducerRecord::sizeMax,
                        first -> add(new ArrayList<>(), first),
                        ProducerStream::add)
                .mapAsync(1, records -> append(batch(records), WAIT_MIN))
                .mapError(CompletionException.class, CompletionException::getCause)
                .mapConcat(results -> results);
    }

    private static List<ProducerRecord> add(List<ProducerRecord> records, ProducerRecord next) {
        records.add(next);
        return records;
    }

    private Batch batch(List<ProducerRecord> records) {
        long first = sequence;
        sequence += records.size();
        int keyless = Math.floorMod(turn++, topic.get().partitions().size());
        return new Batch(records, first, keyless, clock.millis() + GIVE_UP_AFTER.toMillis());
    }

    private CompletionStage<List<RecordResult>> append(Batch batch, Duration wait) {
        try {
            ProduceRequest request = producer.prepare(
                    topic.get(), batch.records(), new IdempotentProducer(name, batch.sequence()), batch.keyless());
            return request.send(Acks.ALL, TIMEOUT_MS).thenCompose(done -> answered(batch, request.results(), wait));
        } catch (ProduceException refused) {
            return retry(batch, refused, wait);
        }
    }

    private CompletionStage<List<RecordResult>> answered(Batch batch, List<RecordResult> results, Duration wait) {
        ProduceException worst = null;
        for (RecordResult result : results) {
            if (result.failure() != null && (worst == null || worst.isRetriable())) {
                worst = result.failure();
            }
        }
        return worst == null ? CompletableFuture.completedFuture(results) : retry(batch, worst, wait);
    }

    private CompletionStage<List<RecordResult>> retry(Batch batch, ProduceException failure, Duration wait) {
        if (!failure.isRetriable() || clock.millis() + wait.toMillis() > batch.giveUpMs()) {
            return CompletableFuture.failedFuture(failure);
        }
        Duration twice = wait.multipliedBy(2);
        Duration next = twice.compareTo(WAIT_MAX) < 0 ? twice : WAIT_MAX;
        return Patterns.after(wait, system, () -> append(batch, next));
    }
}
