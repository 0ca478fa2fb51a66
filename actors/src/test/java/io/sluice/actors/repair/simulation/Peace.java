/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.Damage;
import io.sluice.log.LogView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * After the faults, an operator scrubs and gives up whatever damage the replicas let go. Each replica must then have
 * every committed batch of which a good copy was left, also after a restart.
 */
final class Peace {
    private static final int ROUNDS_MAX = 200;
    private static final int STEPS_MAX = 20_000;

    private final Simulation simulation;
    private final List<Machine> machines;
    private int finishedIn = -1;

    Peace(Simulation simulation) {
        this.simulation = simulation;
        this.machines = simulation.machines;
    }

    void mustHeal() {
        simulation.note("----- peace");
        simulation.network.healForGood();
        machines.forEach(machine -> machine.disk.dieAfter(Integer.MAX_VALUE));
        machines.forEach(Machine::start);
        // A hasty operator must lose nothing either.
        if (simulation.below(2) == 0) {
            simulation.anyMachine().run(this::giveUp);
            settle();
        }
        scrub(machines);
        if (!heals()) {
            Violation.unless(machines.stream().anyMatch(this::isUndecidable), "no healing: %s", machines);
            simulation.faults.requireCopies();
            simulation.count(Occurrence.UNDECIDABLE_RANGE);
            return;
        }
        machines.forEach(machine -> machine.run(this::requireWhole));

        Machine restarted = simulation.anyMachine();
        restarted.kill();
        restarted.wasDamaged = false;
        restarted.start();
        scrub(List.of(restarted));
        Violation.unless(heals(), "no healing: %s", machines);
        restarted.run(this::requireWhole);
    }

    private void scrub(List<Machine> some) {
        some.forEach(machine -> machine.run(replica -> replica.scrub(0, Integer.MAX_VALUE)));
        settle();
    }

    private void giveUp(SimulatedReplica replica) {
        replica.repairs.giveUp(0, Long.MAX_VALUE, result -> simulation.note(replica.self(), result));
    }

    private boolean heals() {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            machines.forEach(simulation::seekLeader);
            settle();
            simulation.leader().ifPresent(leader -> leader.run(this::finish));
            settle();
            machines.forEach(machine -> machine.run(SimulatedReplica::retry));
            settle();
            machines.forEach(machine -> machine.run(SimulatedReplica::spread));
            settle();
            if (machines.stream().allMatch(machine -> isHealthy(machine.replica))) {
                return true;
            }
            simulation
                    .anyWith(replica -> replica.repairs.status().state() == RepairStatus.State.NO_GOOD_COPY)
                    .ifPresent(machine -> machine.run(this::giveUp));
            for (Machine machine : machines) {
                machine.run(replica -> replica.log.maintain());
            }
        }
        return false;
    }

    /**
     * Nobody has the range, so nobody can tell which transactions have ended in it, and it has too few offsets to abort
     * them all. The replica must refuse to give it up.
     */
    private boolean isUndecidable(Machine machine) {
        LogView view = machine.replica.log.view();
        if (machine.replica.repairs.status().state() == RepairStatus.State.HEALTHY) {
            return false;
        }
        Damage range = view.damage().get(0);
        return simulation.faults.isLost(view, range)
                && simulation.faults.openTransactions(machine, range.from()) > range.to() - range.from();
    }

    private void finish(SimulatedReplica leader) throws IOException {
        if (leader.serves && finishedIn != leader.epoch && !leader.repairs.isDamaged()) {
            finishedIn = leader.epoch;
            simulation.clients.finish(leader);
        }
    }

    private boolean isHealthy(SimulatedReplica replica) {
        LogView view = replica.log.view();
        return finishedIn >= 0
                && replica.epoch == finishedIn
                && !replica.core.isSuspect()
                && !replica.repairs.isDamaged()
                && view.damage().isEmpty()
                && view.logEndOffset() == simulation.history.end()
                && view.lastStableOffset() == simulation.history.end();
    }

    private void requireWhole(SimulatedReplica replica) throws IOException {
        long offset = replica.log.view().logStartOffset();
        simulation.history.requireDispensable(0, offset, replica);
        while (offset < simulation.history.end()) {
            offset = simulation.clients.read(replica, offset, true);
        }
        simulation.faults.requireIntact(machines.get(replica.self()));
        simulation.history.requireProducers(replica.log.producers(), replica);
    }

    /** Everything that is under way arrives. That must come to an end, because each retry waits for a timer. */
    private void settle() {
        for (int step = 0; step < STEPS_MAX; step++) {
            Optional<Machine> busy = simulation.anyWith(SimulatedReplica::hasWork);
            busy.ifPresent(machine -> machine.run(SimulatedReplica::work));
            if (!simulation.network.isEmpty()) {
                simulation.deliver(simulation.network.takeOldest());
            } else if (busy.isEmpty()) {
                return;
            }
        }
        throw new Violation("no rest: " + machines);
    }
}
