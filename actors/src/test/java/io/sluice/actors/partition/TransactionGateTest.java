/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.actors.dispatch.CallerThread;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Compression;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Transactional batches and markers at a real leader. The test plays the coordinator. */
@Timeout(90)
class TransactionGateTest {
    private static final Enrolment ENROLMENT = new Enrolment("a", 7, (short) 0, Enrolment.Mode.VERIFY);
    private static final Enroller.Verdict SECOND_TRANSACTION = Enroller.Verdict.enrolled(new TransactionNumber(0, 2));

    private final PartitionRig rig = new PartitionRig();
    private final BlockingQueue<Consumer<Enroller.Verdict>> questions = new LinkedBlockingQueue<>();
    private final AtomicLong nowMs = new AtomicLong();
    private ActorRef<PartitionCommand> replica;
    private PartitionHandle leader;
    private CompletableFuture<AppendResult> waiting;
    private Consumer<Enroller.Verdict> coordinator;

    @BeforeEach
    void aBatchWaitsForTheCoordinator() throws Exception {
        rig.enroller = (enrolment, partition, reply) -> questions.add(reply);
        rig.clock = () -> Instant.ofEpochMilli(nowMs.get());
        replica = rig.spawn(0);
        leader = rig.awaitLead();
        waiting = append();
        coordinator = questions.take();
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void otherProducersPassItButItsOwnBatchesDoNot() throws Exception {
        CompletableFuture<AppendResult> second = append();
        AppendResult plain = PartitionRig.append(leader, 10).get();

        coordinator.accept(SECOND_TRANSACTION);

        assertThat(List.of(plain, waiting.get(), second.get()))
                .extracting(result -> ((AppendResult.Appended) result).baseOffset())
                .containsExactly(0L, 1L, 2L);
        assertThat(questions).isEmpty();
    }

    @Test
    void aNetworkThreadThatBringsTheAnswerDoesNotCheckALargeBatchBehindIt() throws Exception {
        // Given
        CompletableFuture<AppendResult> large = new CompletableFuture<>();
        ByteBuffer batch = BatchBuilder.create()
                .compression(Compression.LZ4)
                .add(0, null, new byte[AppendWork.CALLER_MAX])
                .build();
        leader.append(batch, ENROLMENT, (short) 1, 1_000, large::complete);

        try (CallerThread network = new CallerThread("network")) {
            // The mailbox is idle once the network thread has run it.
            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                network.round(() -> {
                            var unused = PartitionRig.append(leader, 1);
                        })
                        .get();
                return rig.store(0).preparedBy == network;
            });

            // When
            network.round(() -> coordinator.accept(SECOND_TRANSACTION)).get();

            // Then
            assertThat(((AppendResult.Appended) large.get()).baseOffset())
                    .isEqualTo(((AppendResult.Appended) waiting.get()).baseOffset() + 1);
            assertThat(rig.store(0).preparedBy).isNotSameAs(network);
        }
    }

    @Test
    void itIsRefusedIfItsMarkerOvertakesTheAnswer() throws Exception {
        abort(2, leader.leaderEpoch());

        coordinator.accept(SECOND_TRANSACTION);

        assertRefused(waiting.get(), ErrorCode.CONCURRENT_TRANSACTIONS);
    }

    @Test
    void itIsRefusedIfTheCoordinatorIsSilent() throws Exception {
        nowMs.set(Enrolments.WAIT_MAX_MS);

        assertRefused(waiting.get(), ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(rig.meters.enrolmentsUnanswered.sum()).isOne();
    }

    @Test
    void itIsRefusedIfTheLeadershipEnds() throws Exception {
        replica.tell(PartitionCommand.Stop.INSTANCE);

        assertRefused(waiting.get(), ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aLateMarkerDoesNotEndTheNextTransaction() throws Exception {
        coordinator.accept(SECOND_TRANSACTION);
        waiting.get();

        assertThat(abort(1, leader.leaderEpoch())).isInstanceOf(AppendResult.Duplicate.class);
        assertThat(leader.view().logEndOffset()).isOne();
    }

    @Test
    void aMarkerThatFindsTheDiskFullLeavesItsTransactionOpen() throws Exception {
        coordinator.accept(SECOND_TRANSACTION);
        waiting.get();
        rig.store(0).diskFull = true;

        AppendResult failed = abort(2, leader.leaderEpoch());
        rig.store(0).diskFull = false;
        PartitionRig.append(leader, 10).get();

        assertRefused(failed, ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(abort(1, leader.leaderEpoch())).isInstanceOf(AppendResult.Duplicate.class);
        assertThat(abort(2, leader.leaderEpoch())).isInstanceOf(AppendResult.Appended.class);
    }

    @Test
    void aMarkerForAnotherLeaderEpochIsRefused() throws Exception {
        assertRefused(abort(2, leader.leaderEpoch() + 1), ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void compactionLearnsThatAMissingReplicaMayNeedTheMarkers() throws Exception {
        replica.tell(PartitionCommand.Compact.INSTANCE);

        replica.tell(new PartitionCommand.ChangeSet(new ReplicaSet(1, List.of(1), 2)));
        replica.tell(PartitionCommand.Compact.INSTANCE);

        assertThat(rig.store(0).plannedWithAllReplicas.take()).isTrue();
        assertThat(rig.store(0).plannedWithAllReplicas.take()).isFalse();
    }

    private CompletableFuture<AppendResult> append() {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        leader.append(ByteBuffer.allocate(10), ENROLMENT, (short) -1, 90_000, result::complete);
        return result;
    }

    private AppendResult abort(long sequence, int leaderEpoch) throws Exception {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        leader.endTransaction(
                new TransactionMarker(leader.partition(), leaderEpoch, 7, (short) 0, false, (short) 1, 0, sequence),
                result::complete);
        return result.get();
    }

    private static void assertRefused(AppendResult result, ErrorCode error) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(error));
    }
}
