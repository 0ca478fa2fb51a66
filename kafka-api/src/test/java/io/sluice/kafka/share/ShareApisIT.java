/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import static io.sluice.actors.share.Acknowledgement.Type.ACCEPT;
import static io.sluice.actors.share.Acknowledgement.Type.REJECT;
import static io.sluice.actors.share.Acknowledgement.Type.RELEASE;
import static io.sluice.actors.share.Acknowledgement.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.kafka.api.FrameHandler;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Batch;
import io.sluice.queues.share.ShareGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact responses of one node. */
@Timeout(180)
@Tag("slow")
class ShareApisIT {
    private static Cluster cluster;
    private static Admin admin;

    private WorkQueue queue;
    private RawSession ann;
    private RawSession bob;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = WorkQueue.start(folder, 1, Map.of("group.share.max.partition.max.record.locks", "100000"));
        admin = cluster.admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void tenRecordsInOneBatch() throws Exception {
        queue = new WorkQueue(cluster, admin, 3).from(0);
        queue.produce(0, 10);
        ann = queue.session("ann");
        bob = queue.session("bob");
    }

    @AfterEach
    void nothingIsLeftWhenTheConnectionsEnd() throws IOException {
        ann.close();
        bob.close();
        awaitMetric("sluice.kafka.share.sessions", 0);
        awaitMetric("sluice.share.waiting", 0);
        awaitMetric("sluice.share.records.acquired", 0);
    }

    @Test
    void aSettingOfConsumerGroupsIsRefusedForAQueue() {
        assertThatThrownBy(() -> queue.with("consumer.session.timeout.ms", "50000"))
                .hasMessageContaining("the group is a queue");
    }

    @Test
    void versionOneCompletesTheBatch() throws Exception {
        queue.produce(0, 10);

        var response = ann.client.call(ann.request(3), new ShareFetchResponseData(), (short) 1);

        assertThat(RawSession.ranges(response)).containsExactly(new AcquiredRange(0, 9, 1));
        assertThat(response.acquisitionLockTimeoutMs()).isEqualTo(600_000);
        assertThat(baseOffsets(response)).containsExactly(0L);
        var close = new ShareAcknowledgeRequestData()
                .setGroupId(queue.name)
                .setMemberId("ann")
                .setShareSessionEpoch(-1);
        assertThat(ann.client
                        .call(close, new ShareAcknowledgeResponseData(), (short) 1)
                        .errorCode())
                .isZero();
    }

    @Test
    void aRangeEndsWithTheBatchThatReachesBatchSize() throws Exception {
        queue.produce(0, 10);
        queue.produce(0, 10);

        assertThat(RawSession.ranges(
                        ann.send(ann.request(100).setShareAcquireMode((byte) 0).setBatchSize(15))))
                .containsExactly(new AcquiredRange(0, 19, 1), new AcquiredRange(20, 29, 1));
    }

    @Test
    void aFetchWaitsUntilItsPartitionsTogetherHaveMinBytes() throws Exception {
        var fetch = new FutureTask<>(() -> ann.send(ann.request(100).setMinBytes(100_000)));
        new Thread(fetch).start();
        awaitMetric("sluice.share.waiting", 3);

        for (int partition : List.of(1, 0)) {
            queue.produce(1, index -> new ProducerRecord<>(queue.name, partition, null, "x".repeat(60_000)));
        }

        assertThat(RawSession.ranges(fetch.get()))
                .containsExactlyInAnyOrder(new AcquiredRange(0, 10, 1), new AcquiredRange(0, 0, 1));
    }

    @Test
    void aFetchThatWaitsForMinBytesLocksNothing() throws Exception {
        new Thread(new FutureTask<>(() -> ann.send(ann.request(100).setMinBytes(100_000)))).start();
        awaitMetric("sluice.share.waiting", 3);

        assertThat(bob.fetch(100)).containsExactly(new AcquiredRange(0, 9, 1));
    }

    @Test
    void aFetchTakesLessThanMinBytesAtItsDeadline() throws Exception {
        bob.fetch(1);

        assertThat(RawSession.ranges(
                        ann.send(ann.request(100).setMinBytes(100_000).setMaxWaitMs(20))))
                .containsExactly(new AcquiredRange(1, 9, 1));
    }

