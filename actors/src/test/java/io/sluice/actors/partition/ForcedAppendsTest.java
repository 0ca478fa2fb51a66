/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.actors.Limits;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaOrigin;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code log.flush=always}, a partition goes on working while its appends wait for the disk. */
class ForcedAppendsTest {
    private static final UUID BOOT = new UUID(1, 1);

    private final PartitionRig rig = new PartitionRig();
    private ActorRef<PartitionCommand> actor;
    private PartitionHandle handle;

    @BeforeEach
    void lead() throws InterruptedException {
        rig.origin = new ReplicaOrigin(new UUID(2, 2), BOOT, true, false);
        actor = rig.spawn(0, Limits.DEFAULTS, PartitionTest.flushing(1, Long.MAX_VALUE));
        handle = rig.awaitLead();
    }

    @AfterEach
    void stopTheRig() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, -1})
    void onlyWhatIsForcedIsAcknowledgedOrShown(short acks) throws Exception {
        // Given
        CompletableFuture<AppendResult> first = append(acks);
        CompletableFuture<AppendResult> second = append(acks);
        awaitActor();

        // When
        rig.store(0).forced(1);

        // Then
        assertThat(first.get(90, TimeUnit.SECONDS)).isEqualTo(new AppendResult.Appended(0, 0, -1, 0));
        awaitActor();
        assertThat(second).isNotDone();
        assertThat(handle.view().highWatermark()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(shorts = {1, -1})
    void aFailedForceAcknowledgesNothingAndTakesThePartitionOffline(short acks) throws Exception {
        // Given
        CompletableFuture<AppendResult> waiting = append(acks);
        awaitActor();

        // When
        rig.store(0).failing = "force";
        rig.store(0).forced(0);

        // Then
        assertThat(waiting.get(90, TimeUnit.SECONDS)).isInstanceOf(AppendResult.Rejected.class);
        assertThat(PartitionRig.next(rig.failures)).contains("force failed");
    }

    @Test
    void theStoredStateNamesTheBootOnlyWhileWritesAreNotForced() throws Exception {
        // Given
        assertThat(storedBoot()).isEqualTo(ReplicaState.NONE);

        // When
        actor.tell(new PartitionCommand.Configure(PartitionTest.flushing(Long.MAX_VALUE, Long.MAX_VALUE)));

        // Then
        await().untilAsserted(() -> assertThat(storedBoot()).isEqualTo(BOOT));
        assertThat(append((short) -1).get(90, TimeUnit.SECONDS)).isInstanceOf(AppendResult.Appended.class);
    }

    private UUID storedBoot() {
        return rig.states.get(new ReplicaKey(PartitionRig.TOPIC, 0)).boot();
    }

    /** An append with {@code acks=0} is answered as soon as it is written, behind all earlier messages. */
    private void awaitActor() throws Exception {
        assertThat(append((short) 0).get(90, TimeUnit.SECONDS)).isInstanceOf(AppendResult.Appended.class);
    }

    private CompletableFuture<AppendResult> append(short acks) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        handle.append(ByteBuffer.allocate(10), AppendOrigin.CLIENT, acks, 90_000, result::complete);
        return result;
    }
}
