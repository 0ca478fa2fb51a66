/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.partition.FilePartitionStore;
import io.sluice.actors.partition.PartitionStore;
import io.sluice.actors.partition.StoredReplicaLog;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.actors.simulation.Network;
import io.sluice.actors.simulation.Violation;
import io.sluice.actors.tier.TierMistake;
import io.sluice.actors.tier.TierStep;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TierMark;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.tier.ObjectName;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import io.sluice.log.tier.Trailer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** One process with the product's log, replication and tiering. This class only stands in for the partition's actor. */
final class SimulatedReplica implements Tiering.Host, Tiering.Leader {
    final Deque<ReplicaState> persisting = new ArrayDeque<>();
    final List<Runnable> transfers = new ArrayList<>();
    /** The log's evictions, and the forces of its files. */
    final List<Runnable> background = new ArrayList<>();

    final Deque<TierStep.Completion> mailbox = new ArrayDeque<>();
    PartitionStore log;
    Tiering tiering;
    ReplicaCore core;

    /** The epoch that it leads or follows; -1 without a term. */
    int epoch = -1;

    private final Simulation simulation;
    private final World world;
    private final Machine machine;
    private final Tier tier;
    private StoredReplicaLog replicaLog;
    private boolean leads;
    private boolean serves;
    private int uncleanEpoch = -1;
    private Consumer<Boolean> confirmation;
    private ByteBuffer fetched;
    private LogView checked;

