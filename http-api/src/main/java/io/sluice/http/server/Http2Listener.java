/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.ServerBuilder;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.Host;
import akka.http.javadsl.settings.ServerSettings;
import akka.io.Inet;
import akka.japi.function.Function;
import akka.stream.IgnoreComplete$;
import akka.stream.TLSProtocol;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.TLS;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import io.sluice.http.route.Peer;
import io.sluice.node.Node;
import io.sluice.settings.ClusterSettings.HostPort;
import io.sluice.settings.Listener;
import io.sluice.settings.SecuritySettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;

/**
 * A port that speaks HTTP/2 as well as HTTP/1.1. Akka offers that only for a port that it binds itself, and does not tell
 * the connection of a request. So there is no login by certificate here.
 */
final class Http2Listener {
    /** Further requests of a connection wait in the client. */
    private static final int STREAMS_MAX = 64;

    /** Never leaves: a request gives back what it holds when it is answered. */
    private static final Peer UNSEEN = action -> () -> {};

    private Http2Listener() {}

    /** @param handler never fails */
    static CompletionStage<ServerBinding> bind(
            Node node,
            ActorSystem<?> system,
            HostPort address,
            HttpOptions options,
            Admission admission,
            BiFunction<Peer, HttpRequest, CompletionStage<HttpResponse>> handler) {
        Map<String, Object> own = Map.of(
                "preview.enable-http2",
                "on",
                "http2.max-concurrent-streams",
                STREAMS_MAX,
                "http2.ping-interval",
                Math.max(1, options.limits().idleTimeout().toMillis() / 3) + "ms",
                "remote-address-attribute",
                "on",
                "idle-timeout",
                options.limits().idleTimeout().toMillis() + "ms");
        ServerSettings settings = ServerConfig.of(
                        options.limits(),
                        options.sockets(),
                        ConfigFactory.parseMap(own)
                                .atPath("akka.http.server")
                                .withFallback(system.settings().config()))
                .withMaxConnections(options.limits().connectionsMax());
        List<Inet.SocketOption> socketOptions = new ArrayList<>(List.of(new SocketAdmission(admission)));
        settings.getSocketOptions().forEach(socketOptions::add);
        ServerBuilder server = Http.get(system)
                .newServerAt(address.host(), address.port())
                .withSettings(settings.withSocketOptions(socketOptions));
        var lines = BidiFlow.fromFlows(LineFrames.flow(), Flow.of(ByteString.class));
        Http2Connections.install(
                system.classicSystem(), (node.settings().security().https() ? lines.atop(tls(node)) : lines).asScala());
        RemoteAddress unknown = RemoteAddress.create(
                Listener.isLoopback(address.host())
                        ? InetAddress.getLoopbackAddress()
                        : new InetSocketAddress(0).getAddress());
        Function<HttpRequest, CompletionStage<HttpResponse>> serve =
                request -> handler.apply(UNSEEN, withHost(withAddress(request, unknown)));
        return server.bind(serve).thenApply(binding -> {
            HttpListener.stopNodeOnFailure(
                    system, "the listener of sluice.sql.listen", Http2Connections.accepting(system.classicSystem()));
            return binding;
        });
    }

    /** Akka's own TLS would come before {@link LineFrames}. Akka tells the protocols apart by their first bytes. */
    private static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> tls(Node node) {
        Supplier<SSLEngine> engines = () -> {
            SSLEngine engine = node.tls(SecuritySettings.HTTP).serverEngine();
            engine.setHandshakeApplicationProtocolSelector((same, offered) -> Stream.of("h2", "http/1.1")
                    .filter(offered::contains)
                    .findFirst()
                    .orElse(null));
            return engine;
        };
        return BidiFlow.fromFlows(
                        Flow.of(ByteString.class).<TLSProtocol.SslTlsOutbound>map(TLSProtocol.SendBytes::new),
                        Flow.of(TLSProtocol.SslTlsInbound.class)
                                .collectType(TLSProtocol.SessionBytes.class)
                                .map(TLSProtocol.SessionBytes::bytes)
                                .filter(ByteString::nonEmpty))
                .atop(TLS.create(engines, IgnoreComplete$.MODULE$));
    }

    /** Akka forgets the address when a connection changes from HTTP/1.1. ACLs treat the wildcard address as unknown. */
    private static HttpRequest withAddress(HttpRequest request, RemoteAddress otherwise) {
        return request.getAttribute(AttributeKeys.remoteAddress).isPresent()
                ? request
                : request.addAttribute(AttributeKeys.remoteAddress, otherwise);
    }

    /** HTTP/2 has the name in the URI, and the rules for hosts and origins read the header. */
    private static HttpRequest withHost(HttpRequest request) {
        Uri uri = request.getUri();
        return request.getHeader("Host").isPresent() || uri.getHost().isEmpty()
                ? request
                : request.addHeader(Host.create(
                        uri.getHost().address().contains(":")
                                ? "[" + uri.getHost().address() + "]"
                                : uri.getHost().address(),
                        Math.max(0, uri.port())));
    }
}
