/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.TestCluster;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/**
 * Feeds a pipeline while its transaction coordinator and the pipeline itself are killed in turn, and then checks its output.
 * {@code -Dsluice.program.kills} sets how often each of the two is killed.
 */
final class KillScenario {
    private static final int KILLS = Integer.getInteger("sluice.program.kills", 1);
    private static final int MOST_EXTRA_KILLS = 10;
    private static final int FEED_EVERY_MS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final TestCluster cluster;
    private final Reference reference;
    private final Pipeline pipeline;
    private final String topic;

    KillScenario(TestCluster cluster, Reference reference, Pipeline pipeline) {
        this.cluster = cluster;
        this.reference = reference;
        this.pipeline = pipeline;
        this.topic = pipeline.outputTopic();
    }

    void run() throws Exception {
        ScheduledExecutorService feeder = Executors.newSingleThreadScheduledExecutor();
        try {
            Future<?> feeding = feeder.scheduleWithFixedDelay(pipeline::feed, 0, FEED_EVERY_MS, TimeUnit.MILLISECONDS);
            killInTurn();
            assertThat(feeding).as("the input").isNotDone();
        } finally {
            feeder.shutdown();
        }
        await("the end of the input").until(feeder::isTerminated);
        awaiting("the complete output").untilAsserted(() -> {
            assertThat(reference.openTransactions(topic)).isEmpty();
            pipeline.assertOutputMatchesInput();
        });
    }

    private void killInTurn() throws Exception {
        awaitProgress();
        for (int kill = 0; kill < KILLS; kill++) {
            killCoordinator();
            killPipeline();
        }
        // A kill can miss the transaction that it aims at, and a run in which nothing was aborted proves little.
        for (int extra = 0; !hasAbortedRecords(); extra++) {
            assertThat(extra).as("extra kills that left no aborted record").isLessThan(MOST_EXTRA_KILLS);
            killPipeline();
        }
    }

    private void killCoordinator() {
        cluster.makeWhole();
        cluster.awaitTrusted();
        long producerId = awaitOpenTransaction();
        int coordinator = awaiting("the coordinator")
                .until(() -> reference.coordinatorOf(producerId), Optional::isPresent)
                .orElseThrow();
        cluster.node(coordinator).kill();
        awaitProgress();
        cluster.makeWhole();
    }

    private void killPipeline() throws Exception {
        awaitOpenTransaction();
        pipeline.kill();
        awaitProgress();
    }

    /** Returns the id of the transaction's producer. */
    private long awaitOpenTransaction() {
        return awaiting("an open transaction")
                .until(() -> reference.openTransactions(topic), open -> !open.isEmpty())
                .get(0);
    }

    /** Waits until a record that is not written yet has been committed. */
    private void awaitProgress() {
        long end = awaiting("the first output")
                .until(() -> reference.sumOfEndOffsets(topic, READ_UNCOMMITTED), sum -> sum > 0);
        Set<ReadRecord> written = Set.copyOf(reference.records(topic, READ_UNCOMMITTED));
        // Asking for offsets is much cheaper than reading, but an abort moves them too.
        awaiting("a new marker").until(() -> reference.sumOfEndOffsets(topic, READ_COMMITTED) > end);
        awaiting("a new commit").until(() -> !written.containsAll(reference.records(topic, READ_COMMITTED)));
    }

    /** Whether a committed record follows one that only read_uncommitted shows. */
    private boolean hasAbortedRecords() {
        Set<ReadRecord> committed = Set.copyOf(reference.records(topic, READ_COMMITTED));
        Map<Integer, Long> last =
                committed.stream().collect(Collectors.toMap(ReadRecord::partition, ReadRecord::offset, Math::max));
        return reference.records(topic, READ_UNCOMMITTED).stream()
                .anyMatch(record ->
                        !committed.contains(record) && record.offset() < last.getOrDefault(record.partition(), 0L));
    }

    private ConditionFactory awaiting(String what) {
        return await(what + " in " + topic)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .ignoreExceptionsMatching(Reference::isTemporary)
                .failFast(pipeline::assertRunning);
    }
}
