/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A request that its owner polls on each tick, and that is repeated until it has a result. Not thread-safe. */
final class Attempt<T> {
    private final Supplier<? extends CompletionStage<T>> request;
    private CompletableFuture<T> running;

    /** @param request has no result if it fails or completes with null */
    Attempt(Supplier<? extends CompletionStage<T>> request) {
        this.request = request;
    }

    /** Has a result once the request has completed with true. */
    static Attempt<Boolean> untilTrue(Supplier<CompletionStage<Boolean>> request) {
        return new Attempt<>(() -> request.get().thenApply(done -> done ? true : null));
    }

    /** Null while there is no result. */
    T poll() {
        if (running == null) {
            running = request.get().exceptionally(failure -> null).toCompletableFuture();
        }
        if (!running.isDone()) {
            return null;
        }
        T result = running.join();
        if (result == null) {
            running = null;
        }
        return result;
    }
}
