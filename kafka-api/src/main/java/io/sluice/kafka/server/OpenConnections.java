/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.node.Node;
import io.sluice.settings.ConnectionLimits;
import io.sluice.settings.ConnectionLimits.Limit;
import io.sluice.settings.SecuritySettings;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of connections: of the broker, of each listener and from each address. A limit that is lowered at
 * runtime applies to new connections. Thread-safe.
 */
final class OpenConnections {
    private static final Logger LOG = LoggerFactory.getLogger(OpenConnections.class);

    private final Node node;
    private final SecuritySettings listeners;
    private final ListenerMetrics metrics;
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();
    private final Map<String, Set<Connection>> byListener = new HashMap<>();
    private ConnectionLimits limits;

    OpenConnections(Node node, ListenerMetrics metrics) {
        this.node = node;
        this.listeners = node.settings().security();
        this.metrics = metrics;
        this.limits = new ConnectionLimits(node.settings(), Map.of(), Map.of());
        limits.warnings().forEach(warning -> LOG.warn("{}", warning));
    }

    /** The limits in force. They are computed again only when broker settings have changed. */
    synchronized ConnectionLimits limits() {
        MetadataImage image = node.metadata();
        Map<String, String> ofBroker = image.brokerConfig(node.id());
        Map<String, String> ofAll = image.brokerConfig(null);
        if (!limits.isOf(ofBroker, ofAll)) {
            List<String> logged = limits.warnings();
            limits = new ConnectionLimits(node.settings(), ofBroker, ofAll);
            limits.warnings().stream()
                    .filter(warning -> !logged.contains(warning))
                    .forEach(warning -> LOG.warn("{}", warning));
        }
        return limits;
    }

    /** Whether nodes have this listener while clients have another. Clients must not be able to crowd them out. */
    boolean isReservedForNodes(String listener) {
        return listeners.kafkaListeners().size() > 1
                && listeners.interBrokerListener().equals(listener);
    }

    /** Counts the connection and returns null, or returns why it is refused. */
    synchronized String admit(Connection connection) {
        String name = connection.info().listener();
        InetAddress address = connection.info().clientAddress().getAddress();
        ConnectionLimits inForce = limits();
        Limit ofAddress = inForce.ofAddress(address);
        if (byAddress.getOrDefault(address, 0) >= ofAddress.max()) {
            return "more than " + ofAddress;
        }
        Optional<Limit> ofListener = inForce.ofListener(name);
        if (ofListener.isPresent() && count(name) >= ofListener.get().max()) {
            return "more than " + ofListener.get();
        }
        Limit total = inForce.total();
        if (metrics.connections.get() >= total.max() && !(isReservedForNodes(name) && displaceClient(total))) {
            return "more than " + total;
        }
        of(name).add(connection);
        byAddress.merge(address, 1, Integer::sum);
        metrics.connections.incrementAndGet();
        return null;
    }

    private boolean displaceClient(Limit total) {
        long nowNanos = System.nanoTime();
        Optional<Connection> idlest = byListener.entrySet().stream()
                .filter(entry -> !isReservedForNodes(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream())
                .max(Comparator.comparingLong(connection -> connection.idleNanos(nowNanos)));
        idlest.ifPresent(connection -> {
            remove(connection);
            metrics.connectionsRefused.increment();
            connection
                    .loop()
                    .eventLoop
                    .execute(() -> connection.close("the listener for nodes needs its place within " + total));
        });
        return idlest.isPresent();
    }

    synchronized void remove(Connection connection) {
        if (of(connection.info().listener()).remove(connection)) {
            metrics.connections.decrementAndGet();
            byAddress.computeIfPresent(
                    connection.info().clientAddress().getAddress(), (address, count) -> count == 1 ? null : count - 1);
        }
    }

    synchronized int count(String listener) {
        return of(listener).size();
    }

    private Set<Connection> of(String listener) {
        return byListener.computeIfAbsent(listener, name -> new HashSet<>());
    }
}
