/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.core.Demand;
import io.sluice.actors.share.leader.Fetched;
import io.sluice.actors.share.leader.ShareHandle;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.api.RequestContext;
import io.sluice.kafka.api.Response;
import io.sluice.kafka.api.ResponseOutput;
import io.sluice.log.ErrorCode;
import io.sluice.node.Node;
import io.sluice.security.quota.QuotaType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Acquires the records of one ShareFetch, on the request's event loop.
 *
 * <ol>
 *   <li>It waits for the acknowledgements of the request, because they free locks.
 *   <li>It waits until the partitions have its minimum of bytes. It locks nothing meanwhile.
 *   <li>It asks the partitions that have records, one after the other, so that together they stay within its limits.
 *   <li>If it got nothing, it waits at all partitions. The first that has records claims it, so a record wakes only one consumer.
 * </ol>
 */
final class ShareFetchCall {

    private final Node node;
    private final ShareExchange exchange;
    private final RequestContext context;
    private final SessionRequest.Limits limits;
    private final Reply reply;

    /** The partitions that have given neither records nor an error. */
    private final Set<ShareKey> open;

    private final List<ShareHandle> awaited = new ArrayList<>();
    private final int maxBytes;
    private int records;
    private int bytes;
    private boolean due;
    private boolean gone;

    /** Whether a suspect waits for the member's turn, or for the session to hold nothing. Only the next fetch looks again. */
    private boolean passedSuspect;

    private ScheduledFuture<?> deadline;

    /** Set by whoever ends the current wait; null if there is none. */
    private AtomicBoolean claimed;

    ShareFetchCall(Node node, ShareExchange exchange, SessionRequest.Limits limits, List<ShareKey> keys, Reply reply) {
        this.node = node;
        this.exchange = exchange;
        this.context = exchange.context;
        this.limits = limits;
        this.reply = reply;
        this.open = new LinkedHashSet<>(keys);
        this.due = limits.maxWaitMs() <= 0;
        int allowed =
                Math.min(node.settings().fetchMaxBytes(), node.quotas().maxFetchBytes(user(), context.clientId()));
        this.maxBytes = Math.min(limits.maxBytes(), allowed);
    }

    void start() {
        exchange.session.fetchStarted(this);
        reply.whenGone(() -> {
            gone = true;
            stopWaiting();
        });
        // A client over its quota gets no records, because their locks would run during its pause.
        if (limits.maxRecords() <= 0 || throttle(0)) {
            open.clear();
        }
        exchange.acknowledged().thenRunAsync(reply.guarded(this::askAll), context.eventLoop());
    }

    /** Ends the wait for records, from any thread. */
    void cancel() {
        onEventLoop(this::stopWaiting);
    }

    private void askAll() {
        if (!due && wantsMore() && !open.isEmpty() && missingBytes(availableBytes()) > 0) {
            await();
        } else {
            askNext(List.copyOf(open).iterator());
        }
    }

    /** Empty if any record is enough, as for most clients. */
    private Map<ShareKey, Long> availableBytes() {
        return limits.minBytes() <= 1
                ? Map.of()
                : open.stream()
                        .collect(Collectors.toMap(
                                key -> key,
                                key -> exchange.session.partitions.open(key).availableBytes()));
    }

    private long missingBytes(Map<ShareKey, Long> available) {
        return available.isEmpty()
                ? 0
                : Math.min(limits.minBytes(), maxBytes)
                        - available.values().stream().mapToLong(Long::longValue).sum();
    }

    private void askNext(Iterator<ShareKey> keys) {
        while (keys.hasNext() && wantsMore() && exchange.session.holdings.waitMs() == 0) {
            ShareKey key = keys.next();
            ShareHandle handle = exchange.session.partitions.open(key);
            if (handle.refusal() != null) {
                take(key, handle, handle.refusal());
            } else if (handle.hasRecords()) {
                handle.fetch(demand(false), takeAnd(key, handle, fetched -> {
                    if (fetched.suspect() == Suspect.WAITS) {
                        askForSuspect(key, handle, () -> askNext(keys));
                    } else {
                        askNext(keys);
                    }
                }));
                return;
            }
        }
        if (due || (open.isEmpty() && !passedSuspect) || !wantsMore()) {
            answer();
        } else {
            await();
        }
    }

    private void askForSuspect(ShareKey key, ShareHandle handle, Runnable next) {
        ShareSession session = exchange.session;
        CompletionStage<Boolean> turn = session.holdings.takesSuspects()
                ? session.takeTurn(exchange.lockMs)
                : CompletableFuture.completedFuture(false);
        turn.thenAccept(granted -> onEventLoop(() -> {
            if (granted) {
                handle.fetch(demand(true), takeAnd(key, handle, fetched -> {
                    session.endTurn();
                    next.run();
                }));
            } else {
                passedSuspect = true;
                open.remove(key);
                next.run();
            }
        }));
    }

