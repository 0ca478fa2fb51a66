/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import akka.remote.artery.tcp.SSLEngineProvider;
import io.sluice.security.tls.TlsMaterial;
import io.sluice.security.tls.TlsSource;
import java.security.GeneralSecurityException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import scala.Option;

/**
 * TLS for the cluster port: version 1.3, with the certificate of a node on both sides. Akka's own providers can't use the same settings as the
 * listeners. Host names are not checked, because pods may be addressed by IP address.
 */
public final class ClusterEngines implements SSLEngineProvider {
    private final TlsSource source;
    private final Consumer<SSLEngine> accepted;
    private final Consumer<SSLSession> verified;
    private TlsMaterial material;
    private SSLContext context;

    /**
     * @param accepted gets the engine of each incoming connection
     * @param verified gets its session when the handshake is complete
     */
    public ClusterEngines(TlsSource source, Consumer<SSLEngine> accepted, Consumer<SSLSession> verified) {
        this.source = source;
        this.accepted = accepted;
        this.verified = verified;
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = engine(false);
        engine.setNeedClientAuth(true);
        accepted.accept(engine);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return engine(true);
    }

    /** The {@link NodeTrustManager} has checked the peer during the handshake. */
    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        verified.accept(session);
        return Option.empty();
    }

    private SSLEngine engine(boolean client) {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        return engine;
    }

    private synchronized SSLContext context() {
        TlsMaterial current = source.material();
        if (!current.equals(material)) {
            try {
                context = SSLContext.getInstance("TLS");
                context.init(
                        current.keyManagers().getKeyManagers(),
                        new TrustManager[] {new NodeTrustManager(current)},
                        null);
                material = current;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("can't set up TLS between nodes", e);
            }
        }
        return context;
    }
}
