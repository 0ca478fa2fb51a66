/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Flow;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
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

    private final RecordProducer producer;
    private final Supplier<TopicInfo> topic;
    private final ActorSystem<?> system;
    private final InstantSource clock;
    private final String name = "in-process-" + UUID.randomUUID();
    private long sequence;
    private int turn;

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
     * @param topic asked for each batch, as {@link RecordProducer#writable(io.sluice.security.access.Access, String, String)}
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
                .mapAsync(1, this::append)
                .mapError(CompletionException.class, CompletionException::getCause)
                .mapConcat(results -> results);
    }

    private static List<ProducerRecord> add(List<ProducerRecord> records, ProducerRecord next) {
        records.add(next);
        return records;
    }

    private CompletionStage<List<RecordResult>> append(List<ProducerRecord> records) {
        var named = new IdempotentProducer(name, sequence);
        sequence += records.size();
        // Batches take turns with the partitions for their records without a key.
        int keyless = Math.floorMod(turn++, topic.get().partitions().size());
        return new RetriedAppend(
                        () -> producer.prepare(topic.get(), records, named, keyless),
                        RetriedAppend.GIVE_UP_AFTER,
                        system,
                        clock)
                .start()
                .thenCompose(outcome -> outcome.failure() == null
                        ? CompletableFuture.completedFuture(outcome.results())
                        : CompletableFuture.failedFuture(outcome.failure()));
    }
}
