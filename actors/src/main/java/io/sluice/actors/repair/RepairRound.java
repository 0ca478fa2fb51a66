/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.actors.tier.TierStep;
import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.LogView;
import io.sluice.log.VerifiedBatches;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.repair.SegmentRepair;
import io.sluice.log.tier.PartitionObjects;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;

/** Performs the steps of a {@link RepairCore}, one at a time. */
final class RepairRound {
    private final RepairHost host;
    private final RepairableLog log;
    private final RepairRules rules;
    private final Repairs owner;
    private final RepairCore core;
    private final GivingUp order;
    private final List<Damage> missing = new ArrayList<>();

    /** Null unless pieces are being collected. */
    private SegmentRepair repair;

    private long repairFrom;

    /** @param order null if nothing may be given up */
    RepairRound(RepairHost host, RepairableLog log, RepairRules rules, Repairs owner, RepairCore core, GivingUp order) {
        this.host = host;
        this.log = log;
        this.rules = rules;
        this.owner = owner;
        this.core = core;
        this.order = order;
    }

    RepairCore core() {
        return core;
    }

    GivingUp order() {
        return order;
    }

    /** Whether damage remains that the sources may well have: it is new, or the log has changed under its repair. */
    boolean hasSkipped() {
        return !Ranges.without(log.view().damage(), missing).isEmpty();
    }

    void proceed() throws IOException {
        try {
            perform(core.next(log.view().damage()));
        } catch (DiskFullException full) {
            failed(full);
        }
    }

    private void perform(RepairCore.Step step) throws IOException {
        if (step instanceof RepairCore.Ask ask) {
            ask(ask);
        } else if (step instanceof RepairCore.Install) {
            install(RepairEvent.Kind.REPAIRED);
        } else if (step instanceof RepairCore.Missing range) {
            onMissing(range);
        } else {
            discard();
            owner.roundEnded(null);
        }
    }

    /** The plan comes before the question, so that a truncation in between makes the answer stale. */
    private void ask(RepairCore.Ask ask) throws IOException {
        if (repair == null || repair.nextOffset() != ask.from() || repair.endOffset() != ask.to()) {
            plan(ask.from());
        }
        LogView view = log.view();
        RepairRequest.Read read =
                new RepairRequest.Read(ask.from(), ask.to(), Epochs.of(view, ask.from()), log.compactionMarks());
        if (ask.source() != RepairCore.STORE) {
            host.ask(ask.source(), read, answer -> host.tell(() -> answered(ask, answer)));
            return;
        }
        PartitionObjects objects = host.objects(view.tier().generation());
        Background.run(
                host,
                objects.tier().threads().downloads(),
                () -> {
                    RepairAnswer answer = new StoreCopies(objects, rules).read(read);
                    return () -> answered(ask, answer);
                },
                outage -> answered(ask, RepairAnswer.Unknown.BUSY));
    }

    private void answered(RepairCore.Ask ask, RepairAnswer answer) throws IOException {
        if (answer instanceof RepairAnswer.Copy copy) {
            if (copy.mayLead()) {
                host.handOver(ask.source());
            }
            add(ask, copy.piece());
        } else if (answer instanceof RepairAnswer.Lacks lacks) {
            core.lacks(lacks.endOffset());
            proceed();
        } else {
            core.unknown((RepairAnswer.Unknown) answer);
            proceed();
        }
    }

    private void add(RepairCore.Ask ask, VerifiedBatches piece) {
        SegmentRepair target = repair;
        onDisk(() -> {
            try {
                target.add(piece);
            } catch (LogCorruptException bad) {
                return () -> {
                    owner.refused(ask.source(), bad);
                    core.refused(piece.endOffset());
                    proceed();
                };
            }
            return () -> {
                core.copied(target.nextOffset());
                owner.copying();
                proceed();
            };
        });
    }

    private void onMissing(RepairCore.Missing range) throws IOException {
        if (order == null || !order.covers(range) || !core.preventingGivingUp().isEmpty()) {
            missing.add(new Damage(range.from(), range.to(), "no source has sent a copy"));
            host.tell(this::proceed);
            return;
        }
        plan(range.from());
        SegmentRepair target = repair;
        onDisk(() -> {
            target.giveUp(range.to());
            return () -> install(RepairEvent.Kind.GIVEN_UP);
        });
    }

    private void install(RepairEvent.Kind kind) {
        SegmentRepair target = repair;
        onDisk(() -> {
            target.finish();
            return () -> apply(kind);
        });
    }

    private void apply(RepairEvent.Kind kind) throws IOException {
        owner.logChanged();
        log.applyRepair(repair);
        repair = null;
        owner.changed(kind);
        proceed();
    }

    private void plan(long from) throws IOException {
        discard();
        repair = log.planRepair(from);
        repairFrom = from;
    }

    private void discard() throws IOException {
        if (repair != null) {
            log.discardRepair(repair);
            repair = null;
        }
    }

    private void onDisk(TierStep work) {
        Background.run(host, host.capacity().segments(), work, this::failed);
    }

    private void failed(Throwable failure) throws IOException {
        discard();
        if (failure instanceof LogCorruptException) {
            // The segment has more damage than is known.
            owner.check(Repairs.placeOf(failure, repairFrom));
        }
        // The log closes the file of a repair that it has cancelled.
        owner.roundEnded(failure instanceof ClosedChannelException ? null : failure);
    }
}
