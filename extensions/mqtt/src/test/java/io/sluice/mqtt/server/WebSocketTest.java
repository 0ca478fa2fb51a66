/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.util.Arrays;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebSocketTest {
    private static final String REQUEST = """
        GET /any/path HTTP/1.1\r
        Host: localhost:1883\r
        Origin: https://app.example\r
        User-Agent: Mozilla/5.0\r
        Connection: keep-alive, Upgrade\r
        Upgrade: websocket\r
        Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
        Sec-WebSocket-Protocol: mqttv3.1, mqtt\r
        Sec-WebSocket-Version: 13\r
        \r
        """;

    @Test
    @DisplayName("[MQTT-6.0.0-4] [3.1.1: MQTT-6.0.0-4] the server selects the subprotocol mqtt")
    void theServerSelectsTheSubprotocol() {
        Socket socket = new Socket().send(REQUEST.getBytes(US_ASCII), 5);

        assertThat(new String(socket.received(), US_ASCII))
                .startsWith("HTTP/1.1 101 ")
                .contains("Sec-WebSocket-Protocol: mqtt\r\n", "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n");
        assertThat(socket.webSocket).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        [MQTT-6.0.0-3] [3.1.1: MQTT-6.0.0-3] no mqtt | 'mqttv3.1, mqtt'   | chat               | 400
        no upgrade                                   | Upgrade: websocket | Accept: text/html  | 400
        an older version                             | Version: 13        | Version: 8         | 400
        not HTTP                                     | HTTP/1.1           | ''                 | 400
        a foreign page                               | app.example        | other.example      | 403
        a foreign host name                          | localhost:1883     | other.example:1883 | 403
        """)
    void aBadHandshakeIsRefused(String name, String part, String replacement, int status) {
        Socket socket = new Socket().send(REQUEST.replace(part, replacement).getBytes(US_ASCII));

        assertThat(new String(socket.received(), US_ASCII)).as(name).startsWith("HTTP/1.1 " + status);
        assertThat(socket.channel.isOpen()).isFalse();
        assertThat(socket.webSocket).isFalse();
        assertThat(socket.refusals).hasSize(1);
    }

    @Test
    void aLibraryThatSendsAnOriginMayUseAnyHostName() {
        String request = REQUEST.replace("User-Agent: Mozilla/5.0\r\n", "")
                .replace("localhost", "broker.example")
                .replace("app.example", "broker.example:1883");

        assertThat(new Socket().send(request.getBytes(US_ASCII)).webSocket).isTrue();
    }

    @Test
    void aClientOfVersion31GetsItsSubprotocol() {
        Socket socket =
                new Socket().send(REQUEST.replace("mqttv3.1, mqtt", "mqttv3.1").getBytes(US_ASCII));

        assertThat(new String(socket.received(), US_ASCII)).contains("Sec-WebSocket-Protocol: mqttv3.1\r\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 1400, 1_000_000})
    @DisplayName("[MQTT-6.0.0-2] [3.1.1: MQTT-6.0.0-2] frames may split and join packets")
    void framesMaySplitAndJoinPackets(int pieceBytes) {
        Socket socket = upgraded();
        byte[] publish = Socket.largePublish(70_000);
        byte[] frames = masked(
                new BinaryWebSocketFrame(false, 0, Unpooled.wrappedBuffer(Socket.bytes("10 0d 00"))),
                new PingWebSocketFrame(Unpooled.wrappedBuffer(Socket.bytes("010203"))),
                new ContinuationWebSocketFrame(
                        Unpooled.wrappedBuffer(Socket.bytes("04 4d515454 04 02 003c 0001 61 c0 00"))),
                new BinaryWebSocketFrame(),
                new BinaryWebSocketFrame(Unpooled.wrappedBuffer(publish, 0, 300)),
                new BinaryWebSocketFrame(Unpooled.wrappedBuffer(publish, 300, publish.length - 300)));

        socket.send(frames, pieceBytes);

        assertThat(socket.packets).hasSize(3);
        assertThat(socket.payloads.get(0)).isEqualTo(Arrays.copyOfRange(publish, 7, publish.length));
        assertThat(socket.received()).isEqualTo(Socket.bytes("8a 03 010203"));
    }

    @ParameterizedTest
    @ValueSource(ints = {125, 126, 65_535, 65_536})
    void packetsLeaveInBinaryFrames(int size) {
        Socket socket = upgraded();

        socket.channel.writeOutbound(Unpooled.wrappedBuffer(new byte[size]));

        EmbeddedChannel client = new EmbeddedChannel(new WebSocket13FrameDecoder(false, false, size));
        client.writeInbound(Unpooled.wrappedBuffer(socket.received()));
        BinaryWebSocketFrame frame = client.readInbound();
        assertThat(frame.content().readableBytes()).isEqualTo(size);
        frame.release();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        [MQTT-6.0.0-1] [3.1.1: MQTT-6.0.0-1] text | 81 80 00000000 | 03eb
        no mask                                   | 82 00          | 03ea
        a reserved bit                            | c2 80 00000000 | 03ea
        a continuation of nothing                 | 80 80 00000000 | 03ea
        a long ping                               | 89 fe 0100     | 03ea
        a negative length                         | 82 ff 8000000000000000 | 03ea
        the client closes                         | 88 80 00000000 | 03e8
        """)
    void anyOtherFrameClosesTheConnection(String name, String frame, String status) {
        Socket socket = upgraded().send(frame);

        assertThat(socket.received()).as(name).isEqualTo(Socket.bytes("88 02" + status));
        assertThat(socket.channel.isOpen()).isFalse();
    }

    @Property
    void anyBytesCostAtMostTheConnection(@ForAll byte[] bytes) {
        Socket socket = upgraded().send("82").send(bytes);

        socket.channel.finishAndReleaseAll();

        assertThat(socket.failures.isEmpty() || socket.failure().reasonCode() > 0x80)
                .isTrue();
    }

    private static Socket upgraded() {
        Socket socket = new Socket().send(REQUEST.getBytes(US_ASCII));
        assertThat(socket.received()).isNotEmpty();
        return socket;
    }

    private static byte[] masked(WebSocketFrame... frames) {
        EmbeddedChannel client = new EmbeddedChannel(new WebSocket13FrameEncoder(true));
        client.writeOutbound((Object[]) frames);
        ByteBuf all = Unpooled.wrappedBuffer(client.outboundMessages().toArray(ByteBuf[]::new));
        byte[] bytes = ByteBufUtil.getBytes(all);
        all.release();
        return bytes;
    }
}
