/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.log.ErrorCode;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Sends requests to a service on this node or another, each at most once, and serves the requests of the other nodes.
 * Thread-safe. Only incoming envelopes pass through an actor, so a request for this node costs no change of thread.
 *
 * @param <Q> a request
 * @param <R> a response
 */
public final class RequestRelay<Q, R> {
    private final RelayedService<Q, R> service;
    private final RelayLink link;
    private final LinkRelays linkRelays;
    private final Map<Long, Call> calls = new ConcurrentHashMap<>();

    /** Starts at random, so that a late answer for an earlier process matches no request. */
    private final AtomicLong nextId = new AtomicLong(UUID.randomUUID().getMostSignificantBits());

    private final AtomicBoolean timerRuns = new AtomicBoolean();
    private final ActorRef<RelayInbox.Command> inbox;
    private volatile boolean stopped;

    /** Starts the relay, and waits for its actor. A node has one for each service. */
    public RequestRelay(RelayedService<Q, R> service, RelayLink link) {
        this(service, link, new LinkRelays(broker -> Optional.empty()));
    }

    /** Starts a relay that uses the broker link where it can. */
    public RequestRelay(RelayedService<Q, R> service, RelayLink link, LinkRelays linkRelays) {
        this.service = service;
        this.link = link;
        this.linkRelays = linkRelays;
        ServedRequests<Q, R> served = new ServedRequests<>(service, link);
        linkRelays.add(link.name, served);
        this.inbox = link.parent.spawnAndWait(RelayInbox.create(this, served), link.actorName(), Props.empty());
        link.peers.onGone(broker -> inbox.tell(new RelayInbox.BrokerGone(broker)));
    }

    /**
     * Sends a request. The relay itself answers with {@code COORDINATOR_NOT_AVAILABLE} if it can't send it,
     * {@code NOT_COORDINATOR} if the broker leaves the cluster, {@code MESSAGE_TOO_LARGE} or {@code REQUEST_TIMED_OUT}.
     *
     * @param broker -1 if it is unknown
     * @return never completes with an exception; cancel it to abandon the request
     */
    public CompletableFuture<R> ask(int broker, Q request, int timeoutMs) {
        Call call = new Call(broker, request, timeoutMs);
        // Registered before the checks, so that a concurrent stop or loss of the broker finds it.
        calls.put(call.id, call);
        int waiting = link.meters.waiting.incrementAndGet();
        startTimer();
        try {
            dispatch(call, waiting);
        } finally {
            call.dispatched = true;
        }
        CompletableFuture<R> unused = call.response.whenComplete((response, cancelled) -> {
            if (cancelled != null) {
                call.abandon();
            }
        });
        return call.response;
    }

