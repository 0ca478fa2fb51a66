/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import io.sluice.actors.dispatch.ThreadPools;
import io.sluice.http.auth.ClientCertificate;
import io.sluice.node.Node;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.value.Principal;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** What the TLS connections of the HTTP server share. */
final class Https implements AutoCloseable {
    /** Twice the largest TLS record. */
    private static final int SCRATCH_BYTES = 34 << 10;

    private static final String MECHANISM = "SSL";

    private final TlsSource source;
    private final AuditLog audit;
    private final Duration timeout;
    private final ThreadPoolExecutor handshakes;

    /** A connection borrows this buffer for one record, so an idle connection holds none. */
    @SuppressWarnings("ThreadLocalUsage") // one for each server, and released with it
    private final ThreadLocal<ByteBuffer> scratch = ThreadLocal.withInitial(() -> ByteBuffer.allocate(SCRATCH_BYTES));

    /** @param handshakes computes keys and signatures, which would delay other connections on the threads of the streams */
    Https(Node node, ThreadPoolExecutor handshakes) {
        this.source = node.tls(SecuritySettings.HTTP);
        this.audit = node.security().audit();
        this.timeout = Duration.ofMillis(node.settings().longValue("sluice.authentication.timeout.ms"));
        this.handshakes = handshakes;
    }

    TlsRecords newConnection() {
        SSLEngine engine = source.serverEngine();
        engine.setHandshakeApplicationProtocolSelector(
                (same, offered) -> offered.contains("http/1.1") ? "http/1.1" : "");
        return new TlsRecords(engine, () -> scratch.get().clear());
    }

    Duration timeout() {
        return timeout;
    }

    Executor handshakes() {
        return handshakes;
    }

    /** A certificate without a principal does not end the connection, because the other nodes show theirs too. It logs nobody in. */
    Optional<ClientCertificate> certificate(SSLSession session, InetAddress address) {
        Optional<Principal> principal = source.principal(session);
        if (principal.isEmpty()) {
            audit.loginFailed(
                    peer(address), MECHANISM, null, "no rule of ssl.principal.mapping.rules matches the certificate");
        }
        return principal.filter(known -> !known.isAnonymous()).map(ClientCertificate::new);
    }

    void failed(InetAddress address, SSLException failure) {
        audit.handshakeFailed(peer(address), MECHANISM, failure.getMessage(), failure);
    }

    void refused(InetAddress address, String reason) {
        audit.refused(peer(address), MECHANISM, reason);
    }

    private static Session peer(InetAddress address) {
        return Session.anonymous(address, SecuritySettings.HTTP);
    }

    @Override
    public void close() {
        ThreadPools.stop(handshakes, timeout);
    }
}
