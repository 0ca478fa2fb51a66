/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Patience;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 2 calls a relay of broker 1, over its listener. */
class RemoteCallsIT {
    private static final int REQUEST_MAX_BYTES = 4 << 20;
    private static final BrokerSettings SETTINGS = BrokerSettings.parse(Map.of(
            "sluice.connection.inflight.max.bytes", "1048576",
            "replica.socket.timeout.ms", "3000000",
            "replica.fetch.response.max.bytes", "65536",
            "socket.request.max.bytes", "" + REQUEST_MAX_BYTES));

    private Broker broker;
    private ReplicaFetcher link;

    @BeforeEach
    void start() throws Exception {
        broker = new Broker(SETTINGS);
        broker.node.linkKeys = FakeKeys.SHARED;
        InetSocketAddress address = broker.listener().address();
        link = new ReplicaFetcher(
                new SecondBroker(() -> address), null, ReplicaFetchLimits.of(SETTINGS), new SimpleMeterRegistry());
    }

    @AfterEach
    void stop() throws Exception {
        link.close();
        if (broker != null) {
            broker.close();
        }
    }

    private CompletableFuture<Result> call(byte[] request) {
        return link.call(FakeNode.ID, "marker", request);
    }

    private FakeNode.Call arrived() {
        return await().until(broker.node.calls::poll, Objects::nonNull);
    }

    private static void echo(FakeNode.Call call) {
        call.reply().accept(Result.of(call.request()));
    }

    private static byte[] numbered(int number) {
        return ByteBuffer.allocate(1_000).putInt(number).array();
    }

    @Test
    void aCallNamesItsSenderAndItsRelay() {
        CompletableFuture<Result> result = call(new byte[] {1, 2});

        FakeNode.Call call = arrived();
        call.reply().accept(Result.failed(ErrorCode.UNKNOWN_SERVER_ERROR));

        assertThat(call.from()).isEqualTo(2);
        assertThat(call.relay()).isEqualTo("marker");
        assertThat(call.request()).containsExactly(1, 2);
        assertThat(Patience.resultOf(result).error()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    @Test
    void moreCallsThanARequestOrAResponseHoldsGetTheirOwnAnswers() {
        List<CompletableFuture<Result>> results =
                IntStream.range(0, 5_000).mapToObj(i -> call(numbered(i))).toList();
        await().until(() -> broker.node.calls.size() == results.size());

        List<FakeNode.Call> calls = List.copyOf(broker.node.calls);
        IntStream.range(0, calls.size()).forEach(i -> echo(calls.get(calls.size() - 1 - i)));

        for (int i = 0; i < results.size(); i++) {
            assertThat(Patience.resultOf(results.get(i)).response()).isEqualTo(numbered(i));
        }
    }

    @Test
    void aLargeCallWithoutAnAnswerDelaysNoOther() {
        CompletableFuture<Result> waiting = call(new byte[REQUEST_MAX_BYTES / 2]);
        arrived();

        CompletableFuture<Result> next = call(numbered(1));
        echo(arrived());

        assertThat(Patience.resultOf(next).response()).isEqualTo(numbered(1));
        assertThat(waiting).isNotDone();
    }

    @Test
    void aCallThatNoRequestHoldsFailsAlone() {
        CompletableFuture<Result> waiting = call(numbered(1));
        FakeNode.Call first = arrived();

        Result tooLarge = Patience.resultOf(call(new byte[REQUEST_MAX_BYTES]));

        echo(first);
        assertThat(tooLarge.error()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(Patience.resultOf(waiting).response()).isEqualTo(numbered(1));
    }

    @Test
    void theAnswerToACancelledCallIsDropped() {
        CompletableFuture<Result> cancelled = call(numbered(1));
        FakeNode.Call late = arrived();

        cancelled.cancel(false);
        CompletableFuture<Result> next = call(numbered(2));
        echo(late);
        echo(arrived());

        assertThat(Patience.resultOf(next).response()).isEqualTo(numbered(2));
    }

    @Test
    void aLostConnectionTellsSentCallsFromOthers() throws Exception {
        CompletableFuture<Result> sent = call(numbered(1));
        arrived();

        broker.close();
        broker = null;

        assertThat(Patience.resultOf(sent).error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(Patience.resultOf(call(numbered(2))).error()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void aBrokerThatWasDeclaredDeadGetsANewConnection() {
        CompletableFuture<Result> sent = call(numbered(1));
        arrived();

        link.gone(FakeNode.ID);

        assertThat(Patience.resultOf(sent).error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        CompletableFuture<Result> next = call(numbered(2));
        echo(arrived());
        assertThat(Patience.resultOf(next).response()).isEqualTo(numbered(2));
    }

    @Test
    void closingAnswersEveryCall() {
        CompletableFuture<Result> sent = call(numbered(1));
        arrived();

        link.close();

        assertThat(Patience.resultOf(sent).error()).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(Patience.resultOf(call(numbered(2))).error()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }
}
