/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.port;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/**
 * A connection to the {@link ClusterPort}, and the one to Akka that continues it. Each side is read only while the other has taken all earlier bytes, so it holds
 * at most one read for each direction. The port's thread owns it.
 */
final class PortConnection {
    private final long acceptedNanos = System.nanoTime();
    private final Selector selector;
    private final Side peer = new Side();
    private final Side akka = new Side();
    private long receivedBytes;
    private boolean paused;
    private SSLEngine engine;

    private static final class Side {
        SocketChannel channel;
        SelectionKey key;
        ByteBuffer unsent;
    }

    PortConnection(Selector selector, SocketChannel accepted) {
        this.selector = selector;
        peer.channel = accepted;
    }

    void start() throws IOException {
        register(peer);
        selectEvents();
    }

    long ageNanos() {
        return System.nanoTime() - acceptedNanos;
    }

    long receivedBytes() {
        return receivedBytes;
    }

    /** @param tls whether the peer has to wait for {@link #handshakesWith} */
    void connect(InetSocketAddress address, boolean tls) throws IOException {
        paused = tls;
        akka.channel = SocketChannel.open();
        register(akka);
        akka.channel.connect(address);
        selectEvents();
    }

    /** Akka has created this engine for the connection. */
    void handshakesWith(SSLEngine created) {
        engine = created;
        paused = false;
        selectEvents();
    }

    @SuppressWarnings("ReferenceEquality") // sessions are equal by an id that the peer may choose
    boolean has(SSLSession session) {
        return engine != null && engine.getSession() == session;
    }

    /** Does what the key is ready for, and returns false if a side has ended. */
    boolean transfer(SelectionKey key, ByteBuffer buffer) throws IOException {
        Side side = key.equals(peer.key) ? peer : akka;
        if (key.isConnectable()) {
            side.channel.finishConnect();
        }
        if (key.isWritable() && side.unsent != null) {
            side.channel.write(side.unsent);
            side.unsent = side.unsent.hasRemaining() ? side.unsent : null;
        }
        boolean open = !key.isReadable() || copy(side, key.equals(peer.key) ? akka : peer, buffer);
        selectEvents();
        return open;
    }

    private boolean copy(Side from, Side to, ByteBuffer buffer) throws IOException {
        int count = from.channel.read(buffer.clear());
        if (count <= 0) {
            return count == 0;
        }
        if (from.equals(peer)) {
            receivedBytes += count;
        }
        buffer.flip();
        if (to.channel != null) {
            to.channel.write(buffer);
        }
        if (buffer.hasRemaining()) {
            to.unsent = ByteBuffer.allocate(buffer.remaining()).put(buffer).flip();
        }
        return true;
    }

    private void register(Side side) throws IOException {
        side.channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        side.key = side.channel.register(selector, 0, this);
    }

    private void selectEvents() {
        peer.key.interestOps(events(peer, akka.unsent == null && !paused));
        if (akka.key != null) {
            akka.key.interestOps(
                    akka.channel.isConnected() ? events(akka, peer.unsent == null) : SelectionKey.OP_CONNECT);
        }
    }

    private static int events(Side side, boolean reads) {
        return (reads ? SelectionKey.OP_READ : 0) | (side.unsent != null ? SelectionKey.OP_WRITE : 0);
    }

    void close() {
        close(peer);
        close(akka);
    }

    private static void close(Side side) {
        try {
            if (side.channel != null) {
                side.channel.close();
            }
        } catch (IOException ignored) {
            // the socket is released all the same
        }
    }
}
