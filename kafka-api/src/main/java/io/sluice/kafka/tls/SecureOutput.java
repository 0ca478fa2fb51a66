/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.sluice.kafka.api.SliceRegion;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Passes buffers and file regions to the TLS handler in pieces, because encrypted data can't leave by {@code sendfile}. The next piece
 * is read only when the socket has taken the last one, so a slow reader holds one piece and not its whole response.
 */
public final class SecureOutput extends ChannelDuplexHandler {
    /** Eight full TLS records. A piece and its ciphertext fit into the processor's cache. */
    static final int PIECE_BYTES = 128 << 10;

    /** After this many pieces, the other connections of the event loop have their turn. */
    private static final int PIECES_PER_TURN = 8;

    private static final int WRITABILITY_FLAG = 1;

    private final Deque<Write> queue = new ArrayDeque<>();
    private long queuedBytes;
    private long bufferedBytes;
    private long regionOffset;
    private boolean sending;

    private record Write(Object content, ChannelPromise promise) {}

    /** Adds one behind the TLS handler of this context. */
    public static void addAfter(ChannelHandlerContext tls) {
        // This class has chosen the size already.
        ((SslHandler) tls.handler()).setWrapDataSize(0);
        tls.pipeline().addAfter(tls.name(), null, new SecureOutput());
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf buffer) {
            queuedBytes += buffer.readableBytes();
            bufferedBytes += buffer.readableBytes();
        } else {
            queuedBytes += ((SliceRegion) message).count();
        }
        queue.add(new Write(message, promise));
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (sending) {
            updateWritability(ctx.channel());
        } else {
            send(ctx);
        }
    }

    private void send(ChannelHandlerContext ctx) {
        sending = true;
        try {
            sending = !sendAll(ctx);
            updateWritability(ctx.channel());
        } catch (IOException | RuntimeException | Error e) {
            // A part of the stream is missing, so nothing more may be sent.
            ctx.fireExceptionCaught(e);
        }
    }

    /** Returns false if the rest will be sent later. */
    private boolean sendAll(ChannelHandlerContext ctx) throws IOException {
        for (int pieces = 1; !queue.isEmpty(); pieces++) {
            ChannelFuture sent = ctx.writeAndFlush(nextPiece(ctx));
            if (!sent.isSuccess() || pieces == PIECES_PER_TURN) {
                ChannelFuture unused = sent.addListener(done -> continueAfter(ctx, sent));
                return false;
            }
        }
        return true;
    }

    private void continueAfter(ChannelHandlerContext ctx, ChannelFuture sent) {
        if (sent.isSuccess()) {
            // Unlike execute, schedule lets the event loop poll its sockets first.
            var unused = ctx.executor().schedule(() -> send(ctx), 0, TimeUnit.NANOSECONDS);
        } else {
            ctx.fireExceptionCaught(sent.cause());
        }
    }

    private ByteBuf nextPiece(ChannelHandlerContext ctx) throws IOException {
        int size = (int) Math.min(queuedBytes, PIECE_BYTES);
        ByteBuf piece = ctx.alloc().directBuffer(size, size);
        queuedBytes -= size;
        try {
            while (!queue.isEmpty() && copy(queue.element().content(), piece)) {
                Write complete = queue.remove();
                regionOffset = 0;
                ReferenceCountUtil.release(complete.content());
                complete.promise().trySuccess();
            }
            return piece;
        } catch (IOException | RuntimeException | Error e) {
            piece.release();
            throw e;
        }
    }

    /** Copies as much as fits, and returns whether that was all. */
    private boolean copy(Object content, ByteBuf piece) throws IOException {
        if (content instanceof ByteBuf buffer) {
            int count = Math.min(buffer.readableBytes(), piece.writableBytes());
            piece.writeBytes(buffer, count);
            bufferedBytes -= count;
            return !buffer.isReadable();
        }
        SliceRegion region = (SliceRegion) content;
        int count = (int) Math.min(region.count() - regionOffset, piece.writableBytes());
        region.copyTo(piece, regionOffset, count);
        regionOffset += count;
        return regionOffset == region.count();
    }

    /** The buffers that wait here count against the channel's water marks, as they would in its own queue. */
    private void updateWritability(Channel channel) {
        var outbound = channel.unsafe().outboundBuffer();
        if (outbound != null) {
            outbound.setUserDefinedWritability(
                    WRITABILITY_FLAG, bufferedBytes <= channel.config().getWriteBufferHighWaterMark());
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        for (Write write = queue.poll(); write != null; write = queue.poll()) {
            ReferenceCountUtil.release(write.content());
            if (!write.promise().isVoid()) {
                write.promise().tryFailure(new ClosedChannelException());
            }
        }
    }
}
