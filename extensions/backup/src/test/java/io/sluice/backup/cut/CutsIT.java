/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.cut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.sluice.actors.partition.PartitionCommand;
import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.backup.cut.CutRequest.Step;
import io.sluice.cluster.sharding.LocalPartitions;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.node.Node;
import io.sluice.node.Service;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Patience;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Cuts of real clusters. The test is in this module because replicas need its listeners. */
class CutsIT {
    private static final int PARTITIONS = 6;
    private static final Duration ENDLESS = Duration.ofHours(1);

    private final AtomicLong serial = new AtomicLong();

    @TempDir
    Path folder;

    private Cluster cluster;
    private UUID topic;
    private volatile Node coordinator;

    private record WithCuts(List<?> parts) implements Service.Instance {}

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aChainOfWritesAcrossNodesIsNeverCutOutOfOrder() throws Exception {
        // Given a writer that visits the partitions in turn, and waits for each answer
        start(3, ENDLESS);
        AtomicLong written = new AtomicLong();
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> {
                    while (!enough.get()) {
                        assertWritten(append((int) (written.get() % PARTITIONS)));
                        written.incrementAndGet();
                        LockSupport.parkNanos(50_000);
                    }
                },
                OwnThread::start);

        try {
            for (int round = 0; round < 20; round++) {
                long before = await().until(written::get, count -> count > 0);

                // When
                List<Long> ends = ends(take());

                // Then the cut has the first n writes, and no other
                long count = ends.stream().mapToLong(end -> end).sum();
                assertThat(count).isGreaterThanOrEqualTo(before);
                assertThat(ends)
                        .isEqualTo(IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> (count + PARTITIONS - 1 - partition) / PARTITIONS)
                                .toList());
                cuts(coordinator).release(serial.get());
            }
        } finally {
            enough.set(true);
        }
        Patience.resultOf(writer);
        awaitNoPins();
    }

    @Test
    void aPauseThatEndsByItselfLetsWritesGoOnAndInvalidatesTheCut() throws Exception {
        start(1, Duration.ofMillis(300));

        assertThat(failureWith(Step.RESUME, () -> assertWritten(append(0))))
                .hasMessageContainingAll("within 300 ms", "sluice.backup.pause.max.ms");
    }

    @Test
    void aLeaderThatIsDeposedDuringThePauseInvalidatesTheCut() throws Exception {
        start(3, ENDLESS);
        PartitionHandle leader = leader(0);
        Node follower =
                cluster.otherThan(controller().leadership(topic, 0).brokerId()).node();

        assertThat(failureWith(Step.RESUME, () -> {
                    follower.service(LocalPartitions.class).tell(topic, 0, PartitionCommand.Campaign.INSTANCE);
                    await().until(leader::isClosed);
                    follower.service(LocalPartitions.class).tell(topic, 0, PartitionCommand.Withdraw.INSTANCE);
                }))
                .hasMessageContaining("the leader of t-0 has changed");

        awaitNoPins();
    }

    @Test
    void theOthersGoOnWhenTheCoordinatorVanishesDuringThePause() throws Exception {
        // Given
        start(3, ENDLESS);
        List<CompletableFuture<AppendResult>> held = new ArrayList<>();

        // When
        assertThat(failureWith(Step.RESUME, () -> {
                    int elsewhere = IntStream.range(0, PARTITIONS)
                            .filter(index -> coordinator.leader(topic, index) == null)
                            .findFirst()
                            .orElseThrow();
                    held.add(append(elsewhere));
                    cluster.member(coordinator.id()).stop();
                }))
                .isInstanceOf(IOException.class);

        // Then writes resume, and the two nodes that are left can take a cut
        assertWritten(held.get(0));
        awaitNoPins();
        Readiness.awaitTopic(cluster.nodes(), "t");
        assertThat(ends(take())).hasSize(PARTITIONS).containsOnlyOnce(1L);
    }

    @Test
    void aTopicThatIsCreatedJustBeforeThePauseInvalidatesTheCut() throws Exception {
        start(1, ENDLESS);

        assertThat(failureWith(Step.PAUSE, () -> cluster.topic("late", 1, 1)))
                .hasMessageContaining("topics were created");

        assertWritten(append(0));
    }

    @Test
    void aLateCoordinatorCannotDisplaceANewerCut() throws Exception {
        start(1, ENDLESS);
        Cut newer = take();

        assertThatThrownBy(() -> attempt(serial.get() - 1)).hasMessageContaining("a newer backup");

        assertThat(ends(newer)).hasSize(PARTITIONS);
    }

    @Test
    void aStartRemovesThePinsOfAKilledProcess() throws Exception {
        start(1, ENDLESS);
        cluster.member(1).stop();
        Files.createDirectories(folder.resolve("backup-pins/1-1"));

        cluster.member(1).start();

        assertThat(folder.resolve("backup-pins")).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aNodeMayLeadMorePartitionsThanFitIntoOneRequest() throws Exception {
        start(1, ENDLESS);
        cluster.topic("wide", CutRequest.PARTITIONS_MAX + 1, 1);
        topic = controller().metadata().topic("wide").orElseThrow().id();

        Cut cut = take();

        assertThat(ends(cut)).hasSize(CutRequest.PARTITIONS_MAX + 1);
    }

    private void start(int nodes, Duration pauseMax) throws Exception {
        Service service =
                (node, context) -> new WithCuts(List.of(new Cuts(node, context, pauseMax), context.partitions()));
        cluster =
                new Cluster(folder, nodes, id -> Map.of()).withNodes(options -> options.withServices(List.of(service)));
        cluster.start().topic("t", PARTITIONS, nodes);
        topic = controller().metadata().topic("t").orElseThrow().id();
    }

    /** The controller may still move to its preferred node. */
    private Cut take() {
        return await().ignoreException(IOException.class)
                .until(
                        () -> {
                            coordinator = controller();
                            return cuts(coordinator).take(serial.incrementAndGet());
                        },
                        Objects::nonNull);
    }

    private void attempt(long number) throws Exception {
        Cuts cuts = cuts(controller());
        cuts.attempt(number, 1, cuts.calls::ask);
    }

    /** Runs the action just before a step, in the first attempt that gets so far. Returns that attempt's failure, or null. */
    private Throwable failureWith(Step step, Executable action) {
        AtomicBoolean done = new AtomicBoolean();
        return await().until(
                        () -> {
                            coordinator = controller();
                            Cuts cuts = cuts(coordinator);
                            return catchThrowable(() -> cuts.attempt(serial.incrementAndGet(), 1, (node, request) -> {
                                if (request.step() == step && !done.getAndSet(true)) {
                                    assertDoesNotThrow(action);
                                }
                                return cuts.calls.ask(node, request);
                            }));
                        },
                        failure -> done.get());
    }

    private List<Long> ends(Cut cut) {
        Map<Integer, Long> ends = new TreeMap<>();
        cut.partitionsByNode()
                .forEach((node, partitions) -> partitions.stream()
                        .filter(partition -> partition.topicId().equals(topic))
                        .map(TopicPartition::partition)
                        .forEach(index -> ends.put(
                                index,
                                cuts(cluster.member(node).node())
                                        .pinned(serial.get(), topic, index)
                                        .orElseThrow()
                                        .endOffset())));
        return List.copyOf(ends.values());
    }

    private void awaitNoPins() {
        await().untilAsserted(() -> cluster.nodes()
                .forEach(node -> assertThat(folder.resolve("node-" + node.id() + "/backup-pins"))
                        .doesNotExist()));
    }

    private CompletableFuture<AppendResult> append(int partition) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        leader(partition)
                .append(
                        BatchBuilder.create().add(0, null, null).build(),
                        AppendOrigin.CLIENT,
                        (short) 1,
                        0,
                        result::complete);
        return result;
    }

    private static void assertWritten(CompletableFuture<AppendResult> append) {
        assertThat(Patience.resultOf(append)).isInstanceOf(AppendResult.Appended.class);
    }

    private PartitionHandle leader(int partition) {
        return cluster.nodes().stream()
                .map(node -> node.leader(topic, partition))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
    }

    private Node controller() {
        return await("a controller")
                .until(
                        () -> cluster.nodes().stream()
                                .filter(node -> node.controllerId() == node.id())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static Cuts cuts(Node node) {
        return node.service(Cuts.class);
    }
}
