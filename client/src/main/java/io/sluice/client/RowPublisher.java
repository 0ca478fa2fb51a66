/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * The rows of a SQL query, as a publisher for {@code java.util.concurrent.Flow} and reactivestreams.org. Each
 * subscriber runs the query on its own connection, and the node sends only the rows that it has requested.
 *
 * <p>After a lost connection a live query continues with exactly the next row, or fails with {@link
 * SluiceException#RUN_GONE}. A lookup, and a query with {@code LIMIT}, completes after its last row.
 */
public final class RowPublisher implements Flow.Publisher<Row>, org.reactivestreams.Publisher<Row> {
    private final Consumer<Downstream<Row>> start;

    RowPublisher(Consumer<Downstream<Row>> start) {
        this.start = start;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super Row> subscriber) {
        start.accept(Downstream.of(Objects.requireNonNull(subscriber, "subscriber")));
    }

    @Override
    public void subscribe(org.reactivestreams.Subscriber<? super Row> subscriber) {
        start.accept(Downstream.of(Objects.requireNonNull(subscriber, "subscriber")));
    }
}
