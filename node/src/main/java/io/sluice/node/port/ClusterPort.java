/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.port;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.sluice.cluster.StartupException;
import io.sluice.node.NodeFailure;
import io.sluice.node.NodeOptions;
import io.sluice.node.metrics.Meters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections to the cluster port and the time of their handshakes. Akka remoting can do neither, so it listens on the loopback interface, and one
 * thread relays the bytes unchanged:
 *
 * <pre>
 *   other node ---> cluster port ---> 127.0.0.1:any, Akka remoting (TLS ends here)
 * </pre>
 *
 * <p>A connection reaches Akka only with its first byte. Its handshake is complete when Akka has verified its certificate, or without TLS when it has sent Akka's
 * header. At the limit, the oldest unfinished handshake gives way, so idle strangers can't lock a node out.
 */
public final class ClusterPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterPort.class);
    private static final String CONNECTIONS_MAX = "sluice.cluster.connections.max";
    private static final int BACKLOG = 1024;
    private static final int BUFFER_BYTES = 32 * 1024;
    private static final long ACCEPT_PAUSE_MS = 100;
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The letters AKKA and the number of a stream. */
    private static final int AKKA_HEADER_BYTES = 5;

    private final ServerSocketChannel server;
    private final Selector selector;
    private final SelectionKey accepting;
    private final boolean tls;
    private final int connectionsMax;
    private final long handshakeNanos;
    private final Thread thread = new Thread(this::run, "cluster-port");
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final Queue<Runnable> fromAkka = new ConcurrentLinkedQueue<>();
    private final Set<PortConnection> connections = ConcurrentHashMap.newKeySet();
    private final LongAdder closedAtLimit = new LongAdder();
    private final LongAdder closedInHandshake = new LongAdder();
    private final LongAdder closedSilent = new LongAdder();

    /** The oldest first. */
    private final Set<PortConnection> handshaking = new LinkedHashSet<>();

    /** Have sent their first bytes, and are not connected to Akka yet. */
    private final Set<PortConnection> waiting = new LinkedHashSet<>();

    /** Akka does not say for which connection it creates a TLS engine, so it gets one connection at a time. */
    private PortConnection awaitsEngine;

    private InetSocketAddress akka;
    private long warnedNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;
    private volatile boolean closed;

    private ClusterPort(NodeOptions options, ServerSocketChannel server) throws IOException {
        this.server = server;
        this.selector = Selector.open();
        this.accepting = server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        this.tls = options.settings().security().clusterTls();
        this.connectionsMax = options.settings().intValue(CONNECTIONS_MAX);
        this.handshakeNanos =
                TimeUnit.MILLISECONDS.toNanos(options.settings().intValue("sluice.cluster.handshake.timeout.ms"));
        Meters meters = new Meters(options.metrics(), options.settings().nodeId());
        meters.gauge("cluster.port.connections", "open connections to the cluster port", connections::size);
        Map.of("limit", closedAtLimit, "handshake", closedInHandshake, "silent", closedSilent)
                .forEach((reason, count) -> meters.counter(
                        "cluster.port.closed",
                        "connections that the cluster port has closed",
                        count,
                        "reason",
                        reason));
    }

    /** Takes the port. Connections wait until {@link #relayTo}. */
    public static ClusterPort bind(NodeOptions options) throws IOException {
        var listen = options.settings().cluster().listen();
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.socket().bind(new InetSocketAddress(listen.host(), listen.port()), BACKLOG);
            return new ClusterPort(options, server);
        } catch (IOException failure) {
            server.close();
            throw new StartupException(
                    "can't listen on " + listen.host() + ":" + listen.port()
                            + " for traffic between nodes: is the port in use? Choose another one with --akka",
                    failure);
        }
    }

    public int port() {
        return server.socket().getLocalPort();
    }

    /** Makes Akka listen behind this port. */
    static Config akkaConfig() {
        return ConfigFactory.parseMap(
                        Map.of("hostname", InetAddress.getLoopbackAddress().getHostAddress(), "port", 0))
                .atPath("akka.remote.artery.bind");
    }

    /** Serves until the actor system has ended. */
    public void relayTo(ActorSystem<?> system) {
        // Akka's public API tells only the address that other nodes use.
        ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
        ArteryTransport transport = (ArteryTransport) ((RemoteActorRefProvider) classic.provider()).transport();
        akka = new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                transport.bindAddress().address().getPort().orElseThrow());
        thread.setUncaughtExceptionHandler(
                (ended, failure) -> new NodeFailure("the cluster port", failure.toString()).stopNode(system));
        thread.setDaemon(true);
        thread.start();
        classic.registerOnTermination((Runnable) this::close);
    }

    /** Akka begins the handshake of a connection. Any thread. */
    void engineCreated(SSLEngine engine) {
        onThread(() -> {
            if (awaitsEngine != null) {
                awaitsEngine.handshakesWith(engine);
                awaitsEngine = null;
            }
        });
    }

    /** The peer of a session is a node. Any thread. */
    void verified(SSLSession session) {
        onThread(() -> handshaking.removeIf(connection -> connection.has(session)));
    }

    private void onThread(Runnable task) {
        fromAkka.add(task);
        selector.wakeup();
    }

    private void run() {
        try {
            while (!closed) {
                long timeoutMs = closeOverdue();
                connectWaiting();
                boolean pauses = accepting.interestOps() == 0;
                selector.select(this::onReady, pauses ? ACCEPT_PAUSE_MS : timeoutMs);
                if (pauses) {
                    accepting.interestOps(SelectionKey.OP_ACCEPT);
                }
                for (Runnable task = fromAkka.poll(); task != null; task = fromAkka.poll()) {
                    task.run();
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } finally {
            release();
        }
    }

    private void onReady(SelectionKey key) {
        if (!key.isValid()) {
            return;
        }
        if (key.attachment() instanceof PortConnection connection) {
            attempt(connection, () -> transfer(connection, key));
        } else {
            accept();
        }
    }

    private void accept() {
        SocketChannel channel;
        try {
            channel = server.accept();
        } catch (IOException failure) {
            // Most often there are too many open files, and the next attempt would fail at once.
            accepting.interestOps(0);
            warn("the cluster port can't accept a connection: " + failure.getMessage());
            return;
        }
        if (channel == null) {
            return;
        }
        PortConnection connection = new PortConnection(selector, channel);
        connections.add(connection);
        handshaking.add(connection);
        attempt(connection, connection::start);
        if (connections.size() > connectionsMax) {
            closedAtLimit.increment();
            warn("the cluster port has " + connectionsMax + " connections (" + CONNECTIONS_MAX
                    + "), and closes those without a handshake; only nodes should be able to reach it");
            handshaking.stream()
                    .filter(oldest -> !oldest.equals(awaitsEngine))
                    .findFirst()
                    .ifPresent(this::close);
        }
    }

    private void transfer(PortConnection connection, SelectionKey key) throws IOException {
        long before = connection.receivedBytes();
        if (!connection.transfer(key, buffer)) {
            close(connection);
            return;
        }
        if (before == 0 && connection.receivedBytes() > 0) {
            waiting.add(connection);
        }
        if (!tls && connection.receivedBytes() >= AKKA_HEADER_BYTES) {
            handshaking.remove(connection);
        }
    }

    private void connectWaiting() {
        while (awaitsEngine == null && !waiting.isEmpty()) {
            PortConnection next = waiting.iterator().next();
            waiting.remove(next);
            awaitsEngine = tls ? next : null;
            attempt(next, () -> next.connect(akka, tls));
        }
    }

    /** Returns the milliseconds until the next handshake is overdue, or 0 if there is none. */
    private long closeOverdue() {
        while (!handshaking.isEmpty()) {
            PortConnection oldest = handshaking.iterator().next();
            long leftNanos = handshakeNanos - oldest.ageNanos();
            if (leftNanos > 0) {
                return TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1;
            }
            (oldest.receivedBytes() == 0 ? closedSilent : closedInHandshake).increment();
            close(oldest);
        }
        return 0;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private void attempt(PortConnection connection, Step step) {
        try {
            step.run();
        } catch (IOException failure) {
            LOG.debug("a connection to the cluster port has failed: {}", failure.toString());
            close(connection);
        }
    }

    private void warn(String message) {
        if (System.nanoTime() - warnedNanos >= WARNING_INTERVAL_NANOS) {
            warnedNanos = System.nanoTime();
            LOG.warn("{}", message);
        }
    }

    private void close(PortConnection connection) {
        connections.remove(connection);
        handshaking.remove(connection);
        waiting.remove(connection);
        if (connection.equals(awaitsEngine)) {
            awaitsEngine = null;
        }
        connection.close();
    }

    /** When it returns, the port is free. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
            release();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The port goes first: a node that sees its connection end tries it at once, and must be refused. */
    private void release() {
        try {
            selector.close();
            server.close();
        } catch (IOException failure) {
            LOG.warn("could not close the cluster port: {}", failure.getMessage());
        }
        connections.forEach(PortConnection::close);
        connections.clear();
    }
}
