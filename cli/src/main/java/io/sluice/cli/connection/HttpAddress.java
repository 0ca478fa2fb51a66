/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import io.sluice.settings.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import picocli.CommandLine.Option;

/** Users name the Kafka address, as for every command, and the nodes say where they serve HTTP. */
public final class HttpAddress {
    private static final String OTHER_ADDRESS = "--http URL names the address of a node";

    @Option(
            names = "--http",
            paramLabel = "URL",
            defaultValue = "${env:SLUICE_HTTP}",
            description =
                    "HTTP address of a node, for example behind a proxy (default: $SLUICE_HTTP, or ask the broker).")
    private String http;

    /**
     * The first node that has a feature and answers.
     *
     * @param setting one that only nodes with the feature have, and that is not {@code false}
     */
    public Endpoint find(Connection connection, String feature, String setting) throws Exception {
        HttpLogin login = new HttpLogin(connection.configured());
        if (http != null && !http.isEmpty()) {
            return Endpoint.of(typedAddress(), login, connection.timeout());
        }
        try (Admin admin = connection.admin()) {
            String cluster = connection.await(admin.describeCluster().clusterId());
            List<String> reasons = new ArrayList<>();
            for (Node node : ClusterNodes.of(connection, admin).running()) {
                try {
                    URI address = address(settings(connection, admin, node), feature, setting);
                    requireSameMachine(address, node.host());
                    boolean anonymous = connection.configured().isEmpty();
                    return firstInCluster(candidates(address, node.host(), anonymous), cluster, login, connection);
                } catch (CommandFailure unusable) {
                    reasons.add("node " + node.id() + ": " + unusable.getMessage());
                }
            }
            throw CommandFailure.failed("cannot use " + feature + ": " + String.join("; ", reasons));
        } catch (AuthorizationException e) {
            throw CommandFailure.failed(
                    "not authorized: the user needs DESCRIBE_CONFIGS on the cluster to ask for its HTTP address; "
                            + OTHER_ADDRESS,
                    e);
        }
    }

    /**
     * A node in a container may have a name that only other containers know, and publish its ports on this machine. That is a guess, so
     * no login is sent there.
     */
    static List<URI> candidates(URI told, String kafkaHost, boolean anonymous) {
        return anonymous && Listener.isLoopback(kafkaHost) && !Endpoint.isLoopback(told)
                ? List.of(told, URI.create(told.getScheme() + "://127.0.0.1:" + told.getPort()))
                : List.of(told);
    }

    private static Endpoint firstInCluster(List<URI> addresses, String cluster, HttpLogin login, Connection connection)
            throws Exception {
        List<CommandFailure> failures = new ArrayList<>();
        for (URI address : addresses) {
            try {
                Endpoint endpoint = Endpoint.of(address, login, connection.timeout());
                new NodeClient(endpoint, Duration.ZERO).requireCluster(cluster);
                return endpoint;
            } catch (CommandFailure unusable) {
                failures.add(unusable);
            }
        }
        throw failures.get(0);
    }

    private URI typedAddress() {
        if (!http.matches("https?://[\\w.:\\[\\]-]+(/[\\w./~-]*)?")) {
            throw CommandFailure.usage("--http: must be like http://HOST:PORT or https://HOST:PORT");
        }
        return URI.create(http.replaceFirst("/+$", ""));
    }

    private static Config settings(Connection connection, Admin admin, Node node) throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
        return connection.await(admin.describeConfigs(List.of(broker)).all()).get(broker);
    }

    private static URI address(Config config, String feature, String setting) {
        String enabled = value(config, setting)
                .orElseThrow(
                        () -> CommandFailure.failed("it is Apache Kafka, or a version of Sluice without " + feature));
        if (enabled.equalsIgnoreCase("false")) {
            throw CommandFailure.failed("it has " + setting + "=false");
        }
        return value(config, "sluice.http.url")
                .map(URI::create)
                .orElseThrow(() -> CommandFailure.failed("it serves no HTTP (--http none)"));
    }

    /** The login would otherwise go to whoever has that port on this machine. */
    static void requireSameMachine(URI http, String kafkaHost) throws IOException {
        if (Endpoint.isLoopback(http)) {
            InetAddress node = InetAddress.getByName(kafkaHost);
            if (!node.isLoopbackAddress() && NetworkInterface.getByInetAddress(node) == null) {
                throw CommandFailure.failed("it serves HTTP only on its own machine; " + OTHER_ADDRESS);
            }
        }
    }

    private static Optional<String> value(Config config, String key) {
        return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
    }
}
