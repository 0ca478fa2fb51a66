/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.config.ConfigDef.Importance.LOW;

import io.sluice.schemas.client.RegistryClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** The addresses, login and certificates that a converter has for a registry other than this cluster's. */
record OtherRegistry(AbstractConfig config) {
    private static final String PREFIX = "schema.registry.";
    private static final String URL = PREFIX + "url";
    private static final String LOGIN = "basic.auth.user.info";
    private static final String TOKEN = "bearer.auth.token";
    private static final Pattern ADDRESS =
            Pattern.compile("https?://([a-zA-Z\\d.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/[\\w./~-]*)?");

    /** The settings of Kafka's clients that make up an {@code SSLContext}. */
    private static final Pattern TLS = Pattern.compile("ssl\\.(key.*|trust.*|protocol|provider)");

    static ConfigDef define(ConfigDef definition) {
        return definition
                .define(
                        URL,
                        ConfigDef.Type.STRING,
                        "",
                        OtherRegistry::requireUrls,
                        LOW,
                        "A registry other than this cluster's.")
                .define(LOGIN, ConfigDef.Type.PASSWORD, null, LOW, "USER:PASSWORD for that other registry.");
    }

    static ConfigDef defineConfluents(ConfigDef definition) {
        new ConfigDef().withClientSslSupport().configKeys().forEach((name, key) -> {
            if (TLS.matcher(name).matches()) {
                definition.define(PREFIX + name, key.type, key.defaultValue, LOW, key.documentation);
            }
        });
        return definition
                .define(PREFIX + LOGIN, ConfigDef.Type.PASSWORD, null, LOW, "An older name of " + LOGIN + ".")
                .define(TOKEN, ConfigDef.Type.PASSWORD, null, LOW, "A bearer token for that other registry.");
    }

    /** One for each address, so none if the converter uses this cluster. */
    List<RegistryClient> clients() {
        return addresses(config.getString(URL))
                .map(url -> new RegistryClient(http(), URI.create(url), authorization()))
                .toList();
    }

    private static void requireUrls(String name, Object value) {
        if (!addresses(String.valueOf(value)).allMatch(ADDRESS.asMatchPredicate())) {
            throw new ConfigException(
                    name + " must list addresses such as https://HOST:PORT, without a login; that belongs in " + LOGIN);
        }
    }

    private static Stream<String> addresses(String list) {
        return list.isEmpty() ? Stream.empty() : Stream.of(list.split(",", -1)).map(String::strip);
    }

    private Optional<String> authorization() {
        return secret(LOGIN)
                .or(() -> secret(PREFIX + LOGIN))
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                .or(() -> secret(TOKEN).map(token -> "Bearer " + token));
    }

    private Optional<String> secret(String name) {
        return Optional.ofNullable(config.getPassword(name))
                .map(Password::value)
                .filter(text -> !text.isEmpty());
    }

    private HttpClient http() {
        HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (config.originalsWithPrefix(PREFIX + "ssl.").isEmpty()) {
            return http.build();
        }
        try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
            tls.configure(new ConfigDef().withClientSslSupport().parse(config.originalsWithPrefix(PREFIX)));
            return http.sslContext(tls.sslContext()).build();
        } catch (KafkaException e) {
            throw new TaskFailure("Correct the converter's settings " + PREFIX + "ssl.*: " + e.getMessage());
        }
    }
}
