/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import io.sluice.engine.child.JobCredentials;
import io.sluice.engine.child.NodeClient;
import io.sluice.engine.login.NodeTrust;
import io.sluice.schemas.client.RegistryClient;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;

/** How clients reach the node that has started this process, and how they log in. Thread-safe. */
public final class Connection {
    private final Map<String, String> settings;
    private final byte[] key;
    private final NodeClient node;

    /** @param settings from the node */
    public Connection(Map<String, String> settings) {
        this.settings = settings;
        this.key = Base64.getDecoder().decode(settings.get("sluice.login.key"));
        this.node = new NodeClient(settings, Connection::tls);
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
        Map<String, Object> client = ofEngine();
        client.put("sasl.jaas.config", JobCredentials.queryJaas(key, login + "." + job));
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
        return new NodeRegistry(() -> new RegistryClient(node.http(), node.url(), Optional.of(token(login))));
    }

    /** The routes of Connect with the rights of a user. It costs nothing until it is asked. */
    public NodeConnect connect(String login) {
        return new NodeConnect(node, token(login));
    }

    private String token(String login) {
        return JobCredentials.queryAuthorization(key, login + "." + Names.SESSION);
    }

    /** With the certificate of the Kafka clients, if they have one. */
    private static SSLContext tls(Map<String, String> settings) throws GeneralSecurityException {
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
        }
    }
}
