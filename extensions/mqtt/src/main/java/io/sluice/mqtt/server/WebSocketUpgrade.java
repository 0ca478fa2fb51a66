/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.sluice.http.auth.OriginRule;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Answers the opening handshake of a WebSocket (RFC 6455, section 4), at any path, and then gives its place to {@link WebSocketFrames}. */
final class WebSocketUpgrade extends SimpleChannelInboundHandler<HttpObject> {
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final String BAD_REQUEST = "400 Bad Request";
    private static final String FORBIDDEN = "403 Forbidden";
    private static final List<String> SUBPROTOCOLS = List.of("mqtt", "mqttv3.1");
    private static final List<String> BROWSER_HEADERS = List.of("User-Agent", "Pragma", "Accept-Language");

    /** Browsers send the cookies of the host along, whatever its port. */
    private static final int HEADER_BYTES_MAX = 16 << 10;

    private final HttpRequestDecoder decoder =
            new HttpRequestDecoder(new HttpDecoderConfig().setMaxHeaderSize(HEADER_BYTES_MAX));
    private final PacketLimits limits;
    private final Pages pages;
    private final Runnable upgraded;
    private String key;
    private String subprotocol;
    private boolean refused;

    /** Which pages may connect. The rule for hosts stops a page that has made its own name resolve to this node. */
    record Pages(OriginRule origins, Predicate<String> hosts, BiConsumer<SocketAddress, String> refused) {}

    WebSocketUpgrade(PacketLimits limits, Pages pages, Runnable upgraded) {
        this.limits = limits;
        this.pages = pages;
        this.upgraded = upgraded;
    }

    void addAfter(ChannelHandlerContext ctx) {
        ctx.pipeline().addAfter(ctx.name(), null, this).addAfter(ctx.name(), null, decoder);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject part) throws NoSuchAlgorithmException {
        if (refused) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            refuse(ctx, BAD_REQUEST, "This is not valid HTTP, or its headers are too long.");
        } else if (part instanceof HttpRequest request) {
            check(ctx, request);
        } else if (part instanceof LastHttpContent) {
            upgrade(ctx);
        }
    }

    private void check(ChannelHandlerContext ctx, HttpRequest request) {
        HttpHeaders headers = request.headers();
        // Libraries such as Paho send an origin too. A page cannot keep its browser from sending the other headers.
        String origin = BROWSER_HEADERS.stream().anyMatch(headers::contains) ? headers.get("Origin") : null;
        String host = headers.get("Host");
        key = headers.get("Sec-WebSocket-Key");
        subprotocol = SUBPROTOCOLS.stream()
                .filter(name -> headers.containsValue("Sec-WebSocket-Protocol", name, false))
                .findFirst()
                .orElse(null);
        if (!request.method().equals(HttpMethod.GET)
                || key == null
                || !headers.containsValue("Connection", "Upgrade", true)
                || !headers.containsValue("Upgrade", "websocket", true)
                || !headers.contains("Sec-WebSocket-Version", "13", false)) {
            refuse(ctx, BAD_REQUEST, "This port serves MQTT. Connect with a WebSocket (RFC 6455, version 13).");
        } else if (subprotocol == null) {
            refuse(ctx, BAD_REQUEST, "Ask for the subprotocol mqtt.");
        } else if (origin != null && !pages.hosts().test(host)) {
            refuse(ctx, FORBIDDEN, "Pages may not use this host name: to allow it, add it to sluice.http.hosts.");
        } else if (!pages.origins().allows(origin, host)) {
            refuse(ctx, FORBIDDEN, "This page may not connect: allow its origin with sluice.websocket.origins.");
        }
    }

    private void upgrade(ChannelHandlerContext ctx) throws NoSuchAlgorithmException {
        byte[] digest =
                MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(StandardCharsets.US_ASCII));
        var unused = respond(
                ctx,
                "101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Protocol: "
                        + subprotocol + "\r\nSec-WebSocket-Accept: "
                        + Base64.getEncoder().encodeToString(digest) + "\r\n\r\n");
        ctx.pipeline().addAfter(ctx.name(), null, new WebSocketFrames(limits));
        upgraded.run();
        ctx.pipeline().remove(this).remove(decoder);
    }

    private void refuse(ChannelHandlerContext ctx, String status, String reason) {
        refused = true;
        limits.count(CloseReason.WEBSOCKET);
        pages.refused().accept(ctx.channel().remoteAddress(), reason);
        String response = status + "\r\nConnection: close\r\nSec-WebSocket-Version: 13\r\nContent-Type: text/plain"
                + "\r\nContent-Length: " + reason.length() + "\r\n\r\n" + reason;
        var unused = respond(ctx, response).addListener(ChannelFutureListener.CLOSE);
    }

    private static ChannelFuture respond(ChannelHandlerContext ctx, String response) {
        return ctx.writeAndFlush(ByteBufUtil.writeAscii(ctx.alloc(), "HTTP/1.1 " + response));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        var unused = ctx.close();
    }
}
