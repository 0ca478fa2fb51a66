/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.Done;
import akka.NotUsed;
import akka.actor.Cancellable;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.settings.ServerSettings;
import akka.io.Inet;
import akka.japi.Pair;
import akka.stream.ActorAttributes;
import akka.stream.Attributes;
import akka.stream.TLSProtocol;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.RunnableGraph;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import io.sluice.node.NodeFailure;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;

/** A port that speaks HTTP/1.1, and on each connection what a response switches it to. */
final class HttpListener {
    /** How long a client may go on sending after the last answer, before its connection is reset. */
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(2);

    private final Tcp.ServerBinding binding;
    private final Lines lines;
    private final Cancellable clock;
    private final Optional<Https> https;

    private HttpListener(Tcp.ServerBinding binding, Lines lines, Cancellable clock, Optional<Https> https) {
        this.binding = binding;
        this.lines = lines;
        this.clock = clock;
        this.https = https;
    }

    /**
     * Binds and serves.
     *
     * @param requests one for each connection; finds its {@link Line.On} among its attributes
     */
    static CompletionStage<HttpListener> bind(
            ActorSystem<?> system,
            InetSocketAddress address,
            ServerSettings settings,
            ConnectionStage requests,
            HttpLimits limits,
            Optional<Https> https) {
        Lines lines = new Lines();
        SendBuffer buffer = new SendBuffer(limits.sendBufferBytes());
        Flow<ByteString, ByteString, NotUsed> http = http(system, settings, requests);
        return accept(
                        system,
                        address,
                        settings,
                        (connection, socket) -> serve(connection, socket, http, lines, buffer, https)
                                .run(system))
                .thenApply(bound -> {
                    stopNodeOnFailure(system, "the HTTP listener", bound.second());
                    Duration tick = limits.idleTimeout().dividedBy(Lines.TICKS);
                    Cancellable clock =
                            system.scheduler().scheduleAtFixedRate(tick, tick, lines::tick, system.executionContext());
                    return new HttpListener(bound.first(), lines, clock, https);
                });
    }

    /** Call it once the port is bound, because a port that is in use fails the stream too. */
    static void stopNodeOnFailure(ActorSystem<?> system, String listener, CompletionStage<Done> accepting) {
        accepting.exceptionally(failure -> {
            new NodeFailure(listener, failure.toString()).stopNode(system);
            return Done.getInstance();
        });
    }

    /**
     * Returns the binding and the end of its stream. Connections beyond the limit of the settings wait in the kernel.
     *
     * @param serve completes when the connection has ended; a failure would end the listener
     */
    static CompletionStage<Pair<Tcp.ServerBinding, CompletionStage<Done>>> accept(
            ClassicActorSystemProvider system,
            InetSocketAddress address,
            ServerSettings settings,
            BiFunction<Tcp.IncomingConnection, Socket, CompletionStage<Done>> serve) {
        // Only an option sees the socket. Akka accepts the next connection after this one has been passed on.
        AtomicReference<Socket> accepted = new AtomicReference<>();
        List<Inet.SocketOption> options = new ArrayList<>();
        settings.getSocketOptions().forEach(options::add);
        options.add(new Inet.AbstractSocketOption() {
            @Override
            public void afterConnect(Socket socket) {
                accepted.set(socket);
            }
        });
        return Tcp.get(system)
                .bind(
                        address.getAddress().getHostAddress(),
                        address.getPort(),
                        settings.getBacklog(),
                        options,
                        /* halfClose= */ true,
                        Optional.<Duration>empty())
                .mapAsyncUnordered(settings.getMaxConnections(), connection -> serve.apply(connection, accepted.get()))
                // Akka would allocate an array with a slot for each possible connection.
                .addAttributes(ActorAttributes.maxFixedBufferSize(0))
                .toMat(Sink.ignore(), (bound, ended) -> bound.thenApply(binding -> Pair.create(binding, ended)))
                .run(system);
    }

    private static Flow<ByteString, ByteString, NotUsed> http(
            ActorSystem<?> system, ServerSettings settings, ConnectionStage requests) {
        return Flow.fromGraph(requests)
                .join(Http.get(system).serverLayer(settings).atop(withoutSession()))
                .addAttributes(
                        Attributes.apply(new Attributes.CancellationStrategy(Attributes.cancellationStrategyAfterDelay(
                                settings.getStreamCancellationDelay(), Attributes.cancellationStrategyFailStage()))));
    }

    /**
     * Akka HTTP reads the TLS session only for a header and an attribute that are both off. Akka's {@code TLSPlacebo} makes one up,
     * and loads all the trusted certificates of the JDK for it.
     */
    private static BidiFlow<TLSProtocol.SslTlsOutbound, ByteString, ByteString, TLSProtocol.SslTlsInbound, NotUsed>
            withoutSession() {
        return BidiFlow.fromFlows(
                Flow.<TLSProtocol.SslTlsOutbound>create()
                        .collectType(TLSProtocol.SendBytes.class)
                        .map(TLSProtocol.SendBytes::bytes),
                Flow.<ByteString, TLSProtocol.SslTlsInbound>fromFunction(
                        bytes -> new TLSProtocol.SessionBytes(null, bytes)));
    }

    private static RunnableGraph<CompletionStage<Done>> serve(
            Tcp.IncomingConnection connection,
            Socket socket,
            Flow<ByteString, ByteString, NotUsed> http,
            Lines lines,
            SendBuffer buffer,
            Optional<Https> https) {
        InetAddress address = connection.remoteAddress().getAddress();
        IntConsumer written = lines.isCrowded() ? buffer.startSmall(socket) : size -> {};
        var bytes = LingeringClose.around(connection, socket, lines, written, CLOSE_WITHIN);
        Optional<TlsStage> tls = https.map(shared -> new TlsStage(shared, address));
        return tls.map(stage -> bytes.join(BidiFlow.fromGraph(stage)))
                .orElse(bytes)
                .join(new LineStage(http, lines, address, () -> tls.flatMap(TlsStage::certificate)));
    }

    /** Stops the threads for TLS handshakes, after {@link #close}. Blocks. */
    void stopThreads() {
        https.ifPresent(Https::close);
    }

    InetSocketAddress address() {
        return binding.localAddress();
    }

    /**
     * Listens no more, lets requests that are being answered end, then closes all connections.
     *
     * @param finishWithin for the requests
     * @return done when all connections are closed
     */
    CompletionStage<Void> close(Duration finishWithin) {
        CompletableFuture<?> unbound = binding.unbind().toCompletableFuture();
        CompletableFuture<Void> closed = lines.finish().toCompletableFuture();
        CompletableFuture<Void> inTime = CompletableFuture.allOf(unbound, closed)
                .completeOnTimeout(null, finishWithin.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(lines::abort);
        return CompletableFuture.allOf(unbound, inTime, closed).whenComplete((done, failure) -> clock.cancel());
    }
}
