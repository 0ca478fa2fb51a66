/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.ActorContext;
import io.sluice.actors.repair.GiveUpResult;
import io.sluice.actors.repair.Repairs;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.tier.TierStep;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.LogView;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** The log is open: leads, follows, or waits for either, as its {@link ReplicaCore} decides. */
final class Replicating extends Phase {
    /** The next candidacy after one that did not succeed, at the earliest and at the latest. */
    private static final int CAMPAIGN_AGAIN_MIN_MS = 300;

    private static final int CAMPAIGN_AGAIN_MAX_MS = 900;

    /** A message about who leads, or to who shall, may have got lost. */
    private static final Duration SEEK_AGAIN = Duration.ofSeconds(1);

    /** How often a nominee is asked before this replica campaigns itself. That takes about three seconds. */
    private static final int NOMINATIONS_MAX = 8;

    private static final int NOBODY = -1;

    private final PartitionStore store;
    private final Replication replication;
    private final LogUpkeep upkeep;
    private final Tiering tiering;
    private final Repairs repairs;
    private final ForceNotice forceNotice;
    private final ServiceKeeper service;
    private Term term = new Idle(null);
    private ReadablePartition handle;
    private boolean caughtUp;
    private boolean chosen;
    private int nominee = NOBODY;
    private int nominations;
    private boolean campaignsAgain;
    private boolean seeks;
    private boolean ended;

    Replicating(ActorContext<PartitionCommand> actor, PartitionContext node, PartitionSpec spec, PartitionStore store)
            throws IOException {
        super(actor, node, spec);
        this.store = store;
        this.forceNotice = new ForceNotice(actor.getSelf());
        this.service = new ServiceKeeper(actor, node.services());
        this.upkeep = new LogUpkeep(actor, node, spec, store);
        TierHost host = new TierHost(actor, node, spec.partition(), store);
        this.tiering = new Tiering(host, spec.partition(), store.isTiered());
        this.replication = new Replication(actor, node, spec, store, tiering, this);
        this.repairs = new Repairs(
                new PartitionRepairHost(host, node, spec.partition(), tiering, replication), spec.partition(), store);
        repairs.logChanged();
        store.onForced(forceNotice);
        replication.start();
    }

    @Override
    public Behavior<PartitionCommand> onMessage(PartitionCommand message) {
        if (message instanceof DiskWork) {
            return AwaitingDisk.begin(this, () -> dispatch(message), failure -> after(message, failure));
        }
        try {
            dispatch(message);
        } catch (IOException | RuntimeException | Error failure) {
            return fail(failure);
        }
        return after(message, null);
    }

    /** Does what only the actor itself can do about a message: it changes the phase, and its child. */
    private Behavior<PartitionCommand> after(PartitionCommand message, Throwable failure) {
        if (failure != null) {
            return fail(failure);
        }
        try {
            if (message == PartitionCommand.Stop.INSTANCE) {
                return close(null);
            } else if (message instanceof PartitionCommand.Delete delete) {
                return close(delete);
            }
            service.keepAt(term.servesAsLeader() ? handle : null);
            return this;
        } catch (RuntimeException | Error inActor) {
            return fail(inActor);
        }
    }

    private Behavior<PartitionCommand> fail(Throwable failure) {
        service.keepAt(null);
        endTerm(failure);
        ended = true;
        repairs.end();
        return failed(store, handle, "accessing its log", failure);
    }

