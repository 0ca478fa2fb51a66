/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.engine.login.DerivedLoginModule;
import io.sluice.engine.login.NodeTrust;
import io.sluice.schemas.client.RegistryClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;

/** How clients reach the node that has started this process, and how they log in. Thread-safe. */
public final class Connection {
    private static final String HMAC = "HmacSHA256";

    private final Map<String, String> settings;
    private final SecretKeySpec key;
    private HttpClient http;

    /** @param settings from the node */
    public Connection(Map<String, String> settings) {
        this.settings = settings;
        this.key = new SecretKeySpec(Base64.getDecoder().decode(settings.get("sluice.login.key")), HMAC);
    }

    public int nodeId() {
        return Integer.parseInt(settings.get("sluice.node.id"));
    }

    /** The settings of a Kafka client for the process itself, which may use only the catalog. */
    public Map<String, Object> ofEngine() {
        Map<String, Object> client = new HashMap<>(Utils.entriesWithPrefix(settings, "kafka."));
        client.put("enable.metrics.push", false);
        client.put("metric.reporters", "");
        client.put("default.api.timeout.ms", 30_000);
        client.put("retry.backoff.ms", 20);
        return client;
    }

    /** The settings of a Kafka client with the rights of a user, and those on the job's own names. */
    public Map<String, Object> ofJob(String login, String job) {
        String name = login + "." + job;
        Map<String, Object> client = ofEngine();
        client.put(
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";"
                        .formatted(DerivedLoginModule.class.getName(), name, sign("derived password", name)));
        return client;
    }

    /** A reader that belongs to no group, and waits for nothing: its caller knows the end offsets. */
    public static KafkaConsumer<byte[], byte[]> reader(Map<String, Object> client) {
        Map<String, Object> all = new HashMap<>(client);
        all.put("isolation.level", "read_committed");
        all.put("auto.offset.reset", "earliest");
        all.put("allow.auto.create.topics", false);
        all.put("fetch.max.wait.ms", 0);
        all.put("fetch.max.bytes", 4 << 20);
        return new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    /** The registry with the rights of a user. It costs nothing until it is asked. */
    public NodeRegistry registry(String login) {
        return new NodeRegistry(() ->
                new RegistryClient(http(), URI.create(settings.get("sluice.node.url")), Optional.of(token(login))));
    }

    /** The routes of Connect with the rights of a user. It costs nothing until it is asked. */
    public NodeConnect connect(String login) {
        return new NodeConnect(this::http, settings.get("sluice.node.url"), token(login));
    }

    private String token(String login) {
        String name = login + "." + Names.SESSION;
        return "Bearer sluice." + sign("derived token", name) + "." + name;
    }

    private String sign(String purpose, String name) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return HexFormat.of().formatHex(mac.doFinal((purpose + "\n" + name).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has " + HMAC, e);
        }
    }

    private synchronized HttpClient http() {
        if (http == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
            if (settings.containsKey("sluice.node.trust")) {
                builder.sslContext(tls());
            }
            http = builder.build();
        }
        return http;
    }

    /** With the certificate of the Kafka clients, if they have one. */
    private SSLContext tls() {
        Map<String, String> stores = new HashMap<>(Utils.entriesWithPrefix(settings, "kafka."));
        stores.keySet().removeIf(name -> !name.startsWith("ssl.key"));
        stores.put("ssl.truststore.type", "PEM");
        stores.put("ssl.truststore.certificates", settings.get("sluice.node.trust"));
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(stores));
            return NodeTrust.context(
                    factory.truststore(),
                    factory.keystore(),
                    stores.getOrDefault("ssl.key.password", stores.get("ssl.keystore.password")));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The certificates for the node's HTTPS can't be used", e);
        }
    }
}
