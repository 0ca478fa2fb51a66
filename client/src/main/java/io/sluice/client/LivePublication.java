/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A subscriber and its {@link PublisherCore}, connected to sockets and timers. All that happens becomes an event in a queue that one thread at a time
 * works off, and that thread alone calls the core and the subscriber; {@link #request} and {@link #cancel} only leave a note, so they may be called from
 * anywhere, {@code onNext} included, and never do any work.
 */
abstract class LivePublication<T> extends LiveStream implements Flow.Subscription, org.reactivestreams.Subscription {
    private final Consumer<LivePublication<?>> onEnd;
    private final AtomicLong requested = new AtomicLong();
    private volatile boolean cancelled;
    private volatile boolean closed;
    private volatile boolean ended;

    /** Null when it is over, so that who keeps the subscription does not keep the subscriber. */
    private Downstream<T> downstream;

    LivePublication(ClientSettings settings, Downstream<T> downstream, Consumer<LivePublication<?>> onEnd) {
        super(settings);
        this.downstream = downstream;
        this.onEnd = onEnd;
    }

    abstract PublisherCore core();

    /**
     * Ends the stream with {@link SluiceException#CLOSED}, from any thread. What has arrived is not delivered any more,
     * but earlier commits are still sent.
     */
    final void close() {
        closed = true;
        muteConnection();
        post(() -> core().fail(failure(SluiceException.CLOSED, "the client was closed")));
    }

    SluiceException failure(String code, String message) {
        return new SluiceException(code, message);
    }

    /** Nothing else reaches the subscriber before {@code onSubscribe} has returned. */
    final void start() {
        downstream.onSubscribe(this);
        post(this::open);
        begin();
    }

    // --- from the subscriber, on any thread

    @Override
    public final void request(long n) {
        if (n <= 0) {
            post(() -> core().onBadRequest(n));
            return;
        }
        requested.getAndAccumulate(n, (before, more) -> before + more < 0 ? Long.MAX_VALUE : before + more);
        wake();
    }

    @Override
    public final void cancel() {
        cancelled = true;
        wake();
    }

    /** Whether the program has ended the stream, and so wants no more elements or notices. */
    final boolean isStopped() {
        return cancelled || closed;
    }

    final boolean isOver() {
        return ended;
    }

    // --- the one thread

    void open() {
        core().start();
    }

    void onEnded() {}

    @Override
    final void work() {
        PublisherCore core = core();
        try {
            while (!ended) {
                long more = requested.getAndSet(0);
                if (more > 0 && !cancelled) {
                    core.onRequest(more);
                }
                if (core.isOver()) {
                    end();
                    break;
                }
                Runnable event = cancelled ? core::onCancel : nextEvent();
                if (event == null) {
                    break;
                }
                event.run();
                if (core.isOver()) {
                    end();
                }
            }
        } catch (RuntimeException | Error e) {
            // a fault of this class, or of a listener: said to the subscriber rather than to nobody
            core.fail(e);
            end();
        }
        if (ended) {
            forgetEvents();
        }
    }

    private void end() {
        if (ended) {
            return;
        }
        ended = true;
        downstream = null;
        stopRetrying();
        onEnded();
        onEnd.accept(this);
    }

    // --- what the core wants

    /** Returns false if the program has ended the stream. */
    public final boolean next(T element) {
        if (isStopped()) {
            return false;
        }
        try {
            downstream.onNext(element);
            return true;
        } catch (RuntimeException | Error e) {
            // By rule 2.13, a subscriber that throws has cancelled.
            cancelled = true;
            downstream.onThrown(e);
            return false;
        }
    }

    public final void complete() {
        if (!cancelled) {
            downstream.onComplete();
        }
    }

    public final void fail(Throwable error) {
        if (!cancelled) {
            downstream.onError(error);
        }
    }
}