    SimulatedReplica(Simulation simulation, Machine machine) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.machine = machine;
        this.tier = simulation.bucket.tier(new StoreClient(simulation, this::evictEarly), transfers::add);
    }

    void start(ReplicaCore.Identity identity) throws IOException {
        log = FilePartitionStore.opener(simulation.bucket.logs(machine.disk, background::add))
                .open(Path.of("log"), simulation.config());
        tiering = world.mistake.tiering(this, log.isTiered());
        replicaLog = new StoredReplicaLog(log, tiering);
        core = new ReplicaCore(identity, machine.state, replicaLog);
        perform(core.start());
    }

    void stop() throws IOException {
        log.close();
        perform(core.stop());
        persisting.forEach(machine::stored);
        persisting.clear();
    }

    /** Some of the states on their way to the disk arrive. */
    void die() {
        persisting.stream().limit(world.below(3)).forEach(machine::stored);
        tier.store().close();
    }

    boolean leads() {
        return leads;
    }

    boolean serves() {
        return serves;
    }

    void persist() throws IOException {
        if (!persisting.isEmpty()) {
            ReplicaState state = persisting.remove();
            machine.stored(state);
            perform(core.persisted(state));
        }
    }

    /** As {@code Replicating.onTier}. */
    void apply(TierStep.Completion completion) throws IOException {
        LogView before = log.view();
        completion.apply();
        LogView after = log.view();
        if (after.logStartOffset() != before.logStartOffset() || !after.tier().equals(before.tier())) {
            core.startMoved();
        }
        if (after.logEndOffset() == after.localStartOffset() && after.logEndOffset() > before.logEndOffset()) {
            world.count(leads ? Occurrence.RESTART_OF_A_CANDIDATE : Occurrence.RESTART_AT_THE_TIERED_END);
            forgetProducers(after);
        }
    }

    void configure(LogConfig config) throws IOException {
        tiering.configure(config);
        log.configure(config);
        maintain();
    }

    void maintain() throws IOException {
        log.maintain();
        tiering.maintain();
    }

    void campaign() throws IOException {
        world.note(machine.id, "campaigns");
        perform(core.campaign(simulation.uncleanFloor()));
    }

    void receive(Network.Envelope<ByteBuffer> envelope) throws IOException {
        if (!tiering.holdsBack(core, envelope.from(), envelope.message(), this::perform)) {
            fetched = envelope.records();
            perform(core.receive(envelope.from(), envelope.message()));
        }
    }

    /** As {@code Replication.perform}. */
    void perform(List<ReplicaEffect> effects) throws IOException {
        boolean wrote = false;
        boolean takesOver = false;
        for (ReplicaEffect effect : effects) {
            if (effect instanceof ReplicaEffect.Send send) {
                send(send.to(), send.message());
            } else if (effect instanceof ReplicaEffect.WriteFetched) {
                writeFetched();
                wrote = true;
            } else {
                world.note("   ", machine.id, effect);
                takesOver |= effect instanceof ReplicaEffect.TakesOver;
                perform(effect);
            }
        }
        if (takesOver) {
            campaign();
        } else if (wrote) {
            perform(core.appended(log.view().logEndOffset()));
        }
        if (epoch >= 0 && !leads && core.role() != ReplicaCore.Role.FOLLOWER) {
            endTerm();
        }
    }

    private void perform(ReplicaEffect effect) throws IOException {
        if (effect instanceof ReplicaEffect.HighWatermark highWatermark && epoch >= 0) {
            log.advanceHighWatermark(highWatermark.offset());
            serve();
        } else if (effect instanceof ReplicaEffect.Persist persist) {
            persisting.add(persist.state());
        } else if (effect instanceof ReplicaEffect.BecomeLeader leader) {
            lead(leader.epoch());
        } else if (effect instanceof ReplicaEffect.Following following) {
            endTerm();
            epoch = following.epoch();
        } else if (effect instanceof ReplicaEffect.StepDown || effect instanceof ReplicaEffect.LeaderLost) {
            endTerm();
        } else if (effect instanceof ReplicaEffect.EpochStands) {
            confirmation.accept(true);
        } else if (effect instanceof ReplicaEffect.ConfirmSet confirm) {
            mailbox.add(() -> setConfirmed(confirm.epoch()));
        } else if (effect instanceof ReplicaEffect.Bootstrap bootstrap) {
            uncleanEpoch = bootstrap.epoch();
        } else if (effect instanceof ReplicaEffect.UncleanElection unclean) {
            uncleanEpoch = unclean.epoch();
        }
    }

    private void setConfirmed(int candidacy) throws IOException {
        if (world.mistake == TierMistake.ELECTS_UNCLEANLY_WITHOUT_THE_MANIFEST) {
            perform(core.setConfirmed(candidacy, 0, -1));
        } else {
            tiering.setConfirmed(core, candidacy, this::perform);
        }
    }

    private void lead(int won) throws IOException {
        endTerm();
        log.beginEpoch(won);
        epoch = won;
        leads = true;
        world.count(Occurrence.TERM);
        world.countIf(won == uncleanEpoch, Occurrence.UNCLEAN_ELECTION);
        simulation.history.elected(
                log.view(),
                won,
                won == uncleanEpoch,
                simulation.bucket.manifest().endOffset());
        checkProducers();
        if (world.mistake == TierMistake.SWEEPS_BEFORE_THE_CLAIM) {
            transfers.add(() -> sweepWithoutClaim(won));
        }
    }

    private void serve() {
        if (leads) {
            serves = true;
            simulation.history.committed(log.view(), epoch);
            tiering.leads(this);
        }
    }

    private void endTerm() {
        tiering.endTerm();
        epoch = -1;
        leads = false;
        serves = false;
    }

    private void send(int to, ReplicaMessage message) throws IOException {
        ReplicaMessage sent = message;
        ByteBuffer records = null;
        if (message instanceof ReplicaMessage.Records answer) {
            LogView view = log.view();
            Violation.unless(answer.offset() >= view.localStartOffset(), "%s would replicate from the store", this);
            LogSlice slice = view.read(answer.offset(), Weather.SEGMENT_BYTES_MIN, true, LogView.Bound.LOG_END);
            records = slice.copy();
            slice.release();
            if (world.mistake == TierMistake.SENDS_THE_LOCAL_START_AS_THE_LOG_START) {
                sent = new ReplicaMessage.Records(
                        answer.epoch(),
                        answer.number(),
                        answer.offset(),
                        answer.highWatermark(),
                        view.localStartOffset(),
                        answer.admitted(),
                        answer.tier());
            }
        }
        world.countIf(message instanceof ReplicaMessage.TakeOver, Occurrence.TAKE_OVER_INSTEAD_OF_CATCHING_UP);
        simulation.network.send(new Network.Envelope<>(machine.id, to, sent, records));
    }

    private void writeFetched() throws IOException {
        AppendResult result = replicaLog.prepareFetched(fetched.duplicate());
        Violation.unless(
                !(result instanceof AppendResult.Rejected), "%s refuses its leader's records: %s", this, result);
        log.write();
    }

    // Checks

    /** After every message: what this replica has dropped is in the store, or was meant to be deleted. */
    void check() {
        LogView view = log.view();
        long tieredEnd = simulation.bucket.manifest().endOffset();
        simulation.history.requireDeletable(view.logStartOffset(), this);
        Violation.unless(
                view.localStartOffset() <= Math.max(view.logStartOffset(), tieredEnd),
                "%s has evicted records that no manifest lists",
                this);
        Violation.unless(view.tier().isTiered() || !log.isTiered(), "%s has forgotten that it is tiered", this);
        if (checked == null
                || view.logEndOffset() < checked.logEndOffset()
                || view.localStartOffset() != checked.localStartOffset()) {
            world.note("   ", this);
            checkProducers();
        }
        world.countIf(
                checked != null
                        && view.localStartOffset() > Math.max(checked.localStartOffset(), view.logStartOffset())
                        && view.logEndOffset() == checked.logEndOffset(),
                Occurrence.EVICTION);
        checked = view;
    }

    void checkProducers() {
        simulation.history.requireProducers(log.view(), log.producers(), this);
    }

    // Planted mistakes

    private void evictEarly(ObjectName uploaded) {
        tell(() -> tiering.log().acknowledge(new TierMark(1, uploaded.endOffset(), 0)));
    }

    private void forgetProducers(LogView view) throws IOException {
        if (world.mistake == TierMistake.RESTARTS_WITHOUT_THE_SNAPSHOT && view.logEndOffset() > view.logStartOffset()) {
            Trailer real = simulation.bucket.objects.trailerAt(simulation.bucket.manifest(), view.logEndOffset());
            ProducerSnapshot none = Trailer.ofNothing(view.logEndOffset()).producers();
            tiering.log()
                    .restartAt(
                            view.logStartOffset(), view.tier(), new Trailer(List.of(), List.of(), real.epochs(), none));
        }
    }

    private void sweepWithoutClaim(int own) {
        PartitionObjects objects = new PartitionObjects(tier, Bucket.PARTITION.topicId(), 1, 0);
        try {
            for (ObjectName name : objects.unlisted(objects.load().manifest())) {
                if (name.epoch() < own) {
                    objects.delete(name);
                }
            }
        } catch (IOException failure) {
            world.note(machine.id, "gives up its sweep:", failure);
        }
    }

    // What tiering needs of the actor

    @Override
    public Tier tier() {
        return tier;
    }

    @Override
    public TieredLog connect() throws IOException {
        return log.tiered(tier, Bucket.PARTITION);
    }

    @Override
    public void tell(TierStep.Completion completion) {
        mailbox.add(completion);
    }

    @Override
    public void tellLater(long pauseMs, TierStep.Completion completion) {
        simulation.timers.add(() -> tell(completion));
    }

    @Override
    public long nowMs() {
        return world.millis();
    }

    @Override
    public Logger logger() {
        return new ErrorTrap(simulation, this);
    }

    @Override
    public int leaderEpoch() {
        return epoch;
    }

    @Override
    public void confirmLeads(Consumer<Boolean> reply) {
        int asked = epoch;
        tell(() -> {
            if (leads && epoch == asked) {
                confirmation = reply;
                perform(core.confirmEpoch());
            }
        });
    }

    @Override
    public String toString() {
        LogView view = log.view();
        return "replica " + machine.id + " (" + core.role() + " " + epoch + (core.isSuspect() ? ", suspect" : "")
                + ", start " + view.logStartOffset() + ", local " + view.localStartOffset() + ", tiered "
                + view.tier().endOffset() + ", committed " + view.highWatermark() + ", end " + view.logEndOffset()
                + ")";
    }
}
