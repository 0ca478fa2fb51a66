/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.sluice.actors.replication.FetchReply;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.AppendResult;
import io.sluice.log.LogView;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Drives the {@link ReplicaCore} of one replica: brings it messages, answers of the disk and the passing of time, and does what it
 * wants done.
 *
 * <p>This class is not thread-safe: its partition's actor owns it.
 */
final class Replication {
    /** Room for the numbers of one start, see {@link ReplicaCore.Identity}. */
    private static final int SESSION_BITS = 20;

    private static final long MILLIS_A_SECOND = 1_000;

    /** 2020 begins: seconds since then fit an epoch until 2088. */
    private static final long FIRST_SECOND = 1_577_836_800;

    private static final long RETRY_MIN_MS = 100;
    private static final long RETRY_MAX_MS = 1_000;
    private static final Duration SPREAD = Duration.ofMillis(20);

    private record Asked(long number, FetchReply reply) {}

    private final ActorContext<PartitionCommand> actor;
    private final PartitionContext node;
    private final PartitionSpec spec;
    private final PartitionStore store;
    private final Tiering tiering;
    private final StoredReplicaLog replicaLog;
    private final LossJump jump;
    private final Replicating owner;
    private final ReplicaKey key;
    private final ReplicaCore core;
    private final Map<Integer, Asked> asked = new HashMap<>();
    private PartitionCommand.FetchAnswered answered;
    private List<Integer> acknowledging = List.of();
    private int inForce = -1;
    private boolean stepsDown;
    private boolean takesOver;
    private boolean retries;
    private boolean spreads;
    private boolean fetchesSnapshot;
    private boolean toldHighWatermark;
    private boolean waitsForRoom;
    private int minInsyncReplicas;
    private int passedOn;
    private long retryMs = RETRY_MIN_MS;

    Replication(
            ActorContext<PartitionCommand> actor,
            PartitionContext node,
            PartitionSpec spec,
            PartitionStore store,
            Tiering tiering,
            Replicating owner) {
        this.actor = actor;
        this.node = node;
        this.spec = spec;
        this.store = store;
        this.tiering = tiering;
        this.replicaLog = new StoredReplicaLog(store, tiering);
        this.jump = new LossJump(node, spec.partition(), store);
        this.owner = owner;
        this.key = new ReplicaKey(spec.partition().topicId(), spec.partition().partition());
        this.minInsyncReplicas = spec.config().minInsyncReplicas();
        ReplicaState remembered = node.states().get(key);
        boolean logLost = store.mayHaveLostEnd() || (store.isNew() && remembered.synced() >= 0);
        this.core = new ReplicaCore(
                new ReplicaCore.Identity(
                        node.brokerId(),
                        node.clock().millis() << SESSION_BITS,
                        spec.set(),
                        minInsyncReplicas,
                        logLost ? spec.origin().withLostLog() : spec.origin()),
                remembered,
                replicaLog);
    }

    ReplicaCore.Role role() {
        return core.role();
    }

    void start() throws IOException {
        perform(core.start());
        owner.idle();
    }

    void campaign() throws IOException {
        perform(core.campaign((int) (node.clock().millis() / MILLIS_A_SECOND - FIRST_SECOND)));
    }

    void handOver(List<Integer> order) throws IOException {
        perform(core.handOver(order));
    }

    /** Of a leader: {@link Replicating#epochStands} is the answer. */
    void confirmEpoch() throws IOException {
        perform(core.confirmEpoch());
    }

    boolean isCaughtUp() {
        return core.isCaughtUp() && !waitsForRoom;
    }

    List<Integer> voters() {
        return core.set().voters();
    }

    boolean hasVote() {
        return core.set().voters().contains(node.brokerId());
    }

    /** Has one of those who have a vote lead, another one each time. */
    void passOn() throws IOException {
        List<Integer> voters = core.set().voters();
        passedOn = (passedOn + 1) % voters.size();
        passOn(voters.get(passedOn));
    }

    void passOn(int voter) throws IOException {
        perform(core.passOn(voter));
    }

