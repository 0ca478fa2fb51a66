/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaOrigin;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica never goes on as if a failed operation of its disk had succeeded. */
class StorageFailureTest {
    private final PartitionRig rig = new PartitionRig();

    @AfterEach
    void stopTheRig() {
        rig.close();
    }

    @Test
    void aReplicaLeadsOnlyOnceItsPromiseIsStored() throws Exception {
        rig.storeFailure = new IOException("input/output error");
        rig.spawn(0);
        ReplicaState promise = PartitionRig.next(rig.notStored);
        assertThat(PartitionRig.next(rig.notStored)).as("the retry").isEqualTo(promise);
        assertThat(rig.leads).isEmpty();

        rig.storeFailure = null;

        assertThat(rig.awaitLead().leaderEpoch()).isEqualTo(rig.promised(0));
    }

    @Test
    void aLogThatFailsToCloseIsTrustedOnlyUntilTheNextBoot() throws Exception {
        UUID boot = new UUID(2, 2);
        rig.origin = new ReplicaOrigin(new UUID(1, 1), boot, true, false);
        ActorRef<PartitionCommand> replica = rig.spawn(0);
        rig.awaitLead();
        rig.store(0).failing = "close";

        replica.tell(PartitionCommand.Stop.INSTANCE);

        PartitionRig.next(rig.stopped);
        assertThat(rig.states.get(new ReplicaKey(PartitionRig.TOPIC, 0)).boot()).isEqualTo(boot);
    }

    @Test
    void aReplicaThatCannotTruncateDoesNotFollow() throws Exception {
        ActorRef<PartitionCommand> replica = rig.spawnFollower(0);
        PartitionRig.next(rig.seeks);
        rig.store(0).failing = "truncateTo";

        replica.tell(new PartitionCommand.FromReplica(2, new ReplicaMessage.Leading(3, 0, 0)));

        assertThat(PartitionRig.next(rig.failures)).contains("truncateTo failed");
        assertThat(rig.follows).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAppendThatFailsBeforeItsWriteIsRefused(boolean withError) throws Exception {
        PartitionHandle leader = rig.lead(0);
        rig.store(0).failsWithError = withError;
        rig.store(0).failing = "prepare";

        AppendResult result = PartitionRig.append(leader, 5).get(90, TimeUnit.SECONDS);

        assertThat(result).hasFieldOrPropertyWithValue("error", ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(PartitionRig.next(rig.failures)).contains("prepare failed");
    }

    @Test
    void aFailedDeletionOfRecordsTakesThePartitionOffline() throws Exception {
        assertThat(failingDeletion(rig.lead(0))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        assertThat(PartitionRig.next(rig.failures)).contains("deleteRecordsBefore failed");
    }

    @Test
    void aDeletionOfRecordsOnAFullDiskLeavesThePartitionOnline() throws Exception {
        PartitionHandle leader = rig.lead(0);
        rig.store(0).diskFull = true;

        assertThat(failingDeletion(leader)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

        rig.store(0).diskFull = false;
        assertThat(PartitionRig.append(leader, 5).get(90, TimeUnit.SECONDS)).isInstanceOf(AppendResult.Appended.class);
    }

    @Test
    void aLogIsOpenedOnceTheDiskHasSpace() throws Exception {
        rig.openFailure = new DiskFullException("No space left on device", null);
        rig.spawn(0);
        PartitionRig.next(rig.notOpened);

        rig.openFailure = null;

        assertThat(rig.awaitLead().isClosed()).isFalse();
        assertThat(rig.failures).isEmpty();
    }

    private ErrorCode failingDeletion(PartitionHandle leader) throws Exception {
        rig.store(0).failing = "deleteRecordsBefore";
        CompletableFuture<ErrorCode> answer = new CompletableFuture<>();
        leader.deleteRecords(0, (error, logStart) -> answer.complete(error));
        return answer.get(90, TimeUnit.SECONDS);
    }

    @Test
    void aFailedCompactionDoesNotReplaceTheRecords() throws Exception {
        ActorRef<PartitionCommand> replica = rig.spawn(0);
        rig.awaitLead();
        CompletableFuture<String> outcome = new CompletableFuture<>();
        rig.store(0).compaction = new PartitionStore.CompactionRun() {
            @Override
            public void run() throws IOException {
                throw new IOException("input/output error");
            }

            @Override
            public void apply() {
                outcome.complete("applied");
            }

            @Override
            public void discard() {
                outcome.complete("discarded");
            }
        };

        replica.tell(PartitionCommand.Compact.INSTANCE);

        assertThat(outcome.get(90, TimeUnit.SECONDS)).isEqualTo("discarded");
    }

    @Test
    void aLeaderThatHasLostWhatASnapshotHoldsIsNotFollowed() throws Exception {
        rig.snapshots = new OneSnapshot(new LogSnapshots.Point(10, 1), 0);
        ActorRef<PartitionCommand> replica = rig.spawnFollower(0);
        PartitionRig.next(rig.seeks);

        replica.tell(
                new PartitionCommand.FetchAnswered(2, new ReplicaMessage.Diverging(3, 1, 1, 9, 0), null, () -> {}));

        assertThat(PartitionRig.next(rig.failures)).contains("committed records were lost");
    }

    private record OneSnapshot(LogSnapshots.Point newest, long deletableBefore) implements LogSnapshots {
        @Override
        public void fetch(int broker, long endOffsetMin, Consumer<String> done) {}

        @Override
        public void discardBeyond(long offset) {}
    }
}
