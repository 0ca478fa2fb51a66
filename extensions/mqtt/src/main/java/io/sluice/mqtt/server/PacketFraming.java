/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.netty.util.AttributeKey;
import io.sluice.mqtt.connection.Connections;
import io.sluice.mqtt.connection.PacketException;
import io.sluice.mqtt.connection.TimedHandler;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Cuts the stream into whole, well-formed packets, because Netty's decoder limits neither memory nor time, and trusts the lengths inside
 * a packet. A packet that arrives in one piece is not copied. The buffer of any other grows with the bytes that have really arrived.
 *
 * <p>It calls Netty's decoder and encoder itself. As handlers of their own, they would cost each idle connection 270 bytes. The payload
 * of a PUBLISH is valid only while the next handler reads it.
 *
 * <p>A PUBLISH above the limit is passed on with its end cut off, so that it can be answered. A client would otherwise send it
 * again on each connection. What remains is still above the limit.
 *
 * <pre>
 *   1 byte         type and flags
 *   1 to 4 bytes   length of the rest, 7 bits in each, the lowest first
 *   the rest
 * </pre>
 */
final class PacketFraming extends ChannelDuplexHandler {
    /** Netty's encoder reads the version here. Its decoder would set it, but never sees a CONNECT that we refuse. */
    private static final AttributeKey<MqttVersion> VERSION = AttributeKey.valueOf("NETTY_CODEC_MQTT_VERSION");

    /** A packet of this size needs no share of the node's memory, so large ones can't keep it out. */
    static final int ALLOWANCE_BYTES = 512;

    private static final int HEADER_BYTES_MAX = 5;
    private static final int UNKNOWN = -1;

    private final PacketLimits limits;
    private ByteBuf partial;
    private int reserved;
    /** The bytes of the partial packet that lay beyond the limit. */
    private int skipped;

    private long partialSinceNanos;
    private Future<?> timer;
    private boolean connected;
    private boolean version5;
    private boolean version31;
    private boolean stopped;
    private boolean readsOn;