    private void dispatch(PartitionCommand message) throws IOException {
        if (message == PartitionEvent.Flush.INSTANCE || message instanceof PartitionCommand.FetchAnswered) {
            forceNotice.writes();
        }
        if (message instanceof PartitionCommand.Append || message == PartitionEvent.Flush.INSTANCE) {
            term.onMessage(message);
        } else if (message == PartitionEvent.Forced.INSTANCE) {
            replication.forced();
            term.forced();
        } else if (message instanceof PartitionCommand.Campaign) {
            choose(NOBODY);
        } else if (message instanceof PartitionCommand.Nominate nominate) {
            choose(nominate.broker());
        } else if (message == PartitionCommand.Withdraw.INSTANCE) {
            chosen = false;
        } else if (message instanceof PartitionCommand.HandOver handOver) {
            chosen = false;
            term.settle();
            replication.handOver(handOver.order());
        } else if (message == PartitionEvent.Recover.INSTANCE) {
            campaignsAgain = false;
            campaign();
        } else if (message == PartitionEvent.Seek.INSTANCE) {
            seeks = false;
            if (replication.role() == ReplicaCore.Role.WAITING) {
                campaign();
                seekLeader();
            }
        } else if (message instanceof PartitionCommand.Configure configure) {
            onConfigure(configure);
        } else if (message instanceof PartitionCommand.ChangeSet change) {
            onChangeSet(change);
        } else if (message instanceof PartitionCommand.DescribeReplicas describe && term instanceof Leading) {
            ReadablePartition.describe(describe.reply(), replication.status(handle.leaderEpoch()));
        } else if (message == PartitionCommand.Maintain.INSTANCE) {
            term.settle();
            upkeep.onMessage(message);
            term.logChanged();
            repairs.logChanged();
            tiering.maintain();
        } else if (message instanceof PartitionEvent.TierStepDone done) {
            onTier(done.completion());
        } else if (message instanceof PartitionCommand.DeleteRecords) {
            term.onMessage(message);
            tiering.maintain();
        } else if (message instanceof PartitionCommand.FreeDisk request) {
            onTier(() -> tiering.freeDisk(request.beforeOffset(), request.roll()));
        } else if (message == PartitionCommand.Compact.INSTANCE) {
            upkeep.compact(replication.hasAllReplicas() && !repairs.isAnotherDamaged());
            term.logChanged();
        } else if (message instanceof PartitionCommand.Repair repair) {
            onRepair(repair);
        } else if (message == PartitionCommand.Stop.INSTANCE || message instanceof PartitionCommand.Delete) {
            term.settle();
        } else if (message instanceof PartitionEvent.ServiceEnded(var child)) {
            service.ended(child);
        } else if (message == PartitionEvent.RestartService.INSTANCE) {
            service.start();
        } else if (upkeep.onMessage(message)) {
            term.logChanged();
        } else if (!replication.onMessage(message)) {
            term.onMessage(message);
        }
    }

    private void onRepair(PartitionCommand.Repair message) throws IOException {
        term.settle();
        if (message instanceof PartitionCommand.Suspect suspect) {
            repairs.suspect(suspect.offset());
        } else if (message instanceof PartitionCommand.PlanCheck plan) {
            plan.reply().accept(store.planCheck(plan.offset()));
        } else if (message instanceof PartitionCommand.RecordCheck done) {
            boolean recorded = repairs.record(done.check());
            term.logChanged();
            done.recorded().accept(recorded);
        } else if (message instanceof PartitionCommand.ServeRepair serve) {
            repairs.serve(serve.request(), serve.reply());
        } else if (message instanceof PartitionCommand.GiveUp order) {
            onGiveUp(order);
        } else {
            repairs.retryNow();
        }
    }

    private void onGiveUp(PartitionCommand.GiveUp order) {
        if (spec.snapshots() == null) {
            repairs.giveUp(order.from(), order.to(), order.reply());
        } else {
            order.reply().accept(GiveUpResult.refused("the cluster's metadata can't have gaps: restore a backup"));
        }
    }

    private void choose(int nominated) throws IOException {
        chosen = true;
        nominee = nominated;
        nominations = 0;
        campaign();
    }

    /** A replica without a vote can't lead, chosen or not: as long as nobody does, it has one lead that has a vote. */
    private void campaign() throws IOException {
        if (!chosen || replication.role() == ReplicaCore.Role.LEADER) {
            return;
        } else if (nominee != NOBODY && replication.role() == ReplicaCore.Role.FOLLOWER) {
            return;
        } else if (nominee != NOBODY
                && replication.role() == ReplicaCore.Role.WAITING
                && nominations < NOMINATIONS_MAX) {
            nominations++;
            replication.passOn(nominee);
            campaignAgain();
        } else if (!replication.hasVote()) {
            if (replication.role() == ReplicaCore.Role.WAITING) {
                replication.passOn();
                campaignAgain();
            }
        } else if (replication.role() == ReplicaCore.Role.FOLLOWER
                && (!replication.isCaughtUp() || repairs.isDamaged())) {
            // A leader that first needs records costs everybody more than one that is not the preferred one.
            campaignAgain();
        } else {
            replication.campaign();
        }
    }

    private void campaignAgain() {
        if (chosen && !campaignsAgain) {
            campaignsAgain = true;
            int delayMs = ThreadLocalRandom.current().nextInt(CAMPAIGN_AGAIN_MIN_MS, CAMPAIGN_AGAIN_MAX_MS);
            actor.scheduleOnce(Duration.ofMillis(delayMs), actor.getSelf(), PartitionEvent.Recover.INSTANCE);
        }
    }

    /** Has a leader sought, again and again as long as there is none. */
    private void seekLeader() {
        if (term instanceof Idle && !(chosen && nominee == NOBODY && replication.hasVote())) {
            node.observer().seeksLeader(spec.partition());
            seekLater();
        }
    }

