/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/**
 * Feeds pipelines while they and the first one's transaction coordinator are killed in turn, and then checks their output.
 * {@code -Dsluice.program.kills} sets how often each of the two is killed.
 */
final class KillScenario {
    private static final int KILLS = Integer.getInteger("sluice.program.kills", 1);
    private static final int MOST_EXTRA_KILLS = 10;
    private static final int FEED_EVERY_MS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final TestCluster cluster;
    private final Reference reference;
    private final List<Pipeline> pipelines;
    private final List<Callable<Integer>> coordinators = new ArrayList<>();

    KillScenario(TestCluster cluster, Reference reference, Pipeline... pipelines) {
        this.cluster = cluster;
        this.reference = reference;
        this.pipelines = List.of(pipelines);
        coordinators.add(() -> transactionCoordinator(pipelines[0]));
    }

    /** Adds another coordinator. If one node has both roles, one kill serves both. */
    KillScenario alsoKilling(Callable<Integer> node) {
        coordinators.add(0, () -> awaiting(pipelines.get(0), "the coordinator").until(node, id -> id >= 0));
        return this;
    }

    void run() throws Exception {
        ScheduledExecutorService feeder = Executors.newSingleThreadScheduledExecutor();
        try {
            Future<?> feeding = feeder.scheduleWithFixedDelay(
                    () -> pipelines.forEach(Pipeline::feed), 0, FEED_EVERY_MS, TimeUnit.MILLISECONDS);
            killInTurn();
            assertThat(feeding).as("the input").isNotDone();
        } finally {
            feeder.shutdown();
        }
        await("the end of the input").until(feeder::isTerminated);
        for (Pipeline pipeline : pipelines) {
            awaiting(pipeline, "the complete output").untilAsserted(() -> {
                assertThat(reference.openTransactions(pipeline.outputTopic())).isEmpty();
                pipeline.assertOutputMatchesInput();
            });
        }
    }

    private void killInTurn() throws Exception {
        pipelines.forEach(this::awaitProgress);
        for (int kill = 0; kill < KILLS; kill++) {
            killCoordinators();
            kill(pipelines);
        }
        // A kill can miss the transaction that it aims at, and a run in which nothing was aborted proves little.
        for (Pipeline pipeline : pipelines) {
            for (int extra = 0; !hasAbortedRecords(pipeline); extra++) {
                assertThat(extra).as("extra kills that left no aborted record").isLessThan(MOST_EXTRA_KILLS);
                kill(List.of(pipeline));
            }
        }
    }

    private void killCoordinators() throws Exception {
        List<Callable<Integer>> left = new ArrayList<>(coordinators);
        while (!left.isEmpty()) {
            cluster.makeWhole();
            cluster.awaitTrusted();
            Map<Callable<Integer>, Integer> nodes = new HashMap<>();
            for (Callable<Integer> coordinator : left) {
                nodes.put(coordinator, coordinator.call());
            }
            int victim = nodes.get(left.get(0));
            cluster.node(victim).kill();
            left.removeIf(coordinator -> nodes.get(coordinator) == victim);
            pipelines.forEach(this::awaitProgress);
        }
        cluster.makeWhole();
    }

    private int transactionCoordinator(Pipeline pipeline) {
        long producerId = awaitOpenTransaction(pipeline);
        return awaiting(pipeline, "the coordinator")
                .until(() -> reference.coordinatorOf(producerId), Optional::isPresent)
                .orElseThrow();
    }

    private void kill(List<Pipeline> victims) throws Exception {
        for (Pipeline pipeline : victims) {
            awaitOpenTransaction(pipeline);
            pipeline.kill();
        }
        victims.forEach(this::awaitProgress);
    }

    /** Returns the id of the transaction's producer. */
    private long awaitOpenTransaction(Pipeline pipeline) {
        String topic = pipeline.outputTopic();
        return awaiting(pipeline, "an open transaction")
                .until(() -> reference.openTransactions(topic), open -> !open.isEmpty())
                .get(0);
    }

    /** Waits until a record that is not written yet has been committed. */
    private void awaitProgress(Pipeline pipeline) {
        String topic = pipeline.outputTopic();
        long end = awaiting(pipeline, "the first output")
                .until(() -> reference.sumOfEndOffsets(topic, READ_UNCOMMITTED), sum -> sum > 0);
        Set<ReadRecord> written = Set.copyOf(reference.records(topic, READ_UNCOMMITTED));
        // Asking for offsets is much cheaper than reading, but an abort moves them too.
        awaiting(pipeline, "a new marker").until(() -> reference.sumOfEndOffsets(topic, READ_COMMITTED) > end);
        awaiting(pipeline, "a new commit").until(() -> !written.containsAll(reference.records(topic, READ_COMMITTED)));
    }

    /** Whether a committed record follows one that only read_uncommitted shows. */
    private boolean hasAbortedRecords(Pipeline pipeline) {
        String topic = pipeline.outputTopic();
        Set<ReadRecord> committed = Set.copyOf(reference.records(topic, READ_COMMITTED));
        Map<Integer, Long> last =
                committed.stream().collect(Collectors.toMap(ReadRecord::partition, ReadRecord::offset, Math::max));
        return reference.records(topic, READ_UNCOMMITTED).stream()
                .anyMatch(record ->
                        !committed.contains(record) && record.offset() < last.getOrDefault(record.partition(), 0L));
    }

    private ConditionFactory awaiting(Pipeline pipeline, String what) {
        return await(what + " in " + pipeline.outputTopic())
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .ignoreExceptionsMatching(Reference::isTemporary)
                .failFast(pipeline::assertRunning);
    }
}
