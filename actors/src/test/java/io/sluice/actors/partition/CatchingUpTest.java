/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaMessage.Fetch;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.TierMark;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica that has just opened follows a leader, which the test plays. */
class CatchingUpTest {
    private static final int LEADER = 2;
    private static final int EPOCH = 3;

    private final PartitionRig rig = new PartitionRig();
    private final BlockingQueue<Fetch> fetches = new LinkedBlockingQueue<>();
    private final BlockingQueue<ReplicaMessage> messages = new LinkedBlockingQueue<>();
    private ActorRef<PartitionCommand> replica;
    private PartitionHandle following;
    private Fetch fetch;

    @BeforeEach
    void aFollower() throws Exception {
        rig.link = new ReplicaLink() {
            @Override
            public void send(int broker, ReplicaKey key, ReplicaMessage message) {
                messages.add(message);
            }

            @Override
            public void fetch(int broker, ReplicaKey key, Fetch sent) {
                fetches.add(sent);
            }

            @Override
            public void cancel(ReplicaKey key) {}
        };
        replica = rig.spawnFollower(0);
        PartitionRig.next(rig.seeks);
        replica.tell(new PartitionCommand.FromReplica(LEADER, new ReplicaMessage.Leading(EPOCH, 0, 0)));
        following = PartitionRig.next(rig.follows);
        fetch = PartitionRig.next(fetches);
    }

    @AfterEach
    void stopTheRig() {
        rig.close();
    }

    @Test
    void itsFirstFetchAsksForAnAnswer() {
        assertThat(fetch.highWatermark()).isNegative();
        assertThat(following.hasCaughtUp()).isFalse();
    }

    @Test
    void itsReadersStartOverIfItTruncatesWhatTheyHaveSeen() throws Exception {
        answerWithOneRecord(1, 0);

        do {
            var diverging = new ReplicaMessage.Diverging(EPOCH, fetch.number(), -1, 0, 0);
            replica.tell(new PartitionCommand.FetchAnswered(LEADER, diverging, null, () -> {}));
            fetch = PartitionRig.next(fetches);
        } while (fetch.offset() > 0);

        assertThat(PartitionRig.next(rig.follows).view().logEndOffset()).isZero();
        assertThat(following.isClosed()).isTrue();
    }

    /** An idle leader would never answer otherwise, and the node would never be ready. */
    @Test
    void itAsksAgainIfTheAnswerCameWhileItHadNoLeader() throws Exception {
        replica.tell(new PartitionCommand.FromReplica(LEADER, new ReplicaMessage.Refuse(EPOCH, 0)));
        replica.tell(new PartitionCommand.FetchAnswered(
                LEADER,
                new ReplicaMessage.Records(EPOCH, fetch.number(), 0, 0, 0, false, TierMark.NONE),
                ByteBuffer.allocate(0),
                fetches::clear));

        replica.tell(new PartitionCommand.FromReplica(LEADER, new ReplicaMessage.Leading(EPOCH, 0, 0)));

        assertThat(PartitionRig.next(rig.follows).hasCaughtUp()).isFalse();
        assertThat(PartitionRig.next(fetches).highWatermark()).isNegative();
    }

    @Test
    void itHasCaughtUpOnlyAtTheHighWatermarkOfTheLeader() throws Exception {
        answerWithOneRecord(3, 0);
        answerWithOneRecord(3, 0);
        assertThat(following.hasCaughtUp()).isFalse();

        answerWithOneRecord(3, 0);

        await().until(following::hasCaughtUp);
    }

    @Test
    void onAFullDiskItDeletesWhatTheLeaderHasDeleted() throws Exception {
        answerWithOneRecord(3, 0);
        answerWithOneRecord(3, 0);
        rig.store(0).diskFull = true;

        answerWithOneRecord(3, 1);

        assertThat(following.view().logStartOffset()).isEqualTo(1);
    }

    @Test
    void withoutRoomForTheBestLogItAsksItsOwnerToLead() throws Exception {
        rig.store(0).diskFull = true;
        int epoch = winElection(5);

        await().until(() -> {
            for (Fetch asked = fetches.poll(); asked != null; asked = fetches.poll()) {
                var records = new ReplicaMessage.Records(epoch, asked.number(), 0, 0, 0, false, TierMark.NONE);
                replica.tell(new PartitionCommand.FetchAnswered(LEADER, records, ByteBuffer.allocate(12), () -> {}));
            }
            return messages.contains(new ReplicaMessage.TakeOver(epoch));
        });
    }

    @Test
    void whenItLosesTheConnectionToTheBestLogItCanCampaignAgainAtOnce() throws Exception {
        int epoch = winElection(5);

        replica.tell(new PartitionCommand.FetchInterrupted(LEADER));
        replica.tell(new PartitionCommand.FromReplica(LEADER, new ReplicaMessage.TakeOver(epoch)));

        await().until(() -> messages.poll() instanceof ReplicaMessage.Prepare again && again.epoch() > epoch);
    }

    @Test
    void anAppendThatAwaitsItsCommitIsNotToldAsUnwritten() throws Exception {
        int epoch = winElection(0);
        sent(ReplicaMessage.Leading.class);
        replica.tell(new PartitionCommand.FetchFromReplica(
                LEADER, new Fetch(epoch, 1, 1, Fetch.LEADER, 0, -1, true, false, 0), (answer, view) -> {}));
        PartitionHandle leader = rig.awaitLead();
        CompletableFuture<AppendResult> append = new CompletableFuture<>();
        leader.append(ByteBuffer.allocate(12), AppendOrigin.CLIENT, Appends.ALL, Integer.MAX_VALUE, append::complete);
        await().until(() -> leader.view().logEndOffset() > 0);

        replica.tell(new PartitionCommand.FromReplica(LEADER, new ReplicaMessage.Leading(epoch + 1, 0, 0)));

        assertThat(append.get()).hasFieldOrPropertyWithValue("error", ErrorCode.NOT_LEADER_OR_FOLLOWER);
        assertThat(AppendRefusals.unambiguous(append.get()))
                .hasFieldOrPropertyWithValue("error", ErrorCode.REQUEST_TIMED_OUT);
    }

    private int winElection(long otherLogEnd) throws InterruptedException {
        replica.tell(new PartitionCommand.FromReplica(LEADER, new ReplicaMessage.TakeOver(EPOCH)));
        ReplicaMessage.Prepare prepare = sent(ReplicaMessage.Prepare.class);
        int synced = otherLogEnd > 0 ? EPOCH : -1;
        replica.tell(new PartitionCommand.FromReplica(
                LEADER, new ReplicaMessage.Promise(prepare.epoch(), prepare.number(), 1, synced, otherLogEnd, false)));
        return prepare.epoch();
    }

    private <M> M sent(Class<M> type) throws InterruptedException {
        ReplicaMessage message = PartitionRig.next(messages);
        return type.isInstance(message) ? type.cast(message) : sent(type);
    }

    /** Answers until that has an effect, because a retry may have replaced the fetch. */
    private void answerWithOneRecord(long highWatermark, long logStart) throws InterruptedException {
        long offset = fetch.offset();
        do {
            replica.tell(new PartitionCommand.FetchAnswered(
                    LEADER,
                    new ReplicaMessage.Records(
                            EPOCH, fetch.number(), offset, highWatermark, logStart, false, TierMark.NONE),
                    ByteBuffer.allocate(12),
                    () -> {}));
            fetch = PartitionRig.next(fetches);
        } while (fetch.offset() == offset && following.view().logStartOffset() == 0);
    }
}
