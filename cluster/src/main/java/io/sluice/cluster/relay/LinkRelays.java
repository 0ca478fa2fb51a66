/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.log.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The relays of a node that prefer the broker link to Akka's remoting, where a message passes five threads. The link does not keep an
 * order with messages of remoting, and does not tell the other node that a request was abandoned. Thread-safe.
 */
public final class LinkRelays {
    private final Peers peers;
    private final Supplier<Optional<RemoteCalls>> link;
    private final Map<String, ServedRequests<?, ?>> relays = new ConcurrentHashMap<>();

    /** @param link empty while this node has none */
    public LinkRelays(Peers peers, Supplier<Optional<RemoteCalls>> link) {
        this.peers = peers;
        this.link = link;
    }

    void add(String name, ServedRequests<?, ?> served) {
        relays.put(name, served);
    }

    /** Empty if the broker runs an older release, or has not said yet where it listens. */
    Optional<RemoteCalls> to(int broker) {
        return peers.takesCalls(broker) ? link.get() : Optional.empty();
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
