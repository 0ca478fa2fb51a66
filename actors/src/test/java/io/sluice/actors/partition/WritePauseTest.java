/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The pause for a backup at a real leader. */
class WritePauseTest {
    private final PartitionRig rig = new PartitionRig();
    private final CompletableFuture<Void> resume = new CompletableFuture<>();
    private final BlockingQueue<Consumer<Enroller.Verdict>> enrolments = new LinkedBlockingQueue<>();
    private ActorRef<PartitionCommand> replica;
    private PartitionHandle leader;

    @BeforeEach
    void lead() throws Exception {
        rig.enroller = (enrolment, partition, reply) -> enrolments.add(reply);
        rig.clock = () -> Instant.EPOCH;
        replica = rig.spawn(0);
        leader = rig.awaitLead();
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void earlierAppendsArePinnedAndLaterOnesWaitInTheirOrder() throws Exception {
        var earlier = PartitionRig.append(leader, 1);
        pause(resume);
        var client = PartitionRig.append(leader, 1);
        var coordinator = new CompletableFuture<AppendResult>();
        leader.append(ByteBuffer.allocate(1), AppendOrigin.COORDINATOR, (short) 1, 1_000, coordinator::complete);
        var marker = new CompletableFuture<AppendResult>();
        leader.endTransaction(
                new TransactionMarker(leader.partition(), leader.leaderEpoch(), 7, (short) 0, false, (short) 1, 0, 1),
                marker::complete);
        assertThat(settledEnd()).isEqualTo(rig.store(0).pinnedEnd).isOne();

        resume.complete(null);

        assertThat(List.of(earlier, client, coordinator, marker, PartitionRig.append(leader, 1)))
                .extracting(result -> ((AppendResult.Appended) result.get()).baseOffset())
                .containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    @Test
    void aBatchThatItsCoordinatorAllowsDuringThePauseWaitsToo() throws Exception {
        var batch = new CompletableFuture<AppendResult>();
        leader.append(
                ByteBuffer.allocate(1),
                new Enrolment("a", 7, (short) 0, Enrolment.Mode.VERIFY),
                (short) 1,
                1_000,
                batch::complete);
        pause(resume);

        PartitionRig.next(enrolments).accept(Enroller.Verdict.enrolled(new TransactionNumber(0, 1)));

        assertWaitsForResume(batch);
    }

    @Test
    void aBatchThatIsValidatedDuringThePauseWaitsToo() throws Exception {
        var verdict = new CompletableFuture<AppendResult.Rejected>();
        rig.validator = batches -> verdict;
        replica.tell(new PartitionCommand.Configure(LogConfig.DEFAULTS));
        var batch = PartitionRig.append(leader, 1);
        pause(resume);

        verdict.complete(null);

        assertWaitsForResume(batch);
    }

    @Test
    void aPartitionThatWasIdleInOnePauseObeysTheNext() throws Exception {
        var first = new CompletableFuture<Void>();
        pause(first);
        first.complete(null);

        pause(resume);

        assertWaitsForResume(PartitionRig.append(leader, 1));
    }

    @Test
    void aSecondBackupCannotEndThePause() throws Exception {
        pause(resume);

        assertThatThrownBy(() -> pause(CompletableFuture.completedFuture(null))).hasMessageContaining("another backup");

        assertWaitsForResume(PartitionRig.append(leader, 1));
    }

    @Test
    void aLeaderThatEndsRefusesWhatWaits() throws Exception {
        pause(resume);
        var held = PartitionRig.append(leader, 1);

        replica.tell(PartitionCommand.Stop.INSTANCE);

        assertThat(held.get()).isEqualTo(ReadablePartition.NOT_LEADER);
        assertThatThrownBy(() -> pause(resume)).hasMessageContaining("the leader of t-0 has changed");
    }

    @Test
    void aLogThatFailsAfterThePauseAnswersEveryAppend() throws Exception {
        pause(resume);
        var held = List.of(PartitionRig.append(leader, 1), PartitionRig.append(leader, 1));
        rig.store(0).failing = "prepare";

        resume.complete(null);

        assertThat(held).allSatisfy(append -> assertThat(append.get()).isInstanceOf(AppendResult.Rejected.class));
    }

    @Test
    void aPinThatFailsCostsOnlyTheBackup() throws Exception {
        rig.store(0).failing = "pin";

        assertThatThrownBy(() -> pause(resume)).hasMessageContaining("could not pin the log of t-0");

        assertThat(PartitionRig.append(leader, 1).get()).isInstanceOf(AppendResult.Appended.class);
    }

    private void pause(CompletableFuture<Void> until) throws Exception {
        leader.pin(Path.of("pins"), null, until).get();
    }

    private void assertWaitsForResume(CompletableFuture<AppendResult> append) throws Exception {
        assertThat(settledEnd()).isZero();
        resume.complete(null);
        assertThat(append.get()).isInstanceOf(AppendResult.Appended.class);
    }

    /** Deleting nothing makes the leader write all that it has accepted. */
    private long settledEnd() throws Exception {
        var end = new CompletableFuture<Long>();
        leader.deleteRecords(0, (error, start) -> end.complete(leader.view().logEndOffset()));
        return end.get();
    }
}
