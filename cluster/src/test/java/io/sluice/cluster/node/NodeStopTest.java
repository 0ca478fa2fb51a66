/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.node.Nodes;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whoever has stopped a node may delete its folder, or start another node there. */
class NodeStopTest {
    /** A stop that does not wait ends within this time. One that waits passes on a machine of any speed. */
    private static final long WATCH_MS = 500;

    @TempDir
    private Path data;

    static Stream<Named<Function<NodeParts, Executor>>> threadsThatWriteFiles() {
        return Stream.of(
                Named.of("background", parts -> parts.background),
                Named.of("uploads", parts -> parts.tier.get().threads().uploads()),
                Named.of("downloads", parts -> parts.tier.get().threads().downloads()));
    }

    @ParameterizedTest
    @MethodSource("threadsThatWriteFiles")
    void aStopWaitsForTheTaskThatIsUnderWay(Function<NodeParts, Executor> threads) {
        // Given
        RunningNode node = (RunningNode) Nodes.await(NodeStart.start(Nodes.options(data, Map.of())));
        CompletableFuture<Void> began = new CompletableFuture<>();
        CompletableFuture<Boolean> outlivedTheNode = CompletableFuture.supplyAsync(
                () -> {
                    began.complete(null);
                    Nodes.await(node.actorSystem().getWhenTerminated());
                    return Nodes.await(node.whenStopped()
                            .thenApply(stopped -> true)
                            .toCompletableFuture()
                            .completeOnTimeout(false, WATCH_MS, TimeUnit.MILLISECONDS));
                },
                threads.apply(node.parts));
        Nodes.await(began);

        // When
        Nodes.await(node.stop());

        // Then
        assertThat(Nodes.await(outlivedTheNode)).isFalse();
    }
}
