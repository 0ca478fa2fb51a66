/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.sluice.http.auth.OriginRule;
import io.sluice.mqtt.connection.PacketException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The pipeline of one client, with a connection that only notes what it gets. */
final class Socket extends SimpleChannelInboundHandler<MqttMessage> {
    static final String CONNECT_3 = "10 0d 0004 4d515454 04 02 003c 0001 61";
    static final String CONNECT_5 = "10 0e 0004 4d515454 05 02 003c 00 0001 61";
    static final int PACKET_BYTES_MAX = 200_000;
    static final int MEMORY = 300_000;
    static final long CONNECT_MS = 10_000;
    static final long PACKET_MS = 60_000;

    final EmbeddedChannel channel = new EmbeddedChannel();
    final List<MqttMessage> packets = new ArrayList<>();
    final List<byte[]> payloads = new ArrayList<>();
    final List<Throwable> failures = new ArrayList<>();
    final PacketLimits limits;
    final List<String> refusals = new ArrayList<>();
    boolean webSocket;

    Socket() {
        this(new PacketLimits(PACKET_BYTES_MAX, MEMORY, CONNECT_MS, PACKET_MS));
    }

    Socket(PacketLimits limits) {
        this.limits = limits;
        channel.freezeTime();
        var pages = new WebSocketUpgrade.Pages(
                new OriginRule(List.of("https://app.example"), List::of),
                host -> host.startsWith("localhost"),
                (client, reason) -> refusals.add(reason));
        FirstByte.addTo(channel, limits, pages, upgraded -> {
            webSocket = upgraded;
            return this;
        });
    }

    static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    /** A PUBLISH of MQTT 3.1.1 with this size, which must need three bytes for its length. */
    static byte[] largePublish(int size) {
        int length = size - 4;
        byte[] packet = new byte[size];
        Unpooled.wrappedBuffer(packet)
                .clear()
                .writeByte(0x30)
                .writeByte(length | 0x80)
                .writeByte((length >> 7) | 0x80)
                .writeByte(length >> 14)
                .writeBytes(bytes("0001 74"));
        return packet;
    }

    Socket send(String hex) {
        return send(bytes(hex));
    }

    Socket send(byte[] bytes) {
        return send(bytes, Math.max(1, bytes.length));
    }

    Socket send(byte[] bytes, int pieceBytes) {
        for (int at = 0; at < bytes.length && channel.isOpen(); at += pieceBytes) {
            ByteBuf piece = Unpooled.copiedBuffer(bytes, at, Math.min(pieceBytes, bytes.length - at));
            channel.writeInbound(piece);
            assertThat(piece.refCnt() == 0 || bytes[0] == 'G').as("released").isTrue();
        }
        return this;
    }

    void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    byte[] received() {
        channel.runPendingTasks();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.writeBytes(ByteBufUtil.getBytes(part));
            part.release();
        }
        return all.toByteArray();
    }

    PacketException failure() {
        assertThat(failures).hasSize(1);
        return (PacketException) failures.get(0);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, MqttMessage packet) {
        packets.add(packet);
        if (packet instanceof MqttPublishMessage publish) {
            payloads.add(ByteBufUtil.getBytes(publish.payload()));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        failures.add(cause);
    }
}
