/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.kafka.api.RequestContext;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.quota.Quotas;
import java.util.concurrent.TimeUnit;

/**
 * Pauses a connection whose client is over a quota, and counts the time that the event loop spends on its requests. Responses are
 * sent during a pause, so the client learns why it waits (KIP-219). Used on the event loop unless a method says otherwise.
 */
final class Throttle {
    private final Connection connection;
    private final Quotas quotas;
    private volatile boolean paused;
    private volatile long untilNanos;
    private ScheduledFuture<?> timer;
    private boolean ended;
    private RequestContext payer;
    private long chargedUntilNanos;
    private int depth;

    Throttle(Connection connection, Quotas quotas) {
        this.connection = connection;
        this.quotas = quotas;
    }

    /** Any thread. */
    void pause(int pauseMs) {
        synchronized (this) {
            if (pauseMs <= remainingMs()) {
                return;
            }
            untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
            paused = true;
        }
        EventLoop loop = connection.loop().eventLoop;
        if (loop.inEventLoop()) {
            stopReading();
        } else if (!loop.isShuttingDown()) {
            loop.execute(this::stopReading);
        }
    }

    /** Any thread. At least 1 until the connection is read again. */
    int remainingMs() {
        return paused ? (int) Math.max(1, Math.ceil((untilNanos - System.nanoTime()) / 1e6)) : 0;
    }

    private void stopReading() {
        if (timer == null && !ended) {
            connection.stop(Connection.THROTTLED);
            timer = connection
                    .loop()
                    .eventLoop
                    .schedule(this::onTimer, untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private void onTimer() {
        timer = null;
        synchronized (this) {
            paused = untilNanos - System.nanoTime() > 0;
        }
        if (paused) {
            stopReading();
        } else {
            connection.goOn(Connection.THROTTLED);
        }
    }

    /** The client has disconnected. What it has sent is served now, or records with {@code acks=0} would be lost. */
    void end() {
        ended = true;
        if (timer != null) {
            timer.cancel(false);
            timer = null;
            connection.goOn(Connection.THROTTLED);
        }
    }

    /** If so, Produce requests can't wait for earlier ones to finish, because the connection is about to close. Only memory limits them. */
    boolean hasEnded() {
        return ended;
    }

    /** From now on, time counts for the client of this request. */
    void chargeTo(RequestContext context) {
        boolean counts = counts(context);
        if (counts && payer == null) {
            chargedUntilNanos = System.nanoTime();
        }
        payer = counts ? context : null;
    }

    /** Calls nest if a response is written while its request is handled. It then reports the pause for the time so far. */
    void beginWork() {
        if (depth++ > 0) {
            charge();
        } else if (payer != null) {
            chargedUntilNanos = System.nanoTime();
        }
    }

    void endWork() {
        if (--depth == 0) {
            charge();
        }
    }

    private void charge() {
        if (payer != null) {
            long nanos = System.nanoTime() - chargedUntilNanos;
            chargedUntilNanos += nanos;
            charge(payer, nanos);
        }
    }

    /** Any thread. Counts the time that a worker has spent on a request. */
    void chargeWorker(RequestContext context, long nanos) {
        if (counts(context)) {
            charge(context, nanos);
        }
    }

    private boolean counts(RequestContext context) {
        return quotas.limits(QuotaType.REQUEST)
                && !context.session().principal().isNode();
    }

    private void charge(RequestContext context, long nanos) {
        String user = context.session().principal().quotaUser();
        context.throttle(quotas.record(QuotaType.REQUEST, user, context.clientId(), nanos));
    }
}
