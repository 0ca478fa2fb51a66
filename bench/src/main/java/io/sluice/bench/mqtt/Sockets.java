/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** Serves all connections of a process with one thread and one buffer. They only go to the loopback address. */
final class Sockets {
    private static final int CONNECT_TIMEOUT_MS = 5000;
    private static final byte[] NOTHING = {};

    private final Selector selector = Selector.open();
    private final ByteBuffer input = ByteBuffer.allocateDirect(64 * 1024);

    /** Receives what happens on one connection. */
    interface Listener {
        void received(int type, int flags, ByteBuffer body);

        void lost();
    }

    Sockets() throws IOException {}

    Connection open(int port, Listener listener) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            Connection connection = new Connection(channel, listener);
            channel.register(selector, SelectionKey.OP_READ, connection);
            return connection;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Reads what has arrived. With a timeout of 0 it does not wait. */
    void poll(long timeoutMs) throws IOException {
        if (timeoutMs == 0) {
            selector.selectNow(Sockets::read);
        } else {
            selector.select(Sockets::read, timeoutMs);
        }
    }

    private static void read(SelectionKey key) {
        ((Connection) key.attachment()).read();
    }

    /** Splits the bytes of one socket into packets. */
    final class Connection {
        private final SocketChannel channel;
        private final Listener listener;
        private byte[] incomplete = NOTHING;

        private Connection(SocketChannel channel, Listener listener) {
            this.channel = channel;
            this.listener = listener;
        }

        void send(ByteBuffer packet) {
            try {
                channel.write(packet);
            } catch (IOException e) {
                return; // The next read reports the loss.
            }
            if (packet.hasRemaining()) {
                throw new IllegalStateException("the server does not read a socket");
            }
        }

        void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void read() {
            if (!fill()) {
                close();
                listener.lost();
                return;
            }
            while (input.remaining() >= 2 && channel.isOpen()) {
                int start = input.position();
                int length = input.get(start + 1);
                int body = start + (length < 0 ? 3 : 2);
                if (length < 0 && body <= input.limit()) {
                    length = (length & 127) | (input.get(start + 2) << 7);
                }
                if (length < 0 || body + length > input.limit()) {
                    break;
                }
                int first = input.get(start) & 255;
                input.position(body + length);
                listener.received(first >> 4, first & 15, input.slice(body, length));
            }
            incomplete = input.hasRemaining() ? new byte[input.remaining()] : NOTHING;
            input.get(incomplete);
        }

        private boolean fill() {
            try {
                int count = channel.read(input.clear().put(incomplete));
                input.flip();
                return count >= 0;
            } catch (IOException e) {
                return false;
            }
        }
    }
}