    private boolean wantsMore() {
        return !gone
                && records < limits.maxRecords()
                && (bytes == 0 || bytes < maxBytes)
                && !exchange.session.isClosed();
    }

    private Demand demand(boolean takesSuspects) {
        return new Demand(
                exchange.session.owner,
                limits.maxRecords() - records,
                maxBytes - bytes,
                bytes == 0,
                limits.wholeBatches(),
                exchange.lockMs,
                limits.batchSize(),
                takesSuspects);
    }

    /** Brings the reply of a partition to the event loop. */
    private Consumer<Fetched> takeAnd(ShareKey key, ShareHandle handle, Consumer<Fetched> next) {
        return fetched -> {
            boolean accepted = onEventLoop(() -> {
                take(key, handle, fetched);
                next.accept(fetched);
            });
            if (!accepted) {
                fetched.releaseSlices();
            }
        };
    }

    /** False if the listener has stopped. The locks of the session then expire. */
    private boolean onEventLoop(Runnable task) {
        try {
            context.eventLoop().execute(reply.guarded(task));
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    private void take(ShareKey key, ShareHandle handle, Fetched fetched) {
        boolean acquired = !fetched.ranges().isEmpty();
        exchange.session.holdings.acquired(key, fetched.ranges(), fetched.suspect(), exchange.lockMs);
        if (acquired && !exchange.session.hold(key)) {
            fetched.releaseSlices();
            exchange.session.undo(key, fetched.ranges());
        } else if (acquired || fetched.error() != ErrorCode.NONE) {
            PartitionOutcome outcome = exchange.outcome(key);
            outcome.fetched = fetched;
            open.remove(key);
            due |= acquired || outcome.hasMoved();
            if (acquired) {
                records += fetched.records();
                bytes += fetched.bytes();
                handle.sent(fetched.bytes());
            }
        }
    }

    private void await() {
        AtomicBoolean wait = new AtomicBoolean();
        claimed = wait;
        if (deadline == null) {
            deadline = context.eventLoop()
                    .schedule(reply.guarded(this::stopWaiting), limits.maxWaitMs(), TimeUnit.MILLISECONDS);
        }
        if (exchange.session.holdings.waitMs() > 0) {
            return;
        }
        Map<ShareKey, Long> available = availableBytes();
        long missing = missingBytes(available);
        Demand demand = missing > 0 ? Demand.NOTHING : demand(false);
        for (ShareKey key : open) {
            ShareHandle handle = exchange.session.partitions.open(key);
            // The sum cannot be reached before one partition has gained its share of what is missing.
            long minBytes = missing > 0 ? available.get(key) + Math.max(1, missing / open.size()) : 0;
            // If too many are waiting, this fetch is not woken and ends at its deadline.
            if (handle.await(
                    this,
                    new ShareHandle.Waiter(
                            demand,
                            minBytes,
                            () -> !wait.getAndSet(true),
                            takeAnd(key, handle, fetched -> resume())))) {
                awaited.add(handle);
            }
        }
    }

    private void stopWaiting() {
        due = true;
        if (claimed != null && !claimed.getAndSet(true)) {
            resume();
        }
    }

    private void resume() {
        claimed = null;
        awaited.forEach(handle -> handle.cancel(this));
        awaited.clear();
        askAll();
    }

    private void answer() {
        if (deadline != null) {
            deadline.cancel(false);
        }
        if (bytes > 0) {
            throttle(bytes);
        }
        Response response = new TrackedResponse(SessionResponse.of(exchange));
        if (!due && exchange.allOutcomes().anyMatch(outcome -> outcome.fetched.error() != ErrorCode.NONE)) {
            SessionHandler.sendRefusal(context, reply, response);
        } else {
            reply.send(response);
        }
    }

    /** Counts bytes against the client's quota, and returns whether it is exceeded. */
    private boolean throttle(int sent) {
        int pauseMs = node.quotas().record(QuotaType.FETCH, user(), context.clientId(), sent);
        context.throttle(pauseMs);
        return pauseMs > 0;
    }

    private String user() {
        return context.session().principal().name();
    }

    /** Tells the session whether the records have left the broker. */
    private final class TrackedResponse implements Response {
        private final Response response;

        TrackedResponse(Response response) {
            this.response = response;
        }

        @Override
        public void writeTo(ResponseOutput output) {
            output.whenDecided(() -> exchange.session.fetchEnded(ShareFetchCall.this), this::undo);
            response.writeTo(output);
        }

        @Override
        public void discard() {
            response.discard();
            undo();
        }

        private void undo() {
            exchange.allOutcomes().forEach(outcome -> exchange.session.undo(outcome.key, outcome.fetched.ranges()));
            exchange.session.fetchEnded(ShareFetchCall.this);
        }
    }
}
