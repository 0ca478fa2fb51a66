/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.Done;
import akka.NotUsed;
import akka.actor.ActorSystem;
import akka.http.javadsl.settings.ServerSettings;
import akka.io.TcpSO;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import io.sluice.testing.Patience;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Akka's TCP with {@link LingeringClose}, with plain sockets on the other side. */
class TcpIT {
    private static final ActorSystem SYSTEM = ActorSystem.create("tcp");
    private static final int WITHIN_MS = (int) Patience.WITHIN.toMillis();

    /** More than the buffers of two sockets hold. */
    private static final byte[] LARGE = new byte[32 << 20];

    private final Lines lines = new Lines();
    private Tcp.ServerBinding listener;
    private volatile Duration closeWithin = Patience.WITHIN.multipliedBy(2);

    @BeforeAll
    static void fill() {
        new Random(Seed.get()).nextBytes(LARGE);
    }

    @AfterAll
    static void stopSystem() {
        SYSTEM.terminate();
        SYSTEM.getWhenTerminated().toCompletableFuture().join();
    }

    @AfterEach
    void stopListener() {
        listener.unbind().toCompletableFuture().join();
        lines.abort();
    }

    private void serve(int connectionsMax, Flow<ByteString, ByteString, NotUsed> server) {
        listener = HttpListener.accept(
                        SYSTEM,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        ServerSettings.create(SYSTEM).withMaxConnections(connectionsMax),
                        (connection, socket) -> LingeringClose.around(
                                        connection, socket, lines, size -> {}, closeWithin)
                                .join(server)
                                .run(SYSTEM))
                .toCompletableFuture()
                .join()
                .first();
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(
                listener.localAddress().getAddress(), listener.localAddress().getPort());
        socket.setSoTimeout(WITHIN_MS);
        return socket;
    }

    private static Flow<ByteString, ByteString, NotUsed> answersOnceWithLarge() {
        return Flow.of(ByteString.class).take(1).map(request -> ByteString.fromArrayUnsafe(LARGE));
    }

    private static int echo(Socket socket) throws IOException {
        socket.getOutputStream().write(7);
        return socket.getInputStream().read();
    }

