/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import io.sluice.actors.partition.FilePartitionStore;
import io.sluice.actors.partition.PartitionStore;
import io.sluice.actors.partition.StoredReplicaLog;
import io.sluice.actors.repair.FetchCheck;
import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairCapacity;
import io.sluice.actors.repair.RepairEvent;
import io.sluice.actors.repair.RepairHost;
import io.sluice.actors.repair.RepairMistake;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.repair.Repairs;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaOrigin;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.actors.simulation.Network;
import io.sluice.actors.simulation.Violation;
import io.sluice.actors.tier.TierStep;
import io.sluice.log.AppendResult;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.batch.Batch;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import io.sluice.log.segment.SegmentFiles;
import io.sluice.log.segment.SegmentList;
import io.sluice.log.tier.PartitionObjects;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One process with the product's log, replication and repair. This class stands in for the actor and the transport. */
final class SimulatedReplica implements RepairHost {
    private static final Logger LOG = LoggerFactory.getLogger(SimulatedReplica.class);
    private static final int TIMEOUT_ONE_IN = 20;
    private static final LogLimits LIMITS =
            new LogLimits(1 << 20, 4, () -> Long.MAX_VALUE, 1_000, 1 << 12, Long.MAX_VALUE);

    PartitionStore log;
    ReplicaCore core;
    Repairs repairs;

    /** The epoch that it leads or follows; -1 without a term. */
    int epoch = -1;

    boolean leads;
    boolean serves;

    private final Simulation simulation;
    private final Machine machine;
    private final Deque<ReplicaState> persisting = new ArrayDeque<>();
    private final Deque<TierStep.Completion> mailbox = new ArrayDeque<>();
    private final List<TierStep.Completion> timers = new ArrayList<>();
    private final List<TierStep.Completion> background = new ArrayList<>();
    private final List<Consumer<RepairAnswer>> unanswered = new ArrayList<>();
    private final Executor threads = task -> background.add(task::run);
    private final RepairCapacity capacity = new RepairCapacity(new Semaphore(1), threads, threads);
    private StoredReplicaLog replicaLog;
    private Network.Envelope<ByteBuffer> received;
    private boolean compacts;

    SimulatedReplica(Simulation simulation, Machine machine) {
        this.simulation = simulation;
        this.machine = machine;
    }

    void start(long session, ReplicaOrigin origin) throws IOException {
        if (simulation.mistake == RepairMistake.KEEPS_NO_LIST_OF_SEGMENTS) {
            machine.disk.lose(Path.of(SegmentList.FILE));
        }
        if (simulation.mistake == RepairMistake.LEARNS_EPOCHS_FROM_BATCHES) {
            Path file = Path.of("leader-epochs");
            ByteBuffer epochs = machine.disk.readWhole(file);
            if (epochs != null && epochs.limit() >= Long.BYTES) {
                machine.disk.writeAtomically(file, epochs.putShort(CheckedFormat.FLAGS_AT, (short) 0), true);
            }
        }
        log = FilePartitionStore.opener(LogContext.of(machine.disk, simulation, threads, LIMITS))
                .open(Machine.FOLDER, simulation.weather.config);
        replicaLog = new StoredReplicaLog(log, null);
        boolean lostEnd = log.mayHaveLostEnd();
        ReplicaSet set = ReplicaSet.first(
                IntStream.range(0, simulation.weather.replicas).boxed().toList());
        core = new ReplicaCore(
                new ReplicaCore.Identity(self(), session, set, 1, lostEnd ? origin.withLostLog() : origin),
                machine.state,
                replicaLog);
        repairs = simulation.mistake.repairs(this, log);
        repairs.logChanged();
        perform(core.start());
    }

    void stop() throws IOException {
        repairs.end();
        log.close();
        perform(core.stop());
        persisting.forEach(state -> machine.state = state);
        persisting.clear();
    }

    /** Some of the states on their way to the disk arrive. */
    void die() {
        persisting.stream().limit(simulation.below(3)).forEach(state -> machine.state = state);
        unanswered.forEach(reply -> reply.accept(RepairAnswer.Unknown.BUSY));
    }

    boolean isRepairing() {
        return repairs != null && repairs.status().state() == RepairStatus.State.REPAIRING;
    }

    boolean hasWork() {
        return !(persisting.isEmpty() && mailbox.isEmpty() && background.isEmpty());
    }

    /** One step of the state's journal, of the actor, or of a background thread. */
    void work() throws IOException {
        int drawn = simulation.below(persisting.size() + mailbox.size() + background.size());
        if (drawn < background.size()) {
            background.remove(drawn).apply();
        } else if (drawn < background.size() + mailbox.size()) {
            mailbox.remove().apply();
        } else {
            machine.state = persisting.remove();
            perform(core.persisted(machine.state));
        }
    }

