/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.settings.value.Secret;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The settings of one listener: {@code listener.name.NAME.KEY} where that is set, and otherwise {@code KEY}. */
public final class ListenerSettings {
    public static final String PLAIN = "PLAIN";
    public static final String OAUTHBEARER = "OAUTHBEARER";

    static final String MECHANISMS = "sasl.enabled.mechanisms";
    static final String JAAS = "sasl.jaas.config";
    static final String TLS_VERSIONS = "ssl.enabled.protocols";
    static final String CIPHER_SUITES = "ssl.cipher.suites";
    static final List<String> SASL_MECHANISMS = List.of(PLAIN, "SCRAM-SHA-256", "SCRAM-SHA-512", OAUTHBEARER);
    static final List<String> SAFE_TLS_VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    private static final String CLIENT_AUTH = "ssl.client.auth";

    private final String name;
    private final SecurityProtocol protocol;
    private final Map<String, String> values;
    private final List<String> prefixes;

    ListenerSettings(String name, SecurityProtocol protocol, Map<String, String> values) {
        this(name, protocol, values, List.of(prefix(name)));
    }

    private ListenerSettings(
            String name, SecurityProtocol protocol, Map<String, String> values, List<String> prefixes) {
        this.name = name;
        this.protocol = protocol;
        this.values = values;
        this.prefixes = prefixes;
    }

    static String prefix(String name) {
        return ListenerKey.PREFIX + name.toLowerCase(Locale.ROOT) + ".";
    }

    /** The same settings, but {@code listener.name.NAME.MECHANISM.KEY} comes first. */
    public ListenerSettings forMechanism(String mechanism) {
        return new ListenerSettings(name, protocol, values, List.of(prefix(name + "." + mechanism), prefix(name)));
    }

    public String name() {
        return name;
    }

    public SecurityProtocol protocol() {
        return protocol;
    }

    /** Whether every client must prove who it is. */
    public boolean authenticates() {
        return protocol.isSasl() || clientAuth() == ClientAuth.REQUIRED;
    }

    /** As in Kafka, a SASL_SSL listener ignores the general {@code ssl.client.auth}. */
    public ClientAuth clientAuth() {
        boolean applies = protocol == SecurityProtocol.SSL
                || (protocol.isTls() && own(CLIENT_AUTH).isPresent());
        return applies ? ClientAuth.valueOf(string(CLIENT_AUTH).toUpperCase(Locale.ROOT)) : ClientAuth.NONE;
    }

    /** The enabled SASL mechanisms that Sluice can offer; none if the listener does not use SASL. */
    public List<String> mechanisms() {
        if (!protocol.isSasl()) {
            return List.of();
        }
        return list(MECHANISMS).stream()
                .filter(SASL_MECHANISMS::contains)
                .filter(one -> !one.equals(OAUTHBEARER) || forMechanism(one).string(TokenSettings.URL) != null)
                .toList();
    }

    /** The enabled TLS versions, without the outdated ones. */
    public List<String> tlsVersions() {
        List<String> enabled = list(TLS_VERSIONS);
        return SAFE_TLS_VERSIONS.stream()
                .filter(version -> enabled.isEmpty() || enabled.contains(version))
                .toList();
    }

    /** The enabled cipher suites that Java supports; empty for the defaults of the engine. */
    public List<String> cipherSuites() {
        List<String> enabled = list(CIPHER_SUITES);
        if (enabled.isEmpty()) {
            return enabled;
        }
        try {
            List<String> supported =
                    List.of(SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites());
            return enabled.stream().filter(supported::contains).toList();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }

    /** The passwords in the JAAS text for PLAIN, by user. */
    public Map<String, Secret> passwords() {
        ListenerSettings plain = forMechanism(PLAIN);
        return plain.secret(JAAS)
                .map(text -> JaasText.passwords(plain.keyOf(JAAS), text))
                .orElse(Map.of());
    }

    /** How tokens are checked; empty if no JWKS is configured. */
    public Optional<TokenSettings> tokens() {
        return TokenSettings.of(forMechanism(OAUTHBEARER));
    }

    /** The name of the setting that provides a key's value, for error messages. */
    public String keyOf(String key) {
        return prefixes.stream()
                .map(prefix -> prefix + key)
                .filter(values::containsKey)
                .findFirst()
                .orElse(key);
    }

    /** The value that is set for this listener alone. */
    public Optional<String> own(String key) {
        return Optional.of(keyOf(key)).filter(found -> !found.equals(key)).map(values::get);
    }

    /** Null if the key has no default and is unset or empty. */
    public String string(String key) {
        String standard = ConfigCatalog.BROKER.get(key).defaultValue();
        String value = values.getOrDefault(keyOf(key), standard);
        return standard == null && "".equals(value) ? null : value;
    }

    public Optional<Secret> secret(String key) {
        return Optional.ofNullable(string(key)).map(Secret::of);
    }

    /** Like {@link #secret}, but an empty password is a password. */
    public Optional<Secret> password(String key) {
        return Optional.ofNullable(values.get(keyOf(key))).map(Secret::of);
    }

    public List<String> list(String key) {
        return ConfigKey.elements(string(key));
    }

    public boolean booleanValue(String key) {
        return Boolean.parseBoolean(string(key));
    }

    public int intValue(String key) {
        return Integer.parseInt(string(key));
    }

    public long longValue(String key) {
        return Long.parseLong(string(key));
    }
}