    @Test
    void theLastAnswerArrivesWholeAfterItsStreamHasEnded() throws IOException {
        serve(1, answersOnceWithLarge());
        try (Socket client = connect()) {
            client.getOutputStream().write(1);

            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), LARGE))
                    .isEqualTo(-1);
        }
    }

    @Test
    void aClientThatSendsMoreThanIsWantedGetsTheLastAnswer() throws IOException {
        serve(1, answersOnceWithLarge());
        try (Socket client = connect()) {
            client.getOutputStream().write(LARGE);

            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), LARGE))
                    .isEqualTo(-1);
        }
    }

    @Test
    void aClientThatIsStillSendingAfterTheLastAnswerIsNotReset() throws IOException {
        serve(1, Flow.of(ByteString.class).take(1));
        try (Socket client = connect()) {
            assertThat(echo(client)).isEqualTo(7);
            assertThat(client.getInputStream().read()).isEqualTo(-1);

            assertThatCode(() -> client.getOutputStream().write(LARGE)).doesNotThrowAnyException();
        }
    }

    @Test
    void aClientThatClosesAfterTheLastAnswerMakesRoom() throws IOException {
        serve(1, Flow.of(ByteString.class).take(1));
        for (int round = 0; round < 2; round++) {
            try (Socket client = connect()) {
                assertThat(echo(client)).isEqualTo(7);
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void aClientThatNeverClosesLosesTheConnection() throws IOException {
        closeWithin = Duration.ofMillis(50);
        serve(1, Flow.of(ByteString.class).take(1));
        try (Socket first = connect();
                Socket second = connect()) {
            echo(first);

            assertThat(echo(second)).isEqualTo(7);
        }
    }

    @Test
    void aClientThatHasItsLastAnswerDoesNotDelayAStop() throws IOException {
        serve(1, Flow.of(ByteString.class).take(1));
        try (Socket client = connect()) {
            echo(client);

            assertThat(lines.finish()).succeedsWithin(Patience.WITHIN);
        }
    }

    @Test
    void aClientThatHasFinishedSendingGetsItsAnswer() throws IOException {
        serve(1, Flow.of(ByteString.class).reduce(ByteString::concat));
        try (Socket client = connect()) {
            client.getOutputStream().write(LARGE);
            client.shutdownOutput();

            assertThat(Arrays.mismatch(client.getInputStream().readAllBytes(), LARGE))
                    .isEqualTo(-1);
        }
    }

    @Test
    void aClientThatLeavesIsNoticedWithoutDemand() throws IOException {
        CompletableFuture<Done> left = new CompletableFuture<>();
        Sink<ByteString, NotUsed> neverAsks = Flow.of(ByteString.class)
                .watchTermination((nothing, ended) -> {
                    ended.thenAccept(left::complete);
                    return nothing;
                })
                .to(Sink.never());
        serve(1, Flow.fromSinkAndSource(neverAsks, Source.never()));

        connect().close();

        assertThat(left).succeedsWithin(Patience.WITHIN);
    }

    @Test
    void aStreamThatFailsResetsItsConnection() throws IOException {
        serve(1, Flow.of(ByteString.class).map(request -> {
            throw new IllegalStateException("planned");
        }));
        try (Socket client = connect()) {
            assertThatThrownBy(() -> echo(client)).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aClientThatDoesNotReadItsLastAnswerLosesTheConnection() throws IOException {
        serve(1, answersOnceWithLarge());
        try (Socket client = connect()) {
            client.getOutputStream().write(1);
            await().until(() -> client.getInputStream().available() > 0);
            CompletableFuture<Void> closed = lines.finish().toCompletableFuture();

            await().until(() -> {
                lines.tick();
                return closed.isDone();
            });

            assertThatThrownBy(client.getInputStream()::readAllBytes).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aClientThatHasFinishedSendingAndDoesNotReadLosesTheConnection() throws IOException {
        CompletableFuture<Socket> accepted = new CompletableFuture<>();
        listener = HttpListener.accept(
                        SYSTEM,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        ServerSettings.create(SYSTEM).withSocketOptions(List.of(TcpSO.sendBufferSize(1024))),
                        (connection, socket) -> {
                            accepted.complete(socket);
                            return LingeringClose.around(connection, socket, lines, size -> {}, closeWithin)
                                    .join(Flow.of(ByteString.class)
                                            .fold(ByteString.fromArray(LARGE, 0, 60_000), ByteString::concat))
                                    .run(SYSTEM);
                        })
                .toCompletableFuture()
                .join()
                .first();
        try (Socket client = new Socket()) {
            client.setReceiveBufferSize(1024);
            client.connect(listener.localAddress());
            client.shutdownOutput();

            await().untilAsserted(() -> {
                lines.tick();
                assertThat(accepted).isCompletedWithValueMatching(Socket::isClosed);
            });
        }
    }

    @Test
    void aClientThatReadsItsLastAnswerSlowlyKeepsTheConnection() throws IOException {
        serve(1, answersOnceWithLarge());
        try (Socket client = connect()) {
            client.setReceiveBufferSize(256 << 10);
            client.getOutputStream().write(1);
            int parts = 2 * Lines.TICKS;

            for (int part = 0; part < parts; part++) {
                client.getInputStream().skipNBytes(LARGE.length / parts);
                lines.tick();
            }

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aConnectionBeyondTheLimitIsServedWhenAnotherHasEnded() throws IOException {
        serve(1, Flow.create());
        try (Socket first = connect();
                Socket second = connect()) {
            second.getOutputStream().write(2);
            for (int round = 0; round < 100; round++) {
                assertThat(echo(first)).isEqualTo(7);
            }
            assertThat(second.getInputStream().available()).isZero();

            first.shutdownOutput();

            assertThat(second.getInputStream().read()).isEqualTo(2);
        }
    }

    @Test
    void openConnectionsGoOnWhenThePortIsFree() throws IOException {
        serve(10, Flow.create());
        CompletableFuture<Void> drained;
        try (Socket client = connect()) {
            echo(client);

            listener.unbind().toCompletableFuture().join();
            drained = lines.finish().toCompletableFuture();

            await().untilAsserted(
                            () -> assertThatThrownBy(() -> connect().close()).isInstanceOf(ConnectException.class));
            assertThat(echo(client)).isEqualTo(7);
            assertThat(drained).isNotDone();
        }
        assertThat(drained).succeedsWithin(Patience.WITHIN);
    }
}
