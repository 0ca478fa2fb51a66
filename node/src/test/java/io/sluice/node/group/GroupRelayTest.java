/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupResponse.FetchedOffsets;
import io.sluice.actors.group.GroupResponse.Outcome;
import io.sluice.cluster.membership.Leaderships;
import io.sluice.cluster.membership.Peers;
import io.sluice.cluster.membership.RelayMeters;
import io.sluice.cluster.membership.ReplicaRouter;
import io.sluice.cluster.membership.TestBranch;
import io.sluice.cluster.membership.TestCluster;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.relay.CoordinatorLocator;
import io.sluice.cluster.relay.RelayLimits;
import io.sluice.cluster.relay.RelayLink;
import io.sluice.log.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups that another node coordinates, which answers when the test says so. */
class GroupRelayTest {
    private static final UUID OFFSETS = new UUID(5, 5);
    private static final int TIMEOUT_MS = 20_000;
    private static final int REQUESTS_MAX = 2;
    private static final int MESSAGE_BYTES_MAX = 2_000;
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.with(
            List.of(new MetadataRecord.TopicCreated(
                    OFFSETS, GroupCoordinators.TOPIC, true, List.of(new PartitionInfo(0, 0, List.of(1, 2))), Map.of())),
            1);

    private static final class Broker {
        final FakeCoordinators coordinators = new FakeCoordinators();
        final RelayMeters meters = new RelayMeters();
        final Peers peers;
        final GroupAccess access;
        final ClusterImage image = IMAGE;

        Broker(TestCluster cluster, int id) {
            Leaderships leaderships = new Leaderships();
            peers = new Peers(id);
            // With the same table, a late message from the other router would undo what the test puts there.
            ReplicaRouter.start(
                    TestBranch.of(cluster.system(id)), peers, new Leaderships(), (from, key, message) -> {});
            leaderships.led(OFFSETS, 0, 1, 1);
            access = new GroupRelay(
                    coordinators,
                    () -> image,
                    new CoordinatorLocator(InternalTopic.CONSUMER_OFFSETS, () -> IMAGE, leaderships, null),
                    new RelayLink(
                            TestBranch.of(cluster.system(id)),
                            "group",
                            peers,
                            new RelayLimits(REQUESTS_MAX, MESSAGE_BYTES_MAX, "the limit"),
                            meters,
                            Optional.empty()));
        }
    }

    private TestCluster cluster;
    private Broker coordinating;
    private Broker asking;

    @BeforeEach
    void start() {
        cluster = TestCluster.start(2, List.of(1));
        coordinating = new Broker(cluster, 1);
        asking = new Broker(cluster, 2);
        Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .until(() -> !coordinating.peers.brokers().isEmpty()
                        && !asking.peers.brokers().isEmpty());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private CompletableFuture<Outcome> delete() {
        return asking.access.ask(new DeleteGroup("billing"), TIMEOUT_MS);
    }

    private static <R> R get(CompletableFuture<R> future) throws Exception {
        return future.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Test
    void noMoreRequestsWaitThanAllowed() throws Exception {
        // Given
        CompletableFuture<Outcome> first = delete();
        CompletableFuture<Outcome> second = delete();
        Awaitility.await().until(() -> coordinating.coordinators.refusals.size() == REQUESTS_MAX);

        // When
        Outcome third = get(delete());

        // Then
        assertThat(third.error()).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(asking.meters.refused.sum()).isEqualTo(1);
        assertThat(asking.meters.waiting.get()).isEqualTo(REQUESTS_MAX);
        coordinating.coordinators.refusals.forEach(Runnable::run);
        assertThat(get(first).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(get(second).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        Awaitility.await().until(() -> asking.meters.waiting.get() == 0);
    }

    @Test
    void aLargeResponseArrivesInChunks() throws Exception {
        // Given
        for (int partition = 0; partition < 1_000; partition++) {
            coordinating.coordinators.commit("large", partition, 7L * partition);
        }
        for (int partition = 0; partition < 3_000; partition++) {
            coordinating.coordinators.commit("huge", partition, 0);
        }

        // Then
        assertThat(offsets(asking, "large").offsets())
                .hasSize(1_000)
                .isEqualTo(offsets(coordinating, "large").offsets());
        assertThat(offsets(asking, "huge").error()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(coordinating.meters.tooLarge.sum()).isEqualTo(1);
    }

    private static FetchedOffsets offsets(Broker broker, String group) throws Exception {
        return get(broker.access.ask(new FetchOffsets(group, null), TIMEOUT_MS));
    }

    @Test
    void whatIsTooLargeForTheWayIsRefusedAndCounted() throws Exception {
        NewOffset large = new NewOffset("orders", new UUID(0, 0), 0, 1, -1, "m".repeat(MESSAGE_BYTES_MAX));

        Committed answer =
                get(asking.access.ask(new Commit("billing", -1, "", null, -1, false, List.of(large)), TIMEOUT_MS));

        assertThat(answer.error()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(asking.meters.tooLarge.sum()).isEqualTo(1);
        assertThat(coordinating.coordinators.refusals).isEmpty();
    }
}
