/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;

/**
 * Turns binary WebSocket frames into a stream of bytes and back (RFC 6455, section 5). Netty's decoder would collect each frame outside of
 * our memory limit. This one passes a payload on as it arrives, so a frame may have any size.
 *
 * <pre>
 *   1 byte         FIN, 3 reserved bits, opcode
 *   1 byte         MASK, length; 126 and 127 mean that the length follows
 *   0, 2 or 8      length
 *   4 bytes        masking key, only from the client
 *   payload
 * </pre>
 */
final class WebSocketFrames extends ChannelDuplexHandler {
    private static final int FIN = 0x80;
    private static final int CONTINUATION = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;
    private static final int SHORT_LENGTH_MAX = 125;
    private static final int HEADER_BYTES_MAX = 10;

    private static final int NORMAL_CLOSURE = 1000;
    private static final int PROTOCOL_ERROR = 1002;
    private static final int UNSUPPORTED_DATA = 1003;

    private final PacketLimits limits;
    private int headerRead;
    private int lengthBytes;
    private int first;
    private long remaining;
    private int mask;
    private boolean inPayload;
    private boolean inMessage;
    private boolean closed;

    /** The payload of a ping so far, which the pong must repeat. */
    private ByteBuf ping;

    WebSocketFrames(PacketLimits limits) {
        this.limits = limits;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && !closed) {
                if (inPayload) {
                    readPayload(ctx, bytes.readSlice((int) Math.min(remaining, bytes.readableBytes())));
                } else {
                    readHeader(ctx, bytes.readUnsignedByte());
                }
                if (inPayload && remaining == 0) {
                    endFrame(ctx);
                }
            }
        } finally {
            bytes.release();
        }
    }

    private int opcode() {
        return first & 0x0F;
    }

    private void readHeader(ChannelHandlerContext ctx, int next) {
        int position = headerRead++;
        if (position == 0) {
            first = next;
        } else if (position == 1) {
            int length = next & 0x7F;
            lengthBytes = length <= SHORT_LENGTH_MAX ? 0 : length == SHORT_LENGTH_MAX + 1 ? Short.BYTES : Long.BYTES;
            remaining = lengthBytes == 0 ? length : 0;
            if (next == length || !isExpected()) {
                refuse(ctx, opcode() == TEXT ? UNSUPPORTED_DATA : PROTOCOL_ERROR);
            }
        } else if (position < 2 + lengthBytes) {
            remaining = (remaining << 8) | next;
            if (remaining < 0) {
                refuse(ctx, PROTOCOL_ERROR);
            }
        } else {
            mask = (mask << 8) | next;
            inPayload = headerRead == 2 + lengthBytes + Integer.BYTES;
            ping = inPayload && opcode() == PING
                    ? Unpooled.wrappedBuffer(new byte[(int) remaining]).clear()
                    : null;
        }
    }

    private boolean isExpected() {
        return (first & 0x70) == 0
                && switch (opcode()) {
                    case BINARY -> !inMessage;
                    case CONTINUATION -> inMessage;
                    case CLOSE, PING, PONG -> (first & FIN) != 0 && lengthBytes == 0;
                    default -> false;
                };
    }

    private void readPayload(ChannelHandlerContext ctx, ByteBuf part) {
        int length = part.readableBytes();
        int at = 0;
        for (; at + Integer.BYTES <= length; at += Integer.BYTES) {
            part.setInt(at, part.getInt(at) ^ mask);
        }
        for (; at < length; at++) {
            mask = Integer.rotateLeft(mask, 8);
            part.setByte(at, part.getByte(at) ^ mask);
        }
        remaining -= length;
        if (opcode() < CLOSE) {
            ctx.fireChannelRead(part.retain());
        } else if (ping != null) {
            ping.writeBytes(part);
        }
    }

    private void endFrame(ChannelHandlerContext ctx) {
        inPayload = false;
        headerRead = 0;
        if (opcode() < CLOSE) {
            inMessage = (first & FIN) == 0;
        } else if (opcode() == CLOSE) {
            closeWith(ctx, NORMAL_CLOSURE, ctx.newPromise());
        } else if (ping != null && ctx.channel().isWritable()) {
            // A client that does not read gets no pong, or they would pile up.
            writeFrame(ctx, PONG, ping, ctx.newPromise());
            ctx.flush();
        }
        ping = null;
    }

    private void refuse(ChannelHandlerContext ctx, int status) {
        limits.count(CloseReason.WEBSOCKET);
        closeWith(ctx, status, ctx.newPromise());
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ByteBuf payload = (ByteBuf) message;
        if (payload.isReadable()) {
            writeFrame(ctx, BINARY, payload, promise);
        } else {
            var unused = ctx.write(payload, promise);
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        closeWith(ctx, NORMAL_CLOSURE, promise);
    }

    private void closeWith(ChannelHandlerContext ctx, int status, ChannelPromise promise) {
        if (!closed) {
            closed = true;
            writeFrame(ctx, CLOSE, ctx.alloc().buffer(Short.BYTES).writeShort(status), ctx.newPromise());
            ctx.flush();
        }
        var unused = ctx.close(promise);
    }

    private static void writeFrame(ChannelHandlerContext ctx, int opcode, ByteBuf payload, ChannelPromise promise) {
        int length = payload.readableBytes();
        ByteBuf header = ctx.alloc().buffer(HEADER_BYTES_MAX).writeByte(FIN | opcode);
        if (length <= SHORT_LENGTH_MAX) {
            header.writeByte(length);
        } else if (length <= 0xFFFF) {
            header.writeByte(SHORT_LENGTH_MAX + 1).writeShort(length);
        } else {
            header.writeByte(SHORT_LENGTH_MAX + 2).writeLong(length);
        }
        var unusedHeader = ctx.write(header);
        var unusedPayload = ctx.write(payload, promise);
    }
}
