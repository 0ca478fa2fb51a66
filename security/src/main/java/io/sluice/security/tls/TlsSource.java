/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.settings.ClientAuth;
import io.sluice.settings.InvalidConfigException;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.value.Principal;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS configuration of one listener, kept up to date with its files. It compares their content, because file events miss the
 * symbolic links that Kubernetes swaps. New material applies to new handshakes; open connections stay. Thread-safe.
 */
public final class TlsSource {
    private static final Logger LOG = LoggerFactory.getLogger(TlsSource.class);
    private static final String RULES = "ssl.principal.mapping.rules";
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);
    private static final Duration EXPIRY_REMINDER = Duration.ofDays(1);

    private final ListenerSettings settings;
    private final InstantSource clock;
    private final PrincipalRules rules;
    private final List<String> cipherSuites;
    private final Counter failedReloads;
    private volatile TlsMaterial material;
    private Stores loaded;
    private String reportedProblem;
    private Instant nextReminder = Instant.MIN;

    private record Stores(StoreContent keys, Optional<StoreContent> trusted) {}

    /**
     * Reads the files.
     *
     * @throws InvalidConfigException if a setting or a file can't be used
     */
    public TlsSource(ListenerSettings settings, MeterRegistry meters, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
        rules = new PrincipalRules(settings.keyOf(RULES), settings.string(RULES));
        cipherSuites = settings.cipherSuites();
        loaded = read();
        material = load(loaded);
        checkSettings();
        failedReloads = Counter.builder("sluice.tls.reload.failed")
                .description("changes of a key store or trust store that could not be used")
                .tag("listener", settings.name())
                .register(meters);
        Gauge.builder(
                        "sluice.tls.certificate.expiry",
                        () -> Duration.between(clock.instant(), material.notAfter())
                                .toSeconds())
                .baseUnit("seconds")
                .description("time until the certificate of a listener expires")
                .tag("listener", settings.name())
                .register(meters);
        warnOfExpiry();
    }

    private void checkSettings() {
        if (settings.clientAuth() != ClientAuth.NONE && loaded.trusted().isEmpty()) {
            // The runtime's trust store would admit everybody who has a certificate from a public authority.
            throw new InvalidConfigException(settings.keyOf("ssl.client.auth") + ": the listener " + settings.name()
                    + " needs ssl.truststore.location to check client certificates");
        }
    }

    private Stores read() {
        return new Stores(StoreContent.keys(settings), StoreContent.trusted(settings));
    }

    private TlsMaterial load(Stores stores) {
        return new TlsMaterial(stores.keys(), settings.secret("ssl.key.password"), stores.trusted());
    }

    public ListenerSettings settings() {
        return settings;
    }

    /** The same instance until a reload succeeds. */
    public TlsMaterial material() {
        return material;
    }

    public List<String> protocols() {
        return settings.tlsVersions();
    }

    /** Empty for the defaults of the engine. */
    public List<String> cipherSuites() {
        return cipherSuites;
    }

    /** How a node checks the host name of another node; null if it does not. */
    public String endpointIdentification() {
        return settings.string("ssl.endpoint.identification.algorithm").isEmpty() ? null : "HTTPS";
    }

    /** A JDK engine for an accepted connection. It asks for a certificate as {@code ssl.client.auth} says. */
    public SSLEngine serverEngine() {
        SSLEngine engine = configure(material.context().createSSLEngine(), false);
        if (settings.clientAuth() == ClientAuth.REQUIRED) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(settings.clientAuth() == ClientAuth.REQUESTED);
        }
        return engine;
    }

    /** A JDK engine for a connection to another node. It checks the host name and presents this node's certificate on request. */
    public SSLEngine clientEngine(String host, int port) {
        return configure(material.context().createSSLEngine(host, port), true);
    }

    private SSLEngine configure(SSLEngine engine, boolean client) {
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(protocols().toArray(String[]::new));
        if (!cipherSuites().isEmpty()) {
            parameters.setCipherSuites(cipherSuites().toArray(String[]::new));
        }
        if (client) {
            parameters.setEndpointIdentificationAlgorithm(endpointIdentification());
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** The user of a completed handshake: anonymous without a certificate. Empty if no mapping rule matches; the client must then be refused. */
    public Optional<Principal> principal(SSLSession session) {
        try {
            X509Certificate certificate = (X509Certificate) session.getPeerCertificates()[0];
            return rules.userOf(certificate.getSubjectX500Principal()).map(Principal::user);
        } catch (SSLPeerUnverifiedException e) {
            return settings.clientAuth() == ClientAuth.REQUIRED ? Optional.empty() : Optional.of(Principal.ANONYMOUS);
        }
    }

    /** Reads the files again, so it blocks. If they can't be used, the old material stays and the problem is logged once. */
    public synchronized void reload() {
        try {
            Stores current = read();
            if (!current.equals(loaded)) {
                replace(current);
            }
            reportedProblem = null;
        } catch (InvalidConfigException e) {
            if (!e.getMessage().equals(reportedProblem)) {
                reportedProblem = e.getMessage();
                failedReloads.increment();
                LOG.warn("the listener {} keeps its old certificates: {}", settings.name(), reportedProblem);
            }
        }
        warnOfExpiry();
    }

    private void replace(Stores stores) {
        TlsMaterial next = load(stores);
        // A change of the trust store alone always applies, because it may withdraw trust.
        if (!stores.keys().equals(loaded.keys())) {
            if (clock.instant().isBefore(next.notBefore()) || clock.instant().isAfter(next.notAfter())) {
                throw stores.keys()
                        .invalid("the certificate is valid only from " + next.notBefore() + " to " + next.notAfter());
            }
            if (material.trustsItself() && !next.trustsItself()) {
                throw stores.keys()
                        .invalid(
                                "the chain is incomplete; add the issuers to it, or the new authority to the trust store");
            }
        }
        loaded = stores;
        material = next;
        nextReminder = Instant.MIN;
        LOG.info(
                "the listener {} reloaded its certificates; its own is valid until {}",
                settings.name(),
                next.notAfter());
    }

    private void warnOfExpiry() {
        Instant now = clock.instant();
        Instant end = material.notAfter();
        if (now.plus(EXPIRY_NOTICE).isAfter(end) && !now.isBefore(nextReminder)) {
            nextReminder = now.plus(EXPIRY_REMINDER);
            LOG.warn(
                    "the certificate of the listener {} {} at {}; replace it ({})",
                    settings.name(),
                    now.isAfter(end) ? "expired" : "expires",
                    end,
                    loaded.keys().origin());
        }
    }
}