    private void seekLater() {
        if (!seeks) {
            seeks = true;
            actor.scheduleOnce(SEEK_AGAIN, actor.getSelf(), PartitionEvent.Seek.INSTANCE);
        }
    }

    /** A candidate that knew too old a set, or had no vote in it, may try again. */
    private void onChangeSet(PartitionCommand.ChangeSet change) throws IOException {
        term.settle();
        replication.changeSet(change.set());
        if (term instanceof Idle) {
            campaignAgain();
        }
    }

    private void onConfigure(PartitionCommand.Configure configure) throws IOException {
        term.settle();
        tiering.configure(configure.config());
        boolean forcedBefore = store.forcesEveryWrite();
        upkeep.configure(configure.config());
        if (store.forcesEveryWrite() != forcedBefore) {
            replication.flushChanged();
            term.forced();
        }
        replication.requireInsync(configure.config().minInsyncReplicas());
        term.configure(configure.config());
        term.logChanged();
        tiering.maintain();
    }

    private void onTier(TierStep.Completion change) throws IOException {
        term.settle();
        LogView before = store.view();
        change.apply();
        term.logChanged();
        LogView after = store.view();
        if (after.logStartOffset() != before.logStartOffset() || !after.tier().equals(before.tier())) {
            replication.startMoved();
        }
    }

    @Override
    public Behavior<PartitionCommand> onSignal(Signal signal) {
        if (signal == PostStop.instance()) {
            abandon();
        }
        return this;
    }

    // What the replication decides

    void lead(int epoch) throws IOException {
        endTerm(null);
        store.beginEpoch(epoch);
        handle = handle(epoch, true);
        caughtUp();
        term = new Leading(actor, node, spec, store, handle, upkeep, replication);
    }

    void follow(int epoch) {
        endTerm(null);
        nominations = 0;
        handle = handle(epoch, false);
        handle.caughtUp(caughtUp);
        term = new Following(node, store, handle);
        repairs.retryNow();
        campaignAgain();
    }

    /** See {@link PartitionHandle#hasCaughtUp}. */
    void caughtUp() {
        caughtUp = true;
        handle.caughtUp(true);
    }

    /** Neither leads nor follows. */
    void idle() {
        endTerm(null);
        // A new candidacy steps down from the one before. If that planned yet another, no slow election would ever end.
        if (replication.role() != ReplicaCore.Role.CANDIDATE) {
            campaignAgain();
        }
        seekLeader();
    }

    /**
     * Who follows may promise itself to a candidate, or become one: that ends the term without a word of its own. The candidate most often
     * wins and says so; if it does not, somebody else has to be found.
     */
    void plays(ReplicaCore.Role role) {
        if (term instanceof Following && role != ReplicaCore.Role.FOLLOWER) {
            endTerm(null);
            replication.cancelFetch();
            if (role == ReplicaCore.Role.WAITING) {
                seekLater();
            }
        }
    }

    void highWatermark(long offset) throws IOException {
        term.highWatermark(offset);
        if (term instanceof Leading) {
            tiering.leads(handle);
        }
    }

    void epochStands() {
        if (term instanceof Leading leading) {
            leading.epochStands();
        }
    }

    /** What a leader knows of its replicas. */
    void inSync(InSync known) {
        handle.publish(known);
        node.observer().inSync(handle);
        repairs.retryNow();
    }

    /** Another replica has everything up to the offset, if it follows. */
    void fetched(int broker, long offset) {
        if (term instanceof Leading) {
            handle.fetched(broker, offset);
        }
    }

    void logChanged() {
        term.logChanged();
        upkeep.written();
    }

    private ReadablePartition handle(int epoch, boolean leads) {
        return new ReadablePartition(
                        spec.partition(),
                        epoch,
                        actor.getSelf(),
                        new MailboxBudget(node.mailboxes(), node.limits().partitionMailboxMaxBytes()),
                        leads,
                        node.meters().traffic(spec.partition().topic()),
                        store.view())
                .repairedBy(repairs);
    }

    private void endTerm(Throwable failure) {
        tiering.endTerm();
        term.end(failure);
        term = new Idle(handle);
    }

    // The end

    private Behavior<PartitionCommand> close(PartitionCommand.Delete delete) {
        service.keepAt(null);
        endTerm(null);
        ended = true;
        replication.end();
        repairs.end();
        return new Resigning(actor, node, spec, store, replication, handle, delete);
    }

    @Override
    void abandon() {
        if (ended) {
            return;
        }
        repairs.end();
        endTerm(null);
        try {
            store.close();
        } catch (IOException | RuntimeException | Error failure) {
            Partition.LOG.warn("could not close the log of {}: {}", spec.partition(), describe(failure));
        }
        node.observer().stopped(spec.partition());
    }
}
