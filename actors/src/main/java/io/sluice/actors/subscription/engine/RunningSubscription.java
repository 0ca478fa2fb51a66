/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.index.IndexedSubscriber;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** The control of a subscription: hands everything over to its stream. */
final class RunningSubscription implements SubscriptionControl {
    private final Consumer<Runnable> onStream;
    private final SubscriptionLogic stream;
    private final CompletableFuture<Positions> started = new CompletableFuture<>();
    private volatile DeliveredPositions delivered;
    private final Queue<CompletableFuture<Positions>> askedEnds = new ConcurrentLinkedQueue<>();
    private volatile IndexedSubscriber indexed;
    private volatile boolean advanced;
    private volatile Throwable endedBy;

    /** @param onStream runs a task on the stream's thread */
    RunningSubscription(Consumer<Runnable> onStream, SubscriptionLogic stream) {
        this.onStream = onStream;
        this.stream = stream;
    }

    /** Its partitions are known. */
    void deliver(DeliveredPositions positions, IndexedSubscriber subscriber) {
        delivered = positions;
        indexed = subscriber;
    }

    void startIsKnown(Positions positions) {
        started.complete(positions);
    }

    void ended(Throwable cause) {
        started.completeExceptionally(cause);
        endedBy = cause;
        askedEnds.forEach(ends -> ends.completeExceptionally(cause));
    }

    /** Whether the subscriber fetches its progress with {@link #advance}. */
    boolean fetchesProgress() {
        return advanced;
    }

    @Override
    public CompletionStage<Positions> started() {
        return started.minimalCompletionStage();
    }

    @Override
    public CompletionStage<Positions> ends() {
        CompletableFuture<Positions> ends = new CompletableFuture<>();
        askedEnds.add(ends);
        if (endedBy == null) {
            onStream.accept(() -> stream.findEnds(ends));
        } else {
            ends.completeExceptionally(endedBy);
        }
        return ends.minimalCompletionStage()
                .whenComplete((known, failure) -> askedEnds.removeIf(CompletableFuture::isDone));
    }

    @Override
    public Positions advance(Positions handled) {
        advanced = true;
        return indexed == null ? handled : indexed.advance(handled);
    }

    @Override
    public void seek(Positions to) {
        onStream.accept(() -> stream.seek(to));
    }

    @Override
    public void pause(Set<PartitionName> partitions) {
        Set<PartitionName> which = Set.copyOf(partitions);
        onStream.accept(() -> stream.pause(which::contains));
    }

    @Override
    public void pause() {
        onStream.accept(stream::pauseAll);
    }

    @Override
    public void resume(Set<PartitionName> partitions) {
        Set<PartitionName> which = Set.copyOf(partitions);
        onStream.accept(() -> stream.resume(which::contains));
    }

    @Override
    public void resume() {
        onStream.accept(stream::resumeAll);
    }

    @Override
    public void stop() {
        onStream.accept(stream::stop);
    }

    @Override
    public Positions positions() {
        DeliveredPositions known = delivered;
        return known == null ? Positions.EMPTY : known.now();
    }
}
