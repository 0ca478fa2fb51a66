/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import com.sun.management.UnixOperatingSystemMXBean;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import io.sluice.actors.dispatch.ThreadPools;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.server.HostRule;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.connection.Connections;
import io.sluice.mqtt.connection.Peer;
import io.sluice.node.NodeFailure;
import io.sluice.node.SluiceNode;
import io.sluice.node.metrics.Meters;
import io.sluice.node.net.ServerHandshake;
import io.sluice.node.net.TlsEngines;
import io.sluice.node.net.Transport;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.value.Principal;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts the sockets of all MQTT ports of a node, and owns their threads and limits. */
final class MqttListener {
    private static final Logger LOG = LoggerFactory.getLogger(MqttListener.class);

    /** Clients above {@code connections.max} need a socket to be told why they are refused. */
    private static final int SOCKETS_MARGIN = 1_000;

    private static final int BACKLOG = 4_096;
    private static final int READS_PER_ROUND = 16;
    private static final long STOP_TIMEOUT_MS = 10_000;

    private final SluiceNode node;
    private final Connections connections;
    private final PacketLimits limits;
    private final int socketsMax;
    private final AtomicInteger sockets = new AtomicInteger();
    private final ChannelFutureListener socketClosed = closed -> sockets.decrementAndGet();
    private final LongAdder socketsRefused = new LongAdder();
    private final Transport transport = Transport.best();
    private final MultiThreadIoEventLoopGroup group;
    private final ThreadPoolExecutor handshakes;
    private final List<Channel> ports = new ArrayList<>();
    private volatile boolean stopping;

    private record Port(String name, Optional<TlsEngines> tls, boolean requiresLogin, WebSocketUpgrade.Pages pages) {}

    MqttListener(SluiceNode node, MeterRegistry registry) {
        this.node = node;
        connections = node.service(Connections.class);
        limits = PacketLimits.of(node.settings());
        socketsMax = socketsMax(MqttLimits.of(node.settings()).connectionsMax(), openFilesMax());
        Meters meters = new Meters(registry, node.id());
        meters.gauge("mqtt.sockets", "open sockets of the MQTT ports", sockets::get);
        meters.counter("mqtt.sockets.refused", "sockets closed at once, because there were too many", socketsRefused);
        limits.register(meters);
        group = new MultiThreadIoEventLoopGroup(
                Transport.eventLoops(node.settings()),
                new DefaultThreadFactory("sluice-mqtt-io", true),
                transport.handlers());
        group.forEach(loop -> watch(loop.terminationFuture(), "the MQTT listener", "a network thread has ended"));
        handshakes = ServerHandshake.threads("sluice-mqtt-tls", socketsMax);
    }

    /** A tenth of the open files stays free, so that a fleet cannot keep the node from opening its logs. */
    static int socketsMax(int connectionsMax, long openFilesMax) {
        return (int) Math.min(connectionsMax + SOCKETS_MARGIN, openFilesMax - openFilesMax / 10);
    }

    private static long openFilesMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /** Returns where the port is bound. */
    synchronized InetSocketAddress bind(String name, InetSocketAddress address) throws IOException {
        boolean tls = node.settings().security().listener(name).protocol().isTls();
        OriginRule origins = OriginRule.at(
                address.getAddress(),
                ConfigKey.elements(node.settings().string("sluice.websocket.origins")),
                () -> node.lastHttpAddresses().values());
        Port port = new Port(
                name,
                tls ? Optional.of(new TlsEngines(node.tls(name))) : Optional.empty(),
                node.settings().security().mqttRequiresLogin(name),
                new WebSocketUpgrade.Pages(origins, HostRule.of(node), connections::reportHandshake));
        // This starts loading the keys, so that the first token need not wait for them.
        node.security().checksTokens(name);
        if (port.requiresLogin() && !tls && !address.getAddress().isLoopbackAddress()) {
            LOG.warn("the MQTT port receives passwords or tokens without encryption: use --mqtts");
        }
        ChannelFuture bound = new ServerBootstrap()
                .group(group)
                .channel(transport.serverChannel())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                // This is Netty's default, but one object serves all sockets.
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(READS_PER_ROUND))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted(channel, port);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        ports.add(bound.channel());
        watch(bound.channel().closeFuture(), "the MQTT listener " + name, "its port was closed");
        return (InetSocketAddress) bound.channel().localAddress();
    }

    private void watch(Future<?> end, String listener, String cause) {
        var unused = end.addListener(ended -> {
            if (!stopping) {
                new NodeFailure(listener, cause).stopNode(node.actorSystem());
            }
        });
    }

    private void accepted(Channel channel, Port port) {
        var unused = channel.closeFuture().addListener(socketClosed);
        if (sockets.incrementAndGet() > socketsMax) {
            node.security()
                    .audit()
                    .refusals()
                    .warn(
                            "MQTT sockets",
                            () -> "closing new MQTT sockets, because " + socketsMax
                                    + " are open: raise sluice.mqtt.connections.max or ulimit -n");
            socketsRefused.increment();
            var unusedClose = channel.close();
            return;
        }
        InetSocketAddress client = (InetSocketAddress) channel.remoteAddress();
        Optional<TlsOutcome> tls = port.tls()
                .map(engines -> new TlsOutcome(
                        channel, engines.source(), node.security().audit(), limits));
        tls.ifPresent(outcome -> channel.pipeline()
                .addLast(new ServerHandshake(port.tls().orElseThrow(), handshakes, outcome, started -> {})));
        FirstByte.addTo(channel, limits, port.pages(), webSocket -> {
            Optional<Principal> certificate = tls.flatMap(TlsOutcome::certificate);
            Peer peer = new Peer(port.name(), client, tls.isPresent(), webSocket, port.requiresLogin(), certificate);
            return connections.open(channel, peer);
        });
    }

    synchronized void drain() {
        if (stopping) {
            return;
        }
        closePorts();
        try {
            connections
                    .drain()
                    .toCompletableFuture()
                    .copy()
                    .orTimeout(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            LOG.warn(
                    "not all MQTT sessions were saved, so some messages may be delivered again: {}",
                    String.valueOf(e.getCause()));
        }
    }

    private void closePorts() {
        stopping = true;
        ports.forEach(port -> port.close().awaitUninterruptibly(STOP_TIMEOUT_MS));
        ports.clear();
    }

    /** Closes all sockets, and waits until every thread is gone. */
    synchronized void close() {
        closePorts();
        ThreadPools.stop(handshakes, Duration.ofMillis(STOP_TIMEOUT_MS));
        group.shutdownGracefully(0, STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(STOP_TIMEOUT_MS);
    }
}
