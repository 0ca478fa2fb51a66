/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.engine.login.NodeTrust;
import io.sluice.schemas.client.RegistryClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.storage.Converter;

/** Connects converters to the registry of this worker's node, each with the login of its connector. */
public final class NodeRegistry {
    private static final Pattern JAAS = Pattern.compile("username=\"([\\w.-]+)\" password=\"(\\w+)\"");
    private static final Set<String> CONVERTER = Set.of(SchemaConverter.class.getName(), "SchemaConverter", "Schema");

    private final Map<String, String> worker;
    private HttpClient http;

    public NodeRegistry(Map<String, String> worker) {
        this.worker = worker;
    }

    /**
     * Connect would create the worker's default converter without naming the connector, so that is done here too.
     *
     * @param own null if the connector does not have the setting
     * @param setting {@code key.converter} or {@code value.converter}
     */
    public Converter logIn(Converter own, String setting, Map<String, ?> connector) {
        Converter converter = own;
        if (own == null && CONVERTER.contains(worker.getOrDefault(setting, "").strip())) {
            converter = new SchemaConverter();
            converter.configure(Utils.entriesWithPrefix(worker, setting + "."), setting.startsWith("key"));
        }
        if (converter instanceof SchemaConverter schemas
                && connector.get("producer.override.sasl.jaas.config") instanceof String jaas) {
            schemas.useCluster(() -> client(jaas));
        }
        return converter;
    }

    private synchronized RegistryClient client(String jaas) {
        try {
            URI node = URI.create(worker.get("sluice.node.url"));
            if (http == null) {
                var builder = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY);
                if (node.getScheme().equals("https")) {
                    builder.sslContext(tls(worker));
                }
                http = builder.build();
            }
            return new RegistryClient(http, node, Optional.of(authorization(jaas)));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new TaskFailure("The worker can't log in to the schema registry of its node: " + e.getMessage());
        }
    }

    /** The node's {@code DerivedLogins} computes the same. */
    private static String authorization(String jaas) throws GeneralSecurityException {
        Matcher login = JAAS.matcher(jaas);
        if (!login.find()) {
            throw new GeneralSecurityException("the connector has no derived login");
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(("derived token" + login.group(2)).getBytes(UTF_8));
        return "Bearer sluice." + HexFormat.of().formatHex(hash) + "." + login.group(1);
    }

    /** With the certificate of the worker's Kafka clients, if they have one. */
    private static SSLContext tls(Map<String, String> worker) throws GeneralSecurityException {
        Map<String, String> settings = new HashMap<>(Utils.entriesWithPrefix(worker, "listeners.https."));
        settings.putAll(Utils.entriesWithPrefix(worker, "ssl.key", false));
        try (DefaultSslEngineFactory stores = new DefaultSslEngineFactory()) {
            stores.configure(new ConfigDef().withClientSslSupport().parse(settings));
            String password = settings.getOrDefault("ssl.key.password", settings.get("ssl.keystore.password"));
            return NodeTrust.context(stores.truststore(), stores.keystore(), password);
        }
    }
}