    /** Whether there are as many replicas in the set as {@code min.insync.replicas} wants. */
    boolean hasEnoughReplicas() {
        return core.set().isEnough(minInsyncReplicas);
    }

    /** Of a leader: whether enough voters acknowledge for a commit. */
    boolean canCommit() {
        return acknowledgingVoters() >= core.set().commitQuorum(minInsyncReplicas);
    }

    /** Of a leader: whether so few voters are left that the set can't even be reduced to them. */
    boolean isInMinority() {
        return 2 * acknowledgingVoters() < voters().size();
    }

    private int acknowledgingVoters() {
        int count = 0;
        for (Integer voter : voters()) {
            if (voter == node.brokerId() || acknowledging.contains(voter)) {
                count++;
            }
        }
        return count;
    }

    /** Whether nothing can be committed without a replica whose disk is full. */
    boolean needsFullDisk() {
        ReplicaSet set = core.set();
        return node.disk().leavesFewer(spec.partition(), set.voters(), set.commitQuorum(minInsyncReplicas));
    }

    /** A replica with a full disk misses records like one that is away. */
    boolean hasAllReplicas() {
        List<Integer> voters = core.set().voters();
        return voters.size() >= core.set().assigned()
                && !node.disk().leavesFewer(spec.partition(), voters, voters.size());
    }

    void changeSet(ReplicaSet set) throws IOException {
        perform(core.changeSet(set));
    }

    /** Of a leader. */
    ReplicaStatus status(int leaderEpoch) {
        return new ReplicaStatus(
                node.brokerId(),
                leaderEpoch,
                store.view().logEndOffset(),
                store.view().highWatermark(),
                core.set(),
                core.progress());
    }

    void requireInsync(int replicas) throws IOException {
        minInsyncReplicas = replicas;
        perform(core.requireInsync(replicas));
    }

    void forced() throws IOException {
        store.forcedOffset(); // A failed force ends the replica, also while nothing waits for it.
        perform(core.forced());
    }

    void flushChanged() throws IOException {
        perform(core.flushChanged());
    }

    /** The leader's own log has grown. */
    void appended() throws IOException {
        jump.written();
        perform(core.appended(store.view().logEndOffset()));
    }

    /** The leader's own log starts at a later offset, or has more in the store. Its followers must free their space too, also if no record follows. */
    void startMoved() {
        core.startMoved();
        spreadLater();
    }

    /** Followers that wait for records must hear of the high watermark some time, also if none come. */
    private void spreadLater() {
        if (!spreads && core.hasHighWatermarkToSpread()) {
            spreads = true;
            actor.scheduleOnce(SPREAD, actor.getSelf(), PartitionEvent.SpreadHighWatermark.INSTANCE);
        }
    }

    /** What was asked of a leader that is not followed any more. */
    void cancelFetch() {
        node.link().cancel(key);
    }

    /** No message to or from other replicas from here on. */
    void end() {
        node.link().cancel(key);
        asked.clear();
    }

    ReplicaState state() {
        return core.state();
    }

    /** Call when the log is forced and closed: the replica is trusted after a power loss. */
    void remember() {
        for (ReplicaEffect effect : core.stop()) {
            if (effect instanceof ReplicaEffect.Persist persist) {
                node.states().put(key, persist.state(), failure -> {});
            }
        }
    }

