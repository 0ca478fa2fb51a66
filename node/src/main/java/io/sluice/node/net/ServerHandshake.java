/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.security.cert.CertificateExpiredException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * Starts TLS on an accepted connection when its first byte arrives, and leaves the pipeline when the handshake is complete.
 *
 * <pre>
 *  socket - [ ServerHandshake ] - SslHandler - the connection's handler
 * </pre>
 */
public final class ServerHandshake extends ChannelDuplexHandler {
    private static final byte HANDSHAKE_RECORD = 0x16;

    /** The TLS handler buffers all input while it waits for a handshake thread, so reading pauses after this much. */
    private static final int HANDSHAKE_BYTES_MAX = 64 << 10;

    private static final int READ_BYTES_MIN = 2 << 10;
    private static final int READ_BYTES_MAX = 128 << 10;

    /** Receives the result on the event loop. A client that just disconnects has none. */
    public interface Outcome {
        void established(SSLSession session);

        /** The TLS handler sends the alert and closes the connection. */
        void failed(String reason, Throwable cause);

        /** The receiver must close the connection. */
        void notTls(byte firstByte);
    }

    private final TlsEngines engines;
    private final Executor threads;
    private final Outcome outcome;
    private final Consumer<ChannelHandlerContext> started;
    private SslHandler tls;
    private long receivedBytes;

    /** @param started gets the context of the TLS handler before that has read anything */
    public ServerHandshake(
            TlsEngines engines, Executor threads, Outcome outcome, Consumer<ChannelHandlerContext> started) {
        this.engines = engines;
        this.threads = threads;
        this.outcome = outcome;
        this.started = started;
    }

    /** The threads for the expensive steps. A wave of new clients gets at most half of the processors, and an idle port none. */
    public static ThreadPoolExecutor threads(String name, int waitingMax) {
        int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                count,
                count,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingMax),
                new DefaultThreadFactory(name, true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        // The TLS handler keeps an incomplete record in its read buffer, so connections can't share one.
        ctx.channel()
                .config()
                .setRecvByteBufAllocator(
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_MIN, READ_BYTES_MAX));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (tls == null) {
                byte first = bytes.getByte(bytes.readerIndex());
                if (first != HANDSHAKE_RECORD) {
                    outcome.notTls(first);
                    return;
                }
                start(ctx);
            }
            receivedBytes += bytes.readableBytes();
            if (receivedBytes > HANDSHAKE_BYTES_MAX) {
                ctx.channel().config().setAutoRead(false);
            }
            ctx.fireChannelRead(bytes.retain());
        } finally {
            bytes.release();
        }
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (receivedBytes <= HANDSHAKE_BYTES_MAX) {
            ctx.read();
        }
    }

    private void start(ChannelHandlerContext ctx) {
        tls = engines.server(ctx.alloc(), this::runStep);
        // The connection has one time limit for the handshake and the login together.
        tls.setHandshakeTimeoutMillis(0);
        started.accept(ctx.pipeline().addAfter(ctx.name(), null, tls).context(tls));
        var unused = tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                ctx.pipeline().remove(this);
                ctx.channel().config().setAutoRead(true);
                outcome.established(tls.engine().getSession());
            } else if (done.cause() instanceof SSLException || !(done.cause() instanceof IOException)) {
                outcome.failed(describe(done.cause()), done.cause());
            }
        });
    }

    private void runStep(Runnable step) {
        if (tls.handshakeFuture().isSuccess()) {
            throw new RejectedExecutionException("TLS renegotiation is not supported");
        }
        threads.execute(step);
    }

    /** BoringSSL reports the problem of a certificate only as the cause of a general error. */
    private static String describe(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            return "invalid TLS record";
        }
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return (root instanceof CertificateExpiredException ? "the certificate has expired: " : "") + root.getMessage();
    }
}
