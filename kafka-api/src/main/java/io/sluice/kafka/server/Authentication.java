/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.api.Reply;
import io.sluice.kafka.sasl.SaslSession;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.node.net.ServerHandshake;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.settings.SecurityProtocol;
import io.sluice.settings.value.Principal;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * Finds out who is at the other end of a connection: by its certificate, its SASL login, or its proof of being a node. Until then it
 * admits only the requests that lead there. Used on the connection's event loop.
 */
final class Authentication implements ServerHandshake.Outcome, SaslSession.Owner {
    /** The private API by which a node proves who it is. */
    private static final short HELLO = 10_000;

    private static final String TLS = "TLS";

    private final Connection connection;
    private final ListenerSecurity listener;
    private final ListenerContext context;
    private final long acceptedNanos = System.nanoTime();
    /** Null for a node. */
    private SaslSession sasl;

    private Access access;
    private boolean complete;
    private int borrowedBytes;

    Authentication(Connection connection, ListenerSecurity listener, ListenerContext context) {
        this.connection = connection;
        this.listener = listener;
        this.context = context;
        access = accessOf(Identity.ANONYMOUS);
        complete = listener.protocol() == SecurityProtocol.PLAINTEXT;
        sasl = SaslSession.start(connection.info(), listener.sasl(), listener.security(), listener.clock(), this);
    }

    private Access accessOf(Identity identity) {
        return listener.security()
                .access(new Session(identity, connection.info().clientAddress().getAddress(), listener.name()));
    }

    boolean isComplete() {
        return complete;
    }

    Access access() {
        return access;
    }

    boolean expectsBareToken() {
        return sasl != null && sasl.expectsBareToken();
    }

    void bareToken(ByteBuf frame, Reply reply) {
        sasl.bareToken(frame, reply);
    }

    /** Decides on a frame of a client that is not authenticated yet, before its body is read. A refusal closes the connection. */
    boolean admit(int length, short apiKey) {
        int limit = listener.sasl().frameBytesMax();
        boolean needsSasl = listener.protocol().isSasl();
        if (length > limit) {
            refuseLength(length, "a request before the login is larger than sasl.server.max.receive.size=" + limit);
        } else if (!needsSasl && apiKey != HELLO) {
            // This waits for the first request, because the certificate of a node need not match any rule.
            String reason = "no rule of ssl.principal.mapping.rules matches the certificate";
            listener.security().audit().loginFailed(access.session(), TLS, null, reason);
            closeNow();
        } else if (!needsSasl
                || sasl.expectsBareToken()
                || (apiKey == HELLO ? sasl.isBeforeHandshake() : sasl.permits(apiKey))) {
            return true;
        } else {
            refuse(apiKey, "the client has not logged in; this listener is " + listener.protocol());
        }
        return false;
    }

    /** Checks that the session is still valid for a request. A refusal closes the connection. */
    boolean permits(short apiKey) {
        String refusal = sasl == null ? null : sasl.refusal(apiKey);
        if (refusal != null) {
            refuse(apiKey, refusal);
        }
        return refusal == null;
    }

    private void refuse(short apiKey, String reason) {
        listener.security().audit().refused(access.session(), "API " + apiKey, reason);
        context.metrics().unauthenticated.increment();
        // Responses to earlier requests are still due.
        pause();
        closeWhenAnswered();
    }

    /** Closes the connection because a request is too long. Its length may be the start of another protocol. */
    void refuseLength(int length, String reason) {
        ForeignProtocol.startingWith(length).ifPresentOrElse(this::wrongProtocol, () -> connection.malformed(reason));
    }

    private void wrongProtocol(String spoken) {
        context.metrics().malformed.increment();
        context.log().closed(connection, "the client speaks " + spoken + "; this listener is " + listener.protocol());
        closeNow();
    }

    /** Unauthenticated clients share their own memory, so they can't use up that of the others. */
    void bufferGrows(int capacity) {
        if (!complete && capacity > Math.max(borrowedBytes, context.limits().allowanceBytes())) {
            if (!context.loginMemory().tryAcquire(capacity - borrowedBytes)) {
                throw new MalformedRequestException(
                        "large requests of clients that have not logged in use an eighth of sluice.inflight.max.bytes");
            }
            borrowedBytes = capacity;
        }
    }

    void releaseBuffer() {
        if (borrowedBytes > 0) {
            context.loginMemory().release(borrowedBytes);
            borrowedBytes = 0;
        }
    }

    void checkTimeLimit(long nowNanos) {
        if (!complete && TimeUnit.NANOSECONDS.toMillis(nowNanos - acceptedNanos) > listener.timeoutMs()) {
            context.metrics().authenticationTimeouts.increment();
            context.log()
                    .closed(
                            connection,
                            "not authenticated within " + ListenerSecurity.TIMEOUT + "=" + listener.timeoutMs());
            closeNow();
        }
    }

    void provenNode(int id) {
        sasl = null;
        authenticated(Identity.of(Principal.node(id)));
    }

    @Override
    public void established(SSLSession session) {
        if (!listener.protocol().isSasl()) {
            listener.tls()
                    .orElseThrow()
                    .source()
                    .principal(session)
                    .map(Identity::of)
                    .ifPresent(this::authenticated);
        }
    }

    @Override
    public void failed(String reason, Throwable cause) {
        listener.security().audit().handshakeFailed(access.session(), TLS, reason, cause);
    }

    @Override
    public void notTls(byte firstByte) {
        wrongProtocol(ForeignProtocol.insteadOfTls(firstByte));
    }

    @Override
    public void authenticated(Identity identity) {
        access = accessOf(identity);
        complete = true;
        releaseBuffer();
    }

    @Override
    public void pause() {
        connection.stop(Connection.AUTHENTICATING);
    }

    @Override
    public void resume() {
        connection.goOn(Connection.AUTHENTICATING);
    }

    @Override
    public void closeWhenAnswered() {
        connection.closeWhenAnswered();
    }

    @Override
    public void closeNow() {
        connection.closeQuietly();
    }
}
