/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.kafka.api.NetworkThread;
import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which work a network thread does itself, on a real node. */
@Tag("slow")
class NetworkThreadIT {
    private static final String OFFLOADED = "sluice.kafka.requests.offloaded";
    private static final short SHARE_VERSION = 2;

    private record Answer(AppendResult result, boolean byNetworkThread) {}

    private static Cluster cluster;
    private static EventLoop loop;
    private static LoopContext context;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = new Cluster(folder, 1, id -> Map.of()).startWithoutInternalTopics(1);
        cluster.topic("plain", 1, 1);
        cluster.create(new NewTopic("zstd", 1, (short) 1).configs(Map.of("compression.type", "zstd")));
        loop = new DefaultEventLoop(new NetworkThread.Factory("network"));
        context = new LoopContext(loop, UnpooledByteBufAllocator.DEFAULT);
        loop.execute(() -> NetworkThread.attach(loop, context::runLater));
    }

    @AfterAll
    static void stop() {
        loop.shutdownGracefully(0, 90, TimeUnit.SECONDS).syncUninterruptibly();
        context.close();
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"plain, GZIP", "plain, SNAPPY", "plain, LZ4", "plain, ZSTD", "zstd, ZSTD"})
    void anOrdinaryCompressedBatchStaysOnIt(String topic, Compression codec) {
        // Another thread may still be running the partition, and then takes the batch.
        await().pollInterval(Duration.ofMillis(1)).until(() -> {
            Answer answer = round(topic, batch(codec, 200_000)).get(0);
            return answer.byNetworkThread() && answer.result() instanceof AppendResult.Appended;
        });
    }

    @ParameterizedTest
    @CsvSource({
        "plain, GZIP, 3000000",
        "plain, SNAPPY, 3000000",
        "plain, LZ4, 3000000",
        "plain, ZSTD, 3000000",
        "plain, NONE, 300000",
        "zstd, LZ4, 100"
    })
    void aLargeAppendLeavesItAndKeepsItsPlace(String topic, Compression codec, int bytes) {
        // When: an empty append, which is refused at once, shows that the network thread has begun with the mailbox
        List<Answer> answers = await().pollInterval(Duration.ofMillis(1))
                .until(
                        () -> round(topic, ByteBuffer.allocate(0), batch(codec, bytes), batch(Compression.ZSTD, 10)),
                        round -> round.get(0).byNetworkThread());

        // Then
        assertThat(answers.get(1).byNetworkThread()).isFalse();
        assertThat(offset(answers.get(2))).isEqualTo(offset(answers.get(1)) + 1);
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "250, 0", "251, 2", "400, 3"})
    void theRequestsOfALargeShareSessionLeaveIt(int partitions, int offloaded) throws IOException {
        // Given: partitions that do not exist are part of a session too
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(new Uuid(7, 7));
        for (int partition = 0; partition < partitions; partition++) {
            topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition));
        }
        String member = "of-" + partitions;
        var opening = new ShareFetchRequestData().setGroupId("g").setMemberId(member);
        var next = opening.duplicate().setShareSessionEpoch(1);
        opening.topics().add(topic);
        var closing = new ShareAcknowledgeRequestData()
                .setGroupId("g")
                .setMemberId(member)
                .setShareSessionEpoch(-1);
        double before = cluster.member(1).metric(OFFLOADED);

        // When
        try (RawClient client = cluster.member(1).client()) {
            assertThat(List.of(
                            client.call(opening, new ShareFetchResponseData(), SHARE_VERSION)
                                    .errorCode(),
                            client.call(next, new ShareFetchResponseData(), SHARE_VERSION)
                                    .errorCode(),
                            client.call(closing, new ShareAcknowledgeResponseData(), SHARE_VERSION)
                                    .errorCode()))
                    .containsOnly(ErrorCode.NONE.code());
        }

        // Then
        assertThat(cluster.member(1).metric(OFFLOADED) - before).isEqualTo(offloaded);
    }

    private static long offset(Answer answer) {
        return ((AppendResult.Appended) answer.result()).baseOffset();
    }

    private static ByteBuffer batch(Compression codec, int bytes) {
        return BatchBuilder.create()
                .compression(codec)
                .add(System.currentTimeMillis(), null, new byte[bytes])
                .build();
    }

    /** Appends the batches in one round of the network thread. */
    private static List<Answer> round(String topic, ByteBuffer... batches) throws Exception {
        var node = cluster.member(1).node();
        PartitionHandle leader =
                node.leader(node.metadata().topic(topic).orElseThrow().id(), 0);
        var answers = loop.submit(
                () -> Stream.of(batches).map(batch -> append(leader, batch)).toList());
        return answers.get().stream().map(CompletableFuture::join).toList();
    }

    private static CompletableFuture<Answer> append(PartitionHandle leader, ByteBuffer batch) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        leader.append(
                batch,
                AppendOrigin.CLIENT,
                (short) 1,
                90_000,
                result -> answer.complete(new Answer(result, loop.inEventLoop())));
        return answer;
    }
}
