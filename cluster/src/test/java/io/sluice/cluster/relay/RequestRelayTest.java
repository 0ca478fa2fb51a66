/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.membership.ReplicaRouter;
import io.sluice.cluster.membership.TestBranch;
import io.sluice.cluster.membership.TestCluster;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.log.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes with a service that echoes. Node 1 asks, and sends its bundles when the test says so. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class RequestRelayTest {
    private static final int TIMEOUT_MS = 90_000;
    private static final String UNANSWERED = "unanswered";
    private static final BlockingQueue<Runnable> FLUSHES = new LinkedBlockingQueue<>();
    private static final BlockingQueue<Integer> ABANDONED_AT = new LinkedBlockingQueue<>();
    private static final RelayMeters METERS = new RelayMeters();

    /** The calls on node 1's broker link, for the test to answer. */
    private static final BlockingQueue<CompletableFuture<Result>> CALLS = new LinkedBlockingQueue<>();

    /** What {@link #chunking} has sent to node 2, whose relay the test plays. */
    private static final BlockingQueue<Envelope> SENT = new LinkedBlockingQueue<>();

    private static final int CHUNK_BYTES = 100;

    private static RequestRelay<String, String> chunking;
    private static volatile boolean linked;
    private static TestCluster cluster;
    private static RequestRelay<String, String> relay;

    private record Echo(int broker) implements RelayedService<String, String> {
        @Override
        public void submit(String request, Consumer<String> reply) {
            if (!request.equals(UNANSWERED)) {
                reply.accept(broker + ":" + request);
            }
        }

        @Override
        public void abandon(String request, Consumer<String> reply) {
            ABANDONED_AT.add(broker);
        }

        @Override
        public int maxResponseChunks() {
            return 64;
        }

        @Override
        public String failed(String request, ErrorCode error) {
            return error.name();
        }

        @Override
        public String subject(String request) {
            return "text";
        }

        @Override
        public byte[] encode(String request) {
            return request.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }

        @Override
        public byte[] encodeResponse(String request, String response) {
            return encode(response);
        }

        @Override
        public String decodeResponse(String request, byte[] bytes) {
            return decode(bytes);
        }
    }

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(2, List.of(1));
        relayAt(peersOf(2), Runnable::run);
        Peers peers = peersOf(1);
        relay = relayAt(peers, FLUSHES::add);
        var limits = new RelayLimits(1_000, CHUNK_BYTES, "the limit");
        chunking = new RequestRelay<>(
                new Echo(1),
                new RelayLink(TestBranch.of(cluster.system(1)), "chunk", peers, limits, METERS, Optional.empty()));
        Behavior<Envelope> recorder = Behaviors.receiveMessage(envelope -> {
            SENT.add(envelope);
            return Behaviors.same();
        });
        TestBranch.of(cluster.system(2)).spawnAndWait(recorder, "chunk-relay", Props.empty());
    }

    private static Peers peersOf(int id) {
        Peers peers = new Peers(id);
        ReplicaRouter.start(TestBranch.of(cluster.system(id)), peers, new Leaderships(), (from, key, message) -> {});
        await().until(() -> !peers.brokers().isEmpty());
        return peers;
    }

    private static RequestRelay<String, String> relayAt(Peers peers, Executor flusher) {
        int id = peers.self();
        return new RequestRelay<>(
                new Echo(id),
                new RelayLink(
                        TestBranch.of(cluster.system(id)),
                        "echo",
                        peers,
                        new RelayLimits(1_000, 196_608, "the limit"),
                        METERS,
                        Optional.of(flusher)),
                new LinkRelays(broker -> linked ? Optional.of(RequestRelayTest::call) : Optional.empty()));
    }

    private static CompletableFuture<Result> call(int broker, String name, byte[] request) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        CALLS.add(result);
        return result;
    }

    @AfterEach
    void nothingWaits() {
        linked = false;
        assertThat(METERS.waiting).hasValue(0);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void requestsThatExceedAFrameTogetherAllArrive() throws Exception {
        String padding = "x".repeat(10_000);
        List<CompletableFuture<String>> responses = IntStream.range(0, 60)
                .mapToObj(i -> relay.ask(2, i + padding, TIMEOUT_MS))
                .toList();

        FLUSHES.take().run();

        for (int i = 0; i < responses.size(); i++) {
            assertThat(responses.get(i).get()).isEqualTo("2:" + i + padding);
        }
    }

    @Test
    void aRequestThatNeedsNoOtherNodeIsAnsweredOnTheCallersThread() {
        assertThat(relay.ask(1, "a", TIMEOUT_MS)).isCompletedWithValue("1:a");
        assertThat(relay.ask(-1, "a", TIMEOUT_MS)).isCompletedWithValue("COORDINATOR_NOT_AVAILABLE");
    }

    @Test
    void aRequestThatTimesOutIsAbandonedAtTheOtherNode() throws Exception {
        String response = relay.ask(2, UNANSWERED, 1).get();

        FLUSHES.take().run();

        assertThat(response).isEqualTo("REQUEST_TIMED_OUT");
        assertThat(ABANDONED_AT.take()).isEqualTo(2);
    }

    @Test
    void aRequestThatTheLinkCouldNotSendTakesRemoting() throws Exception {
        linked = true;
        CompletableFuture<String> response = relay.ask(2, "a", TIMEOUT_MS);

        CALLS.take().complete(Result.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        FLUSHES.take().run();

        assertThat(response.get()).isEqualTo("2:a");
    }

    @Test
    void aRequestThatMayHaveArrivedOverTheLinkIsNotSentAgain() throws Exception {
        linked = true;
        CompletableFuture<String> response = relay.ask(2, "a", TIMEOUT_MS);

        CALLS.take().complete(Result.failed(ErrorCode.NOT_COORDINATOR));

        assertThat(response).isCompletedWithValue("NOT_COORDINATOR");
        assertThat(FLUSHES).isEmpty();
    }

    @Test
    void theLinkForgetsARequestThatTimesOut() throws Exception {
        linked = true;

        String response = relay.ask(2, "a", 1).get();

        assertThat(response).isEqualTo("REQUEST_TIMED_OUT");
        assertThat(CALLS.take()).isCancelled();
        assertThat(FLUSHES).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "abc, 600000, abc",
        "bc, 600000, REQUEST_TIMED_OUT",
        "ac, 600000, REQUEST_TIMED_OUT",
        "acb, 600000, REQUEST_TIMED_OUT",
        "ab, 200, REQUEST_TIMED_OUT"
    })
    void aResponseInChunksIsWholeOrAnErrorAndIsThenForgotten(String arriving, int timeoutMs, String expected)
            throws Exception {
        CompletableFuture<String> response = chunking.ask(2, "letters", timeoutMs);
        long id = ((Envelope.Question) SENT.take()).id();

        arriving.chars()
                .forEach(letter -> deliver(new Envelope.Chunk(2, id, letter - 'a', 3, new byte[] {(byte) letter})));

        assertThat(response.get()).isEqualTo(expected);
        assertThat(SENT.take()).isEqualTo(new Envelope.Cancel(1, id));
    }

    @Test
    void largeResponsesAreRefusedWhileTooManyChunksAreUnconfirmed() throws Exception {
        // Given four responses of 64 chunks each
        byte[] large = new byte[64 * CHUNK_BYTES - "1:".length()];
        for (int id = 0; id < 4; id++) {
            deliver(new Envelope.Question(2, id, large));
            takeChunks(64);
        }

        // When
        deliver(new Envelope.Question(2, 4, large));
        deliver(new Envelope.Question(2, 5, new byte[] {'a'}));
        deliver(new Envelope.Cancel(2, 0));
        deliver(new Envelope.Question(2, 6, large));

        // Then
        assertThat(((Envelope.Answer) SENT.take()).bytes()).asString().isEqualTo("COORDINATOR_NOT_AVAILABLE");
        assertThat(((Envelope.Answer) SENT.take()).bytes()).asString().isEqualTo("1:a");
        takeChunks(64);
        assertThat(METERS.refused.sum()).isEqualTo(1);
    }

    private static void takeChunks(int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            assertThat(SENT.take()).isInstanceOf(Envelope.Chunk.class);
        }
    }

    private static void deliver(Envelope envelope) {
        ActorRefResolver.get(cluster.system(2))
                .resolveActorRef(cluster.system(1).address() + "/system/test/chunk-relay")
                .tell(envelope);
    }

    @Test
    void aCancelledRequestIsAbandoned() throws Exception {
        relay.ask(1, UNANSWERED, TIMEOUT_MS).cancel(false);

        assertThat(ABANDONED_AT.take()).isEqualTo(1);
    }
}
