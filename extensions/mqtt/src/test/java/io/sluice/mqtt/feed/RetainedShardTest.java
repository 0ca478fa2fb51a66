/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.A;
import static io.sluice.mqtt.feed.Samples.B;
import static io.sluice.mqtt.feed.Samples.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.Checkpoint.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RetainedShardTest implements RetainedShard.Ports {
    private static final StartPosition RECENTLY = new StartPosition.Timestamp(1);
    private static final Checkpoint USED = new Checkpoint(Set.of("mqtt"), Map.of(A, new Progress(0, 10)));

    private final RetainedTable table = new RetainedTable(Long.MAX_VALUE);
    private final RetainedShard shard = new RetainedShard(this, table);
    private final Map<String, CompletableFuture<Map<PartitionId, Long>>> lookups = new HashMap<>();
    private final List<StartPosition> asked = new ArrayList<>();
    private Routing routing = Samples.routing("");
    private Map<PartitionId, Long> positions = Map.of();
    private boolean current = true;
    private long nowMs;

    @Override
    public CompletionStage<Boolean> catchUp() {
        return CompletableFuture.completedFuture(current);
    }

    @Override
    public Routing routing() {
        return routing;
    }

    @Override
    public StartPosition start(String topic) {
        return RECENTLY;
    }

    @Override
    public CompletionStage<Map<PartitionId, Long>> offsets(String topic, StartPosition at) {
        asked.add(at);
        lookups.put(topic, new CompletableFuture<>());
        return lookups.get(topic);
    }

    @Override
    public Map<PartitionId, Long> positions() {
        return positions;
    }

    private List<RetainedEvent> later() {
        nowMs += RetainedShard.SAVE_INTERVAL_MS;
        shard.advance(nowMs);
        Effects<RetainedEvent> effects = shard.drain();
        effects.answers().forEach(answer -> answer.give());
        return effects.events();
    }

    @Test
    void theFirstCheckpointWaitsForTheEndsOfAllTopics() {
        routing = Samples.routing("o/#=other,m/#=missing");
        later();
        lookups.get("mqtt").complete(Map.of(A, 3L));
        lookups.get("other").completeExceptionally(new IllegalStateException("no leader"));
        assertThat(later()).isEmpty();
        assertThat(later()).isEmpty();

        lookups.get("other").complete(Map.of(B, 9L));

        assertThat(later())
                .containsExactly(new Checkpoint(
                        Set.of("mqtt", "other", "missing"), Map.of(A, new Progress(3, 3), B, new Progress(9, 9))));
        assertThat(asked).containsOnly(StartPosition.latest());
    }

    @Test
    void whatAppearsUnderARoutedNameBeginsAtZero() {
        shard.replay(USED);

        routing = Routing.of(routing.routes(), List.of(), Map.of("mqtt", List.of(B)));

        assertThat(later()).containsExactly(new Checkpoint(Set.of("mqtt"), Map.of(B, new Progress(0, 0))));
    }

    @Test
    void aTopicThatBecomesRoutedBeginsAMomentAgo() {
        shard.replay(USED);
        routing = Samples.routing("o/#=other");
        assertThat(later()).isEmpty();

        lookups.get("other").complete(Map.of(B, 9L));

        assertThat(later())
                .containsExactly(
                        new Checkpoint(Set.of("mqtt", "other"), Map.of(A, new Progress(0, 10), B, new Progress(9, 9))));
        assertThat(asked).containsExactly(RECENTLY);
    }

    @Test
    void oldMetadataRemovesNoPartition() {
        shard.replay(USED);
        current = false;

        routing = Routing.of(routing.routes(), List.of(), Map.of());

        assertThat(later()).isEmpty();
    }

    @Test
    void aSaveHasTheChangesAndThenTheCheckpoint() {
        List.of("same", "changed", "removed")
                .forEach(topic -> shard.replay(new RetainedEvent.Retained(topic, stored(A, 1, topic, "x"))));
        shard.replay(USED);
        table.apply(stored(A, 1, "same", "x"));
        table.apply(stored(A, 11, "changed", "y"));

        positions = Map.of(A, 13L);

        assertThat(later())
                .containsExactly(
                        new RetainedEvent.Retained("changed", table.get("changed")),
                        new RetainedEvent.Retained("removed", null),
                        new Checkpoint(Set.of("mqtt"), Map.of(A, new Progress(0, 13))));
        assertThat(later()).as("an idle cluster writes nothing").isEmpty();
    }

    @Test
    void aNodeThatIsBehindTheCheckpointSavesNothing() {
        shard.replay(new RetainedEvent.Retained("a", stored(A, 9, "a", "x")));
        shard.replay(USED);

        positions = Map.of(A, 9L);

        assertThat(later()).isEmpty();
    }
}
