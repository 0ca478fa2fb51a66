/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Consumer;

/** One MQTT connection, which sends an outbox. After a failure it tries the next address. It never blocks. */
final class Connection {
    private static final long ANSWER_TIMEOUT_MS = 15_000;
    private static final long RETRY_MS = 500;

    private final Shared shared;
    private final int number;

    private Outbox outbox;
    private SelectionKey key;
    private boolean accepted;
    private int failures;
    /** When to connect again, or when the answer that is awaited is overdue. */
    private long deadline;

    private ByteBuffer unwritten;
    private int answer;
    private int answerBytes;

    /** What all connections use. The user is null if there is no login. */
    record Shared(
            Selector selector,
            ByteBuffer buffer,
            List<InetSocketAddress> addresses,
            String user,
            String password,
            Consumer<String> onFailure) {}

    Connection(Shared shared, int number) {
        this.shared = shared;
        this.number = number;
    }

    void start(Outbox positions) {
        outbox = positions;
    }

    boolean isAccepted() {
        return accepted;
    }

    boolean isConnecting() {
        return key != null && !accepted;
    }

    boolean wantsToConnect(long now) {
        return key == null && now >= deadline;
    }

    void connect(long now) {
        deadline = now + ANSWER_TIMEOUT_MS;
        SocketChannel channel;
        try {
            channel = SocketChannel.open();
            key = channel.configureBlocking(false).register(shared.selector, SelectionKey.OP_CONNECT, this);
        } catch (IOException e) {
            throw new UncheckedIOException("No socket is left. Raise --per-connection or the limit of open files.", e);
        }
        try {
            if (channel.setOption(StandardSocketOptions.TCP_NODELAY, true).connect(address())) {
                logIn();
            }
        } catch (IOException e) {
            fail(e.getMessage(), now);
        }
    }

    /** A cut link reports no error, so only the missing answer shows it. */
    void checkTimeout(long now) {
        if (now >= deadline && (isConnecting() || (accepted && outbox != null && outbox.isWaiting()))) {
            fail("no answer within " + ANSWER_TIMEOUT_MS + " ms", now);
        }
    }

    void onReady(long now, long end) {
        try {
            if (key.isConnectable()) {
                if (channel().finishConnect()) {
                    logIn();
                }
                return;
            }
            if (key.isWritable() && unwritten != null) {
                write(unwritten);
            }
            if (key.isReadable()) {
                read(now);
            }
            publish(now, end);
        } catch (IOException e) {
            fail(e.getMessage(), now);
        }
    }

    /** Sends the positions that are due, with one write. */
    void publish(long now, long end) {
        long before = Math.min(now + 1, end);
        if (!accepted || unwritten != null || outbox == null || !outbox.hasNext(before)) {
            return;
        }
        if (!outbox.isWaiting()) {
            deadline = now + ANSWER_TIMEOUT_MS;
        }
        ByteBuffer out = shared.buffer.clear();
        while (outbox.hasNext(before)) {
            int packetId = outbox.nextPacketId();
            Packets.publish(out, packetId, outbox.next());
        }
        try {
            write(out.flip());
        } catch (IOException e) {
            fail(e.getMessage(), now);
        }
    }

    private void logIn() throws IOException {
        Packets.connect(shared.buffer.clear(), "trucks-" + number, shared.user, shared.password);
        write(shared.buffer.flip());
    }

    private void write(ByteBuffer bytes) throws IOException {
        channel().write(bytes);
        unwritten = bytes.hasRemaining()
                ? ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()
                : null;
        key.interestOps(SelectionKey.OP_READ | (unwritten == null ? 0 : SelectionKey.OP_WRITE));
    }

    private void read(long now) throws IOException {
        ByteBuffer in = shared.buffer.clear();
        if (channel().read(in) < 0) {
            throw new IOException("the server has closed the connection");
        }
        in.flip();
        while (in.hasRemaining()) {
            answer = (answer << 8) | (in.get() & 0xff);
            if (++answerBytes == Packets.ANSWER_BYTES) {
                answerBytes = 0;
                onAnswer(answer >>> 24, answer & 0xffff);
                deadline = now + ANSWER_TIMEOUT_MS;
            }
        }
    }

    private void onAnswer(int type, int value) throws IOException {
        if (type == Packets.CONNACK && !accepted) {
            if (value != 0) {
                throw new IOException("the server refuses the connection with the code " + value);
            }
            accepted = true;
        } else if (type != Packets.PUBACK || outbox == null || !outbox.acknowledge(value)) {
            throw new IOException("the server has sent an unexpected packet");
        }
    }

    private void fail(String reason, long now) {
        shared.onFailure.accept(address().getHostString() + ":" + address().getPort() + ": " + reason);
        try {
            channel().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        key = null;
        accepted = false;
        unwritten = null;
        answerBytes = 0;
        failures++;
        deadline = now + RETRY_MS;
        if (outbox != null) {
            outbox.rewind();
        }
    }

    private InetSocketAddress address() {
        return shared.addresses.get((number + failures) % shared.addresses.size());
    }

    private SocketChannel channel() {
        return (SocketChannel) key.channel();
    }
}