    /** @return whether the message was for it */
    boolean onMessage(PartitionCommand message) throws IOException {
        if (message instanceof PartitionCommand.FetchFromReplica fetch) {
            asked.put(fetch.from(), new Asked(fetch.fetch().number(), fetch.reply()));
            owner.fetched(fetch.from(), fetch.fetch().offset());
            perform(core.receive(fetch.from(), fetch.fetch()));
        } else if (message instanceof PartitionCommand.FetchAnswered fetched) {
            if (replicaLog.mayForce(fetched) || core.role() == ReplicaCore.Role.CATCHING_UP) {
                actor.getSelf().tell(new PartitionEvent.AnsweredForDisk(fetched));
            } else {
                onFetchAnswered(fetched);
            }
        } else if (message instanceof PartitionEvent.AnsweredForDisk again) {
            onFetchAnswered(again.fetched());
        } else if (message instanceof PartitionCommand.FromReplica replica) {
            retryMs = RETRY_MIN_MS;
            perform(core.receive(replica.from(), replica.message()));
        } else if (message instanceof PartitionEvent.StatePersisted persisted) {
            onPersisted(persisted);
        } else if (message == PartitionEvent.Retry.INSTANCE) {
            retries = false;
            perform(core.retry());
        } else if (message == PartitionEvent.SpreadHighWatermark.INSTANCE) {
            spreads = false;
            perform(core.spreadHighWatermark());
        } else if (message instanceof PartitionEvent.SnapshotFetched fetched) {
            onSnapshotFetched(fetched.failure());
        } else if (message instanceof PartitionCommand.DescribeStanding describe) {
            ReplicaCore.Standing standing = core.standing();
            if (!standing.voters().isEmpty()) {
                describe.reply().accept(standing);
            }
        } else if (message instanceof PartitionCommand.SetConfirmed confirmed) {
            if (core.awaitsSetConfirmation(confirmed.epoch())) {
                jump.confirmed(confirmed);
            }
            tiering.setConfirmed(core, confirmed.epoch(), this::perform);
        } else if (message instanceof PartitionCommand.FetchInterrupted(int broker)) {
            perform(core.interrupted(broker));
        } else if (message instanceof PartitionCommand.LeaderKnown known) {
            if (known.broker() != node.brokerId()) {
                perform(core.follow(known.broker(), known.epoch()));
            }
        } else if (message instanceof PartitionCommand.BrokerGone gone) {
            asked.remove(gone.broker());
            perform(core.gone(gone.broker()));
        } else {
            return false;
        }
        return true;
    }

    private void onPersisted(PartitionEvent.StatePersisted persisted) throws IOException {
        if (persisted.failure() != null) {
            Partition.LOG.warn(
                    "could not write the replica state of {}, retrying: {}",
                    spec.partition(),
                    Phase.describe(persisted.failure()));
            retryLater();
        } else {
            perform(core.persisted(persisted.state()));
        }
    }

    private void onFetchAnswered(PartitionCommand.FetchAnswered fetched) throws IOException {
        if (needsSnapshot(fetched) || tiering.holdsBack(core, fetched.from(), fetched.answer(), this::perform)) {
            fetched.release().run();
            return;
        }
        answered = fetched;
        waitsForRoom &= fetched.answer() instanceof ReplicaMessage.Records;
        LogView before = store.view();
        try {
            perform(core.receive(fetched.from(), fetched.answer()));
            LogView log = store.view();
            if (log.logEndOffset() < before.highWatermark() && core.role() == ReplicaCore.Role.FOLLOWER) {
                // Readers that wait beyond the new end would skip the next records. A new term makes them ask again.
                owner.follow(fetched.answer().epoch());
            }
            if (log.logStartOffset() != before.logStartOffset()) {
                owner.logChanged();
            }
            if (fetched.answer() instanceof ReplicaMessage.Records records && core.isCaughtUp()) {
                toldHighWatermark = true;
                if (log.logEndOffset() >= records.highWatermark() && !core.isSuspect()) {
                    owner.caughtUp();
                }
            }
        } finally {
            answered = null;
            fetched.release().run();
        }
    }

    /**
     * Whether an answer must wait for a snapshot: where the other log does not reach back to this one's end any more, this one may begin anew only
     * once it has what the records before added up to, on its own disk; for from then on it acknowledges them.
     */
    private boolean needsSnapshot(PartitionCommand.FetchAnswered fetched) throws IOException {
        if (spec.snapshots() != null && fetched.answer() instanceof ReplicaMessage.Diverging diverging) {
            requireAboveStart(diverging);
        } else if (spec.snapshots() != null
                && fetched.answer() instanceof ReplicaMessage.Restart restart
                && !spec.snapshots().reaches(restart.logStart())) {
            fetchSnapshot(fetched.from(), restart.logStart());
            return true;
        }
        return false;
    }

