/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Job;
import io.sluice.security.identity.Session;
import io.sluice.security.identity.UserText;
import io.sluice.security.image.SecuredCluster;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.ScramAccount;
import io.sluice.security.user.ScramCredential;
import io.sluice.security.user.ScramMechanism;
import io.sluice.settings.ClientAuth;
import io.sluice.settings.SecuritySettings;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Issues and checks the logins of engines and their jobs. They work on every listener, also on one without SASL,
 * so an engine is configured in the same way on every cluster. Thread-safe.
 *
 * <p>The settings of a Kafka client have two parts. {@link #credentials} come from the permanent cluster secret, never
 * change, and may be stored if they are encrypted. {@link #connection} has an address and certificates, and is valid
 * only for this start of this node.
 *
 * <p>What can't be issued is an {@link IllegalStateException} with a line for the operator. An engine has its rights
 * only after the node has claimed its {@link EngineResources}.
 */
public final class DerivedLogins {
    /** SCRAM-SHA-256 under a name that no listener lists. */
    public static final String MECHANISM = "SLUICE-DERIVED";

    /** Makes {@link #MECHANISM} known to Kafka's Java client. It is on the class path of every engine. */
    private static final String LOGIN_MODULE = "io.sluice.engine.login.DerivedLoginModule";

    /** A JWT can't begin like this. */
    private static final String TOKEN_PREFIX = "sluice.";

    private static final String PASSWORD = "derived password";
    private static final String TOKEN = "derived token";
    private static final String SALT = "derived salt";
    private static final int CACHE_SIZE = 1000;

    private final SecuritySettings settings;
    private final Supplier<? extends SecuredCluster> metadata;
    private final EngineConnection connection;

    /** Deriving one takes milliseconds, and each client opens several connections. */
    private final Map<String, ScramCredential> cache = new ConcurrentHashMap<>();

    public DerivedLogins(
            SecuritySettings settings, Supplier<? extends SecuredCluster> metadata, EngineConnection connection) {
        this.settings = settings;
        this.metadata = metadata;
        this.connection = connection;
    }

    /** Whether this node has read the cluster's secret. */
    public boolean isAvailable() {
        return metadata.get().security().secret().isPresent();
    }

    /** The login of an engine itself. */
    public DerivedLogin ofEngine(EngineResources engine) {
        return DerivedLogin.of(engine);
    }

    /**
     * The login with which a connector acts for a user. It does not work for a user that the cluster does not
     * {@linkplain #knows know}.
     *
     * @throws IllegalArgumentException if the principal is no user
     */
    public DerivedLogin ofConnector(Principal user, String connector) {
        return new DerivedLogin(
                EngineResources.CONNECT, user, Optional.of(new Job.Connector(connector)), needsStoredUser(user));
    }

    /**
     * What the SQL process completes to the name of a login: it appends a dot and the id of a query.
     *
     * @throws IllegalArgumentException if the client is no user
     */
    public String queryStem(Session client) {
        return DerivedLogin.queryStem(client.principal(), needsStoredUser(client.principal()), client.address());
    }

    /**
     * The key with which the SQL process signs the names of queries' logins, because it starts queries without a request.
     * It signs no other name.
     */
    public Secret queryKey() {
        return Secret.of(secret().derive("query logins", "", new byte[0]));
    }

    private boolean needsStoredUser(Principal user) {
        if (!user.equals(Principal.user(user.name()))) {
            throw new IllegalArgumentException(UserText.quoted(user.toString()) + " is not a user.");
        }
        return isStored(user) || !mayBeExternal(user);
    }

    /** Whether a user exists. Where tokens or certificates name users, any name may. */
    public boolean knows(Principal user) {
        return user.equals(Principal.user(user.name())) && (isStored(user) || mayBeExternal(user));
    }

    /** {@code sasl.mechanism} and {@code sasl.jaas.config}. They are the same on all nodes, and for ever. */
    public Map<String, String> credentials(DerivedLogin login) {
        String name = login.name();
        return Map.of(
                "sasl.mechanism",
                MECHANISM,
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";".formatted(LOGIN_MODULE, name, sign(PASSWORD, name)));
    }

    /**
     * {@code bootstrap.servers}, {@code security.protocol} and, with TLS, some {@code ssl.*} for the listener that nodes
     * use. Never store these. Reads the file {@code sluice.ENGINE.client.config}, if that is set.
     */
    public Map<String, String> connection(EngineResources engine) {
        return connection.properties(engine, metadata.get());
    }

    /** {@link #connection} and {@link #credentials} together. */
    public Map<String, String> clientProperties(DerivedLogin login) {
        Map<String, String> properties = new TreeMap<>(credentials(login));
        properties.putAll(connection(login.engine()));
        return properties;
    }

    /**
     * The value of the header {@code Authorization}. It is the same on all nodes, and for ever. Every node accepts it,
     * even one that asks for no login. It is not the SASL password, because HTTP sends it as it is.
     */
    public String authorization(DerivedLogin login) {
        return "Bearer " + TOKEN_PREFIX + sign(TOKEN, login.name()) + "." + login.name();
    }

    /** The certificates, in PEM format, with which an engine checks the HTTPS of nodes. Empty without HTTPS. */
    public Optional<String> httpsTrust() {
        return settings.https() ? Optional.of(connection.trust(SecuritySettings.HTTP)) : Optional.empty();
    }

    /** Whether a bearer token claims to be from {@link #authorization}. */
    public boolean isToken(Secret token) {
        return token.text().startsWith(TOKEN_PREFIX) && isAvailable();
    }

    /** A forwarded request carries only the user, so on HTTP a connector has no rights of its own. */
    public Optional<Identity> checkToken(Secret token) {
        String[] parts = token.text().substring(TOKEN_PREFIX.length()).split("\\.", 2);
        return parts.length == 2
                        && Stream.of(sign(TOKEN, parts[1]), hashedPassword(parts[1]))
                                .map(Secret::of)
                                .anyMatch(Secret.of(parts[0])::matches)
                ? identity(parts[1]).map(Identity::withoutConnector)
                : Optional.empty();
    }

    /** Every name has a credential. This may take milliseconds. */
    public ScramAccount account(String name) {
        ScramCredential credential = cache.get(name);
        if (credential == null) {
            credential = ScramCredential.ofPassword(
                    ScramMechanism.SHA_256,
                    ScramCredential.ITERATIONS_MIN,
                    Secret.of(sign(SALT, name)),
                    Secret.of(sign(PASSWORD, name)));
            if (cache.size() >= CACHE_SIZE) {
                cache.clear();
            }
            cache.put(name, credential);
        }
        return new ScramAccount(credential, true, () -> identity(name));
    }

    private Optional<Identity> identity(String signedName) {
        return DerivedLogin.named(signedName)
                .filter(login -> !login.stored() || isStored(login.principal()))
                .map(DerivedLogin::identity);
    }

    private boolean isStored(Principal user) {
        return !user.isAnonymous() && metadata.get().security().users().names().contains(user.name());
    }

    private boolean mayBeExternal(Principal user) {
        return user.isAnonymous()
                || Stream.concat(
                                settings.kafkaListeners().stream(), Stream.of(settings.listener(SecuritySettings.HTTP)))
                        .anyMatch(listener -> listener.clientAuth() != ClientAuth.NONE
                                || settings.tokens(listener.name()).isPresent()
                                || settings.passwords(listener.name()).containsKey(user.name()));
    }

    /** A token may have this as its signature. The worker's {@code JobCredentials} can compute it from a stored login. */
    private String hashedPassword(String name) {
        return HexFormat.of().formatHex(ScramMechanism.SHA_256.hash((TOKEN + sign(PASSWORD, name)).getBytes(UTF_8)));
    }

    private String sign(String purpose, String name) {
        return HexFormat.of()
                .formatHex(
                        name.startsWith(EngineResources.SQL.engine() + ".")
                                ? queryKey().newMac("HmacSHA256").doFinal((purpose + "\n" + name).getBytes(UTF_8))
                                : secret().derive(purpose, name, new byte[0]));
    }

    /** Never the secret of this process alone, which would make what is derived from it stale. */
    public ClusterSecret secret() {
        return metadata.get()
                .security()
                .secret()
                .orElseThrow(() -> new IllegalStateException("The node is still starting."));
    }
}
