/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.log.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * The relays of a node that prefer the broker link to Akka's remoting, where a message passes five threads. The link does not keep an
 * order with messages of remoting, and does not tell the other node that a request was abandoned. Thread-safe.
 */
public final class LinkRelays {
    private final IntFunction<Optional<RemoteCalls>> link;
    private final Map<String, ServedRequests<?, ?>> relays = new ConcurrentHashMap<>();

    /** @param link the way to a broker; empty if there is none */
    public LinkRelays(IntFunction<Optional<RemoteCalls>> link) {
        this.link = link;
    }

    void add(String name, ServedRequests<?, ?> served) {
        relays.put(name, served);
    }

    Optional<RemoteCalls> to(int broker) {
        return link.apply(broker);
    }

    /** Serves a request that has come over the link, and replies once. */
    public void serve(int from, String relay, byte[] request, Consumer<Result> reply) {
        ServedRequests<?, ?> served = relays.get(relay);
        if (served == null) {
            reply.accept(Result.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        } else {
            served.serve(from, request, reply);
        }
    }
}
