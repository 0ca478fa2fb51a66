/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.dead.DeadLetterBatch;
import io.sluice.actors.share.dead.DeadLetters;
import io.sluice.actors.share.dead.DeadLetters.Written;
import io.sluice.cluster.metadata.ConfigRules;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Appends dead letters to a partition that this node leads. Thread-safe. */
public final class DeadLetterWriter implements DeadLetters.Sender {
    /** Bounds the memory for copies. Further senders retry. */
    private static final int MAX_CONCURRENT_WRITES = 32;

    private static final short ACKS_ALL = -1;
    private static final int COMMIT_TIMEOUT_MS = 30_000;

    private final Semaphore writes = new Semaphore(MAX_CONCURRENT_WRITES);
    private final Supplier<? extends MetadataImage> images;
    private final BiFunction<MetadataImage, String, String> topics;
    private final ConfigRules rules;
    private final OriginalReader reader;
    private final ShareMetrics metrics;
    private final InstantSource clock;

    /** @param topics finds the dead-letter topic of a group */
    public DeadLetterWriter(
            Supplier<? extends MetadataImage> images,
            BiFunction<MetadataImage, String, String> topics,
            ConfigRules rules,
            OriginalReader reader,
            ShareMetrics metrics,
            InstantSource clock) {
        this.images = images;
        this.topics = topics;
        this.rules = rules;
        this.reader = reader;
        this.metrics = metrics;
        this.clock = clock;
    }

    @Override
    public CompletionStage<Written> send(DeadLetters letters) {
        MetadataImage image = images.get();
        MetadataImage.TopicInfo topic = image.topic(topics.apply(image, letters.group()))
                .filter(found -> DeadLetterRouter.unmarkedSources(image, letters, found.configs())
                        .isEmpty())
                .orElse(null);
        PartitionHandle target = topic == null
                ? null
                : reader.partitions().leader(topic.id(), DeadLetterRouter.partitionOf(letters, topic));
        if (target == null || !writes.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    Written.failed(target == null ? "its leader has changed" : "its leader is busy"));
        }
        LogConfig config = rules.logConfig(image, topic.configs());
        int maxLetterBytes = config.segmentBytes();
        int maxBytes = Math.min(config.maxMessageBytes(), maxLetterBytes);
        return reader.read(letters)
                .thenApplyAsync(
                        originals -> new DeadLetterBatch(letters, originals, maxBytes, maxLetterBytes, clock.millis()),
                        reader.background())
                .thenCompose(batch -> append(target, batch))
                .handle((written, failure) -> {
                    writes.release();
                    return failure == null
                            ? written
                            : Written.failed("the records could not be read: " + failure.getMessage());
                });
    }

    private CompletionStage<Written> append(PartitionHandle target, DeadLetterBatch batch) {
        if (batch.count() == 0) {
            return CompletableFuture.completedFuture(
                    Written.failed("the new leader of the records has not committed them yet"));
        }
        CompletableFuture<Written> written = new CompletableFuture<>();
        // A whole copy with its headers may exceed max.message.bytes, which holds only for clients.
        target.append(batch.bytes(), AppendOrigin.COORDINATOR, ACKS_ALL, COMMIT_TIMEOUT_MS, result -> {
            if (result instanceof AppendResult.Rejected rejected) {
                written.complete(Written.failed(rejected.error() + ": " + rejected.message()));
            } else {
                metrics.deadLetters.add(batch.count());
                written.complete(new Written(batch.nextOffset(), null));
            }
        });
        return written;
    }
}
