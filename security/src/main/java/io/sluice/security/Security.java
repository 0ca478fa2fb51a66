/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.security.access.Access;
import io.sluice.security.access.DeadLetterSources;
import io.sluice.security.access.EngineRights;
import io.sluice.security.access.SinkGroups;
import io.sluice.security.acl.Authorizer;
import io.sluice.security.audit.AuditLog;
import io.sluice.security.engine.DerivedLogins;
import io.sluice.security.engine.EngineConnection;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Job;
import io.sluice.security.identity.Session;
import io.sluice.security.image.SecuredCluster;
import io.sluice.security.image.SecurityImage;
import io.sluice.security.login.BearerExchange;
import io.sluice.security.login.CredentialChecks;
import io.sluice.security.login.Login;
import io.sluice.security.login.LoginAudit;
import io.sluice.security.login.PlainExchange;
import io.sluice.security.login.SaslExchange;
import io.sluice.security.login.ScramExchange;
import io.sluice.security.tls.TlsSource;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.ScramMechanism;
import io.sluice.security.user.Users;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Listener;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.value.Secret;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The security of one node, for all its protocols: logins, rights, signatures and the audit log. Thread-safe, and no method
 * blocks. A <em>peer</em> is the session of a client before its login.
 */
public final class Security implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Security.class);

    private final BrokerSettings broker;
    private final Supplier<? extends SecuredCluster> metadata;
    private final InstantSource clock;
    private final AuditLog audit;
    private final Authorizer authorizer;
    private final DeadLetterSources deadLetters;
    private final CredentialChecks checks;
    private final DerivedLogins derivedLogins;
    private volatile SinkGroups sinkGroups = SinkGroups.NONE;
    private ClusterSecret localSecret;

    /** @param tls the certificates of a listener that uses TLS */
    public Security(
            BrokerSettings broker,
            Supplier<? extends SecuredCluster> metadata,
            Function<String, TlsSource> tls,
            MeterRegistry meters,
            InstantSource clock) {
        this.broker = broker;
        this.metadata = metadata;
        this.clock = clock;
        this.audit = new AuditLog(meters, clock);
        SecuritySettings settings = broker.security();
        this.authorizer = new Authorizer(
                settings.authorizes(), settings.superUsers(), settings.allowsEveryoneIfNoAcl(), () -> image().acls());
        this.deadLetters = new DeadLetterSources(metadata);
        this.checks = new CredentialChecks(broker, this::users, this::secret, meters, clock);
        this.derivedLogins = new DerivedLogins(settings, metadata, new EngineConnection(broker, tls));
    }

    /** Starts loading the keys for tokens, and warns of listeners that receive credentials without encryption. */
    public void start() {
        for (Listener listener : broker.listeners()) {
            ListenerSettings own = settings().listener(listener.name());
            boolean tokens = own.mechanisms().contains(ListenerSettings.OAUTHBEARER) && checksTokens(own.name());
            if ((tokens || own.mechanisms().contains(ListenerSettings.PLAIN))
                    && !own.protocol().isTls()
                    && !Listener.isLoopback(listener.host())) {
                LOG.warn("the listener {} receives passwords or tokens without encryption: use SASL_SSL", listener);
            }
        }
    }

    public SecuritySettings settings() {
        return broker.security();
    }

    /** The current users, ACLs and quotas. */
    public SecurityImage image() {
        return metadata.get().security();
    }

    public AuditLog audit() {
        return audit;
    }

    public DerivedLogins derivedLogins() {
        return derivedLogins;
    }

    /** Closes the group of each sink to all other clients. */
    public void reserve(SinkGroups groups) {
        sinkGroups = groups;
    }

    public SinkGroups sinkGroups() {
        return sinkGroups;
    }

    /**
     * The rights of a session. The result caches its decisions, so keep it as long as the session. A query counts as
     * coming from where its user was, or it would get around ACLs for hosts.
     */
    public Access access(Session session) {
        Session judged = session.identity().job().orElse(null) instanceof Job.Query query
                ? new Session(session.identity(), query.address(), session.listener())
                : session;
        var engines = new EngineRights(session.identity(), metadata, this::sinkGroups);
        return new Access(judged, authorizer, engines, deadLetters, audit);
    }

    /** Begins a SASL authentication. Empty if the peer's listener does not offer the mechanism. */
    public Optional<SaslExchange> exchange(String mechanism, Session peer) {
        LoginAudit failures = auditOf(peer, mechanism);
        if (isDerived(mechanism)) {
            var scram = new ScramExchange(ScramMechanism.SHA_256, derivedLogins::account, nonce(), failures);
            return Optional.of(checks.queued(scram, peer.address()));
        } else if (!settings().listener(peer.listener()).mechanisms().contains(mechanism)) {
            return Optional.empty();
        }
        return Optional.of(
                switch (mechanism) {
                    case ListenerSettings.PLAIN ->
                        new PlainExchange((user, password) -> checkPassword(user, password, peer), failures);
                    case ListenerSettings.OAUTHBEARER -> new BearerExchange(token -> checkToken(token, peer), failures);
                    default -> scram(ScramMechanism.named(mechanism).orElseThrow(), failures);
                });
    }

    /** Whether this is the mechanism that every listener accepts and none lists. */
    public boolean isDerived(String mechanism) {
        return mechanism.equals(DerivedLogins.MECHANISM) && derivedLogins.isAvailable();
    }

    private SaslExchange scram(ScramMechanism mechanism, LoginAudit failures) {
        ClusterSecret secret = secret();
        return new ScramExchange(mechanism, user -> users().forScram(user, mechanism, secret), nonce(), failures);
    }

    private static String nonce() {
        return HexFormat.of().formatHex(Secret.random().bytes());
    }

    /** Checks a password and audits a refusal. The stage never fails, and it may complete on another thread. */
    public CompletionStage<Login> checkPassword(String user, Secret password, Session peer) {
        return checks.passwords(peer.listener())
                .check(user, password, peer.address(), auditOf(peer, ListenerSettings.PLAIN));
    }

    /** Checks an OAuth token, like {@link #checkPassword}. */
    public CompletionStage<Login> checkToken(Secret token, Session peer) {
        return checks.tokens(peer.listener())
                .map(validator -> validator.check(token, peer.address(), auditOf(peer, ListenerSettings.OAUTHBEARER)))
                .orElseGet(() -> CompletableFuture.completedFuture(new Login.Refused("Tokens are not enabled")));
    }

    /** Checks a token for which {@link DerivedLogins#isToken} is true, and audits a refusal. */
    public Optional<Identity> checkDerivedToken(Secret token, Session peer) {
        Optional<Identity> identity = derivedLogins.checkToken(token);
        if (identity.isEmpty()) {
            auditOf(peer, DerivedLogins.MECHANISM).failed(null, "the token is invalid, or its user has been deleted");
        }
        return identity;
    }

    /** Whether a JWKS is configured for a listener. The first call starts loading it. */
    public boolean checksTokens(String listener) {
        return checks.tokens(listener).isPresent();
    }

    /** Whether the user has been deleted since the login. This is cheap enough for every request. */
    public boolean isDeleted(Identity identity) {
        return identity.stored()
                && !users().names().contains(identity.principal().name());
    }

    /** Whether a stored user has been deleted or has got another password since the login. This is as cheap. */
    public boolean isOutdated(Identity identity) {
        return (identity.stored() && identity.credentialId() != 0)
                ? users().identity(identity.principal().name(), secret()).credentialId() != identity.credentialId()
                : isDeleted(identity);
    }

    /** Whether the user of an HTTP session still exists, has the same password, and has not logged out. */
    public boolean isCurrent(Identity identity) {
        if (identity.sessionId() != Identity.NO_SESSION
                && image().logouts(identity.principal()).ends(identity.sessionId())) {
            return false;
        }
        return identity.credentialId() == 0
                ? !isDeleted(identity)
                : checks.passwords(SecuritySettings.HTTP).isCurrent(identity);
    }

    public boolean isExpired(Identity identity) {
        return identity.expiresAtMs() != Identity.NEVER && clock.millis() >= identity.expiresAtMs();
    }

    /**
     * Signs data with 32 bytes that every node can {@linkplain #verify verify}. Below the metadata level for security, only
     * this process can.
     *
     * @param purpose prevents the use of the signature for anything else
     */
    public byte[] sign(String purpose, byte[] data) {
        return secret().sign(purpose, data);
    }

    public boolean verify(String purpose, byte[] data, byte[] signature) {
        return secret().verify(purpose, data, signature);
    }

    /**
     * A key of 256 bits that is the same on all nodes, and that no rotation of the cluster secret changes.
     *
     * @param purpose each one has another key
     * @throws IllegalStateException below the metadata level for engines
     */
    public Secret permanentKey(String purpose) {
        return Secret.of(derivedLogins.secret().derive("key", purpose, new byte[0]));
    }

    @Override
    public void close() {
        checks.close();
    }

    private LoginAudit auditOf(Session peer, String mechanism) {
        return (user, reason) -> audit.loginFailed(peer, mechanism, user, reason);
    }

    private Users users() {
        return image().users();
    }

    private ClusterSecret secret() {
        return image().secret().orElseGet(this::localSecret);
    }

    private synchronized ClusterSecret localSecret() {
        if (localSecret == null) {
            localSecret = ClusterSecret.create(Secret::random);
        }
        return localSecret;
    }
}
