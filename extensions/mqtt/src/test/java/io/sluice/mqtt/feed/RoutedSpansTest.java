/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.StartPosition;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Checkpoint.Progress;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The partition was at offset 5 when this node saw its route, and ends at 9. */
class RoutedSpansTest implements RoutedSpans.Ports {
    private static final long ROUTED_AT_MS = 1_000;

    private final FeedMeters meters = new FeedMeters();
    private final RoutedSpans spans = new RoutedSpans(this, meters);

    @Override
    public OptionalLong routedAtMs(String topic) {
        return OptionalLong.of(ROUTED_AT_MS);
    }

    @Override
    public Routing routing() {
        return Samples.routing("o/#=other,m/#=missing");
    }

    @Override
    public CompletionStage<Map<PartitionId, Long>> offsets(String topic, StartPosition at) {
        assertThat(at).isEqualTo(new StartPosition.Timestamp(ROUTED_AT_MS));
        return topic.equals("other")
                ? CompletableFuture.completedFuture(Map.of(B, 5L))
                : CompletableFuture.failedFuture(new IllegalStateException("no such topic"));
    }

    @Override
    public CompletionStage<Long> end(PartitionId partition) {
        return CompletableFuture.completedFuture(9L);
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "6, 1"})
    void aStartAfterThisNodeSawTheRouteIsCountedOnce(long origin, long counted) {
        spans.checkStarts(new Checkpoint(Set.of(), Map.of()));
        var checkpoint = new Checkpoint(Set.of("other", "missing"), Map.of(B, new Progress(origin, origin)));

        spans.checkStarts(checkpoint);
        spans.checkStarts(checkpoint);

        assertThat(meters.lateStarts.sum()).isEqualTo(counted);
    }

    @ParameterizedTest
    @CsvSource({"9, 0", "8, 1"})
    void aStopBeforeTheEndIsCounted(long position, long counted) {
        spans.checkEnd(B, "other", position);

        assertThat(meters.abandoned.sum()).isEqualTo(counted);
    }
}