    void retry() throws IOException {
        mailbox.addAll(timers);
        timers.clear();
        perform(core.retry());
    }

    void spread() throws IOException {
        perform(core.spreadHighWatermark());
    }

    void maintain() throws IOException {
        log.maintain();
        repairs.logChanged();
        spread();
        try {
            PartitionStore.CompactionRun run = compacts ? null : log.planCompaction(!repairs.isAnotherDamaged());
            if (run != null) {
                compacts = true;
                background.add(() -> compact(run));
            }
        } catch (LogCorruptException corrupt) {
            repairs.suspect(corrupt.offset());
        }
    }

    private void compact(PartitionStore.CompactionRun run) {
        try {
            run.run();
            tell(() -> {
                run.apply();
                simulation.note(self(), "has compacted", machine.disk);
                simulation.count(Occurrence.COMPACTION);
            });
        } catch (IOException | CancellationException failure) {
            repairs.suspect(Repairs.placeOf(failure, 0));
            tell(run::discard);
        }
        tell(() -> compacts = false);
    }

    /** Checks the segments from an offset on. */
    void scrub(long offset, int segments) throws IOException {
        SegmentCheck check = segments == 0 ? null : log.planCheck(offset);
        if (check != null) {
            background.add(() -> {
                check.run(bytes -> {});
                tell(() -> scrub(repairs.record(check) ? check.endOffset() : offset, segments - 1));
            });
        }
    }

    // Replication

    void campaign() throws IOException {
        simulation.note(self(), "campaigns");
        perform(core.campaign(simulation.uncleanFloor()));
    }

    void receive(Network.Envelope<ByteBuffer> envelope) throws IOException {
        received = envelope;
        perform(core.receive(envelope.from(), envelope.message()));
    }

    /** As {@code Replication.perform}. */
    void perform(List<ReplicaEffect> effects) throws IOException {
        boolean wrote = false;
        boolean takesOver = false;
        for (ReplicaEffect effect : effects) {
            if (effect instanceof ReplicaEffect.Send send) {
                send(send.to(), send.message());
            } else if (effect instanceof ReplicaEffect.WriteFetched) {
                wrote = writeFetched();
            } else {
                simulation.note("   ", self(), effect);
                takesOver |= effect instanceof ReplicaEffect.TakesOver;
                perform(effect);
            }
        }
        if (takesOver) {
            campaign();
        } else if (wrote) {
            perform(core.appended(log.view().logEndOffset()));
        }
        if (!leads && core.role() != ReplicaCore.Role.FOLLOWER) {
            beginTerm(-1, false);
        }
    }

    private void perform(ReplicaEffect effect) throws IOException {
        if (effect instanceof ReplicaEffect.HighWatermark highWatermark && epoch >= 0) {
            log.advanceHighWatermark(highWatermark.offset());
            serves = leads;
            if (leads) {
                simulation.history.commit(log.view());
            }
        } else if (effect instanceof ReplicaEffect.Persist persist) {
            persisting.add(persist.state());
        } else if (effect instanceof ReplicaEffect.BecomeLeader leader) {
            log.beginEpoch(leader.epoch());
            beginTerm(leader.epoch(), true);
            simulation.count(Occurrence.TERM);
        } else if (effect instanceof ReplicaEffect.Following following) {
            beginTerm(following.epoch(), false);
            repairs.retryNow();
        } else if (effect instanceof ReplicaEffect.StepDown || effect instanceof ReplicaEffect.LeaderLost) {
            beginTerm(-1, false);
        } else if (effect instanceof ReplicaEffect.ConfirmSet confirm) {
            tell(() -> perform(core.setConfirmed(confirm.epoch(), 0, -1)));
        }
    }

    private void beginTerm(int next, boolean asLeader) {
        epoch = next;
        leads = asLeader;
        serves = false;
    }

    /** As {@code ServedFetches}. A fetch that meets damage waits for the follower's retry. */
    private void send(int to, ReplicaMessage message) {
        ByteBuffer records = null;
        if (message instanceof ReplicaMessage.Records answer) {
            try {
                records = recordsFor(answer);
            } catch (IOException failure) {
                simulation.note(self(), "can't serve a fetch:", failure);
                repairs.suspect(Repairs.placeOf(failure, answer.offset()));
                return;
            }
        }
        simulation.network.send(new Network.Envelope<>(self(), to, message, records));
    }

