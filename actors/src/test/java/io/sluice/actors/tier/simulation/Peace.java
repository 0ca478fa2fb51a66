/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.LogView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** After the faults: uploads must catch up, a leader and a follower must serve the whole log, and no orphan may remain. */
final class Peace {
    private static final int ROUNDS_MAX = 30;
    private static final int STEPS_MAX = 10_000;

    private final Simulation simulation;
    private final World world;
    private final List<Machine> machines;
    private int finishedIn = -1;

    Peace(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.machines = simulation.machines;
    }

    void mustCatchUp() throws IOException {
        world.note("----- peace");
        world.peace = true;
        simulation.network.healForGood();
        machines.forEach(machine -> machine.disk.dieAfter(Integer.MAX_VALUE));
        machines.forEach(Machine::start);
        awaitUploads();
        for (Machine machine : machines) {
            machine.replica.checkProducers();
        }
        readAll(simulation.leader(), world.below(2) == 0);
        readAll(machines.get(world.below(machines.size())), true);

        // These come after the sweep that followed the claim.
        while (!simulation.late.isEmpty()) {
            simulation.takeEffect();
        }
        world.pass(Duration.ofDays(1).toMillis());
        awaitUploads();
        List<String> orphans = simulation.bucket.orphans();
        Violation.unless(orphans.isEmpty(), "after a day, no manifest lists %s: %s", orphans, simulation);
    }

    private void awaitUploads() {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            machines.forEach(simulation::retry);
            settle();
            simulation.seekLeader(machines.get(world.below(machines.size())));
            settle();
            Machine leader = simulation.leader();
            if (leader != null) {
                machines.forEach(simulation::seekLeader);
                settle();
                leader.run(this::finish);
                settle();
                leader.run(replica -> replica.perform(replica.core.spreadHighWatermark()));
                settle();
                if (machines.stream().allMatch(machine -> hasCaughtUp(machine.replica))) {
                    return;
                }
            }
        }
        throw new Violation("after the faults have ended, the uploads do not catch up: " + simulation);
    }

    private void finish(SimulatedReplica leader) throws IOException {
        // A coordinator or an operator also ends a transaction that began below the leader's restart.
        Set<Long> open = machines.stream()
                .flatMap(machine -> machine.replica.log.producers().stream())
                .filter(Clients::isOpen)
                .map(PartitionHandle.ProducerInfo::producerId)
                .collect(Collectors.toCollection(TreeSet::new));
        if (leader.serves() && (finishedIn != leader.epoch || !open.isEmpty())) {
            finishedIn = leader.epoch;
            simulation.clients.finish(leader, open);
        }
        world.pass(world.weather.config.tier().uploadMs() + 1);
        leader.maintain();
    }

    private boolean hasCaughtUp(SimulatedReplica replica) {
        LogView view = replica.log.view();
        long end = simulation.history.end();
        return finishedIn >= 0
                && replica.epoch == finishedIn
                && !replica.core.isSuspect()
                && view.logEndOffset() == end
                && view.lastStableOffset() == end
                && Math.max(view.tier().endOffset(), view.logStartOffset()) == end
                && simulation.bucket.manifest().endOffset() == end;
    }

    private void readAll(Machine machine, boolean committedOnly) throws IOException {
        long offset = machine.replica.log.view().logStartOffset();
        for (int step = 0; offset < simulation.history.end(); step++) {
            Violation.unless(step < STEPS_MAX, "%s never delivers offset %d", machine, offset);
            offset = simulation.clients.read(machine.replica, offset, committedOnly);
            simulation.transfer(machine);
        }
    }

    /** Everything that is under way arrives. That must come to an end, because an idle partition costs no request. */
    private void settle() {
        for (int step = 0; step < STEPS_MAX; step++) {
            boolean idle = simulation.network.isEmpty();
            if (!idle) {
                simulation.deliver(simulation.network.takeOldest());
            }
            for (Machine machine : machines) {
                SimulatedReplica replica = machine.replica;
                if (!replica.persisting.isEmpty() || !replica.transfers.isEmpty() || !replica.mailbox.isEmpty()) {
                    idle = false;
                    machine.run(SimulatedReplica::persist);
                    simulation.transfer(machine);
                    simulation.complete(machine);
                }
            }
            if (idle) {
                return;
            }
        }
        throw new Violation("the replicas never come to rest: " + simulation);
    }
}
