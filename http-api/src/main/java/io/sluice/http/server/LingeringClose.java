/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.Done;
import akka.stream.Attributes;
import akka.stream.BidiShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.StreamTcpException;
import akka.stream.SubscriptionWithCancelException;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Tcp;
import akka.stream.scaladsl.TcpAttributes;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import akka.util.ByteString;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/**
 * Closes a connection in stages (RFC 9112, section 9.6): the output after the last byte, and the socket when the peer has
 * closed too. Input is discarded meanwhile, because the kernel answers input for a closed socket with a reset, and drops
 * what it has not sent yet. Akka alone either closes at once, or waits for the peer without a limit.
 */
final class LingeringClose extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    /** A large answer is written in parts, so that a slow reader can be told from one that has stopped. */
    private static final int WRITE_BYTES = 64 << 10;

    /** Akka does not report when it has written the last byte, so a closing connection asks its socket. */
    private static final Duration POLL = Duration.ofMillis(50);

    /** Akka then holds only the write in progress and the next one, so little waits outside the budget of readers. */
    private static final Attributes UNBUFFERED = TcpAttributes.tcpWriteBufferSize(1);

    private enum Timer {
        POLL,
        CLOSE
    }

    private final Inlet<ByteString> fromTcp = Inlet.create("close.fromTcp");
    private final Outlet<ByteString> toServer = Outlet.create("close.toServer");
    private final Inlet<ByteString> fromServer = Inlet.create("close.fromServer");
    private final Outlet<ByteString> toTcp = Outlet.create("close.toTcp");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(fromTcp, toServer, fromServer, toTcp);
    private final CompletableFuture<Done> closed = new CompletableFuture<>();
    private final Socket socket;
    private final Lines lines;
    private final IntConsumer written;
    private final Duration closeWithin;

    private LingeringClose(Socket socket, Lines lines, IntConsumer written, Duration closeWithin) {
        this.written = written;
        this.socket = socket;
        this.lines = lines;
        this.closeWithin = closeWithin;
    }

    /**
     * Returns the bytes of a connection that allows half-close. The materialized value completes at its end, and never fails.
     *
     * @param lines aborts the connection if the peer does not read its last bytes
     * @param written is told the size of each write
     * @param closeWithin how long the peer has to close its side after the last byte
     */
    static Flow<ByteString, ByteString, CompletionStage<Done>> around(
            Tcp.IncomingConnection connection, Socket socket, Lines lines, IntConsumer written, Duration closeWithin) {
        LingeringClose stage = new LingeringClose(socket, lines, written, closeWithin);
        return connection
                .flow()
                .addAttributes(UNBUFFERED)
                .join(BidiFlow.fromGraph(stage))
                .mapMaterializedValue(nothing -> stage.closed);
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic implements Lines.Open {
        private final AsyncCallback<Runnable> inStream = createAsyncCallback(Runnable::run);
        private ByteString unsent = ByteString.emptyByteString();
        private boolean stopping;

        /** This is negative until the server has ended, because {@link LineStage} watches for idleness until then. */
        private volatile int movedAt = -1;

        Logic() {
            super(shape);
            setHandlers(fromTcp, toServer, new Incoming());
            setHandlers(fromServer, toTcp, new Outgoing());
        }

        @Override
        public void preStart() {
            // The last bytes may still wait when all ports are closed.
            setKeepGoing(true);
            lines.opened(this);
        }

        @Override
        public void postStop() {
            lines.closed(this);
            closed.complete(Done.getInstance());
        }

        @Override
        public int movedAt() {
            return movedAt < 0 ? lines.now() : movedAt;
        }

        @Override
        public void finish() {
            inStream.invoke(() -> {
                stopping = true;
                awaitClose();
            });
        }

        @Override
        public void abort() {
            inStream.invoke(() -> {
                if (socket.isOutputShutdown() || isAvailable(toTcp)) {
                    completeStage();
                } else {
                    reset();
                }
            });
        }

        @Override
        public void onTimer(Object key) {
            if (key == Timer.CLOSE) {
                completeStage();
            } else {
                awaitClose();
            }
        }

        private void awaitClose() {
            if (!isClosed(toTcp)) {
                return;
            }
            if (socket.isClosed() || (stopping && socket.isOutputShutdown())) {
                completeStage();
            } else if (socket.isOutputShutdown()) {
                scheduleOnce(Timer.CLOSE, closeWithin);
            } else {
                scheduleOnce(Timer.POLL, POLL);
            }
        }

        private void reset() {
            try {
                if (isClosed(toTcp) && isClosed(fromTcp)) {
                    // No failure can reach Akka through the stream any more, so its waiting write must fail.
                    socket.setSoLinger(true, 0);
                    socket.shutdownOutput();
                }
                failStage(new StreamTcpException("the peer does not read its last bytes"));
            } catch (IOException gone) {
                failStage(gone);
            }
        }

        private void read() {
            if (!hasBeenPulled(fromTcp)) {
                tryPull(fromTcp);
            }
        }

        private void write() {
            if (isClosed(fromServer)) {
                movedAt = lines.now();
            }
            if (!isAvailable(toTcp)) {
                return;
            }
            if (unsent.nonEmpty()) {
                written.accept(Math.min(unsent.size(), WRITE_BYTES));
                push(toTcp, unsent.take(WRITE_BYTES));
                unsent = unsent.drop(WRITE_BYTES);
            } else if (!isClosed(fromServer)) {
                pull(fromServer);
            } else {
                complete(toTcp);
                complete(toServer);
                read();
                awaitClose();
            }
        }

        private final class Incoming extends AbstractInOutHandler {
            @Override
            public void onPush() {
                ByteString bytes = grab(fromTcp);
                if (isClosed(toServer)) {
                    read();
                } else {
                    push(toServer, bytes);
                }
            }

            @Override
            public void onPull() {
                read();
            }

            @Override
            public void onUpstreamFinish() {
                complete(toServer);
                awaitClose();
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
                if (cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
                    read();
                } else {
                    failStage(cause);
                }
            }
        }

        private final class Outgoing extends AbstractInOutHandler {
            @Override
            public void onPush() {
                unsent = grab(fromServer);
                write();
            }

            @Override
            public void onPull() {
                write();
            }

            @Override
            public void onUpstreamFinish() {
                write();
            }
        }
    }
}
