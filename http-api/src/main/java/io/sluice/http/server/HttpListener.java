/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.NotUsed;
import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.settings.ServerSettings;
import akka.stream.Attributes;
import akka.stream.Materializer;
import akka.stream.SystemMaterializer;
import akka.stream.TLSProtocol;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A port that speaks HTTP/1.1, and on each connection what a response switches it to. */
final class HttpListener {
    /** How long a client may go on sending after the last answer, before its connection is reset. */
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(2);

    private final Lines lines = new Lines();
    private final Materializer materializer;
    private final ServerSettings settings;
    private final Flow<ByteString, ByteString, NotUsed> http;
    private final Duration idleTimeout;
    private final Optional<Https> https;
    private final TcpListener tcp;
    private final Cancellable clock;

    /**
     * Binds and serves.
     *
     * @param requests one for each connection; finds its {@link Line.On} among its attributes
     * @param idleTimeout a connection over which no byte has come or gone for so long, or a quarter more, is closed
     */
    HttpListener(
            ActorSystem<?> system,
            InetSocketAddress address,
            ServerSettings settings,
            ConnectionStage requests,
            Duration idleTimeout,
            Optional<Https> https)
            throws IOException {
        this.materializer = SystemMaterializer.get(system).materializer();
        this.settings = settings;
        this.http = http(system, settings, requests);
        this.idleTimeout = idleTimeout;
        this.https = https;
        this.tcp = TcpListener.bind(
                address, settings.getBacklog(), settings.getMaxConnections(), connection -> system.executionContext()
                        .execute(() -> serve(connection)));
        system.getWhenTerminated().thenRun(tcp::close);
        Duration tick = idleTimeout.dividedBy(Lines.TICKS);
        this.clock = system.scheduler().scheduleAtFixedRate(tick, tick, lines::tick, system.executionContext());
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

    private void serve(TcpListener.Connection connection) {
        try {
            Socket socket = connection.channel().socket();
            socket.setTcpNoDelay(true);
            settings.getSocketOptions().forEach(option -> option.afterConnect(socket));
            InetAddress address = socket.getInetAddress();
            Flow<ByteString, ByteString, NotUsed> bytes =
                    Flow.fromGraph(new TcpStage(connection, idleTimeout, CLOSE_WITHIN));
            Optional<TlsStage> tls = https.map(shared -> new TlsStage(shared, address));
            tls.map(stage -> bytes.join(BidiFlow.fromGraph(stage)))
                    .orElse(bytes)
                    .join(new LineStage(http, lines, address, () -> tls.flatMap(TlsStage::certificate)))
                    .run(materializer);
        } catch (IOException | IllegalStateException goneOrStopping) {
            connection.close();
        }
    }

    /** Stops the threads for sockets and TLS handshakes, after {@link #close}. Blocks. */
    void stopThreads() {
        tcp.close();
        https.ifPresent(Https::close);
    }

    InetSocketAddress address() {
        return tcp.address();
    }

    /**
     * Listens no more, lets requests that are being answered end, then closes all connections.
     *
     * @param finishWithin for the requests
     * @return done when all connections are closed
     */
    CompletionStage<Void> close(Duration finishWithin) {
        CompletableFuture<Void> inTime = tcp.unbind()
                .completeOnTimeout(null, finishWithin.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(lines::abort);
        return CompletableFuture.allOf(inTime, lines.finish().toCompletableFuture())
                .whenComplete((done, failure) -> clock.cancel());
    }
}
