/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.transaction;

import static io.sluice.testing.Stubs.stub;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProducerIdsTest {
    private final List<CompletableFuture<Long>> blocks = new ArrayList<>();
    private final ProducerIds ids = new ProducerIds(() -> {
        CompletableFuture<Long> block = new CompletableFuture<>();
        blocks.add(block);
        return stub(Controller.class, Map.of("allocateProducerIds", block));
    });

    private List<CompletionStage<Long>> ask(int count) {
        return Stream.generate(ids::next).limit(count).toList();
    }

    @Test
    void waitingProducersShareABlockAndGetNoIdBeyondIt() {
        List<CompletionStage<Long>> waiting = ask(ProducerIds.BLOCK + 1);

        blocks.get(0).complete(0L);
        blocks.get(1).complete(50_000L);

        assertThat(blocks).hasSize(2);
        for (int i = 0; i < ProducerIds.BLOCK; i++) {
            assertThat(waiting.get(i)).isCompletedWithValue((long) i);
        }
        assertThat(waiting.get(ProducerIds.BLOCK)).isCompletedWithValue(50_000L);
    }

    @Test
    void aFailureReachesAllWaitingProducersAndTheNextAsksAgain() {
        List<CompletionStage<Long>> waiting = ask(2);

        blocks.get(0).completeExceptionally(new IllegalStateException("no controller"));

        assertThat(waiting).allSatisfy(id -> assertThat(id).isCompletedWithValue(ProducerIds.UNAVAILABLE));
        CompletionStage<Long> next = ids.next();
        blocks.get(1).complete(7_000L);
        assertThat(next).isCompletedWithValue(7_000L);
    }
}
