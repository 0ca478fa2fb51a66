/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Records of topics, as a publisher of both kinds: {@code java.util.concurrent.Flow} and reactivestreams.org. Each subscriber gets a subscription of its
 * own, with a connection of its own, which begins when it subscribes. Only {@code request(n)} moves records: none leaves the node that was not requested.
 *
 * <p>A lost connection is taken up again at exactly the next record and is not seen by the subscriber, unless a {@link SubscriptionListener} tells of it.
 * {@code onError} brings a {@link SluiceException}; {@code onComplete} comes only if there is a {@link Subscribe#limit}. Calls of a subscriber come
 * from threads of the client, one at a time; a subscriber may block, which holds back nobody but itself.
 *
 * <p>A group commits only what the program confirms, with {@link #commit(Record)} or through {@link #forEach}.
 */
public final class RecordPublisher implements Flow.Publisher<Record>, org.reactivestreams.Publisher<Record> {
    private final Subscribe what;
    private final BiFunction<Subscribe, Downstream<Record>, LiveSubscription> open;
    private final Set<LiveSubscription> live = ConcurrentHashMap.newKeySet();

    RecordPublisher(Subscribe what, BiFunction<Subscribe, Downstream<Record>, LiveSubscription> open) {
        this.what = what;
        this.open = open;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super Record> subscriber) {
        Objects.requireNonNull(subscriber, "subscriber");
        start(what, Downstream.of(subscriber));
    }

    @Override
    public void subscribe(org.reactivestreams.Subscriber<? super Record> subscriber) {
        Objects.requireNonNull(subscriber, "subscriber");
        start(what, Downstream.of(subscriber));
    }

    /**
     * Passes one record at a time to {@code work}, which may block. In a group, a record is confirmed when {@code work} returns.
     *
     * @return completes when the stream does, and fails if the stream fails or {@code work} throws; cancel it to stop
     */
    public CompletableFuture<Void> forEach(Consumer<Record> work) {
        Worker worker = new Worker(Objects.requireNonNull(work, "work"), new CompletableFuture<>());
        start(what.confirmedByDelivery(), worker);
        return worker.done();
    }

    private void start(Subscribe chosen, Downstream<Record> downstream) {
        live.removeIf(LiveSubscription::isOver);
        LiveSubscription subscription = open.apply(chosen, downstream);
        live.add(subscription);
        subscription.start();
    }

    /** Of a group: everything up to this record of its partition was processed. */
    public void commit(Record processed) {
        commit(Positions.NONE.after(processed));
    }

    /**
     * Of a group: everything before these positions was processed. Partitions that are other members' are the node's to refuse; while there is no connection nothing is
     * committed. Both are told to {@link SubscriptionListener#onWarning}, and the records come again.
     */
    public void commit(Positions processed) {
        for (LiveSubscription subscription : live) {
            subscription.commit(processed);
        }
    }

    private record Worker(Consumer<Record> work, CompletableFuture<Void> done) implements Downstream<Record> {
        @Override
        public void onSubscribe(LivePublication<?> subscription) {
            var _ = done.whenComplete((_, _) -> subscription.cancel());
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Record record) {
            work.accept(record);
        }

        @Override
        public void onThrown(Throwable error) {
            onError(error);
        }

        @Override
        public void onError(Throwable error) {
            done.completeExceptionally(error);
        }

        @Override
        public void onComplete() {
            done.complete(null);
        }
    }
}
