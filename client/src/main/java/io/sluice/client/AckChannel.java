/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The acknowledgements of one connection; the node answers them in order. They bypass the subscriber's thread, so that a subscriber can renew a lock or wait for an answer inside {@code onNext}.
 * Thread-safe.
 */
final class AckChannel {
    private final ClientSettings settings;
    private final Consumer<ClientFrame> out;
    private final Queue<CompletableFuture<Void>> unanswered = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    /** The deliveries that the program has got and not settled, each with the time at which its lock began; the oldest first. */
    private final Map<Delivery, Long> unsettled = new LinkedHashMap<>();

    private boolean working;
    private boolean closing;

    /** How long a closing channel waits for unsettled deliveries. */
    private Duration linger = Duration.ZERO;

    private ScheduledFuture<?> deadline;

    AckChannel(ClientSettings settings, Consumer<ClientFrame> out) {
        this.settings = settings;
        this.out = out;
    }

    synchronized List<Delivery> received(ServerFrame.Deliveries frame) {
        List<Delivery> deliveries = new ArrayList<>();
        for (Record record : frame.records().records()) {
            deliveries.add(new Delivery(record, frame.counts().get(deliveries.size()), frame.lock(), this));
        }
        return deliveries;
    }

    /** The connection is a worker of a queue. */
    synchronized void begin() {
        working = true;
    }

    synchronized void handedOut(Delivery delivery) {
        long now = System.nanoTime();
        Iterator<Long> oldest = unsettled.values().iterator();
        while (oldest.hasNext() && now - oldest.next() > delivery.lock().toNanos()) {
            oldest.remove();
        }
        unsettled.put(delivery, now);
    }

    synchronized CompletableFuture<Void> send(Delivery delivery, ClientFrame.Ack ack, boolean settles) {
        if (closed.isDone()) {
            return CompletableFuture.failedFuture(lost());
        }
        CompletableFuture<Void> answer = new CompletableFuture<>();
        unanswered.add(answer);
        if (unsettled.remove(delivery) != null && !settles) {
            handedOut(delivery);
        }
        out.accept(ack);
        return answer;
    }

    /** @param refusal null if the node has confirmed the oldest acknowledgement */
    synchronized void answered(SluiceException refusal) {
        if (!unanswered.isEmpty()) {
            complete(unanswered.remove(), refusal);
        }
        if (closing) {
            close();
        }
    }

    /** Keeps the channel open after {@link #close} until all deliveries are settled or their locks have expired. */
    synchronized void linger(Duration lock) {
        linger = lock;
    }

    /** Closes the channel once the outstanding answers have arrived. */
    synchronized void close() {
        closing = true;
        LiveStream.stop(deadline);
        boolean lingers = !unsettled.isEmpty() && !linger.isZero();
        if (closed.isDone() || (unanswered.isEmpty() && !lingers)) {
            leave();
        } else {
            Duration wait = lingers ? linger : settings.connectTimeout();
            deadline = settings.timer().schedule(this::leave, wait.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Tells the node which records the program has got, because only these count as attempts. */
    private synchronized void leave() {
        if (working && !closed.isDone()) {
            List.copyOf(unsettled.keySet()).forEach(delivery -> out.accept(delivery.frame("abandon", null)));
            out.accept(new ClientFrame.Leave(SubscriptionCore.ID));
        }
        abort();
    }

    synchronized void abort() {
        LiveStream.stop(deadline);
        while (!unanswered.isEmpty()) {
            complete(unanswered.remove(), lost());
        }
        closed.complete(null);
    }

    CompletionStage<Void> closed() {
        return closed;
    }

    /** The application's callbacks must not run on the thread that reads the socket. */
    private void complete(CompletableFuture<Void> answer, SluiceException failure) {
        settings.executor()
                .execute(failure == null ? () -> answer.complete(null) : () -> answer.completeExceptionally(failure));
    }

    private static SluiceException lost() {
        return new SluiceException(
                SluiceException.CONNECTION_LOST, "the connection has ended; the record may be delivered again");
    }
}
