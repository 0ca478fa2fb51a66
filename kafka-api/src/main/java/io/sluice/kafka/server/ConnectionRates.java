/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.sluice.security.quota.QuotaSettings;
import io.sluice.security.quota.RateWindow;
import io.sluice.settings.BrokerSettings;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Limits how fast connections are created: at the broker, at each listener and from each address. Thread-safe. */
final class ConnectionRates {
    private static final String RATE = "max.connection.creation.rate";

    /** Refused connections that are held open at the same time. Further ones are closed at once. */
    private static final int HELD_MAX = 1_000;

    private final BrokerSettings settings;
    private final QuotaSettings windows;
    private final ListenerContext context;
    private final IntSupplier brokerLimit;
    private final Semaphore held = new Semaphore(HELD_MAX);

    ConnectionRates(BrokerSettings settings, ListenerContext context) {
        this.settings = settings;
        this.windows = QuotaSettings.of(settings);
        this.context = context;
        this.brokerLimit = limit(settings.intValue(RATE));
    }

    /** Each call of the result counts a connection and returns the pause in milliseconds. */
    private IntSupplier limit(int perSecond) {
        RateWindow window = new RateWindow(windows.samples(), windows.sampleMs());
        return () -> (int) Math.min(windows.sampleMs(), window.add(1, perSecond, System.nanoTime() / 1_000_000));
    }

    /** A handler for the listening socket. It stops accepting while a rate is exceeded, so clients wait in the kernel's queue. */
    ChannelInboundHandlerAdapter acceptor(String listener) {
        IntSupplier ownLimit = limit(settings.security()
                .listener(listener)
                .own(RATE)
                .map(Integer::parseInt)
                .orElse(Integer.MAX_VALUE));
        boolean exempt = context.connections().isReservedForNodes(listener);
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object accepted) {
                pause(ctx.channel(), Math.max(ownLimit.getAsInt(), exempt ? 0 : brokerLimit.getAsInt()));
                ctx.fireChannelRead(accepted);
            }
        };
    }

    private void pause(Channel server, int pauseMs) {
        if (pauseMs > 0 && server.config().isAutoRead()) {
            context.metrics().acceptPauses.increment();
            server.config().setAutoRead(false);
            var unused = server.eventLoop()
                    .schedule(() -> server.config().setAutoRead(true), pauseMs, TimeUnit.MILLISECONDS);
        }
    }

    /** If the client's address is over its quota, holds the connection for a while, closes it, and returns false. */
    boolean admit(Channel channel, Connection connection) {
        int pauseMs = context.quotas()
                .admitConnection(connection.info().clientAddress().getAddress());
        if (pauseMs == 0) {
            return true;
        }
        context.metrics().connectionsRefused.increment();
        context.log().closed(connection, "the address exceeds its connection_creation_rate");
        channel.config().setAutoRead(false);
        if (held.tryAcquire()) {
            Runnable close = () -> {
                held.release();
                connection.closeQuietly();
            };
            var unused = channel.eventLoop().schedule(close, pauseMs, TimeUnit.MILLISECONDS);
        } else {
            connection.closeQuietly();
        }
        return false;
    }
}
