/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections, and tells their streams when a socket is ready. The streams read and write themselves, so this thread moves no
 * bytes. Akka's own TCP has a second actor for each connection, and each write costs a message to it and one back.
 */
final class TcpListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TcpListener.class);
    private static final long ACCEPT_PAUSE_MS = 100;

    private final ServerSocketChannel server;
    private final InetSocketAddress address;
    private final Selector selector;
    private final SelectionKey accepting;
    private final int connectionsMax;
    private final Consumer<Connection> serve;
    private final Thread thread = new Thread(this::run, "sluice-http-selector");
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private boolean acceptFailed;
    private volatile boolean unbound;
    private volatile boolean closed;

    /** An accepted socket that never blocks. Any thread. */
    final class Connection {
        private final SocketChannel channel;
        private final SelectionKey key;
        private volatile IntConsumer ready;
        private volatile boolean outputShutdown;

        private Connection(SocketChannel channel) throws IOException {
            this.channel = channel;
            this.key = channel.configureBlocking(false).register(selector, 0, this);
        }

        SocketChannel channel() {
            return channel;
        }

        /** @param action gets operations of {@link SelectionKey}, on the listener's thread */
        void onReady(IntConsumer action) {
            ready = action;
        }

        /** Asks for one call when this operation is possible. */
        void await(int operation) throws ClosedChannelException {
            try {
                key.interestOpsOr(operation);
            } catch (CancelledKeyException gone) {
                throw new ClosedChannelException();
            }
            selector.wakeup();
        }

        /** Tells the peer that nothing more comes. From now on, the connection does not delay a stop. */
        void shutdownOutput() throws IOException {
            channel.shutdownOutput();
            outputShutdown = true;
            selector.wakeup();
        }

        boolean isOutputShutdown() {
            return outputShutdown;
        }

        void close() {
            closeQuietly(channel);
            open.remove(this);
            // The file descriptor is released by the next selection.
            selector.wakeup();
        }
    }

    private TcpListener(ServerSocketChannel server, int connectionsMax, Consumer<Connection> serve) throws IOException {
        this.server = server;
        this.address = (InetSocketAddress) server.getLocalAddress();
        this.connectionsMax = connectionsMax;
        this.serve = serve;
        this.selector = Selector.open();
        this.accepting = server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /**
     * @param connectionsMax further connections wait in the kernel
     * @param serve must not block, and closes the connection in the end
     */
    static TcpListener bind(InetSocketAddress address, int backlog, int connectionsMax, Consumer<Connection> serve)
            throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.socket().bind(address, backlog);
            TcpListener listener = new TcpListener(server, connectionsMax, serve);
            listener.thread.setDaemon(true);
            listener.thread.start();
            return listener;
        } catch (IOException failure) {
            server.close();
            throw failure;
        }
    }

    InetSocketAddress address() {
        return address;
    }

    private void run() {
        try {
            while (!closed) {
                if (unbound) {
                    server.close();
                    if (open.stream().allMatch(Connection::isOutputShutdown)) {
                        return;
                    }
                } else {
                    accepting.interestOps(acceptFailed || open.size() >= connectionsMax ? 0 : SelectionKey.OP_ACCEPT);
                }
                long timeoutMs = acceptFailed ? ACCEPT_PAUSE_MS : 0;
                acceptFailed = false;
                selector.select(this::onReady, timeoutMs);
            }
        } catch (IOException | RuntimeException failure) {
            LOG.error("the HTTP port has failed: restart the node", failure);
        } finally {
            open.forEach(Connection::close);
            closeQuietly(server);
            closeQuietly(selector);
            drained.complete(null);
        }
    }

    private void onReady(SelectionKey key) {
        if (key.attachment() instanceof Connection connection) {
            try {
                int operations = key.readyOps();
                key.interestOpsAnd(~operations);
                connection.ready.accept(operations);
            } catch (CancelledKeyException gone) {
                LOG.trace("a connection was closed while it was ready");
            }
        } else {
            accept();
        }
    }

    private void accept() {
        SocketChannel channel = null;
        try {
            channel = server.accept();
            if (channel != null) {
                Connection connection = new Connection(channel);
                open.add(connection);
                serve.accept(connection);
            }
        } catch (IOException failure) {
            // Most often there are too many open files, and the next attempt would fail at once.
            LOG.debug("can't accept an HTTP connection: {}", failure.toString());
            acceptFailed = true;
            if (channel != null) {
                closeQuietly(channel);
            }
        }
    }

    private static void closeQuietly(Closeable closeable) {
        try {
            closeable.close();
        } catch (IOException failure) {
            LOG.debug("closing has failed: {}", failure.toString());
        }
    }

    /** Frees the port. The result is completed when the last connection has been closed. */
    CompletableFuture<Void> unbind() {
        unbound = true;
        selector.wakeup();
        return drained.copy();
    }

    /** Closes the port and all connections. Blocks until the thread has ended. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
