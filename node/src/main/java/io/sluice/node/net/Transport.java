/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.sluice.settings.BrokerSettings;

/** What sockets are served with. */
public enum Transport {
    /** Linux' own; needs Netty's native library. */
    EPOLL {
        @Override
        public IoHandlerFactory handlers() {
            return EpollIoHandler.newFactory();
        }

        @Override
        public Class<? extends ServerChannel> serverChannel() {
            return EpollServerSocketChannel.class;
        }

        @Override
        public void limitUnsentBytes(Channel connection) {
            try {
                connection.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX);
            } catch (ChannelException unsupported) {
                // Some sandboxes lack the option, and the connection works without it.
            }
        }
    },

    /** The JDK's selectors: everywhere. */
    NIO {
        @Override
        public IoHandlerFactory handlers() {
            return NioIoHandler.newFactory();
        }

        @Override
        public Class<? extends ServerChannel> serverChannel() {
            return NioServerSocketChannel.class;
        }
    };

    /**
     * Kafka's default number of network threads. A small machine gets one fewer than it has cores: the other threads need a core too, and
     * a record whose producer and consumer share a thread arrives without a wake-up in between.
     */
    private static final int EVENT_LOOPS_DEFAULT = 3;

    private static final long UNSENT_BYTES_MAX = 128 << 10;

    /** The number of network threads of one protocol. */
    public static int eventLoops(BrokerSettings settings) {
        return settings.networkThreads()
                .orElse(Math.min(
                        EVENT_LOOPS_DEFAULT, Math.max(1, Runtime.getRuntime().availableProcessors() - 1)));
    }

    /** The best that this machine has. */
    public static Transport best() {
        return Epoll.isAvailable() ? EPOLL : NIO;
    }

    public abstract IoHandlerFactory handlers();

    public abstract Class<? extends ServerChannel> serverChannel();

    /**
     * Keeps the kernel from queueing megabytes that it can't send yet, which slows large responses. Unlike a small send
     * buffer, this does not limit the bytes in flight on a long link.
     */
    public void limitUnsentBytes(Channel connection) {}
}
