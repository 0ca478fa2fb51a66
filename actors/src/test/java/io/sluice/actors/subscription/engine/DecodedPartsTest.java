/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.subscription.DecodedBatch;
import io.sluice.actors.subscription.DecodedParts;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionMeters;
import io.sluice.log.batch.Record;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DecodedPartsTest {
    private static final int PART_BYTES = 10_000;

    private final SubscriptionMeters meters = new SubscriptionMeters();
    private final SharedBatches shared = new SharedBatches(() -> 25_000, Wakeups.Timing.AT_ONCE, meters);
    private final DecodedBatch stored = new DecodedBatch(
            0,
            20,
            Stream.of(1, 3, 6, 7, 12)
                    .map(offset -> new Record(offset, 0, null, null, List.of()))
                    .toList(),
            0);
    private final List<Long> decodedFrom = new ArrayList<>();
    private CompletableFuture<Void> ready = CompletableFuture.completedFuture(null);
    private boolean current = true;
    private final RecordDecoder twoAtATime = (topic, records, maxBytes, executor) -> {
        decodedFrom.add(records.get(0).offset());
        return ready.thenApply(now ->
                new RecordDecoder.Decoded(records.subList(0, Math.min(2, records.size())), PART_BYTES, () -> current));
    };

    private record Frame(int sizeInBytes) implements DecodedBatch.Encoding {}

    @BeforeEach
    void cacheTheBatch() {
        TopicPartition orders = new TopicPartition(new UUID(1, 1), "orders", 0);
        shared.join(orders, 1, Isolation.READ_COMMITTED, new AtomicLong());
        shared.join(orders, 1, Isolation.READ_COMMITTED, new AtomicLong())
                .read(0, () -> CompletableFuture.completedFuture(new PartitionRead.Batches(List.of(stored), true)));
    }

    private CompletableFuture<DecodedBatch> at(long offset) {
        return DecodedParts.of(stored, twoAtATime, "orders").at(offset, Runnable::run);
    }

    @Test
    void partsCoverEveryOffsetOfACompactedBatch() {
        assertThat(Stream.of(0, 4, 8, 15).map(offset -> at(offset).join().toString()))
                .containsExactly(
                        "batch [0, 4) of 2 records",
                        "batch [4, 8) of 2 records",
                        "batch [8, 20) of 1 records",
                        "batch [15, 20) of 0 records");
    }

    @Test
    void readersShareADecodingWhileItRunsAndAfterwards() {
        ready = new CompletableFuture<>();
        var first = at(0);
        var second = at(0);

        ready.complete(null);

        assertThat(first.join()).isSameAs(second.join()).isSameAs(at(3).join());
        assertThat(decodedFrom).containsExactly(1L);
    }

    @Test
    void aResultThatMayImproveIsNotReused() {
        DecodedBatch missed = at(0).join();

        current = false;

        assertThat(at(0).join()).isNotSameAs(missed);
    }

    @Test
    void partsAndTheirFramesCountAgainstTheCache() {
        DecodedBatch part = at(0).join();

        part.encoded("json", Frame.class, same -> new Frame(7));

        assertThat(meters.sharedBytes).hasValue(7L + stored.sizeInBytes() + part.sizeInBytes());
    }

    @Test
    void aBatchThatOutgrowsTheCacheKeepsOnlyItsLatestPart() {
        Stream.of(0, 4, 0, 8, 0, 0, 4, 0).forEach(offset -> at(offset).join());

        assertThat(meters.sharedBytes).hasValue(0);
        assertThat(decodedFrom).containsExactly(1L, 6L, 12L, 1L, 6L, 1L);
    }
}
