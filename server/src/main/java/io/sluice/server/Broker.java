/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.http.server.HttpProtocol;
import io.sluice.kafka.server.KafkaListener;
import io.sluice.node.Health;
import io.sluice.node.Node;
import io.sluice.node.Protocol;
import io.sluice.node.SluiceNode;
import io.sluice.node.assembly.NodeStart;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.KafkaQuorum;
import io.sluice.settings.Listener;
import io.sluice.settings.SecuritySettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running broker. Starting and closing block until done, so neither is for an actor or an event loop. */
public final class Broker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);

    private final SluiceNode node;
    private final PrometheusMeterRegistry metrics;
    private KafkaListener kafka;
    private final Map<String, Protocol.Server> servers = new LinkedHashMap<>();
    private ProcessMetrics process;
    private final HealthFile health;
    private final Optional<RewrittenFile> counts;
    private volatile boolean started;
    private boolean closed;

    private Broker(SluiceNode node, BrokerSettings settings, PrometheusMeterRegistry metrics) {
        this.node = node;
        this.metrics = metrics;
        this.health = HealthFile.start(
                settings.dataDirectory(), node.diskReserve(), this::currentHealth, InstantSource.system());
        this.counts = counts(settings, metrics);
    }

    /** The node enters its cluster while the protocols start, and may be done first. */
    private Health currentHealth() {
        Health now = node.health();
        return now.ready() && !started ? new Health(false, "opening its ports") : now;
    }

    private static Optional<RewrittenFile> counts(BrokerSettings settings, PrometheusMeterRegistry metrics) {
        long intervalMs = settings.metricsFileIntervalMs();
        return intervalMs == 0
                ? Optional.empty()
                : Optional.of(MetricsFile.start(
                        settings.dataDirectory(), Duration.ofMillis(intervalMs), metrics, InstantSource.system()));
    }

    /**
     * Starts a node and its listeners; what it returns serves. The listeners come first: other nodes' replicas fetch from here through them
     * before there is any metadata, and clients are turned away until the node has all it needs. The other protocols start beside the node's way into the cluster: probes
     * are answered while it waits there, and they cost the start no time. A node that is declared dead meanwhile, as may happen on a very busy machine,
     * is closed with all that it holds, and another one begins anew.
     *
     * @throws StartupException in one line: what is in the way and what to do
     */
    public static Broker start(BrokerSettings settings) {
        return start(settings, () -> {});
    }

    /** @param listening runs when all ports are open, before the wait for the cluster; again if the node begins anew */
    public static Broker start(BrokerSettings settings, Runnable listening) {
        return start(settings, Wiring.STANDARD, listening);
    }

    /** With another time of day than the system's. */
    public static Broker startAt(InstantSource clock, BrokerSettings settings) {
        return start(settings, Wiring.STANDARD, () -> {}, clock);
    }

    static Broker start(BrokerSettings settings, Wiring wiring, Runnable listening) {
        return start(settings, wiring, listening, InstantSource.system());
    }

    private static Broker start(BrokerSettings settings, Wiring wiring, Runnable listening, InstantSource clock) {
        while (true) {
            try {
                return startOnce(settings, wiring, listening, clock);
            } catch (StartupException failed) {
                if (!failed.isPassing()) {
                    throw failed;
                }
                LOG.warn("{}; joining the cluster again", failed.getMessage());
            }
        }
    }

    private static Broker startOnce(BrokerSettings settings, Wiring wiring, Runnable listening, InstantSource clock) {
        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Broker broker = new Broker(NodeStart.open(wiring.node(settings, metrics, clock)), settings, metrics);
        try {
            rememberQuorum(settings);
            broker.listen(settings);
            List<Protocol> protocols = wiring.protocols(metrics, clock).stream()
                    .filter(protocol -> protocol.isEnabled(settings))
                    .toList();
            protocols.forEach(protocol -> protocol.checkAddress(settings));
            CompletionStage<Void> entered = broker.enter(settings);
            protocols.forEach(protocol -> broker.serve(protocol, entered));
            broker.process = new ProcessMetrics(metrics, settings.dataDirectory());
            listening.run();
            await(entered);
            broker.started = true;
            broker.health.refresh();
            return broker;
        } catch (RuntimeException failed) {
            try {
                broker.close();
            } catch (RuntimeException alsoFailed) {
                failed.addSuppressed(alsoFailed);
            }
            throw failed;
        }
    }

    private static void rememberQuorum(BrokerSettings settings) {
        try {
            KafkaQuorum.remember(settings);
        } catch (IOException e) {
            throw new StartupException(settings.dataDirectory() + " can't be written: " + e.getMessage(), e);
        }
    }

    private void listen(BrokerSettings settings) {
        try {
            kafka = KafkaListener.start(node, Wiring.listeners(settings, metrics, InstantSource.system()));
            kafka.onFailure(failure -> failure.stopNode(node.actorSystem()));
            metrics.getPrometheusRegistry().register(new RequestLatencyMetrics(kafka::requestLatencies));
        } catch (IOException e) {
            throw new StartupException(
                    e.getMessage() + ": is another broker running there? Choose another address with --kafka HOST:PORT",
                    e);
        }
    }

    /** Clients of other nodes are told the listener that has the name of theirs. */
    private CompletionStage<Void> enter(BrokerSettings settings) {

        return node.enter(
                interBroker(settings),
                settings.listeners().stream()
                        .map(listener -> advertised(listener, settings))
                        .toList());
    }

    /** Where other nodes connect. With TLS this is the advertised address, because they check the name in the certificate. */
    private SluiceNode.Address interBroker(BrokerSettings settings) {
        String name = settings.security().interBrokerListener();
        Listener listener = settings.listeners().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        if (settings.security().listener(name).protocol().isTls()) {
            Endpoint told = advertised(listener, settings);
            return new SluiceNode.Address(told.host(), told.port());
        }
        return new SluiceNode.Address(
                settings.cluster().reachable(listener.host()),
                kafka.address(name).getPort());
    }

    private Endpoint advertised(Listener listener, BrokerSettings settings) {
        int port = kafka.address(listener.name()).getPort();
        Listener told = settings.advertisedHostOrPort(listener.name()).orElse(new Listener(listener.name(), "", 0));
        return new Endpoint(
                listener.name(),
                told.host().isEmpty() ? settings.cluster().reachable(listener.host()) : told.host(),
                told.port() == 0 ? port : told.port());
    }

    private static void await(CompletionStage<Void> entered) {
        try {
            entered.toCompletableFuture().join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof StartupException known ? known : failed;
        }
    }

    /** @param entered fails where the node could not enter, and so has stopped */
    private void serve(Protocol protocol, CompletionStage<Void> entered) {
        try {
            servers.put(protocol.name(), protocol.start(node));
        } catch (IllegalStateException stopped) {
            await(entered);
            throw stopped;
        }
    }

    /** What protocols see of the node. */
    public Node node() {
        return node;
    }

    /** What the node runs on; for streams inside this JVM. */
    public ActorSystem<?> actorSystem() {
        return node.actorSystem();
    }

    /** Every meter of this broker. */
    public MeterRegistry metrics() {
        return metrics;
    }

    /** Where the first listener is bound. */
    public InetSocketAddress kafkaAddress() {
        return kafka.address();
    }

    /** Where the listener of that name is bound. */
    public InetSocketAddress kafkaAddress(String listener) {
        return kafka.address(listener);
    }

    /** {@code HOST:PORT} for clients on this machine: a listener on all addresses is reached through the loopback one. */
    public String bootstrap() {
        return reachable(kafkaAddress());
    }

    /** The same for HTTP; empty if it is not served. */
    public Optional<String> http() {
        return address(HttpProtocol.NAME);
    }

    /** The same for MQTT without TLS. */
    public Optional<String> mqtt() {
        return address(SecuritySettings.MQTT);
    }

    /** The same for MQTT with TLS. */
    public Optional<String> mqtts() {
        return address(SecuritySettings.MQTTS);
    }

    private Optional<String> address(String protocol) {
        return Optional.ofNullable(servers.get(protocol)).map(server -> reachable(server.address()));
    }

    private static String reachable(InetSocketAddress bound) {
        InetAddress address =
                bound.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound.getAddress();
        String host = address.getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + bound.getPort();
    }

    /** Completes when the node has stopped, also if it did so by itself. */
    public CompletionStage<Void> whenStopped() {
        return node.whenStopped();
    }

    /**
     * Sends clients to other brokers, has those lead, closes the connections of all protocols, then the logs, cleanly. When it returns no thread, file or
     * port of the broker is left.
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        servers.values().forEach(Protocol.Server::drain);
        node.handOver().toCompletableFuture().join();
        if (kafka != null) {
            kafka.close();
        }
        servers.values().forEach(Protocol.Server::close);
        node.stop().toCompletableFuture().join();
        health.close();
        counts.ifPresent(RewrittenFile::close);
        if (process != null) {
            process.close();
        }
        metrics.close();
    }
}