    private ByteBuffer recordsFor(ReplicaMessage.Records answer) throws IOException {
        LogView view = log.view();
        LogSlice slice = view.read(answer.offset(), simulation.below(600), true, LogView.Bound.LOG_END);
        try {
            return simulation.mistake == RepairMistake.REPLICATES_WITHOUT_A_CHECK
                            || (simulation.mistake == RepairMistake.REPLICATES_GAPS_WITHOUT_A_CHECK
                                    && view.mayHaveGaps(answer.offset()))
                    ? slice.copy()
                    : slice.copy(FetchCheck.bytesToSend(view, answer.offset(), answer.epoch(), slice));
        } finally {
            slice.release();
        }
    }

    /** As {@code LeaderFetches} and {@code Replication.writeFetched}. */
    private boolean writeFetched() throws IOException {
        if (!received.records().hasRemaining()) {
            return true;
        }
        int answerEpoch = ((ReplicaMessage.Records) received.message()).epoch();
        int whole = Batch.in(received.records()).stream()
                .takeWhile(batch -> batch.leaderEpoch() <= answerEpoch)
                .mapToInt(Batch::sizeInBytes)
                .sum();
        ByteBuffer records = received.records().slice(0, whole);
        if (whole == 0 || replicaLog.prepareFetched(records) instanceof AppendResult.Rejected) {
            simulation.count(Occurrence.REFUSED_FETCH);
            ask(received.from(), new RepairRequest.Check(log.view().logEndOffset()), answer -> {});
            return false;
        }
        log.write();
        for (Batch batch : Batch.in(records.rewind())) {
            Violation.unless(
                    simulation.history.find(batch) != null || History.isSubstitute(batch),
                    "copied damage: %s has written %s",
                    this,
                    History.describe(batch));
        }
        return true;
    }

    // What a repair needs of the actor

    @Override
    public int self() {
        return machine.id;
    }

    @Override
    public List<Integer> otherReplicas() {
        return core.set().voters().stream()
                .filter(id -> id != self())
                .limit(simulation.mistake == RepairMistake.ASKS_ONLY_ONE_REPLICA ? 1 : Long.MAX_VALUE)
                .toList();
    }

    @Override
    public void ask(int broker, RepairRequest request, Consumer<RepairAnswer> reply) {
        SimulatedReplica source = simulation.machines.get(broker).replica;
        if (source == null || simulation.network.isCut(self(), broker)) {
            reply.accept(RepairAnswer.Unknown.AWAY);
            return;
        }
        if (simulation.below(TIMEOUT_ONE_IN) == 0) {
            reply.accept(RepairAnswer.Unknown.BUSY);
            return;
        }
        source.unanswered.add(reply);
        source.tell(() -> source.repairs.serve(request, answer -> {
            simulation.note(broker, "answers", self(), request, answer);
            source.unanswered.remove(reply);
            background.add(() -> reply.accept(answer));
        }));
    }

    @Override
    public PartitionObjects objects(int generation) {
        throw new Violation("a log that is not tiered asks the store");
    }

    @Override
    public void handOver(int broker) throws IOException {
        simulation.countIf(leads, Occurrence.HAND_OVER);
        perform(core.handOver(List.of(broker)));
    }

    @Override
    public void publish(RepairStatus status, List<RepairEvent> events) {
        Violation.unless(machine.wasDamaged, "false alarm: %s", this);
        simulation.countIf(
                simulation.machines.size() > 2
                        && simulation.machines.stream().allMatch(one -> one.isUp() && one.replica.repairs.isDamaged()),
                Occurrence.ALL_REPLICAS_DAMAGED);
        for (RepairEvent event : events) {
            simulation.note(self(), event);
            simulation.countIf(event.kind() == RepairEvent.Kind.REPAIRED, Occurrence.REPAIRED_RANGE);
            simulation.countIf(event.kind() == RepairEvent.Kind.GIVEN_UP, Occurrence.GIVEN_UP_RANGE);
            if (event.kind() == RepairEvent.Kind.FOUND
                    && simulation.mistake == RepairMistake.DELETES_A_DAMAGED_SEGMENT_FIRST) {
                machine.disk.lose(Path.of(SegmentFiles.log(event.damage().from())));
            }
        }
    }

    @Override
    public RepairCapacity capacity() {
        return capacity;
    }

    @Override
    public void tell(TierStep.Completion completion) {
        mailbox.add(completion);
    }

    @Override
    public void tellLater(long pauseMs, TierStep.Completion completion) {
        timers.add(completion);
    }

    @Override
    public long nowMs() {
        return simulation.millis();
    }

    @Override
    public Logger logger() {
        return LOG;
    }

    @Override
    public String toString() {
        LogView view = log.view();
        return "replica " + self() + " (" + core.role() + " " + epoch + (core.isSuspect() ? ", suspect" : "")
                + ", start "
                + view.logStartOffset() + ", stable " + view.lastStableOffset() + ", committed " + view.highWatermark()
                + ", end " + view.logEndOffset() + ", " + repairs.status().state() + " " + view.damage() + ")";
    }
}
