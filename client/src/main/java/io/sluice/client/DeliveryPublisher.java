/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The records of a work queue, as a publisher for {@code java.util.concurrent.Flow} and reactivestreams.org. Each subscriber is a worker with its own connection. The node locks only as many
 * records for it as it has requested.
 *
 * <p>Cancelling releases the deliveries that are not settled, and so does a lost connection, which is then opened again. After a {@link Subscribe#limit} has completed the stream, its
 * deliveries can still be settled until their locks expire.
 */
public final class DeliveryPublisher implements Flow.Publisher<Delivery>, org.reactivestreams.Publisher<Delivery> {
    private final Function<Downstream<Record>, LiveSubscription> open;
    private final long limit;
    private final Consumer<AckChannel> onLinger;

    DeliveryPublisher(Function<Downstream<Record>, LiveSubscription> open, long limit, Consumer<AckChannel> onLinger) {
        this.open = open;
        this.limit = limit;
        this.onLinger = onLinger;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super Delivery> subscriber) {
        start(Downstream.of(Objects.requireNonNull(subscriber, "subscriber")));
    }

    @Override
    public void subscribe(org.reactivestreams.Subscriber<? super Delivery> subscriber) {
        start(Downstream.of(Objects.requireNonNull(subscriber, "subscriber")));
    }

    /**
     * Passes one delivery at a time to {@code work}, which must settle it and may block.
     *
     * @return completes when the stream does, and fails if the stream fails or {@code work} throws; cancel it to stop
     */
    public CompletableFuture<Void> forEach(Consumer<Delivery> work) {
        Worker worker = new Worker(Objects.requireNonNull(work, "work"));
        start(worker);
        return worker.done;
    }

    private void start(Downstream<Delivery> subscriber) {
        open.apply(new Adapter(subscriber)).start();
    }

    /** Replaces each record with its delivery. */
    private final class Adapter implements Downstream<Record> {
        private final Downstream<Delivery> subscriber;
        private LivePublication<?> subscription;
        private long delivered;

        Adapter(Downstream<Delivery> subscriber) {
            this.subscriber = subscriber;
        }

        @Override
        public void onSubscribe(LivePublication<?> started) {
            subscription = started;
            subscriber.onSubscribe(started);
        }

        @Override
        public void onNext(Record record) {
            Delivery delivery = subscription.nextDelivery();
            delivery.channel().handedOut(delivery);
            if (++delivered == limit) {
                delivery.channel().linger(delivery.lock());
                onLinger.accept(delivery.channel());
            }
            subscriber.onNext(delivery);
        }

        @Override
        public void onError(Throwable error) {
            subscriber.onError(error);
        }

        @Override
        public void onComplete() {
            subscriber.onComplete();
        }
    }

    private static final class Worker implements Downstream<Delivery> {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private final Consumer<Delivery> work;
        private LivePublication<?> subscription;

        Worker(Consumer<Delivery> work) {
            this.work = work;
        }

        @Override
        public void onSubscribe(LivePublication<?> started) {
            subscription = started;
            CompletableFuture<?> unused = done.whenComplete((nothing, failure) -> started.cancel());
            started.request(1);
        }

        @Override
        public void onNext(Delivery delivery) {
            try {
                work.accept(delivery);
                subscription.request(1);
            } catch (RuntimeException | Error e) {
                // After the last delivery of a limit the connection lingers, and would keep the record locked.
                delivery.release().exceptionally(failure -> null).join();
                onError(e);
            }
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
