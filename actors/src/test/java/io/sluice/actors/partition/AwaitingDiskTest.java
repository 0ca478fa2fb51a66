/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In each test, a deletion of records waits for the disk. */
class AwaitingDiskTest {
    private final PartitionRig rig = new PartitionRig();
    private final CountDownLatch disk = new CountDownLatch(1);
    private ActorRef<PartitionCommand> replica;
    private PartitionHandle leader;
    private MemoryStore store;

    @BeforeEach
    void beginADeletion() throws Exception {
        replica = rig.spawn(0);
        leader = rig.awaitLead();
        store = rig.store(0);
        store.deleting = disk;
        leader.deleteRecords(0, (_, _) -> {});
        await().until(() -> store.deletedBy != null);
    }

    @AfterEach
    void stopTheRig() {
        disk.countDown();
        rig.close();
    }

    @Test
    void appendsKeepTheirOrderAcrossMoreDiskWork() throws Exception {
        CompletableFuture<AppendResult> first = PartitionRig.append(leader, 5);
        replica.tell(PartitionCommand.Maintain.INSTANCE);
        CompletableFuture<AppendResult> second = PartitionRig.append(leader, 5);

        disk.countDown();

        assertThat(List.of(first.get(90, TimeUnit.SECONDS), second.get(90, TimeUnit.SECONDS)))
                .extracting("baseOffset")
                .containsExactly(0L, 1L);
        assertThat(store.writes).as("the maintenance writes the first").containsExactly(1, 1);
    }

    @Test
    void aFailureAnswersTheStashedAppends() throws Exception {
        CompletableFuture<AppendResult> append = PartitionRig.append(leader, 5);
        store.failing = "deleteRecordsBefore";

        disk.countDown();

        assertThat(append.get(90, TimeUnit.SECONDS))
                .hasFieldOrPropertyWithValue("error", ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(store.closed).isTrue();
    }

    @Test
    void theActorCanStopMeanwhileAndItsLogIsClosedAfterTheWork() {
        rig.kit.stop(replica);
        assertThat(store.closeBegun).isFalse();

        disk.countDown();

        await().until(() -> store.closed);
    }
}
