/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.engine;

import io.sluice.security.image.SecuredCluster;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ClientAuth;
import io.sluice.settings.ListenerSettings;
import io.sluice.settings.SavedText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/** How the Kafka clients of an engine reach the listener that nodes use, and whom they trust there. */
public record EngineConnection(BrokerSettings broker, Function<String, TlsSource> tls) {
    Map<String, String> properties(EngineResources engine, SecuredCluster image) {
        ListenerSettings listener = broker.security().listener(broker.security().interBrokerListener());
        Map<String, String> properties = new TreeMap<>();
        properties.put("bootstrap.servers", address(listener, image));
        properties.put("security.protocol", listener.protocol().isTls() ? "SASL_SSL" : "SASL_PLAINTEXT");
        if (listener.protocol().isTls()) {
            properties.put("ssl.truststore.type", "PEM");
            properties.put("ssl.truststore.certificates", trust(listener.name()));
            properties.put(
                    "ssl.endpoint.identification.algorithm",
                    Objects.requireNonNullElse(tls.apply(listener.name()).endpointIdentification(), ""));
            properties.putAll(clientCertificate("sluice." + engine.engine() + ".client.config", listener));
        }
        return properties;
    }

    String trust(String listener) {
        return tls.apply(listener).material().trustedPem();
    }

    /** The registration has the port even if the node has chosen it at its start. */
    private String address(ListenerSettings listener, SecuredCluster image) {
        InetSocketAddress endpoint = image.address(broker.nodeId(), listener.name())
                .orElseThrow(() -> new IllegalStateException("This node has not joined its cluster yet. Try again."));
        String host = endpoint.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + endpoint.getPort();
    }

    /** The node's own key would also open the cluster port, so it is never put into the settings of a connector. */
    private Map<String, String> clientCertificate(String setting, ListenerSettings listener) {
        String file = broker.string(setting);
        Map<String, String> keyStore = new TreeMap<>(file.isEmpty() ? Map.of() : read(setting, file));
        keyStore.keySet().removeIf(key -> !key.startsWith("ssl.keystore.") && !key.equals("ssl.key.password"));
        if (keyStore.isEmpty() && listener.clientAuth() == ClientAuth.REQUIRED) {
            throw new IllegalStateException("The listener " + listener.name() + " requires client certificates: set "
                    + setting + " to a file with the ssl.keystore.* settings of a client.");
        }
        return keyStore;
    }

    private static Map<String, String> read(String setting, String file) {
        try {
            return SavedText.of(Files.readAllBytes(Path.of(file))).properties();
        } catch (NoSuchFileException e) {
            throw new IllegalStateException(setting + "=" + file + ": there is no such file.", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException(setting + "=" + file + ": the file can't be read: " + e.getMessage(), e);
        }
    }
}
