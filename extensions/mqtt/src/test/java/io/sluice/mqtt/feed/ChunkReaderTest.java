/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.A;
import static io.sluice.mqtt.feed.Samples.routing;
import static io.sluice.mqtt.feed.Samples.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.mqtt.feed.MessageLog.Chunk;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChunkReaderTest {
    private final Map<Long, CompletableFuture<Chunk>> reads = new HashMap<>();
    private final List<Long> asked = new ArrayList<>();
    private final LongAdder refused = new LongAdder();
    private Routing routing = routing("");
    private long nowMs;
    private final ChunkReader reader = new ChunkReader(
            (partition, offset) -> {
                asked.add(offset);
                reads.put(offset, new CompletableFuture<>());
                return reads.get(offset);
            },
            () -> routing,
            Runnable::run,
            () -> Instant.ofEpochMilli(nowMs),
            refused);

    private CompletableFuture<Chunk> read(long offset) {
        return reader.read(A, offset).toCompletableFuture();
    }

    private void answer(long from, long next, String payload) {
        reads.get(from)
                .complete(new Chunk(
                        LongStream.range(from, next)
                                .mapToObj(offset -> stored(A, offset, "a", payload))
                                .toList(),
                        next,
                        false));
    }

    @Test
    void manyCallersShareReadsAndMessages() {
        List<CompletableFuture<Chunk>> results =
                IntStream.range(0, 1_000).mapToObj(i -> read(i % 10)).toList();

        answer(0, 10, "x");

        assertThat(asked).hasSize(ChunkReader.READS_MAX);
        assertThat(results.get(997).getNow(null).messages())
                .map(StoredMessage::offset)
                .containsExactly(7L, 8L, 9L);
        assertThat(read(9).getNow(null).messages().get(0))
                .isSameAs(results.get(0).getNow(null).messages().get(9));
        assertThat(read(10)).isNotDone();
    }

    @Test
    void aFailedReadIsTriedAgain() {
        CompletableFuture<Chunk> first = read(0);

        reads.get(0L).completeExceptionally(new IllegalStateException("no leader"));

        assertThat(first).isCompletedExceptionally();
        assertThat(read(0)).isNotDone();
        assertThat(asked).containsExactly(0L, 0L);
    }

    @Test
    void theCacheForgetsByAgeBySizeAndWithNewRoutes() {
        List<Runnable> causes =
                List.of(() -> nowMs += ChunkReader.CACHE_MS, () -> routing = routing("o/#=other"), () -> {
                    assertThat(read(1)).isNotDone();
                    answer(1, 18, "x".repeat(1 << 20));
                });
        for (Runnable cause : causes) {
            assertThat(read(0)).isNotDone();
            answer(0, 1, "x");
            assertThat(reader.cachedBytes()).isPositive();

            cause.run();
            reader.tick();

            assertThat(reader.cachedBytes()).isZero();
        }
    }

    @Test
    void tooManyWaitingReadsAreRefused() {
        int most = ChunkReader.READS_MAX + ChunkReader.WAITING_MAX;
        assertThat(IntStream.range(0, most).filter(offset -> read(offset).isDone()))
                .isEmpty();

        CompletableFuture<Chunk> further = read(most);

        assertThat(further).isCompletedExceptionally();
        assertThat(refused.sum()).isOne();
    }
}
