/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import com.typesafe.config.Config;
import io.sluice.cluster.system.AkkaConfig;
import io.sluice.node.NodeOptions;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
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
        RunningNode node = (RunningNode) Patience.resultOf(
                NodeStart.start(NodeOptions.of(BrokerSettings.parse(NodeSettings.of(Map.of())), data)));
        CompletableFuture<Void> began = new CompletableFuture<>();
        CompletableFuture<Boolean> outlivedTheNode = CompletableFuture.supplyAsync(
                () -> {
                    began.complete(null);
                    Patience.resultOf(node.actorSystem().getWhenTerminated());
                    return Patience.resultOf(node.whenStopped()
                            .thenApply(stopped -> true)
                            .toCompletableFuture()
                            .completeOnTimeout(false, WATCH_MS, TimeUnit.MILLISECONDS));
                },
                threads.apply(node.parts));
        Patience.resultOf(began);

        // When
        Patience.resultOf(node.stop());

        // Then
        assertThat(Patience.resultOf(outlivedTheNode)).isFalse();
    }

    @Test
    void akkaWaitsUntilANodeThatWasDeclaredDeadHasClosedItsPartitions() {
        Config config = AkkaConfig.of(BrokerSettings.defaults(), "127.0.0.1", 0);

        Duration phase = config.getDuration(
                "akka.coordinated-shutdown.phases." + CoordinatedShutdown.PhaseBeforeServiceUnbind() + ".timeout");

        assertThat(phase).isGreaterThan(Duration.ofMillis(RunningNode.CLOSE_PARTITIONS_TIMEOUT_MS));
    }
}