    private void fetchSnapshot(int broker, long logStart) {
        if (fetchesSnapshot) {
            return;
        }
        fetchesSnapshot = true;
        Partition.LOG.info(
                "{}: fetching a snapshot from broker {}: its log starts at offset {}, the log here ends at {}",
                spec.partition(),
                broker,
                logStart,
                store.view().logEndOffset());
        ActorRef<PartitionCommand> self = actor.getSelf();
        spec.snapshots().fetch(broker, logStart, failure -> self.tell(new PartitionEvent.SnapshotFetched(failure)));
    }

    /** A snapshot has only what is committed: a log that parts from this one below its start has lost committed records. */
    private void requireAboveStart(ReplicaMessage.Diverging diverging) throws IOException {
        long start = store.view().logStartOffset();
        if (diverging.endOffset() >= 0 && diverging.endOffset() < start) {
            throw new IOException("the leader's log matches this one only up to offset " + diverging.endOffset()
                    + ", but this replica has a snapshot of the records up to offset " + start
                    + ": committed records were lost; to follow the leader anyway, delete this replica's folder");
        }
    }

    private void onSnapshotFetched(String failure) throws IOException {
        fetchesSnapshot = false;
        if (failure == null) {
            perform(core.retry());
        } else {
            Partition.LOG.warn("{}: could not fetch a snapshot, retrying: {}", spec.partition(), failure);
            retryLater();
        }
    }

    private void perform(List<ReplicaEffect> effects) throws IOException {
        boolean wrote = false;
        for (ReplicaEffect effect : effects) {
            if (effect instanceof ReplicaEffect.WriteFetched) {
                wrote = writeFetched();
            } else if (effect instanceof ReplicaEffect.BecomeLeader lead) {
                lead(lead.epoch());
                wrote |= jump.lead(lead.epoch());
            } else {
                perform(effect);
            }
        }
        if (takesOver) {
            takesOver = false;
            campaign();
        } else if (stepsDown) {
            stepsDown = false;
            perform(core.resign());
        } else if (wrote) {
            perform(core.appended(store.view().logEndOffset()));
            owner.logChanged();
        } else if (core.awaitsAnswer()) {
            retryLater();
        }
        spreadLater();
        owner.plays(core.role());
    }

    private void perform(ReplicaEffect effect) throws IOException {
        if (effect instanceof ReplicaEffect.Send send) {
            send(send.to(), send.message());
        } else if (effect instanceof ReplicaEffect.HighWatermark highWatermark) {
            if (jump.mayServe(highWatermark.offset())) {
                owner.highWatermark(highWatermark.offset());
            }
        } else if (effect instanceof ReplicaEffect.Persist persist) {
            persist(persist.state());
        } else if (effect instanceof ReplicaEffect.Following following) {
            jump.reset();
            owner.follow(following.epoch());
        } else if (effect instanceof ReplicaEffect.EpochStands) {
            owner.epochStands();
        } else if (effect instanceof ReplicaEffect.TakesOver) {
            takesOver = true;
        } else if (effect instanceof ReplicaEffect.StepDown) {
            asked.clear();
            owner.idle();
        } else if (effect instanceof ReplicaEffect.LeaderLost) {
            node.link().cancel(key);
            owner.idle();
        } else {
            tell(effect);
        }
    }

    private void tellInSync() {
        List<Integer> brokers = new ArrayList<>(acknowledging.size() + 1);
        brokers.add(node.brokerId());
        brokers.addAll(acknowledging);
        owner.inSync(new InSync(inForce, List.copyOf(brokers)));
    }

    private void lead(int epoch) throws IOException {
        inForce = -1;
        acknowledging = List.of();
        try {
            owner.lead(epoch);
        } catch (DiskFullException full) {
            Partition.LOG.warn(
                    "{}: this node can't become its leader until there is free disk space", spec.partition());
            stepsDown = true;
        }
    }

