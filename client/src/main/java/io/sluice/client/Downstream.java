/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.concurrent.Flow;

/** A subscriber of either kind: the JDK's and that of reactivestreams.org are the same but for their names. */
interface Downstream<T> {
    void onSubscribe(LivePublication<?> subscription);

    void onNext(T element);

    void onError(Throwable error);

    void onComplete();

    /** {@link #onNext} has thrown, and nothing follows. */
    default void onThrown(Throwable error) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
    }

    static <T> Downstream<T> of(Flow.Subscriber<? super T> subscriber) {
        return new Downstream<>() {
            @Override
            public void onSubscribe(LivePublication<?> subscription) {
                subscriber.onSubscribe(subscription);
            }

            @Override
            public void onNext(T element) {
                subscriber.onNext(element);
            }

            @Override
            public void onError(Throwable error) {
                subscriber.onError(error);
            }

            @Override
            public void onComplete() {
                subscriber.onComplete();
            }
        };
    }

    static <T> Downstream<T> of(org.reactivestreams.Subscriber<? super T> subscriber) {
        return new Downstream<>() {
            @Override
            public void onSubscribe(LivePublication<?> subscription) {
                subscriber.onSubscribe(subscription);
            }

            @Override
            public void onNext(T element) {
                subscriber.onNext(element);
            }

            @Override
            public void onError(Throwable error) {
                subscriber.onError(error);
            }

            @Override
            public void onComplete() {
                subscriber.onComplete();
            }
        };
    }
}
