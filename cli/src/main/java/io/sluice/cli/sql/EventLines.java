/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import io.sluice.cli.connection.CommandFailure;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;

/** The lines of an answer, fetched one at a time. Ctrl-C ends the wait for a line. */
final class EventLines implements Flow.Subscriber<String>, AutoCloseable {
    /** At most the line that was asked for, and the end. */
    private final BlockingQueue<Optional<String>> arrived = new LinkedBlockingQueue<>();

    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

    /** @throws CommandFailure if there is none, because an answer says itself that it is complete */
    String next() {
        try {
            String line = arrived.take()
                    .orElseThrow(
                            () -> CommandFailure.failed("the connection to the node broke before the query ended"));
            subscription.join().request(1);
            return line;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted", e);
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        if (subscription.complete(given)) {
            given.request(1);
        } else {
            given.cancel();
        }
    }

    @Override
    public void onNext(String line) {
        arrived.add(Optional.of(line));
    }

    @Override
    public void onError(Throwable failure) {
        onComplete();
    }

    @Override
    public void onComplete() {
        arrived.add(Optional.empty());
    }

    @Override
    public void close() {
        if (!subscription.complete(null)) {
            subscription.join().cancel();
        }
    }
}