    private void tell(ReplicaEffect effect) {
        if (effect instanceof ReplicaEffect.UncleanElection unclean) {
            jump.report(unclean.source(), unclean.logEnd(), Partition.LOG);
        } else if (effect instanceof ReplicaEffect.Bootstrap) {
            jump.report(node.brokerId(), store.view().logEndOffset(), Partition.LOG);
        } else if (effect instanceof ReplicaEffect.Admitted admitted) {
            Partition.LOG.info(
                    "{}: this replica has caught up and counts towards the majority again, epoch {}",
                    spec.partition(),
                    admitted.epoch());
        } else if (effect instanceof ReplicaEffect.ConfirmSet confirm) {
            jump.confirm(confirm);
        } else if (effect instanceof ReplicaEffect.SetInForce set) {
            inForce = set.set().version();
            tellInSync();
        } else if (effect instanceof ReplicaEffect.Acknowledging followers) {
            acknowledging = followers.nodes();
            tellInSync();
        } else {
            Partition.LOG.debug("{}: {}", spec.partition(), effect);
        }
    }

    private void send(int to, ReplicaMessage message) {
        if (message instanceof ReplicaMessage.Fetch fetch) {
            // Silence does not tell a replica that it has caught up, so it asks to be answered once.
            node.link().fetch(to, key, toldHighWatermark ? fetch : fetch.withoutHighWatermark());
        } else if (message instanceof ReplicaMessage.Answer answer) {
            Asked fetch = asked.get(to);
            if (fetch != null && fetch.number() == answer.number()) {
                asked.remove(to);
                fetch.reply().answer(answer, store.view());
            }
        } else {
            node.link().send(to, key, message);
        }
    }

    private void persist(ReplicaState state) {
        ActorRef<PartitionCommand> self = actor.getSelf();
        node.states().put(key, state, failure -> self.tell(new PartitionEvent.StatePersisted(state, failure)));
    }

    /**
     * Writes the records of the answer that is being worked on.
     *
     * @return false if they must be fetched again: the disk is full, or they are damaged
     */
    private boolean writeFetched() throws IOException {
        waitsForRoom = answered.records() != null
                && StoredReplicaLog.hasData(answered.records())
                && !node.disk()
                        .admitsCopy(spec.partition(), answered.records().remaining(), hasVote() && needsFullDisk());
        if (waitsForRoom) {
            waitForRoom();
            return false;
        }
        AppendResult result = answered.records() == null ? null : replicaLog.prepareFetched(answered.records());
        if (result == null) {
            return true;
        }
        if (result instanceof AppendResult.Rejected rejected) {
            Partition.LOG.warn(
                    "{}: refused records from broker {} ({} {}), fetching them again",
                    spec.partition(),
                    answered.from(),
                    rejected.error(),
                    rejected.message());
            node.link().reportBadBatch(answered.from(), key, store.view().logEndOffset());
            retryLater();
            return false;
        }
        try {
            store.write();
            jump.written();
            return true;
        } catch (DiskFullException full) {
            Partition.LOG.warn(
                    "{}: the disk is full; replication is paused until there is free space", spec.partition());
            waitsForRoom = true;
            waitForRoom();
            return false;
        }
    }

    /** An election does not wait for space: the replica that has the records leads instead. */
    private void waitForRoom() {
        deleteAsLeaderDid();
        if (core.role() == ReplicaCore.Role.CATCHING_UP) {
            send(answered.from(), new ReplicaMessage.TakeOver(answered.answer().epoch()));
            stepsDown = true;
        } else {
            retryLater();
        }
    }

    /** The core does this only after a write, for which this deletion may have to make the space. */
    private void deleteAsLeaderDid() {
        if (answered.answer() instanceof ReplicaMessage.Records records) {
            replicaLog.deleteBefore(Math.min(records.logStart(), records.offset()));
            if (records.tier().isTiered()) {
                replicaLog.acknowledge(records.tier(), Math.min(records.highWatermark(), records.offset()));
            }
        }
    }

    private void retryLater() {
        if (!retries) {
            retries = true;
            actor.scheduleOnce(Duration.ofMillis(retryMs), actor.getSelf(), PartitionEvent.Retry.INSTANCE);
            retryMs = Math.min(RETRY_MAX_MS, retryMs * 2);
        }
    }
}