    PacketFraming(PacketLimits limits) {
        this.limits = limits;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        timer = ctx.executor()
                .schedule(
                        () -> limits.close(ctx.channel(), CloseReason.CONNECT_TIMEOUT),
                        limits.connectTimeoutMs,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        ByteBuf bytes = (ByteBuf) message;
        TimedHandler timed = ctx.pipeline().last() instanceof TimedHandler last && last.beginRead() ? last : null;
        try {
            while (bytes.isReadable() && !stopped) {
                if (partial == null) {
                    begin(ctx, bytes);
                } else {
                    append(ctx, bytes);
                }
            }
        } catch (PacketException e) {
            fail(ctx, reasonOf(e), e);
        } finally {
            bytes.release();
            if (timed != null) {
                timed.endRead();
            }
        }
    }

    private void begin(ChannelHandlerContext ctx, ByteBuf bytes) throws Exception {
        int size = size(bytes);
        if (size != UNKNOWN && size <= bytes.readableBytes()) {
            pass(ctx, bytes.readSlice(size));
            return;
        }
        partial = ctx.alloc().buffer(size == UNKNOWN ? ALLOWANCE_BYTES : Math.min(size, ALLOWANCE_BYTES));
        partialSinceNanos = now(ctx);
        if (timer == null) {
            checkIn(ctx, TimeUnit.MILLISECONDS.toNanos(limits.packetTimeoutMs));
        }
    }

    private void append(ChannelHandlerContext ctx, ByteBuf bytes) throws Exception {
        int size = size(partial);
        int kept = Math.min(size, limits.bytesMax(!connected) + HEADER_BYTES_MAX + 1);
        int count = size == UNKNOWN ? 1 : Math.min(bytes.readableBytes(), kept - partial.readableBytes());
        if (count > partial.writableBytes()) {
            grow(Math.min(kept, Math.max(2 * partial.capacity(), partial.readableBytes() + count)));
        }
        partial.writeBytes(bytes, count);
        if (partial.readableBytes() == kept) {
            int beyond = Math.min(bytes.readableBytes(), size - kept - skipped);
            bytes.skipBytes(beyond);
            skipped += beyond;
        }
        if (partial.readableBytes() + skipped == size(partial)) {
            ByteBuf packet = partial.retain();
            dropPartial();
            try {
                pass(ctx, packet);
            } finally {
                packet.release();
            }
        }
    }

    private void grow(int capacity) {
        if (!limits.reserve(capacity - reserved, !connected)) {
            throw new PacketException(
                    PacketException.QUOTA_EXCEEDED, "incomplete packets have used up sluice.mqtt.memory.max.bytes");
        }
        reserved = capacity;
        partial.capacity(capacity);
    }

    /** Checks as much of the fixed header as is there, and returns the size of the whole packet if that is known. */
    private int size(ByteBuf bytes) {
        if (!bytes.isReadable()) {
            return UNKNOWN;
        }
        int start = bytes.readerIndex();
        if (version31) {
            bytes.setByte(start, PacketCheck.withoutDup(bytes.getUnsignedByte(start)));
        }
        PacketCheck.firstByte(bytes.getUnsignedByte(start), connected, version5);
        int length = 0;
        for (int at = 1; at < bytes.readableBytes(); at++) {
            byte digit = bytes.getByte(start + at);
            length |= (digit & 0x7F) << (7 * (at - 1));
            if (digit >= 0) {
                version5 |= !connected && PacketCheck.showsVersion5(bytes, start + at + 1);
                return PacketCheck.isPublish(bytes.getUnsignedByte(start))
                        ? at + 1 + length
                        : withinLimit(at + 1 + length);
            }
            if (at + 1 == HEADER_BYTES_MAX) {
                throw PacketFields.malformed("the length of a packet has more than four bytes");
            }
        }
        return UNKNOWN;
    }

    private int withinLimit(int size) {
        int max = limits.bytesMax(!connected);
        if (size > max) {
            throw new PacketException(
                    PacketException.TOO_LARGE,
                    "a packet of " + size + " bytes is above the limit of " + max
                            + (connected ? " (sluice.mqtt.packet.max.bytes)" : " for CONNECT"));
        }
        return size;
    }

    private void pass(ChannelHandlerContext ctx, ByteBuf bytes) throws Exception {
        ByteBuf packet = PacketRewrites.shortened(bytes, limits.bytesMax(!connected));
        PacketCheck.whole(packet, version5);
        if (!connected) {
            int version = PacketRewrites.takeVersion(packet);
            version31 = (version & ~PacketRewrites.BRIDGE) == PacketRewrites.VERSION_3_1;
            if (version >= PacketRewrites.BRIDGE) {
                ctx.channel().attr(Connections.BRIDGE).set(true);
            }
            connected = true;
            cancelTimer();
        }
        // Sizes and strings are checked already. The decoder is dropped afterwards, so it must not own the buffer.
        new MqttDecoder(Integer.MAX_VALUE, Integer.MAX_VALUE, false)
                .channelRead(ctx, Unpooled.unreleasableBuffer(packet));
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object packet, ChannelPromise promise) throws Exception {
        MqttEncoder.INSTANCE.write(ctx, packet, promise);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.fireChannelReadComplete();
        readsOn = ctx.channel().config().isAutoRead();
    }

    /** Netty asks for more after each read. Any other request ends a pause, which was not the client's fault. */
    @Override
    public void read(ChannelHandlerContext ctx) {
        if (!readsOn && partial != null) {
            partialSinceNanos = now(ctx);
        }
        readsOn = false;
        ctx.read();
    }

    /** One timer serves many packets, because on a busy connection nearly every read ends inside one. */
    private void checkIn(ChannelHandlerContext ctx, long nanos) {
        timer = ctx.executor().schedule(() -> checkTime(ctx), nanos, TimeUnit.NANOSECONDS);
    }

    private void checkTime(ChannelHandlerContext ctx) {
        timer = null;
        if (partial == null) {
            return;
        }
        long waited = ctx.channel().config().isAutoRead() ? now(ctx) - partialSinceNanos : 0;
        long left = TimeUnit.MILLISECONDS.toNanos(limits.packetTimeoutMs) - waited;
        if (left > 0) {
            checkIn(ctx, left);
        } else {
            String message = "a packet was incomplete for longer than sluice.mqtt.packet.timeout.ms";
            fail(ctx, CloseReason.PACKET_TIMEOUT, new PacketException(PacketException.QUOTA_EXCEEDED, message));
        }
    }

    private static long now(ChannelHandlerContext ctx) {
        return ctx.executor().ticker().nanoTime();
    }

    private static CloseReason reasonOf(PacketException failure) {
        return switch (failure.reasonCode()) {
            case PacketException.TOO_LARGE -> CloseReason.TOO_LARGE;
            case PacketException.QUOTA_EXCEEDED -> CloseReason.MEMORY;
            default -> CloseReason.BAD_PACKET;
        };
    }

    private void fail(ChannelHandlerContext ctx, CloseReason reason, PacketException failure) {
        stopped = true;
        dropPartial();
        limits.count(reason);
        if (version5) {
            ctx.channel().attr(VERSION).set(MqttVersion.MQTT_5);
        }
        ctx.fireExceptionCaught(new PacketException(failure.reasonCode(), failure.getMessage(), version5));
    }

    private void dropPartial() {
        if (partial != null) {
            partial.release();
            partial = null;
            limits.release(reserved);
            reserved = 0;
            skipped = 0;
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        stopped = true;
        dropPartial();
        cancelTimer();
    }
}
