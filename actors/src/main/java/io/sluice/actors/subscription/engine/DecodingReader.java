/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.partition.DataWaiter;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.DecodedParts;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.PartitionReader;
import io.sluice.actors.subscription.RecentReads;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.StartPosition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Passes what another reader finds through a {@link RecordDecoder}: one of the {@link DecodedParts} for each read. */
final class DecodingReader implements PartitionReader {
    private final PartitionReader stored;
    private final RecordDecoder decoder;
    private final String topic;
    private final Executor blocking;
    private final RecentReads recent;
    private final RecentReads.Slot latest;

    DecodingReader(PartitionReader stored, RecordDecoder decoder, String topic, Executor blocking, RecentReads recent) {
        this.stored = stored;
        this.decoder = decoder;
        this.topic = topic;
        this.blocking = blocking;
        this.recent = recent;
        this.latest = recent.new Slot();
    }

    @Override
    public CompletionStage<PartitionRead> read(long offset, int maxBytes) {
        return recent.find(latest, offset)
                .filter(known -> !isClosed())
                .flatMap(known -> decode(known, offset))
                .orElseGet(() -> stored.read(offset, maxBytes).thenCompose(read -> found(read, offset)));
    }

    private CompletionStage<PartitionRead> found(PartitionRead read, long offset) {
        if (read instanceof PartitionRead.Batches batches) {
            latest.keep(latest, batches);
            return decode(batches, offset).orElseGet(() -> CompletableFuture.completedFuture(read));
        }
        return CompletableFuture.completedFuture(read);
    }

    /** Empty if none of the batches covers the offset. */
    private Optional<CompletionStage<PartitionRead>> decode(PartitionRead.Batches read, long offset) {
        for (DecodedBatch batch : read.batches()) {
            if (batch.fromOffset() <= offset && offset < batch.nextOffset()) {
                long end = read.batches().get(read.batches().size() - 1).nextOffset();
                return Optional.of(DecodedParts.of(batch, decoder, topic)
                        .at(offset, blocking)
                        .thenApply(part -> new PartitionRead.Batches(
                                List.of(part), read.endReached() && part.nextOffset() == end)));
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean isClosed() {
        return stored.isClosed();
    }

    @Override
    public CompletionStage<Long> offsetOf(StartPosition position) {
        return stored.offsetOf(position);
    }

    @Override
    public void await(DataWaiter waiter, long offset) {
        latest.clear();
        stored.await(waiter, offset);
    }

    @Override
    public void close(DataWaiter waiter) {
        latest.clear();
        stored.close(waiter);
    }
}
