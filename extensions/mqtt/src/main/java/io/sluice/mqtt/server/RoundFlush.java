/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/**
 * Joins the flushes of one round of the event loop into one system call. Netty's own handler for this waits for the end of a read, which
 * TLS does not always report.
 */
final class RoundFlush extends ChannelOutboundHandlerAdapter {
    private boolean due;

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (!due) {
            due = true;
            ctx.executor().execute(() -> flushIfDue(ctx));
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        flushIfDue(ctx);
        var unused = ctx.close(promise);
    }

    private void flushIfDue(ChannelHandlerContext ctx) {
        if (due) {
            due = false;
            ctx.flush();
        }
    }
}
