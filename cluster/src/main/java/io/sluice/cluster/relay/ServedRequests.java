/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.log.ErrorCode;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** The requests of other nodes that the service on this node is working on. Thread-safe. */
final class ServedRequests<Q, R> {
    /** Remoting queues 3,072 messages for a node and drops the rest, so large responses must leave room for others. */
    private static final int MAX_CHUNKS_IN_FLIGHT = 256;

    /** A confirmation can be lost, or its node can die. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(30);

    private record Key(int broker, long id) {}

    private record Served<Q, R>(Q request, Consumer<R> reply) {}

    private final RelayedService<Q, R> service;
    private final RelayLink link;
    private final Map<Key, Served<Q, R>> served = new ConcurrentHashMap<>();
    private final Map<Key, Integer> chunksInFlight = new ConcurrentHashMap<>();
    private final Semaphore freeChunks = new Semaphore(MAX_CHUNKS_IN_FLIGHT);

    ServedRequests(RelayedService<Q, R> service, RelayLink link) {
        this.service = service;
        this.link = link;
    }

    void serve(Envelope.Question question) {
        Key key = new Key(question.from(), question.id());
        try {
            Q request = service.decode(question.bytes());
            Consumer<R> reply = response -> respond(key, request, response);
            served.put(key, new Served<>(request, reply));
            service.submit(request, reply);
        } catch (RuntimeException unknown) {
            served.remove(key);
            link.reportUnknown(question.from(), unknown);
        }
    }

    private void respond(Key key, Q request, R response) {
        if (served.remove(key) != null) {
            byte[] bytes = encode(request, response, service.maxResponseChunks());
            int chunks = 1 + (bytes.length - 1) / link.limits.messageBytes();
            if (chunks > 1 && !reserve(key, chunks)) {
                link.meters.refused.increment();
                bytes = service.encodeResponse(request, service.failed(request, ErrorCode.COORDINATOR_NOT_AVAILABLE));
            }
            link.respond(key.broker(), key.id(), bytes);
        }
    }

    private boolean reserve(Key key, int chunks) {
        if (!freeChunks.tryAcquire(chunks)) {
            return false;
        }
        chunksInFlight.put(key, chunks);
        link.parent
                .system()
                .scheduler()
                .scheduleOnce(
                        CONFIRMATION_TIMEOUT,
                        () -> release(key),
                        link.parent.system().executionContext());
        return true;
    }

    private void release(Key key) {
        Integer chunks = chunksInFlight.remove(key);
        if (chunks != null) {
            freeChunks.release(chunks);
        }
    }

    /** Serves a request that has come over the broker link. */
    void serve(int from, byte[] bytes, Consumer<Result> reply) {
        try {
            Q request = service.decode(bytes);
            service.submit(request, response -> reply.accept(Result.of(encode(request, response, 1))));
        } catch (RuntimeException unknown) {
            link.reportUnknown(from, unknown);
            reply.accept(Result.failed(ErrorCode.UNKNOWN_SERVER_ERROR));
        }
    }

    private byte[] encode(Q request, R response, int chunks) {
        byte[] bytes = service.encodeResponse(request, response);
        return link.fits(service.subject(request), bytes, chunks)
                ? bytes
                : service.encodeResponse(request, service.failed(request, ErrorCode.MESSAGE_TOO_LARGE));
    }

    void cancel(Envelope.Cancel cancel) {
        Key key = new Key(cancel.from(), cancel.id());
        abandon(key);
        release(key);
    }

    void brokerGone(int broker) {
        served.keySet().stream().filter(key -> key.broker() == broker).forEach(this::abandon);
    }

    private void abandon(Key key) {
        Served<Q, R> one = served.remove(key);
        if (one != null) {
            service.abandon(one.request(), one.reply());
        }
    }
}
