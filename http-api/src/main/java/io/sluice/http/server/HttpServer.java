/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ServerSettings;
import akka.stream.KillSwitches;
import akka.stream.Materializer;
import akka.stream.SharedKillSwitch;
import akka.stream.SystemMaterializer;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.dispatch.ThreadPools;
import io.sluice.http.auth.Logins;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.auth.Proxies;
import io.sluice.http.auth.Tickets;
import io.sluice.http.forward.OtherNodes;
import io.sluice.http.grant.Subjects;
import io.sluice.http.overview.OverviewRoutes;
import io.sluice.http.record.Waits;
import io.sluice.http.route.Bodies;
import io.sluice.http.route.Endpoint;
import io.sluice.http.route.MemoryBudget;
import io.sluice.http.route.Peer;
import io.sluice.http.service.HttpServices;
import io.sluice.http.socket.Sockets;
import io.sluice.node.Health;
import io.sluice.node.Node;
import io.sluice.node.Protocol;
import io.sluice.node.SluiceNode;
import io.sluice.settings.ClusterSettings.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves HTTP until closed. It runs on the node's own actor system: streams on its default dispatcher, which is for short work, and whatever reads files
 * on a few threads of its own.
 */
public final class HttpServer implements Protocol.Server {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

    /** Work that reads files and waits for a thread, at most; more is answered with 503. */
    private static final int BLOCKING_QUEUE_MAX = 1_000;

    private static final int BLOCKING_THREADS = 4;
    private static final long THREAD_IDLE_SECONDS = 10;

    /** Requests that are being answered may take so long to end. */
    private static final Duration FINISH_MAX = Duration.ofSeconds(2);

    /** Of a stream, within the time after which a connection on which nothing moves is closed. */
    private static final int HEARTBEATS = 3;

    /** WebSockets that were sent away have so long to go on at other nodes before leaders change. */
    private static final long GO_ON_ELSEWHERE_MS = 500;

    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final ActorSystem<?> system;
    private final ThreadPoolExecutor blocking;
    private final Waits waits;
    private final SharedKillSwitch streams;
    private final Sockets sockets;
    private final Supplier<List<String>> others;
    private final HttpListener listener;
    private final List<Cancellable> timers;
    private volatile Optional<ServerBinding> http2 = Optional.empty();

    private HttpServer(
            ActorSystem<?> system,
            ThreadPoolExecutor blocking,
            Waits waits,
            SharedKillSwitch streams,
            Sockets sockets,
            Supplier<List<String>> others,
            HttpListener listener,
            List<Cancellable> timers) {
        this.system = system;
        this.waits = waits;
        this.streams = streams;
        this.sockets = sockets;
        this.others = others;
        this.blocking = blocking;
        this.listener = listener;
        this.timers = timers;
    }

    /**
     * Binds and serves; blocks until it does.
     *
     * @throws IOException if the address can't be bound; the message says which and why
     * @throws IllegalStateException if the node stops meanwhile
     */
    public static HttpServer start(SluiceNode node, HttpOptions options) throws IOException {
        return start(node, node.actorSystem(), node::health, options);
    }

    /**
     * Whether an address could be bound: quick, and long before {@link #start} would find out.
     *
     * @throws IOException if not; the message says which and why
     */
    public static void probe(String host, int port) throws IOException {
        if (port == 0) {
            return;
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(resolved(host, port));
        } catch (UnknownHost unknown) {
            throw unknown;
        } catch (IOException e) {
            throw cant(host, port, e);
        }
    }

