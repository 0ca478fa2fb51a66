/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import akka.http.impl.engine.server.UpgradeToOtherProtocolResponseHeader;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.WebSocketUpgrade;
import akka.stream.FlowShape;
import akka.stream.Graph;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import io.sluice.http.auth.OriginRule;
import io.sluice.http.auth.Tickets;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Exchange;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.http.route.ProblemKind;
import io.sluice.http.socket.frame.FrameCodec;
import io.sluice.http.socket.frame.FrameFormat;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The handshake of a WebSocket. Everything that can be refused is refused here, as a {@link Problem}. The router has authenticated the client.
 *
 * <p><b>Design note:</b> the handshake is Akka HTTP's, the connection behind it is ours: its messages are not bounded, know no close
 * codes, and would be written anew for each of many receivers of the same record. The one class of Akka HTTP's inside that this needs is the header that
 * carries what a connection becomes.
 */
public final class SocketHandshake {

    /** What a connection becomes. */
    @FunctionalInterface
    public interface Upgrade {

        Graph<FlowShape<ByteString, ByteString>, ?> connection(FrameCodec codec, Caller caller);
    }

    private final Sockets sockets;

    private final OriginRule origins;

    /**
     * @param sockets counts them, and tells them when the node stops
     * @param origins of pages that may connect
     */
    public SocketHandshake(Sockets sockets, OriginRule origins) {
        this.sockets = sockets;

        this.origins = origins;
    }

    /**
     * Switches the connection over.
     *
     * @throws ProblemException thrown or in the stage: why not
     */
    public CompletionStage<HttpResponse> answer(Exchange exchange, Upgrade to) {
        HttpRequest request = exchange.request();
        WebSocketUpgrade upgrade = request.getAttribute(AttributeKeys.webSocketUpgrade)
                .orElseThrow(() -> problem(
                        ProblemKind.UPGRADE_REQUIRED,
                        "Connect to this address with a WebSocket (RFC 6455, version 13)."));
        String origin = header(request, "Origin");
        String host = header(request, "Host");
        if (!origins.allows(origin, host)) {
            throw problem(
                    ProblemKind.FORBIDDEN,
                    OriginRule.missingPort(origin, host)
                            .orElse("Pages from " + Problem.quoted(origin)
                                    + " may not connect: allow them with sluice.websocket.origins."));
        }
        List<String> offered = new ArrayList<>();

        String named = null;
        for (String protocol : upgrade.getRequestedProtocols()) {
            if (protocol.startsWith(Tickets.SUBPROTOCOL)) {
                // a browser that has offered something must be given something of it; the ticket is used up by then
                named = protocol;

            } else {
                offered.add(protocol);
            }
        }
        FrameFormat format = choose(offered);
        String subprotocol = offered.isEmpty() ? named : format.subprotocol();
        admit(exchange.caller().address());
        return CompletableFuture.completedFuture(
                accept(upgrade, subprotocol, to.connection(FrameCodec.of(format), exchange.caller())));
    }

    private void admit(InetAddress address) {
        switch (sockets.mayOpen(address)) {
            case TOO_MANY ->
                throw problem(
                        ProblemKind.BUSY,
                        "There are already " + sockets.options().maxConnections()
                                + " WebSockets, the most allowed (sluice.websocket.connections.max).");
            case TOO_MANY_OF_ADDRESS ->
                throw problem(
                        ProblemKind.TOO_MANY,
                        "There are already " + sockets.options().maxConnectionsPerAddress()
                                + " WebSockets from this address, the most allowed (sluice.websocket.connections.max.per.address).");
            case ADMITTED -> {
                // welcome
            }
        }
    }

    /** The first that the client offers and the server knows; JSON for a client that doesn't offer any. */
    private static FrameFormat choose(List<String> offered) {
        for (String protocol : offered) {
            Optional<FrameFormat> format = FrameFormat.of(protocol);
            if (format.isPresent()) {
                return format.get();
            }
        }
        if (offered.isEmpty()) {
            return FrameFormat.JSON;
        }
        throw problem(
                ProblemKind.BAD_PARAMETER,
                "None of the subprotocols " + Problem.quoted(String.join(", ", offered)) + " is supported, only "
                        + FrameFormat.JSON.subprotocol() + " and " + FrameFormat.CBOR.subprotocol() + ".");
    }

    /** @param named the subprotocol to name in the answer; null for none */
    private static HttpResponse accept(
            WebSocketUpgrade upgrade, String named, Graph<FlowShape<ByteString, ByteString>, ?> connection) {
        Flow<Message, Message, ?> replaced = Flow.create();
        HttpResponse switched =
                named == null ? upgrade.handleMessagesWith(replaced) : upgrade.handleMessagesWith(replaced, named);
        List<HttpHeader> headers = new ArrayList<>();
        for (HttpHeader header : switched.getHeaders()) {
            headers.add(
                    header instanceof UpgradeToOtherProtocolResponseHeader
                            ? new UpgradeToOtherProtocolResponseHeader(Flow.fromGraph(connection)
                                    .<Object>mapMaterializedValue(none -> none)
                                    .asScala())
                            : header);
        }
        return switched.withHeaders(headers);
    }

    private static String header(HttpRequest request, String name) {
        return request.getHeader(name).map(HttpHeader::value).orElse(null);
    }

    private static ProblemException problem(ProblemKind kind, String sentence) {
        return Problem.of(kind, sentence).asException();
    }
}
