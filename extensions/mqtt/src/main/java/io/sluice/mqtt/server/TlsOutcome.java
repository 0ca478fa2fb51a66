/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.channel.Channel;
import io.sluice.node.net.ServerHandshake;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.identity.Session;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.value.Principal;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** Keeps the principal of a client's certificate, and audits a handshake that fails. */
final class TlsOutcome implements ServerHandshake.Outcome {
    private static final String TLS = "TLS";

    private final Channel channel;
    private final TlsSource source;
    private final AuditLog audit;
    private final PacketLimits limits;
    private final Session stranger;
    private Optional<Principal> principal = Optional.empty();

    TlsOutcome(Channel channel, TlsSource source, AuditLog audit, PacketLimits limits) {
        this.channel = channel;
        this.source = source;
        this.audit = audit;
        this.limits = limits;
        this.stranger = Session.anonymous(
                ((InetSocketAddress) channel.remoteAddress()).getAddress(),
                source.settings().name());
    }

    /** Empty if the client has shown none. It throws for a refused client, whose data may arrive while its socket closes. */
    Optional<Principal> certificate() {
        return Optional.of(principal.orElseThrow()).filter(found -> !found.equals(Principal.ANONYMOUS));
    }

    @Override
    public void established(SSLSession session) {
        principal = source.principal(session);
        if (principal.isEmpty()) {
            audit.loginFailed(stranger, TLS, null, "no rule of ssl.principal.mapping.rules matches the certificate");
            limits.close(channel, CloseReason.TLS);
        }
    }

    @Override
    public void failed(String reason, Throwable cause) {
        limits.count(CloseReason.TLS);
        audit.handshakeFailed(stranger, TLS, reason, cause);
    }

    @Override
    public void notTls(byte firstByte) {
        audit.loginFailed(stranger, TLS, null, "the client does not use TLS");
        limits.close(channel, CloseReason.TLS);
    }
}