    static HttpServer start(Node node, ActorSystem<?> system, Supplier<Health> health, HttpOptions options)
            throws IOException {
        InetSocketAddress address = resolved(options.host(), options.port());
        HttpLimits limits = options.limits();
        HttpMetrics metrics = new HttpMetrics(options.meters());
        MemoryBudget memory = new MemoryBudget(limits.memoryBytesMax());
        Waits waits = new Waits(system);
        SharedKillSwitch streams = KillSwitches.shared("http-streams");
        Sockets sockets = new Sockets(options.sockets(), options.meters());
        bind(memory, waits, options.meters());
        Materializer materializer = SystemMaterializer.get(system).materializer();
        Bodies bodies = new Bodies(materializer, memory, limits.requestBytesMax(), limits.requestTimeout());
        OriginRule origins = origins(node, address, options);
        ForeignPages pages = new ForeignPages(origins);
        Proxies proxies = new Proxies(node.settings());
        Tickets tickets = new Tickets(node.security(), limits.ticketsMax(), limits.ticketLifetime(), options.clock());
        Subjects subjects = new Subjects(node, options.meters(), options.clock());
        Logins logins = new Logins(node, origins, proxies, tickets, subjects, options.clock());
        ThreadPoolExecutor blocking = pool("blocking", BLOCKING_THREADS, BLOCKING_QUEUE_MAX);
        try {
            HttpServices services = new HttpServices(
                    node,
                    system,
                    health,
                    bodies,
                    memory,
                    sockets,
                    origins,
                    logins,
                    tickets,
                    subjects,
                    waits,
                    new OtherNodes(node, system, options.meters()),
                    streams,
                    limits.idleTimeout().dividedBy(HEARTBEATS),
                    blocking,
                    options.clock(),
                    options.meters());
            HeldAnswers answers = new HeldAnswers(node.subscriptions().memory().answers());
            OverviewRoutes overview = new OverviewRoutes(services);
            List<Endpoint> all = AllRoutes.of(services, overview, options.apis());
            Function<List<Endpoint>, BiFunction<Peer, HttpRequest, CompletionStage<HttpResponse>>> serve = routes -> {
                Router router = new Router(routes, metrics, HostRule.of(node), pages, logins, answers, bodies::discard);
                return (peer, request) -> router.handle(peer, LingeringBody.around(proxies.resolve(request)));
            };
            Admission admission = new Admission(limits, metrics, proxies::contains, node.quotas()::admitConnection);
            HttpListener bound =
                    listen(node, system, address, options, new ConnectionStage(admission, pages, serve.apply(all)));
            return new HttpServer(
                            system,
                            blocking,
                            waits,
                            streams,
                            sockets,
                            () -> others(node),
                            bound,
                            List.of(overview.keepHistory(system), subjects.keepContact(system)))
                    .withHttp2(node, options, admission, serve.apply(options.http2Routes(all)));
        } catch (IOException | RuntimeException e) {
            ThreadPools.stop(blocking, FINISH_MAX);
            throw e;
        }
    }

    private static HttpListener listen(
            Node node, ActorSystem<?> system, InetSocketAddress address, HttpOptions options, ConnectionStage requests)
            throws IOException {
        if (system.getWhenTerminated().toCompletableFuture().isDone()) {
            throw new IllegalStateException("could not start HTTP: the node has stopped");
        }
        ServerSettings settings = ServerConfig.of(
                options.limits(), options.sockets(), system.settings().config());
        CompletionStage<HttpListener> listener =
                HttpListener.bind(system, address, settings, requests, options.limits(), https(node, options));
        return awaitBound(listener.toCompletableFuture(), system, new HostPort(options.host(), options.port()));
    }

