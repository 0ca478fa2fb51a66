/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.actors.Limits;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partition goes on with one replica of the two that it should have. */
class TooFewReplicasTest {
    private static final short ALL = -1;
    private static final short LEADER = 1;
    private static final long SESSION = 7;

    private final PartitionRig rig = new PartitionRig();

    @AfterEach
    void close() {
        rig.close();
    }

    private static CompletableFuture<AppendResult> append(PartitionHandle handle, short acks) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        handle.append(ByteBuffer.allocate(7), AppendOrigin.CLIENT, acks, 90_000, result::complete);
        return result;
    }

    private PartitionHandle leader(int minInsyncReplicas) throws InterruptedException {
        rig.spawn(0, Limits.DEFAULTS, minInsync(minInsyncReplicas), new ReplicaSet(1, List.of(1), 2))
                .tell(PartitionCommand.Campaign.INSTANCE);
        return rig.awaitLead();
    }

    @Test
    void acksOfAllAreRefusedBeforeAnythingIsWritten() throws Exception {
        // Given
        PartitionHandle handle = leader(2);

        // When
        AppendResult refused = append(handle, ALL).get();

        // Then
        assertThat(refused)
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        rejected -> assertThat(rejected.error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS));
        assertThat(handle.view().logEndOffset()).isZero();
        assertThat(append(handle, LEADER).get()).isInstanceOf(AppendResult.Appended.class);
    }

    @Test
    void withFewerRequiredTheOneThatIsLeftIsEnough() throws Exception {
        assertThat(append(leader(1), ALL).get()).isInstanceOf(AppendResult.Appended.class);
    }

    @ParameterizedTest
    @CsvSource({"2,NONE", "3,NOT_ENOUGH_REPLICAS"})
    void byDefaultTheLastOfThreeReplicasIsNotEnough(int assigned, ErrorCode expected) throws Exception {
        rig.spawn(0, Limits.DEFAULTS, LogConfig.DEFAULTS, new ReplicaSet(2, List.of(1), assigned))
                .tell(PartitionCommand.Campaign.INSTANCE);

        assertThat(error(append(rig.awaitLead(), ALL))).isEqualTo(expected);
    }

    @Test
    void aFollowerThatFallsOutOfSyncFailsWhatWaitsForItAndWhatFollows() throws Exception {
        // Given an append that is written, and that the follower never fetches
        ActorRef<PartitionCommand> replica = leaderOfTwo();
        PartitionHandle handle = rig.awaitLead();
        CompletableFuture<AppendResult> waiting = append(handle, ALL);
        await().until(() -> handle.view().logEndOffset() > 0);
        long end = handle.view().logEndOffset();
        assertThat(waiting).isNotDone();

        // When
        replica.tell(new PartitionCommand.ChangeSet(new ReplicaSet(1, List.of(1), 2)));

        // Then
        assertThat(error(waiting)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        assertThat(error(append(handle, ALL))).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(handle.view().logEndOffset()).isEqualTo(end);
    }

    @Test
    void aMinimumThatIsRaisedWhileTheLogOpensApplies() throws Exception {
        rig.opening = new CountDownLatch(1);
        var replica = rig.spawn(0, Limits.DEFAULTS, minInsync(1), new ReplicaSet(1, List.of(1), 2));
        replica.tell(PartitionCommand.Campaign.INSTANCE);

        replica.tell(new PartitionCommand.Configure(minInsync(2)));
        rig.opening.countDown();

        assertThat(error(append(rig.awaitLead(), ALL))).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void anAppendThatIsNotReplicatedInTimeIsNotAcknowledged() throws Exception {
        ActorRef<PartitionCommand> replica = leaderOfTwo();
        PartitionHandle handle = rig.awaitLead();
        CompletableFuture<AppendResult> waiting = new CompletableFuture<>();
        handle.append(ByteBuffer.allocate(7), AppendOrigin.CLIENT, ALL, 0, waiting::complete);
        await().until(() -> handle.view().logEndOffset() > 0);

        replica.tell(PartitionEvent.ExpireCommits.INSTANCE);

        assertThat(error(waiting)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(handle.view().highWatermark()).isZero();
    }

    @Test
    void theLossOfTheMajorityFailsWhatWaitsAndWhatFollows() throws Exception {
        ActorRef<PartitionCommand> replica = leaderOf(List.of(1, 2, 3));
        PartitionHandle handle = rig.awaitLead();
        CompletableFuture<AppendResult> waiting = append(handle, ALL);
        await().until(() -> handle.view().logEndOffset() > 0);

        replica.tell(new PartitionCommand.BrokerGone(2));

        assertThat(error(waiting)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        assertThat(error(append(handle, ALL))).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void producersWaitForAReductionUntilOneHasTimedOut() throws Exception {
        ActorRef<PartitionCommand> replica = leaderOfTwo();
        PartitionHandle handle = rig.awaitLead();
        replica.tell(new PartitionCommand.BrokerGone(2));
        CompletableFuture<AppendResult> first = new CompletableFuture<>();

        handle.append(ByteBuffer.allocate(7), AppendOrigin.CLIENT, ALL, 0, first::complete);

        assertThat(error(first)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        assertThat(error(append(handle, ALL))).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    private static ErrorCode error(CompletableFuture<AppendResult> append) throws Exception {
        return append.get(90, TimeUnit.SECONDS) instanceof AppendResult.Rejected rejected
                ? rejected.error()
                : ErrorCode.NONE;
    }

    private ActorRef<PartitionCommand> leaderOfTwo() {
        return leaderOf(List.of(1, 2));
    }

    /** The test is replica 2: it elects replica 1 and acknowledges the empty log. */
    private ActorRef<PartitionCommand> leaderOf(List<Integer> voters) {
        CompletableFuture<ActorRef<PartitionCommand>> leader = new CompletableFuture<>();
        rig.link = new ReplicaLink() {
            @Override
            public void send(int broker, ReplicaKey key, ReplicaMessage message) {
                if (message instanceof ReplicaMessage.Prepare prepare) {
                    var promise = new ReplicaMessage.Promise(
                            prepare.epoch(), prepare.number(), SESSION, ReplicaState.BLANK.synced(), 0, false);
                    leader.join().tell(new PartitionCommand.FromReplica(2, promise));
                } else if (message instanceof ReplicaMessage.Leading leading) {
                    var fetch = new ReplicaMessage.Fetch(
                            leading.epoch(), SESSION, 1, ReplicaMessage.Fetch.LEADER, 0, -1, true, false, 0);
                    leader.join().tell(new PartitionCommand.FetchFromReplica(2, fetch, (answer, view) -> {}));
                }
            }

            @Override
            public void fetch(int broker, ReplicaKey key, ReplicaMessage.Fetch fetch) {}

            @Override
            public void cancel(ReplicaKey key) {}
        };
        leader.complete(rig.spawn(0, Limits.DEFAULTS, minInsync(2), ReplicaSet.first(voters)));
        leader.join().tell(PartitionCommand.Campaign.INSTANCE);
        return leader.join();
    }

    private static LogConfig minInsync(int replicas) {
        LogConfig d = LogConfig.DEFAULTS;
        return new LogConfig(
                d.segmentBytes(),
                d.segmentMs(),
                d.indexIntervalBytes(),
                d.retentionMs(),
                d.retentionBytes(),
                d.maxMessageBytes(),
                d.maxRecordBytes(),
                d.compact(),
                d.delete(),
                d.compression(),
                d.compressionLevel(),
                d.logAppendTime(),
                d.timestampBeforeMaxMs(),
                d.timestampAfterMaxMs(),
                d.deleteRetentionMs(),
                d.minCompactionLagMs(),
                d.maxCompactionLagMs(),
                d.minCleanableDirtyRatio(),
                d.flushMessages(),
                d.flushMs(),
                replicas,
                TierConfig.NEVER);
    }
}
