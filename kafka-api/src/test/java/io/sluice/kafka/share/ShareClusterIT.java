/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.core.StateRange;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.ErrorCode;
import io.sluice.queues.share.ShareGroups;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consumers, share partitions, their state and their dead letters on different nodes. */
@Timeout(240)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class ShareClusterIT {
    private static final UUID OWNER = new UUID(1, 1);

    private static Cluster cluster;
    private static Admin admin;

    private WorkQueue queue;
    private Cluster.Member other;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = WorkQueue.start(folder, 3, Map.of("group.share.max.partition.max.record.locks", "100000"));
        admin = cluster.admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @BeforeEach
    void createQueue() throws Exception {
        queue = new WorkQueue(cluster, admin, 1).from(0);
        other = cluster.otherThan(queue.leader().id());
    }

    @Test
    void anotherNodeNamesTheLeader() throws Exception {
        try (RawSession session = new RawSession(other.client(), queue, "ann")) {
            var response = session.send(session.request(1));

            var partition = RawSession.partitions(response).get(0);
            assertThat(partition.errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
            assertThat(response.nodeEndpoints()
                            .find(partition.currentLeader().leaderId())
                            .port())
                    .isEqualTo(queue.leader().port());
        }
    }

    @Test
    void anotherNodeWaitsAcquiresAndAcknowledges() throws Exception {
        queue.withDeadLetters().createDeadLetterTopic(other.id(), true);
        var available =
                other.node().service(ShareGroups.class).access().ask(new ShareRequest.Await(queue.key()), 90_000);
        queue.produce(0, 10);
        assertThat(available.get()).isEqualTo(ShareResponse.Done.OK);
        assertThat(acquire(6)).containsExactly(new AcquiredRange(0, 5, 1));

        acknowledge(List.of(
                new Acknowledgement(0, 1, Acknowledgement.Type.REJECT),
                new Acknowledgement(2, 2, Acknowledgement.Type.RELEASE)));

        queue.awaitProgress(2, 8);
        assertThat(queue.deadLetters()).extracting(ConsumerRecord::value).containsExactly("job-0", "job-1");
        assertThat(ask(new ShareRequest.Describe(queue.key())))
                .extracting(ShareResponse.Described::acquired, ShareResponse.Described::failed)
                .containsExactly(3L, 1L);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aNewLeaderReadsAStateOfSeveralPagesWithItsDueTimes() throws Exception {
        int ranges = StateRange.MAX_PER_MESSAGE + 500;
        queue.with("share.partition.max.record.locks", "100000").produce(0, 2 * ranges);
        acquire(2 * ranges);
        acknowledge(LongStream.range(0, ranges)
                .mapToObj(i -> i % 2 == 0
                        ? new Acknowledgement(2 * i + 1, 2 * i + 1, Acknowledgement.Type.RELEASE, 3_600_000 - i)
                        : new Acknowledgement(2 * i + 1, 2 * i + 1, Acknowledgement.Type.ACCEPT))
                .toList());
        ShareResponse.Delays before =
                ask(new ShareRequest.Describe(queue.key())).delays();

        queue.leader().stop();

        assertThat(ask(new ShareRequest.Describe(queue.key())).delays())
                .extracting(ShareResponse.Delays::records, ShareResponse.Delays::nextDueMs)
                .containsExactly(ranges / 2L, before.nextDueMs());
        List<AcquiredRange> again = new ArrayList<>(acquire(2 * ranges));
        again.addAll(acquire(2 * ranges));
        assertThat(again)
                .isEqualTo(LongStream.range(0, ranges)
                        .mapToObj(i -> new AcquiredRange(2 * i, 2 * i, 1))
                        .toList());
    }

    private List<AcquiredRange> acquire(int records) {
        ask(new ShareRequest.Await(queue.key()));
        return ask(new ShareRequest.Acquire(queue.key(), OWNER, records, Integer.MAX_VALUE, 0, true))
                .ranges();
    }

    private void acknowledge(List<Acknowledgement> acknowledgements) {
        assertThat(ask(new ShareRequest.Acknowledge(queue.key(), OWNER, acknowledgements)))
                .isEqualTo(ShareResponse.Done.OK);
    }

    private <R extends ShareResponse> R ask(ShareRequest<R> request) {
        return await().until(
                        () -> other.node()
                                .service(ShareGroups.class)
                                .access()
                                .ask(request, 30_000)
                                .get(),
                        response -> !response.isRetriable());
    }
}
