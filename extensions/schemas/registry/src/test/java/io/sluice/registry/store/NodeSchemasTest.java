/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.metrics.Meters;
import io.sluice.settings.BrokerSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class NodeSchemasTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final RegistryLimits limits = new RegistryLimits(BrokerSettings.parse(Map.of()), new Meters(meters, 1));

    @Test
    void tenThousandRequestsMayWait() {
        var schemas = new NodeSchemas(null, null, limits);
        var pool = (ThreadPoolExecutor) schemas.pool();
        var end = new CompletableFuture<Void>();
        try {
            for (int i = 0; i < pool.getCorePoolSize() + 10_000; i++) {
                pool.execute(end::join);
            }

            assertThatThrownBy(() -> pool.execute(end::join))
                    .isInstanceOf(RejectedExecutionException.class)
                    .hasMessageContaining(RegistryLimits.WAITING);

            assertThat(refused(RegistryLimits.WAITING)).isOne();
        } finally {
            end.complete(null);
        }
    }

    @Test
    void aLeaderThatDoesNotAnswerInTimeIsCounted() {
        var schemas = new NodeSchemas(null, () -> CompletableFuture.completedFuture(false), limits);

        assertThat(schemas.catchUp()).isCompletedWithValue(false);

        assertThat(refused(RegistryLimits.TIMEOUT_MS)).isOne();
    }

    @Test
    void callsThatArriveWhileTheLeaderIsAskedShareTheNextRequest() {
        List<CompletableFuture<Boolean>> responses = List.of(new CompletableFuture<>(), new CompletableFuture<>());
        var schemas = new NodeSchemas(null, responses.iterator()::next, limits);
        List<CompletableFuture<Boolean>> calls = List.of(schemas.catchUp(), schemas.catchUp(), schemas.catchUp());

        responses.get(0).completeExceptionally(new IllegalStateException("no leader"));
        responses.get(1).complete(true);

        assertThat(calls.stream().map(call -> call.getNow(null))).containsExactly(false, true, true);
    }

    private double refused(String limit) {
        return meters.get("sluice.schemas.refused")
                .tag("limit", limit)
                .functionCounter()
                .count();
    }
}
