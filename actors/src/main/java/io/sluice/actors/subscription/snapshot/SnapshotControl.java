/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.snapshot;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The control of a subscription that starts with a snapshot. It hands each request to the stream. */
final class SnapshotControl implements SubscriptionControl {
    private final SnapshotLogic stream;
    private final CompletableFuture<Positions> started = new CompletableFuture<>();
    private final CompletableFuture<Positions> ends = new CompletableFuture<>();
    private final Map<PartitionName, Long> delivered = new ConcurrentHashMap<>();
    private volatile Map<String, String> topicIds = Map.of();

    SnapshotControl(SnapshotLogic stream) {
        this.stream = stream;
    }

    void startsAt(Positions starts) {
        topicIds = starts.topicIds();
        delivered.putAll(starts.offsets());
        started.complete(starts);
    }

    void endsAt(Map<PartitionName, Long> offsets) {
        ends.complete(Positions.of(offsets).ofTopics(topicIds));
    }

    /** Returns whether the event moves the position. */
    boolean movePast(SubscriptionEvent event) {
        Long before = delivered.put(new PartitionName(event.topic(), event.partition()), event.nextOffset());
        return before == null || before < event.nextOffset();
    }

    void ended(Throwable cause) {
        started.completeExceptionally(cause);
        ends.completeExceptionally(cause);
    }

    @Override
    public CompletionStage<Positions> started() {
        return started.minimalCompletionStage();
    }

    @Override
    public CompletionStage<Positions> ends() {
        return ends.minimalCompletionStage();
    }

    @Override
    public void seek(Positions to) {
        stream.failed(new SubscriptionException(Code.INVALID_REQUEST, "a snapshot cannot seek"));
    }

    @Override
    public void pause(Set<PartitionName> partitions) {
        stream.setPaused(Set.copyOf(partitions), true);
    }

    @Override
    public void pause() {
        stream.setAllPaused(true);
    }

    @Override
    public void resume(Set<PartitionName> partitions) {
        stream.setPaused(Set.copyOf(partitions), false);
    }

    @Override
    public void resume() {
        stream.setAllPaused(false);
    }

    @Override
    public void stop() {
        stream.stop();
    }

    @Override
    public Positions advance(Positions handled) {
        return stream.advance(handled);
    }

    @Override
    public Positions positions() {
        return Positions.of(delivered).ofTopics(topicIds);
    }
}
