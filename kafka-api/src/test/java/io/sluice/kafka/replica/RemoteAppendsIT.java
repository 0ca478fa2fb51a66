/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.ReplicaFetchLimits;
import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.FakePartition;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.node.produce.RemoteAppends.Append;
import io.sluice.settings.BrokerSettings;
import io.sluice.testing.Patience;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 2 appends to the partitions of broker 1, over its listener. */
class RemoteAppendsIT {
    private static final int MIB = 1 << 20;
    private static final BrokerSettings SETTINGS = BrokerSettings.parse(Map.of(
            "sluice.connection.inflight.max.bytes",
            "" + MIB,
            "replica.socket.timeout.ms",
            "3000000",
            "socket.request.max.bytes",
            "" + 4 * MIB,
            ReplicaFetchLimits.APPENDS_MAX_BYTES,
            "" + 2 * MIB));

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private volatile InetSocketAddress address;
    private Broker broker;
    private List<FakePartition> partitions;
    private ReplicaFetcher link;

    @BeforeEach
    void start() throws Exception {
        broker = new Broker(SETTINGS);
        broker.node.linkKeys = FakeKeys.SHARED;
        partitions = broker.topic("orders", 2);
        address = broker.listener().address();
        link = new ReplicaFetcher(new SecondBroker(() -> address), null, ReplicaFetchLimits.of(SETTINGS), meters);
    }

    @AfterEach
    void stop() throws Exception {
        link.close();
        if (broker != null) {
            broker.close();
        }
    }

    private CompletableFuture<AppendResult> append(int partition, int valueBytes) {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[valueBytes]))
                .buffer();
        ReplicaKey key = new ReplicaKey(partitions.get(0).partition().topicId(), partition);
        return link.append(FakeNode.ID, key, new Append(batch, null, (short) -1, 30_000))
                .toCompletableFuture();
    }

    /** An append that the partition has, and does not answer. */
    private CompletableFuture<AppendResult> stalled(int valueBytes) {
        partitions.get(0).stalled = true;
        CompletableFuture<AppendResult> result = append(0, valueBytes);
        await().until(() -> partitions.get(0).view().logEndOffset() == 1);
        return result;
    }

    private static void assertRejected(CompletableFuture<AppendResult> result, ErrorCode error, String text) {
        assertThat(Patience.resultOf(result)).isInstanceOfSatisfying(AppendResult.Rejected.class, rejected -> {
            assertThat(rejected.error()).isEqualTo(error);
            assertThat(rejected.message()).contains(text);
        });
    }

    @Test
    void appendsKeepTheirOrder() {
        List<CompletableFuture<AppendResult>> results =
                IntStream.range(0, 5_000).mapToObj(i -> append(0, 200)).toList();

        assertThat(results.stream().map(result -> ((AppendResult.Appended) Patience.resultOf(result)).baseOffset()))
                .containsExactlyElementsOf(LongStream.range(0, 5_000).boxed().toList());
        assertThat(meters.get("sluice.remote.appends.pending").gauge().value()).isZero();
    }

    @Test
    void aDuplicateIsToldWithItsOffsets() {
        partitions.get(0).answer = new AppendResult.Duplicate(3, 4, 5, 1);

        assertThat(Patience.resultOf(append(0, 1))).isEqualTo(partitions.get(0).answer);
    }

    @Test
    void aRefusalArrivesEvenIfItsMessageIsVeryLong() {
        partitions.get(0).answer = new AppendResult.Rejected(ErrorCode.INVALID_RECORD, "ä".repeat(50_000));

        assertRejected(append(0, 1), ErrorCode.INVALID_RECORD, "äää");
    }

    @Test
    void aPartitionThatIsLedElsewhereIsRefused() {
        assertRejected(append(7, 1), ErrorCode.NOT_LEADER_OR_FOLLOWER, "does not lead");
    }

    @Test
    void aPartitionThatDoesNotAnswerDelaysNoOther() {
        CompletableFuture<AppendResult> waiting = stalled(MIB);

        assertThat(Patience.resultOf(append(1, MIB / 2))).isInstanceOf(AppendResult.Appended.class);
        assertThat(waiting).isNotDone();
    }

    @Test
    void anAppendLargerThanTheLimitFitsAloneAndOthersAreRefusedMeanwhile() {
        assertThat(stalled(3 * MIB)).isNotDone();

        assertRejected(append(1, 1), ErrorCode.THROTTLING_QUOTA_EXCEEDED, "sluice.remote.appends.max.bytes");
        assertThat(meters.get("sluice.remote.appends.refused").counter().count())
                .isOne();
    }

    @Test
    void anAppendThatNoRequestHoldsFailsAlone() {
        CompletableFuture<AppendResult> waiting = stalled(1);

        assertRejected(append(1, 4 * MIB), ErrorCode.RECORD_LIST_TOO_LARGE, "socket.request.max.bytes");
        assertThat(Patience.resultOf(append(1, 1))).isInstanceOf(AppendResult.Appended.class);
        assertThat(waiting).isNotDone();
    }

    @Test
    void aLostConnectionTellsSentAppendsFromOthers() throws Exception {
        CompletableFuture<AppendResult> sent = stalled(1);

        broker.close();
        broker = null;

        assertRejected(sent, ErrorCode.REQUEST_TIMED_OUT, "may have been written");
        assertRejected(append(0, 1), ErrorCode.NOT_LEADER_OR_FOLLOWER, "not available");
    }

    @Test
    void aBrokerThatReturnsAtAnotherAddressIsReachedThere() throws Exception {
        CompletableFuture<AppendResult> sent = stalled(1);
        try (Broker returned = new Broker(SETTINGS)) {
            returned.node.linkKeys = FakeKeys.SHARED;

            address = returned.listener().address();

            assertRejected(append(1, 1), ErrorCode.NOT_LEADER_OR_FOLLOWER, "does not lead");
            assertRejected(sent, ErrorCode.REQUEST_TIMED_OUT, "may have been written");
        }
    }

    @Test
    void aBrokerThatWasDeclaredDeadGetsANewConnection() {
        CompletableFuture<AppendResult> sent = stalled(1);

        link.gone(FakeNode.ID);

        assertRejected(sent, ErrorCode.REQUEST_TIMED_OUT, "may have been written");
        assertThat(Patience.resultOf(append(1, 1))).isInstanceOf(AppendResult.Appended.class);
    }

    @Test
    void closingAnswersEveryAppend() {
        CompletableFuture<AppendResult> sent = stalled(1);

        link.close();

        assertRejected(sent, ErrorCode.REQUEST_TIMED_OUT, "may have been written");
        assertRejected(append(0, 1), ErrorCode.NOT_LEADER_OR_FOLLOWER, "stopping");
    }
}
