/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.StreamTcpException;
import akka.stream.SubscriptionWithCancelException;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.InHandler;
import akka.stream.stage.OutHandler;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.time.Duration;

/**
 * A socket as a stage: what comes in is sent, and what is received goes out. It asks for more only when the kernel has taken all.
 * It reads one chunk ahead of the demand, to notice a peer that leaves while its request waits. If the peer stops sending, answers are still
 * sent. If the stream fails, the connection is reset.
 *
 * <p>If the stream ends, the connection is closed in stages (RFC 9112, section 9.6): the output after the last byte, and the socket when
 * the peer has closed too. Input is discarded meanwhile, because the kernel answers input for a closed socket with a reset, and drops
 * what it has not sent yet.
 */
final class TcpStage extends GraphStage<FlowShape<ByteString, ByteString>> {
    /** Of one read or write. The JDK keeps a direct buffer of that size for each thread. */
    private static final int CHUNK_BYTES = 128 << 10;

    private static final String TIMER = "end";

    private static final ThreadLocal<ByteBuffer> RECEIVED =
            ThreadLocal.withInitial(() -> ByteBuffer.allocate(CHUNK_BYTES));

    private final Inlet<ByteString> in = Inlet.create("tcp.in");
    private final Outlet<ByteString> out = Outlet.create("tcp.out");
    private final FlowShape<ByteString, ByteString> shape = FlowShape.of(in, out);
    private final TcpListener.Connection connection;
    private final Duration linger;
    private final Duration closeWithin;

    /**
     * @param linger when the stream has ended, a peer that takes no bytes for so long loses the rest
     * @param closeWithin how long the peer has to close its side after the last byte
     */
    TcpStage(TcpListener.Connection connection, Duration linger, Duration closeWithin) {
        this.connection = connection;
        this.linger = linger;
        this.closeWithin = closeWithin;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private final class Logic extends TimerGraphStageLogic implements InHandler, OutHandler {
        private ByteString unsent = ByteString.emptyByteString();
        private ByteString received = ByteString.emptyByteString();

        Logic() {
            super(shape);
            setHandlers(in, out, this);
        }

        @Override
        public void preStart() {
            // The last bytes may have to wait when both ports are closed.
            setKeepGoing(true);
            AsyncCallback<Integer> ready = createAsyncCallback(operations -> attempt(() -> {
                if ((operations & SelectionKey.OP_WRITE) != 0) {
                    send();
                }
                if ((operations & SelectionKey.OP_READ) != 0) {
                    receive();
                }
            }));
            connection.onReady(ready::invoke);
            pull(in);
            readOn();
        }

        @Override
        public void postStop() {
            connection.close();
        }

        @Override
        public void onPush() {
            unsent = grab(in);
            attempt(this::send);
        }

        private void send() throws IOException {
            while (unsent.nonEmpty()) {
                ByteBuffer chunk = unsent.take(CHUNK_BYTES).asByteBuffer();
                unsent = unsent.drop(connection.channel().write(chunk));
                if (chunk.hasRemaining()) {
                    connection.await(SelectionKey.OP_WRITE);
                    break;
                }
            }
            if (isClosed(in)) {
                end();
            } else if (unsent.isEmpty()) {
                pull(in);
            }
        }

        @Override
        public void onPull() {
            if (received.nonEmpty()) {
                push(out, received);
                readOn();
            }
        }

        private void readOn() {
            received = ByteString.emptyByteString();
            attempt(() -> connection.await(SelectionKey.OP_READ));
        }

        private void receive() throws IOException {
            ByteBuffer buffer = RECEIVED.get().clear();
            int count = connection.channel().read(buffer);
            if (count < 0 && connection.isOutputShutdown()) {
                completeStage();
            } else if (count < 0) {
                complete(out);
            } else if (count == 0 || isClosed(out)) {
                readOn();
            } else {
                received = ByteString.fromByteBuffer(buffer.flip());
                if (isAvailable(out)) {
                    onPull();
                }
            }
        }

        @Override
        public void onUpstreamFinish() {
            attempt(this::end);
        }

        @Override
        public void onDownstreamFinish(Throwable cause) {
            if (cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
                readOn();
            } else {
                reset(cause);
            }
        }

        @Override
        public void onUpstreamFailure(Throwable failure) {
            reset(failure);
        }

        private void end() throws IOException {
            if (unsent.nonEmpty()) {
                scheduleOnce(TIMER, linger);
            } else if (!connection.isOutputShutdown()) {
                connection.shutdownOutput();
                complete(out);
                scheduleOnce(TIMER, closeWithin);
                receive();
            }
        }

        @Override
        public void onTimer(Object key) {
            if (connection.isOutputShutdown()) {
                completeStage();
                return;
            }
            // The kernel reports room only when there is much of it.
            int before = unsent.length();
            attempt(this::send);
            if (unsent.length() == before) {
                reset(new StreamTcpException("the peer does not read its last bytes"));
            }
        }

        /** So that the peer does not take a broken answer for a complete one. */
        private void reset(Throwable cause) {
            attempt(() -> connection.channel().setOption(StandardSocketOptions.SO_LINGER, 0));
            failStage(cause);
        }

        private void attempt(Step step) {
            try {
                step.run();
            } catch (IOException failure) {
                failStage(new StreamTcpException("the connection has failed: " + failure));
            }
        }
    }
}