    /** Also binds {@code sluice.sql.listen}, if that is set. */
    private HttpServer withHttp2(
            Node node,
            HttpOptions options,
            Admission admission,
            BiFunction<Peer, HttpRequest, CompletionStage<HttpResponse>> handler)
            throws IOException {
        Optional<HostPort> address = node.settings().sqlListen();
        try {
            if (address.isPresent()) {
                http2 = Optional.of(awaitBound(
                        Http2Listener.bind(node, system, address.get(), options, admission, handler)
                                .toCompletableFuture(),
                        system,
                        address.get()));
            }
            return this;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static <T> T awaitBound(CompletableFuture<T> listener, ActorSystem<?> system, HostPort address)
            throws IOException {
        try {
            CompletableFuture<?> gone = system.getWhenTerminated().toCompletableFuture();
            CompletableFuture.anyOf(listener, gone).join();
            if (gone.isDone()) {
                throw new IllegalStateException("could not start HTTP: the node has stopped");
            }
            return listener.join();
        } catch (CompletionException e) {
            Throwable root = root(e);
            if (root instanceof SocketException) {
                throw cant(address.host(), address.port(), root);
            }
            throw new IllegalStateException("could not start HTTP: " + root.getMessage(), e);
        }
    }

    private static OriginRule origins(Node node, InetSocketAddress address, HttpOptions options) {
        return OriginRule.at(
                address.getAddress(),
                options.sockets().allowedOrigins(),
                () -> node.lastHttpAddresses().values());
    }

    /** Where WebSockets go on when this node stops. */
    private static List<String> others(Node node) {
        return node.httpAddresses().entrySet().stream()
                .map(other -> (node.servesHttps(other.getKey()) ? "wss://" : "ws://")
                        + shown(other.getValue().getHostString()) + ":"
                        + other.getValue().getPort())
                .toList();
    }

    private static String shown(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    private static void bind(MemoryBudget memory, Waits waits, MeterRegistry meters) {
        Gauge.builder("sluice.http.waits", waits, Waits::count)
                .description("reads waiting for data")
                .register(meters);
        Gauge.builder("sluice.http.memory.used", memory, MemoryBudget::used)
                .baseUnit("bytes")
                .description("memory used for the bodies of requests and responses")
                .strongReference(true)
                .register(meters);
        FunctionCounter.builder("sluice.http.memory.refused", memory, MemoryBudget::refused)
                .description("requests refused because bodies used too much memory (sluice.http.memory.max.bytes)")
                .register(meters);
    }

    /** Handshakes get half of the processors, and each connection has room for one waiting task. */
    private static Optional<Https> https(Node node, HttpOptions options) {
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        return node.settings().security().https()
                ? Optional.of(
                        new Https(node, pool("tls", threads, options.limits().connectionsMax())))
                : Optional.empty();
    }

    private static ThreadPoolExecutor pool(String name, int threads, int queueMax) {
        AtomicInteger count = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, THREAD_IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(queueMax), task -> {
                    Thread thread = new Thread(task, "sluice-http-" + name + "-" + count.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** A host that has no address. */
    private static final class UnknownHost extends IOException {
        UnknownHost(String host) {
            super("can't listen for HTTP: unknown host " + host);
        }
    }

    private static InetSocketAddress resolved(String host, int port) throws UnknownHost {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHost(host);
        }
        return address;
    }

    private static Throwable root(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static IOException cant(String host, int port, Throwable cause) {
        // Akka repeats the address in brackets
        String why = String.valueOf(cause.getMessage()).replaceFirst("^\\[[^ ]*] ", "");
        return new IOException("can't listen for HTTP on " + shown(host) + ":" + port + ": " + why, cause);
    }

    /** Where clients reach this server. */
    @Override
    public InetSocketAddress address() {
        return listener.address();
    }

    /**
     * Has WebSockets go on elsewhere, those that come from now on too: each is told the other nodes. Everything else is served on. Nothing is waited
     * for; any number of calls.
     *
     * @return whether there were any
     */
    public boolean sendSocketsAway() {
        boolean any = sockets.count() > 0;
        var unused = sockets.stop("the node stops", others.get());
        return any;
    }

    @Override
    public void drain() {
        if (sendSocketsAway()) {
            // nothing else to do for the other nodes meanwhile: leaders that change take all of a small machine
            new CompletableFuture<Void>()
                    .completeOnTimeout(null, GO_ON_ELSEWHERE_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    /** Stops listening, lets requests that are being answered end, closes all connections, and waits until that is done. */
    @Override
    public void close() {
        timers.forEach(Cancellable::cancel);
        waits.close();
        streams.shutdown();
        CompletableFuture<?> saidBye =
                sockets.stop("the node stops", others.get()).toCompletableFuture();
        try {
            // a node that has stopped by itself has taken the sockets with it
            CompletableFuture<?> gone = system.getWhenTerminated().toCompletableFuture();
            if (!gone.isDone()) {
                CompletableFuture.anyOf(
                                saidBye.completeOnTimeout(null, FINISH_MAX.toMillis(), TimeUnit.MILLISECONDS), gone)
                        .get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
                CompletableFuture<?> terminated = CompletableFuture.allOf(
                        listener.close(FINISH_MAX).toCompletableFuture(),
                        http2.map(port -> port.terminate(FINISH_MAX).toCompletableFuture())
                                .orElseGet(() -> CompletableFuture.completedFuture(null)));
                CompletableFuture.anyOf(terminated, gone).get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("HTTP did not stop in time: {}", e.toString());
        }
        listener.stopThreads();
        ThreadPools.stop(blocking, FINISH_MAX);
    }
}