    @Test
    void onlyTheFirstBatchMayExceedMaxBytes() throws Exception {
        queue.produce(0, 10);

        assertThat(RawSession.ranges(ann.send(ann.request(100).setMaxBytes(1))))
                .containsExactly(new AcquiredRange(0, 9, 1));
    }

    @Test
    void finishedBatchesBetweenAcquiredOnesAreNotSent() throws Exception {
        queue.produce(0, 10);
        queue.produce(0, 10);
        ann.fetch(20);
        ann.acknowledge(2, 4, RELEASE, ACCEPT, RELEASE);
        ann.acknowledge(10, 19, ACCEPT);

        var response = bob.send(bob.request(5));

        assertThat(RawSession.ranges(response))
                .containsExactly(new AcquiredRange(2, 2, 2), new AcquiredRange(4, 4, 2), new AcquiredRange(20, 22, 1));
        assertThat(baseOffsets(response)).containsExactly(0L, 20L);
        queue.awaitProgress(0, 19);
    }

    @Test
    void newRecordsWakeAWaitingFetch() throws Exception {
        ann.fetch(10);
        int request = waitingFetch(bob);

        queue.produce(2, 1);

        assertThat(received(bob, request)).containsExactly(new AcquiredRange(0, 0, 1));
    }

    @Test
    void theEndOfAConnectionReturnsItsRecordsAndCountsThem() throws Exception {
        ann.fetch(5);
        bob.fetch(5);
        int request = waitingFetch(bob);

        ann.close();

        assertThat(received(bob, request)).containsExactly(new AcquiredRange(0, 4, 2));
    }

    /** A large request goes to a worker, which encodes the response ahead of its turn. */
    @ParameterizedTest
    @ValueSource(ints = {0, FrameHandler.SMALL_BYTES})
    void recordsWhoseResponseIsNeverSentDoNotCount(int padding) throws Exception {
        ann.fetch(4);
        // The response to this fetch never comes, and holds back the next one.
        RawSession blocker = new RawSession(ann.client, queue, "blocker");
        ann.client.send(blocker.request(1).setMinBytes(100_000), RawSession.VERSION);
        var heldBack = ann.request(6);
        heldBack.unknownTaggedFields().add(new RawTaggedField(99, new byte[padding]));
        ann.client.send(heldBack, RawSession.VERSION);
        awaitMetric("sluice.share.records.acquired", 10);

        ann.close();

        await().until(() -> describe().failed() > 0);
        assertThat(bob.fetch(10)).containsExactly(new AcquiredRange(0, 3, 2), new AcquiredRange(4, 9, 1));
    }

