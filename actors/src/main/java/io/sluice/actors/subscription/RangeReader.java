/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.log.LogView;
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

    /**
     * The result of one read.
     *
     * @param batches at least one; the first covers the requested offset
     * @param deleted whether the offset is below the start of the log, where the only, empty batch then ends
     */
    public record Range(List<DecodedBatch> batches, boolean deleted) {}

    /** An offset may be written anew in a later epoch. */
    private record Log(Object readers, int leaderEpoch) {}

    /** Where the replicas of a partition are, and how each is read. */
    public interface Replicas {
        PartitionDirectory directory();

        /** Null if this node has no open replica. */
        ReaderSource local(SubscribedPartition partition, Isolation isolation);

        ReaderSource remote(SubscribedPartition partition, Isolation isolation, PartitionDirectory.Leader leader);
    }

    private final Replicas replicas;
    private final SubscribedPartition partition;
    private final Executor executor;
    private final Executor later;
    private final RecentReads recent;
    private final RecentReads.Slot latest;

    public RangeReader(Replicas replicas, SubscribedPartition partition, Executor executor, RecentReads recent) {
        this.replicas = replicas;
        this.partition = partition;
        this.executor = executor;
        this.recent = recent;
        this.latest = recent.new Slot();
        this.later = CompletableFuture.delayedExecutor(
                SubscriptionSettings.LOOKUP_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, executor);
    }

    /** The batch that covers an offset. It lacks the records that were deleted or compacted. Fails with a {@link SubscriptionException}. */
    public CompletableFuture<DecodedBatch> batchAt(long offset) {
        return batchAt(offset, latest);
    }

    private CompletableFuture<DecodedBatch> batchAt(long offset, Object readers) {
        Log log = new Log(readers, leader().epoch());
        return recent.find(log, offset)
                .flatMap(known -> known.batches().stream()
                        .filter(batch -> offset < batch.nextOffset())
                        .findFirst())
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> from(offset, Isolation.READ_UNCOMMITTED).thenApply(range -> {
                    if (!range.deleted()) {
                        latest.keep(log, new PartitionRead.Batches(range.batches(), false));
                    }
                    return range.batches().getFirst();
                }));
    }

    /** All batches of one read, which this reader does not keep. Fails with a {@link SubscriptionException}. */
    public CompletableFuture<Range> from(long offset, Isolation isolation) {
        return CompletableFuture.completedFuture(0).thenCompose(attempt -> read(offset, isolation, attempt));
    }

    /**
     * Like {@link #batchAt}, but the records have passed a decoder, and may be only some of their batch. All queues of the
     * partition share these reads, so the offset must be one that is locked.
     */
    public CompletableFuture<DecodedBatch> decodedAt(long offset, RecordDecoder decoder) {
        CompletableFuture<DecodedBatch> stored = batchAt(offset, partition);
        return decoder.equals(RecordDecoder.NONE)
                ? stored
                : stored.thenCompose(batch -> DecodedParts.of(
                                batch, decoder, partition.name().topic())
                        .at(offset, executor));
    }

    /** Frees the batches that were read last. */
    public void forget() {
        latest.clear();
    }

    private CompletionStage<Range> read(long offset, Isolation isolation, int attempt) {
        ReaderSource source = source(leader(), offset, isolation, attempt == 0);
        if (source == null) {
            return retry(offset, isolation, attempt);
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
                        return CompletableFuture.completedFuture(new Range(
                                List.of(new DecodedBatch(offset, deleted.logStartOffset(), List.of(), 0)), true));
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
                        return CompletableFuture.completedFuture(new Range(found.batches(), false));
                    }
                    return retry(offset, isolation, attempt);
                });
    }

    private ReaderSource source(
            PartitionDirectory.Leader leader, long offset, Isolation isolation, boolean followerWillDo) {
        PartitionHandle handle = replicas.directory()
                .handle(partition.topicId(), partition.name().partition());
        // The leader has downloaded the tiered records that it has locked. A follower would download them again.
        if (handle != null && (handle.leads() || (followerWillDo && !isOnlyInStore(handle.view(), offset)))) {
            return replicas.local(partition, isolation);
        }
        return leader.broker() == SubscriptionException.NO_BROKER
                ? null
                : replicas.remote(partition, isolation, leader);
    }

    private static boolean isOnlyInStore(LogView view, long offset) {
        return view.tier().isTiered() && offset < view.localStartOffset();
    }

    private CompletionStage<Range> retry(long offset, Isolation isolation, int attempt) {
        if (attempt == MAX_ATTEMPTS) {
            throw new SubscriptionException(
                    SubscriptionException.Code.LEADER_NOT_AVAILABLE,
                    "no replica of " + partition.name() + " can serve offset " + offset);
        }
        return attempt == 0
                ? read(offset, isolation, 1)
                : CompletableFuture.completedFuture(attempt + 1)
                        .thenComposeAsync(next -> read(offset, isolation, next), later);
    }

    private PartitionDirectory.Leader leader() {
        return replicas.directory().leader(partition.topicId(), partition.name().partition());
    }
}
