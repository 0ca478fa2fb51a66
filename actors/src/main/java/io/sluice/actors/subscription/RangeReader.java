/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.subscription.index.ReaderSource;
import io.sluice.log.LogView;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Reads offsets that are known to be committed, such as those that a share partition has locked: from this node's replica if it has them, otherwise from the leader. Thread-safe.
 */
public final class RangeReader {
    /** Lookups for one read: five seconds. */
    private static final int MAX_ATTEMPTS = 100;

    private record Recent(int leaderEpoch, List<DecodedBatch> batches) {}

    private final SubscriptionEngine engine;
    private final SubscribedPartition partition;
    private final Executor executor;
    private final Executor later;

    /** Workers take a few records each, and their batch should be decoded only once. */
    private volatile SoftReference<Recent> recent = new SoftReference<>(null);

    RangeReader(SubscriptionEngine engine, SubscribedPartition partition, Executor executor) {
        this.engine = engine;
        this.partition = partition;
        this.executor = executor;
        this.later = CompletableFuture.delayedExecutor(
                SubscriptionSettings.LOOKUP_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, executor);
    }

    /** The batch that covers an offset. It lacks the records that were deleted or compacted. Fails with a {@link SubscriptionException}. */
    public CompletableFuture<DecodedBatch> batchAt(long offset) {
        Recent known = recent.get();
        if (known != null && known.leaderEpoch() == leader().epoch()) {
            for (DecodedBatch batch : known.batches()) {
                if (batch.fromOffset() <= offset && offset < batch.nextOffset()) {
                    return CompletableFuture.completedFuture(batch);
                }
            }
        }
        return CompletableFuture.completedFuture(0).thenCompose(attempt -> read(offset, attempt));
    }

    /** Like {@link #batchAt}, but the records have passed a decoder, and may be only some of their batch. */
    public CompletableFuture<DecodedBatch> decodedAt(long offset, RecordDecoder decoder) {
        return decoder.equals(RecordDecoder.NONE)
                ? batchAt(offset)
                : batchAt(offset).thenCompose(batch -> DecodedParts.of(
                                batch, decoder, partition.name().topic())
                        .at(offset, executor));
    }

    /** Frees the batches that were read last. */
    public void forget() {
        recent.clear();
    }

    private CompletionStage<DecodedBatch> read(long offset, int attempt) {
        PartitionDirectory.Leader leader = leader();
        ReaderSource source = source(leader, offset, attempt == 0);
        if (source == null) {
            return retry(offset, attempt);
        }
        PartitionReader reader = source.open();
        // The first attempt may read a follower. The leader may still have what is deleted or damaged there.
        boolean fromLeader = attempt > 0;
        return reader.read(offset, SubscriptionSettings.READ_BYTES)
                .whenComplete((read, failure) -> reader.close(nobody -> {}))
                .exceptionallyCompose(failure -> attempt < MAX_ATTEMPTS && SubscriptionException.awaitsRepair(failure)
                        ? CompletableFuture.completedFuture(PartitionRead.Moved.INSTANCE)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(read -> {
                    if (fromLeader && read instanceof PartitionRead.BelowStart deleted) {
                        return CompletableFuture.completedFuture(
                                new DecodedBatch(offset, deleted.logStartOffset(), List.of(), 0));
                    }
                    if (read instanceof PartitionRead.Downloading && attempt == MAX_ATTEMPTS) {
                        throw new SubscriptionException(
                                SubscriptionException.Code.LEADER_NOT_AVAILABLE,
                                "offset " + offset + " of " + partition.name()
                                        + " has not yet arrived from the object store");
                    }
                    if (read instanceof PartitionRead.BeyondEnd) {
                        throw new SubscriptionException(
                                SubscriptionException.Code.OFFSET_OUT_OF_RANGE,
                                "partition " + partition.name() + " ends before offset " + offset);
                    }
                    if (read instanceof PartitionRead.Batches found
                            && !found.batches().isEmpty()) {
                        recent = new SoftReference<>(new Recent(leader.epoch(), found.batches()));
                        return CompletableFuture.completedFuture(found.batches().get(0));
                    }
                    return retry(offset, attempt);
                });
    }

    private ReaderSource source(PartitionDirectory.Leader leader, long offset, boolean followerWillDo) {
        PartitionHandle handle =
                engine.directory().handle(partition.topicId(), partition.name().partition());
        // The leader has downloaded the tiered records that it has locked. A follower would download them again.
        if (handle != null && (handle.leads() || (followerWillDo && !isOnlyInStore(handle.view(), offset)))) {
            return engine.local(partition, Isolation.READ_UNCOMMITTED);
        }
        return leader.broker() == SubscriptionException.NO_BROKER
                ? null
                : engine.remote(partition, Isolation.READ_UNCOMMITTED, leader);
    }

    private static boolean isOnlyInStore(LogView view, long offset) {
        return view.tier().isTiered() && offset < view.localStartOffset();
    }

    private CompletionStage<DecodedBatch> retry(long offset, int attempt) {
        if (attempt == MAX_ATTEMPTS) {
            throw new SubscriptionException(
                    SubscriptionException.Code.LEADER_NOT_AVAILABLE,
                    "no replica of " + partition.name() + " can serve offset " + offset);
        }
        return attempt == 0
                ? read(offset, 1)
                : CompletableFuture.completedFuture(attempt + 1).thenComposeAsync(next -> read(offset, next), later);
    }

    private PartitionDirectory.Leader leader() {
        return engine.directory().leader(partition.topicId(), partition.name().partition());
    }
}