    @Test
    void theRecordsOfASilentConsumerGoToAnother() throws Exception {
        queue.with("share.record.lock.duration.ms", "1000");
        ann.fetch(10);
        queue.with("share.record.lock.duration.ms", "600000");

        assertThat(bob.fetch(10)).containsExactly(new AcquiredRange(0, 9, 2));

        assertThat(ann.acknowledge(0, 9, ACCEPT)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(bob.acknowledge(0, 9, ACCEPT)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void anOldConnectionDoesNotReleaseTheRecordsOfANewSession() throws Exception {
        ann.fetch(10);
        // The end of this session shows that the broker has noticed the end of the connection.
        new RawSession(ann.client, queue, "witness").fetch(0);
        try (RawSession again = queue.session("ann")) {
            assertThat(again.fetch(10)).containsExactly(new AcquiredRange(0, 9, 2));

            ann.close();

            awaitMetric("sluice.kafka.share.sessions", 1);
            assertThat(again.acknowledge(0, 9, ACCEPT)).isEqualTo(ErrorCode.NONE);
        }
    }

    @Test
    void fetchesThatAreCutOffKeepNoRecords() throws Exception {
        for (int i = 0; i < 50; i++) {
            try (RawSession cut = queue.session("cut-" + i)) {
                cut.client.send(cut.request(10), RawSession.VERSION);
            }
        }

        while (describe().startOffset() < 10) {
            for (AcquiredRange range :
                    RawSession.ranges(ann.send(ann.request(10).setMaxWaitMs(20)))) {
                assertThat(ann.acknowledge(range.first(), range.last(), ACCEPT)).isEqualTo(ErrorCode.NONE);
            }
        }
    }

    @Test
    void theLastRequestAcknowledgesAndReleasesTheRest() throws Exception {
        ann.fetch(10);
        ann.epoch = -1;

        assertThat(ann.acknowledge(0, 3, ACCEPT)).isEqualTo(ErrorCode.NONE);

        assertThat(bob.fetch(10)).containsExactly(new AcquiredRange(4, 9, 2));
    }

    @Test
    void aForgottenPartitionIsNotFetchedButCanBeAcknowledged() throws Exception {
        ann.fetch(5);
        var forgotten =
                new ShareFetchRequestData.ForgottenTopic().setTopicId(queue.id).setPartitions(List.of(0));

        var response = ann.send(ann.request(5).setMaxWaitMs(0).setForgottenTopicsData(List.of(forgotten)));

        assertThat(RawSession.ranges(response)).isEmpty();
        assertThat(ann.acknowledge(0, 4, ACCEPT)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void partitionsTakeTurns() throws Exception {
        for (int partition = 0; partition < 3; partition++) {
            queue.produce(partition, 200);
            var load =
                    new ShareRequest.Await(new ShareKey(queue.name, queue.key().topicId(), partition));
            cluster.member(1)
                    .node()
                    .service(ShareGroups.class)
                    .access()
                    .ask(load, 90_000)
                    .get();
        }
        int[] deliveries = new int[3];

        for (int i = 0; i < 300; i++) {
            RawSession.partitions(ann.send(ann.request(1)))
                    .forEach(each -> deliveries[each.partitionIndex()] +=
                            each.acquiredRecords().size());
        }

        assertThat(deliveries).containsOnly(100);
    }

    @Test
    void wrongSessionsAndEpochsAreRefused() throws Exception {
        assertThat(bob.acknowledge(0, 0, ACCEPT)).isEqualTo(ErrorCode.INVALID_SHARE_SESSION_EPOCH);
        assertThat(bob.acknowledge(0, 0, ACCEPT)).isEqualTo(ErrorCode.SHARE_SESSION_NOT_FOUND);
        ann.fetch(1);
        ann.epoch = 7;
        assertThat(ann.send(ann.request(1)).errorCode()).isEqualTo(ErrorCode.INVALID_SHARE_SESSION_EPOCH.code());
    }

    @Test
    void invalidRequestsAreRefused() throws Exception {
        var opening = bob.request(1);
        opening.topics()
                .find(queue.id)
                .partitions()
                .find(0)
                .acknowledgementBatches()
                .add(new ShareFetchRequestData.AcknowledgementBatch());
        for (var request : List.of(
                opening,
                bob.request(1).setGroupId(null),
                bob.request(1).setMemberId(""),
                bob.request(1).setIsRenewAck(true))) {
            assertThat(bob.send(request).errorCode()).isEqualTo(ErrorCode.INVALID_REQUEST.code());
        }
        ann.fetch(10);
        assertThat(ann.acknowledge(0, 2, ACCEPT, ACCEPT)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(ann.acknowledge(0, 2)).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(ann.acknowledge(0, Long.MAX_VALUE, ACCEPT)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
    }

    @Test
    void oversizedRequestsAreRefused() throws Exception {
        var wide = bob.request(1);
        // With spare room, because this collection takes minutes to grow.
        var partitions = new ShareFetchRequestData.FetchPartitionCollection(200_000);
        wide.topics().find(queue.id).setPartitions(partitions);
        IntStream.rangeClosed(0, 100_000)
                .forEach(index -> partitions.add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(index)));
        var alternating = IntStream.rangeClosed(0, 200_000)
                .mapToObj(i -> i % 2 == 0 ? ACCEPT : RELEASE)
                .toArray(Acknowledgement.Type[]::new);
        ann.fetch(1);

        assertThat(bob.send(wide).errorMessage()).contains("at most 100000 partitions");
        assertThat(ann.acknowledge(0, 200_000, alternating)).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void aGroupThatDoesNotExistGetsNoRecords() throws Exception {
        var response = ann.send(ann.request(1).setGroupId("missing"));

        assertThat(RawSession.partitions(response))
                .hasSize(3)
                .allMatch(each -> each.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    @Test
    void renewalCanBeDisabled() throws Exception {
        ann.fetch(1);
        assertThat(ann.acknowledge(0, 0, RENEW)).isEqualTo(ErrorCode.NONE);

        queue.with("share.renew.acknowledge.enable", "false");

        assertThat(ann.acknowledge(0, 0, RENEW)).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
    }

    @Test
    void aResetReachesARunningPartition() throws Exception {
        ann.fetch(10);
        ann.acknowledge(0, 9, ACCEPT);

        queue.from(4);

        queue.awaitProgress(4, 6);
        assertThat(bob.fetch(10)).containsExactly(new AcquiredRange(4, 9, 1));
    }

    @Test
    void recordsAreDeletedInsideTheWindow() throws Exception {
        ann.fetch(4);

        admin.deleteRecords(Map.of(new TopicPartition(queue.name, 0), RecordsToDelete.beforeOffset(7)))
                .all()
                .get();

        assertThat(ann.acknowledge(0, 3, RELEASE)).isEqualTo(ErrorCode.NONE);
        assertThat(ann.fetch(10)).containsExactly(new AcquiredRange(7, 9, 1));
        ann.acknowledge(7, 9, ACCEPT);
        queue.awaitProgress(10, 0);
    }

    @Test
    void deadLettersGoToTheOwnTopicOfTheQueueIfTheNamedOneRefusesThem() throws Exception {
        queue.withDeadLetters().createDeadLetterTopic(1, false);
        ann.fetch(10);

        ann.acknowledge(0, 2, REJECT, ACCEPT, REJECT);

        queue.awaitProgress(3, 7);
        assertThat(queue.deadLetters()).extracting(ConsumerRecord::value).containsExactly("job-0", "job-2");
        assertThat(queue.deadLetterTopic()).startsWith("dlq." + queue.name + "-");
    }

    @Test
    void eachOfManyRejectedRecordsBecomesOneDeadLetter() throws Exception {
        int records = 10_000;
        IntFunction<String> value = index -> "x".repeat(index % 1_000 < 2 ? 1_000_000 >> (index / 2_000) : index % 50);
        queue.from(10)
                .with("share.partition.max.record.locks", "100000")
                .withDeadLetters()
                .createDeadLetterTopic(1, true);
        queue.produce(records, index -> new ProducerRecord<>(queue.name, 0, null, value.apply(index)));
        assertThat(ann.fetch(records)).containsExactly(new AcquiredRange(10, records + 9, 1));

        ann.acknowledge(10, records + 9, REJECT);

        queue.awaitProgress(records + 10, 0);
        assertThat(queue.deadLetters())
                .hasSize(records)
                .allMatch(letter -> value.apply((int) letter.offset()).equals(letter.value())
                        && Long.parseLong(WorkQueue.header(letter, "offset")) == letter.offset() + 10);
    }

    private ShareResponse.Described describe() {
        return cluster.member(1)
                .node()
                .service(ShareGroups.class)
                .access()
                .ask(new ShareRequest.Describe(queue.key()), 90_000)
                .join();
    }

    private int waitingFetch(RawSession session) throws IOException {
        int request = session.client.send(session.request(10), RawSession.VERSION);
        awaitMetric("sluice.share.waiting", queue.partitions);
        return request;
    }

    private static List<AcquiredRange> received(RawSession session, int request) throws IOException {
        return RawSession.ranges(session.client.receive(new ShareFetchResponseData(), RawSession.VERSION, request));
    }

    private static List<Long> baseOffsets(ShareFetchResponseData response) {
        MemoryRecords records =
                (MemoryRecords) RawSession.partitions(response).get(0).records();
        return Batch.in(records.buffer()).stream().map(Batch::baseOffset).toList();
    }

    private static void awaitMetric(String name, int value) {
        await().pollInterval(Duration.ofMillis(5))
                .untilAsserted(() ->
                        assertThat(cluster.member(1).metric(name)).as(name).isEqualTo(value));
    }
}
