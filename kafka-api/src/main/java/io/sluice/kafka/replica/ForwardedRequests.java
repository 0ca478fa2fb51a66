/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.sluice.kafka.link.BrokerLink;
import io.sluice.kafka.link.LinkContext;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.link.LinkTraffic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;

/**
 * Numbered requests to one other broker, sent in order and at most once. When the link breaks, all of them fail, and each result tells
 * whether the request had left. Everything but {@link #submit} and {@link #close} runs on the link's event loop.
 *
 * @param <E> a request
 * @param <A> an answer as it is read from a response
 * @param <R> the caller's result
 */
abstract class ForwardedRequests<E, A, R> implements LinkTraffic<A> {
    private record Pending<T>(int bytes, CompletableFuture<T> result) {}

    final BrokerLink<A> link;

    /** A larger request would make the other broker close the connection, which fails all other requests too. */
    final int entriesMaxBytes;

    private final Map<Long, Pending<R>> pending = new LinkedHashMap<>();
    private final Map<Long, E> unsent = new LinkedHashMap<>();
    private long lastNumber;

    ForwardedRequests(int broker, LinkContext context) {
        this.entriesMaxBytes = context.limits().requestMaxBytes() - LinkRequest.HEAD_BYTES_MAX;
        this.link = new BrokerLink<>(broker, context, this);
    }

    /** @param sent if true, the other broker may have carried the request out */
    abstract R failure(long number, boolean sent);

    void pendingBytesChanged(int difference) {}

    /** @param admit gets the result and the next number; it refuses the request, or calls {@link #enqueue} */
    final CompletableFuture<R> submit(R ifClosed, ObjLongConsumer<CompletableFuture<R>> admit) {
        CompletableFuture<R> result = new CompletableFuture<>();
        boolean running = link.run(() -> {
            if (link.isClosed()) {
                result.complete(ifClosed);
            } else {
                admit.accept(result, ++lastNumber);
            }
        });
        if (!running) {
            result.complete(ifClosed);
        }
        return result;
    }

    final void enqueue(long number, E entry, int bytes, CompletableFuture<R> result) {
        pending.put(number, new Pending<>(bytes, result));
        unsent.put(number, entry);
        pendingBytesChanged(bytes);
    }

    /** Takes the oldest unsent requests that fit, and at least one if there is any. They count as sent from now on. */
    final List<E> take(int maxBytes) {
        List<E> entries = new ArrayList<>();
        long room = Math.min(maxBytes, entriesMaxBytes);
        for (var all = unsent.entrySet().iterator(); all.hasNext(); all.remove()) {
            Map.Entry<Long, E> next = all.next();
            room -= pending.get(next.getKey()).bytes();
            if (room < 0 && !entries.isEmpty()) {
                break;
            }
            entries.add(next.getValue());
        }
        return entries;
    }

    final void complete(long number, R result) {
        unsent.remove(number);
        Pending<R> request = pending.remove(number);
        if (request != null) {
            pendingBytesChanged(-request.bytes());
            request.result().complete(result);
        }
    }

    final void failAll() {
        List.copyOf(unsent.keySet()).forEach(number -> complete(number, failure(number, false)));
        List.copyOf(pending.keySet()).forEach(number -> complete(number, failure(number, true)));
    }

    final void close() {
        link.close();
    }

    @Override
    public boolean isAsking() {
        return !pending.isEmpty();
    }

    @Override
    public boolean hasNews() {
        return !unsent.isEmpty();
    }

    @Override
    public void ended() {
        // There is nothing to cancel, and interrupted or closed fails what is left.
    }

    @Override
    public void closed() {
        failAll();
    }
}
