/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.micrometer.core.instrument.Gauge;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.internal.PlatformDependent;
import io.sluice.actors.dispatch.ThreadPools;
import io.sluice.kafka.api.AdvertisedAddress;
import io.sluice.kafka.api.ApiRegistry;
import io.sluice.kafka.api.HandlerServices;
import io.sluice.kafka.api.NetworkThread;
import io.sluice.kafka.tls.SecureOutput;
import io.sluice.kafka.wire.FrameReceiveAllocator;
import io.sluice.node.Node;
import io.sluice.node.NodeFailure;
import io.sluice.node.net.ServerHandshake;
import io.sluice.settings.Listener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Listens for Kafka clients and serves them until closed: at all listeners of the broker. Each has its name, its socket, and what its clients are told to
 * connect to; threads, limits, memory, handlers with what they keep, and metrics are the broker's.
 */
public final class KafkaListener implements AutoCloseable {
    /** Work that reads files and waits for a thread, at most; more is answered with a retriable error. */
    private static final int BLOCKING_QUEUE_MAX = 1_000;

    /** The part of the request memory that unauthenticated clients may use in addition. */
    private static final int LOGIN_MEMORY_DIVISOR = 8;

    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final MultiThreadIoEventLoopGroup group;
    private final RequestWorkers workers;
    private final ThreadPoolExecutor blocking;
    private final IdentityHashMap<EventExecutor, LoopContext> loops = new IdentityHashMap<>();
    private final AtomicLong connectionIds = new AtomicLong();
    private final ThreadPoolExecutor handshakes;
    private ListenerContext context;
    private ConnectionRates rates;
    private final Map<String, Channel> servers = new LinkedHashMap<>();
    private volatile boolean closed;

    private KafkaListener(ListenerOptions options) {
        group = new MultiThreadIoEventLoopGroup(
                options.eventLoops(),
                new NetworkThread.Factory("sluice-kafka-io"),
                options.transport().handlers());
        ByteBufAllocator allocator = PooledByteBufAllocator.DEFAULT;
        for (EventExecutor loop : group) {
            LoopContext context = new LoopContext((EventLoop) loop, allocator);
            loops.put(loop, context);
            loop.execute(() -> NetworkThread.attach(loop, context::runLater));
        }
        workers = new RequestWorkers(options.meters());
        blocking = pool("sluice-kafka-blocking", options.blockingThreads(), BLOCKING_QUEUE_MAX);
        handshakes = ServerHandshake.threads("sluice-kafka-tls", Integer.MAX_VALUE);
    }

    /** The limit of the queue follows {@code max.connections}, which may change at runtime. */
    private void runHandshake(Runnable step) {
        int waitingMax = Math.max(1, context.connections().limits().total().max());
        if (handshakes.getQueue().size() >= waitingMax) {
            throw new RejectedExecutionException("more TLS handshakes are waiting than max.connections allows");
        }
        handshakes.execute(step);
    }

    /** Its threads exist only while there is work. */
    private static ThreadPoolExecutor pool(String name, int threads, int queueMax) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(queueMax),
                new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Binds and serves.
     *
     * @throws IOException if the address can't be bound; the message says which and why
     */
    public static KafkaListener start(Node node, ListenerOptions options) throws IOException {
        KafkaListener listener = new KafkaListener(options);
        try {
            listener.serve(node, options);
            return listener;
        } catch (IOException | RuntimeException e) {
            listener.close();
            throw e;
        }
    }

    private void serve(Node node, ListenerOptions options) throws IOException {
        // Half of what the JVM gives for direct buffers stays for everything else: responses, fragmentation.
        long bytes = Math.min(options.limits().requestMemoryBytes(), PlatformDependent.maxDirectMemory() / 2);
        RequestMemory memory = new RequestMemory(bytes, options.limits().requestBytesMax());
        ListenerMetrics metrics = new ListenerMetrics(options.meters(), memory);
        HandlerServices services = new HandlerServices(
                node, new AdvertisedAddress(node.id(), rules(options)), blocking, options.clock(), options.meters());
        ApiRegistry registry = KafkaApis.of(services);
        ConnectionLog log = new ConnectionLog();
        OpenConnections connections = new OpenConnections(node, metrics);
        context = new ListenerContext(
                options.limits(),
                memory,
                new Semaphore((int) Math.min(Integer.MAX_VALUE, bytes / LOGIN_MEMORY_DIVISOR)),
                metrics,
                log,
                new RequestDispatcher(registry, node::isReady, options.limits(), metrics, log, memory, workers),
                connections,
                node.quotas());
        rates = new ConnectionRates(node.settings(), context);
        for (Listener listener : options.listeners()) {
            String name = listener.name();
            Gauge.builder("sluice.kafka.listener.connections", connections, open -> open.count(name))
                    .description("open connections of one listener")
                    .tag("listener", name)
                    .register(options.meters());
            servers.put(name, bind(listener, ListenerSecurity.of(name, node, options.clock()), options));
        }
    }