    private void dispatch(Call call, int waiting) {
        if (stopped || !(call.isLocal() || link.peers.isPresent(call.broker))) {
            call.fail(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else if (call.isLocal()) {
            service.submit(call.request, call);
        } else if (waiting > link.limits.requests()) {
            link.meters.refused.increment();
            call.fail(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else {
            forward(call);
        }
    }

    private void forward(Call call) {
        byte[] bytes = service.encode(call.request);
        Optional<RemoteCalls> remote = linkRelays.to(call.broker);
        if (!link.fits(service.subject(call.request), bytes, 1)) {
            call.fail(ErrorCode.MESSAGE_TOO_LARGE);
        } else if (remote.isPresent()) {
            call.onLink = remote.get().call(call.broker, link.name, bytes);
            CompletableFuture<Void> unused = call.onLink.thenAccept(result -> {
                // The other broker's listener may be full of clients, which must not keep transactions open.
                if (result.error() == ErrorCode.COORDINATOR_NOT_AVAILABLE) {
                    overRemoting(call, bytes);
                } else {
                    call.answered(result);
                }
            });
        } else {
            overRemoting(call, bytes);
        }
    }

    private void overRemoting(Call call, byte[] bytes) {
        call.onLink = null;
        link.send(call.broker, new Envelope.Question(link.peers.self(), call.id, bytes));
    }

    private void startTimer() {
        if (!timerRuns.get() && timerRuns.compareAndSet(false, true)) {
            inbox.tell(RelayInbox.StartTimer.INSTANCE);
        }
    }

    void answered(Envelope.Answer answer) {
        Call call = calls.get(answer.id());
        if (call != null && call.broker == answer.from()) {
            call.answered(Result.of(answer.bytes()));
        }
    }

    void received(Envelope.Chunk chunk) {
        Call call = calls.get(chunk.id());
        if (call != null && call.broker == chunk.from()) {
            call.add(chunk);
        }
    }

    void tick() {
        for (Call call : calls.values()) {
            if (--call.ticksLeft <= 0 && call.dispatched) {
                call.abandon();
                call.fail(ErrorCode.REQUEST_TIMED_OUT);
            }
        }
        timerRuns.set(false);
        if (link.meters.waiting.get() > 0) {
            startTimer();
        }
    }

    void brokerGone(int broker) {
        calls.values().stream()
                .filter(call -> call.broker == broker)
                .forEach(call -> call.fail(ErrorCode.NOT_COORDINATOR));
    }

    void stop() {
        stopped = true;
        calls.values().forEach(call -> call.fail(ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    /** A request of this node that waits for its response. */
    private final class Call implements Consumer<R> {
        final long id = nextId.getAndIncrement();
        final CompletableFuture<R> response = new CompletableFuture<>();
        final int broker;
        final Q request;

        /** Changed only by the inbox. */
        long ticksLeft;

        /** Null until a first chunk arrives. Used only by the inbox. */
        ByteArrayOutputStream chunks;

        /** Until this is set the call does not time out, because its cancellation would overtake it. */
        volatile boolean dispatched;

        /** Null unless the request went over the broker link. */
        volatile CompletableFuture<Result> onLink;

        Call(int broker, Q request, int timeoutMs) {
            this.broker = broker;
            this.request = request;
            this.ticksLeft = 1 + timeoutMs / RelayInbox.TICK.toMillis();
        }

        boolean isLocal() {
            return broker == link.peers.self();
        }

        @Override
        public void accept(R value) {
            unregister();
            response.complete(value);
        }

        /** Chunks arrive in order, so a gap is a loss. Abandoning the call lets the other node send further chunks. */
        void add(Envelope.Chunk chunk) {
            if (chunks == null) {
                chunks = new ByteArrayOutputStream();
            }
            if (chunk.position() != chunks.size()) {
                abandon();
                fail(ErrorCode.REQUEST_TIMED_OUT);
                return;
            }
            chunks.writeBytes(chunk.bytes());
            if (chunks.size() == chunk.total()) {
                abandon();
                answered(Result.of(chunks.toByteArray()));
            }
        }

        void answered(Result result) {
            if (result.error() != ErrorCode.NONE) {
                fail(result.error());
                return;
            }
            try {
                accept(service.decodeResponse(request, result.response()));
            } catch (RuntimeException unknown) {
                fail(ErrorCode.UNKNOWN_SERVER_ERROR);
                link.reportUnknown(broker, unknown);
            }
        }

        void fail(ErrorCode error) {
            accept(service.failed(request, error));
        }

        void abandon() {
            if (!unregister()) {
                return;
            }
            if (isLocal()) {
                service.abandon(request, this);
            } else if (onLink == null) {
                link.send(broker, new Envelope.Cancel(link.peers.self(), id));
            }
        }

        private boolean unregister() {
            boolean registered = calls.remove(id) != null;
            if (registered) {
                link.meters.waiting.decrementAndGet();
            }
            // Cancelling builds an exception, even if the future is done.
            CompletableFuture<Result> sent = onLink;
            if (sent != null && !sent.isDone()) {
                sent.cancel(false);
            }
            return registered;
        }
    }
}
