/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import io.sluice.engine.child.JobCredentials;
import io.sluice.engine.child.NodeClient;
import io.sluice.engine.login.NodeTrust;
import io.sluice.schemas.client.RegistryClient;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.storage.Converter;

/** Connects converters to the registry of this worker's node, each with the login of its connector. */
public final class NodeRegistry {
    private final Map<String, String> worker;
    private final NodeClient node;

    public NodeRegistry(Map<String, String> worker) {
        this.worker = worker;
        this.node = new NodeClient(worker, NodeRegistry::tls);
    }

    /**
     * Connect would create the worker's default converter without naming the connector, so that is done here too.
     *
     * @param setting {@code key.converter} or {@code value.converter}
     * @return null if that converter needs no login
     */
    public Converter defaultConverter(String setting, ClassLoader plugins) {
        try {
            Class<?> type = plugins.loadClass(worker.get(setting).strip());
            if (!SchemaConverter.class.isAssignableFrom(type)) {
                return null;
            }
            Converter converter = Utils.newInstance(type.asSubclass(Converter.class));
            converter.configure(Utils.entriesWithPrefix(worker, setting + "."), setting.startsWith("key"));
            return converter;
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("The worker has started without its " + setting, e);
        }
    }

    /** Returns the converter, which may be of any class, or null. */
    public Converter logIn(Converter converter, Map<String, ?> connector) {
        if (converter instanceof SchemaConverter schemas
                && connector.get("producer.override.sasl.jaas.config") instanceof String jaas) {
            schemas.useCluster(() -> client(jaas));
        }
        return converter;
    }

    private RegistryClient client(String jaas) {
        try {
            String authorization = JobCredentials.connectorAuthorization(jaas);
            return new RegistryClient(node.http(), node.url(), Optional.of(authorization));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new TaskFailure("The worker can't log in to the schema registry of its node: " + e.getMessage());
        }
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
