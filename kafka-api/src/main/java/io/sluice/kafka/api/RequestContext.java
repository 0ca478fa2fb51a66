/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.api;

import io.netty.channel.EventLoop;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Session;
import java.net.InetSocketAddress;

/**
 * Who sent a request, and how.
 *
 * @param apiKey the API's number
 * @param apiVersion the version of request and response
 * @param correlationId the client's number of this request
 * @param clientId null if the client has none
 * @param connection what is the same for all requests of a connection
 * @param access the rights of the session in which the request was dispatched
 */
public record RequestContext(
        short apiKey, short apiVersion, int correlationId, String clientId, ConnectionInfo connection, Access access) {

    public Session session() {
        return access.session();
    }

    /** Pauses the connection, because the client is over a quota. Generated responses get their {@code throttle_time_ms} from this. Any thread. */
    public void throttle(int pauseMs) {
        if (pauseMs > 0) {
            connection.control().throttle(pauseMs);
        }
    }

    /** The value of {@code throttle_time_ms} for a response that is written now. It covers all quotas. */
    public int throttleTimeMs() {
        return connection.control().throttleTimeMs();
    }

    public InetSocketAddress clientAddress() {
        return connection.clientAddress();
    }

    /** The address of this broker that the client connected to. */
    public InetSocketAddress reachedAddress() {
        return connection.reachedAddress();
    }

    /** Name of the listener that the client came through. */
    public String listener() {
        return connection.listener();
    }

    /** The thread that calls the handler, for timers and continuations: that of the connection, or a worker. */
    public EventLoop eventLoop() {
        return connection.eventLoop();
    }

    /** The same request, handled by another thread. */
    public RequestContext on(EventLoop worker) {
        ConnectionInfo there = new ConnectionInfo(
                connection.id(),
                listener(),
                clientAddress(),
                reachedAddress(),
                worker,
                connection.states(),
                connection.control());
        return new RequestContext(apiKey, apiVersion, correlationId, clientId, there, access);
    }

    /**
     * One connection.
     *
     * @param id for the log: unique in this process
     * @param listener name of the listener that took it
     * @param states what handlers keep for it
     */
    public record ConnectionInfo(
            String id,
            String listener,
            InetSocketAddress clientAddress,
            InetSocketAddress reachedAddress,
            EventLoop eventLoop,
            ConnectionStates states,
            ConnectionControl control) {
        public ConnectionInfo(
                String id,
                String listener,
                InetSocketAddress clientAddress,
                InetSocketAddress reachedAddress,
                EventLoop eventLoop) {
            this(
                    id,
                    listener,
                    clientAddress,
                    reachedAddress,
                    eventLoop,
                    new ConnectionStates(),
                    ConnectionControl.NONE);
        }

        /** A connection of the listener that a broker has by default. */
        public ConnectionInfo(
                String id, InetSocketAddress clientAddress, InetSocketAddress reachedAddress, EventLoop eventLoop) {
            this(id, "PLAINTEXT", clientAddress, reachedAddress, eventLoop);
        }

        /** See {@link ConnectionControl#provenNode}. */
        public void provenNode(int node) {
            control.provenNode(node);
        }
    }
}
