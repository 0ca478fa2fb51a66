/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * One link for each other broker, made on first use, and again when the broker has died or has another address. Thread-safe.
 *
 * @param <L> a link
 */
public final class LinksByBroker<L> {
    /** @param address where the broker listened when the link was made; null if that was unknown */
    private record Known<L>(InetSocketAddress address, L link) {}

    private final Map<Integer, Known<L>> brokers = new HashMap<>();
    private final LinkContext context;
    private final IntFunction<L> open;
    private final Consumer<L> close;
    private boolean closed;

    public LinksByBroker(LinkContext context, IntFunction<L> open, Consumer<L> close) {
        this.context = context;
        this.open = open;
        this.close = close;
    }

    /**
     * Synchronized with {@link #close}, so that no link is made or used after the others were closed.
     *
     * @param action only queues a task
     * @return empty after {@link #close}
     */
    public synchronized <T> Optional<T> use(int broker, Function<L, T> action) {
        if (closed) {
            return Optional.empty();
        }
        InetSocketAddress address = context.peers().address(broker);
        Known<L> known = brokers.get(broker);
        if (known == null || !Objects.equals(known.address(), address)) {
            forget(broker);
            known = new Known<>(address, open.apply(broker));
            brokers.put(broker, known);
        }
        return Optional.of(action.apply(known.link()));
    }

    /** A machine that dies closes no connection, so its link would stay open and silent, even if it returns under the same name. */
    public synchronized void forget(int broker) {
        Known<L> known = brokers.remove(broker);
        if (known != null) {
            close.accept(known.link());
        }
    }

    public synchronized void close() {
        closed = true;
        brokers.values().forEach(known -> close.accept(known.link()));
    }
}