    private static List<AdvertisedAddress.Rule> rules(ListenerOptions options) {
        return options.listeners().stream()
                .map(listener -> new AdvertisedAddress.Rule(
                        listener.name(),
                        Optional.ofNullable(options.advertised().get(listener.name())),
                        listener.host().isEmpty() || listener.host().equals("0.0.0.0")))
                .toList();
    }

    private Channel bind(Listener listener, ListenerSecurity security, ListenerOptions options) throws IOException {
        int highWater = options.limits().responseBufferBytes();
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(group)
                .channel(options.transport().serverChannel())
                .option(ChannelOption.SO_BACKLOG, 1024)
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(rates.acceptor(listener.name()))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(highWater / 2, highWater))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        options.transport().limitUnsentBytes(channel);
                        connected(channel, security);
                    }
                });
        InetSocketAddress address = listener.host().isEmpty()
                ? new InetSocketAddress(listener.port())
                : new InetSocketAddress(listener.host(), listener.port());
        if (address.isUnresolved()) {
            throw new IOException("can't listen for Kafka clients: unknown host " + listener.host());
        }
        var bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "can't listen for Kafka clients on " + listener.host() + ":" + listener.port() + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        return bound.channel();
    }

    private void connected(Channel channel, ListenerSecurity listener) {
        LoopContext loop = loops.get(channel.eventLoop());
        Connection connection =
                new Connection(channel, loop, context, Long.toString(connectionIds.incrementAndGet()), listener);
        if (!rates.admit(channel, connection)) {
            return;
        }
        String refusal = context.connections().admit(connection);
        if (refusal != null) {
            context.metrics().connectionsRefused.increment();
            connection.close(refusal);
            return;
        }
        if (listener.tls().isPresent()) {
            channel.config().setAllocator(loop.allocator);
            channel.pipeline()
                    .addLast(new ServerHandshake(
                            listener.tls().get(),
                            this::runHandshake,
                            connection.authentication,
                            SecureOutput::addAfter));
        } else {
            channel.config().setRecvByteBufAllocator(new FrameReceiveAllocator(connection, LoopContext.SCRATCH_BYTES));
        }
        channel.pipeline().addLast(connection);
    }

    /** Calls the action, on any thread, when a port or a network thread ends before {@link #close}. */
    public void onFailure(Consumer<NodeFailure> action) {
        BiConsumer<Future<?>, NodeFailure> watch = (end, failure) -> {
            var unused = end.addListener(ended -> {
                if (!closed) {
                    action.accept(failure);
                }
            });
        };
        servers.forEach((name, server) -> watch.accept(
                server.closeFuture(), new NodeFailure("the Kafka listener " + name, "its port was closed")));
        group.forEach(loop -> watch.accept(
                loop.terminationFuture(), new NodeFailure("the Kafka listener", "a network thread has ended")));
    }

    /** Where the first listener is bound. */
    public InetSocketAddress address() {
        return address(servers.keySet().iterator().next());
    }

    /** Where the listener of that name is bound. */
    public InetSocketAddress address(String listener) {
        return (InetSocketAddress) servers.get(listener).localAddress();
    }

    /** How long clients' requests took, by API and phase. From any thread. */
    public List<RequestLatency> requestLatencies() {
        return RequestLatency.of(loops.values().stream().map(loop -> loop.times).toList());
    }

    /** Stops listening, closes all connections, and waits until every thread is gone. */
    @Override
    public void close() {
        closed = true;
        servers.values().stream()
                .map(Channel::close)
                .toList()
                .forEach(closing -> closing.awaitUninterruptibly(CLOSE_TIMEOUT_MS));
        for (LoopContext loop : loops.values()) {
            loop.eventLoop.execute(() -> new ArrayList<>(loop.connections).forEach(Connection::closeQuietly));
        }
        workers.close(CLOSE_TIMEOUT_MS);
        ThreadPools.stop(blocking, Duration.ofMillis(CLOSE_TIMEOUT_MS));
        ThreadPools.stop(handshakes, Duration.ofMillis(CLOSE_TIMEOUT_MS));
        group.shutdownGracefully(0, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSE_TIMEOUT_MS);
        loops.values().forEach(LoopContext::close);
    }
}
