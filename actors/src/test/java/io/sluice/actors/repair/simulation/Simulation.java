/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import io.sluice.actors.repair.RepairMistake;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.simulation.Network;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One run: some hundred steps of trouble, and then {@link Peace}. */
final class Simulation implements InstantSource {
    final SplittableRandom random;
    final Weather weather;
    final RepairMistake mistake;
    final History history = new History();
    final Clients clients = new Clients(this, history);
    final DiskFaults faults = new DiskFaults(this);
    final Network<ByteBuffer> network;
    final List<Machine> machines = new ArrayList<>();

    private final Map<Occurrence, Long> counts;
    private final List<String> trace;
    private long nowMs = 1_000_000;
    private int uncleanFloor = 1_000;

    /** @param trace null if nobody reads it */
    Simulation(long seed, RepairMistake mistake, Map<Occurrence, Long> counts, List<String> trace) {
        this.random = new SplittableRandom(seed);
        this.weather = new Weather(random);
        this.mistake = mistake;
        this.counts = counts;
        this.trace = trace;
        this.network = new Network<>(weather.replicas);
        for (int id = 0; id < weather.replicas; id++) {
            machines.add(new Machine(this, id));
        }
    }

    void run() throws IOException {
        note(weather);
        machines.forEach(Machine::start);
        for (int step = 0; step < weather.steps; step++) {
            nowMs += below(1_000);
            step(weather.next(random), anyMachine());
        }
        new Peace(this).mustHeal();
        counts.merge(Occurrence.COMMITTED_OFFSET, history.end(), Long::sum);
    }

    private void step(Weather.Event event, Machine any) throws IOException {
        switch (event) {
            case DELIVER -> deliver(network.isEmpty() ? null : network.take(random, 0));
            case WORK -> anyWith(SimulatedReplica::hasWork).ifPresent(busy -> busy.run(SimulatedReplica::work));
            case APPEND -> anyWith(replica -> replica.serves).ifPresent(leader -> leader.run(clients::append));
            case DELETE_RECORDS ->
                anyWith(replica -> replica.serves).ifPresent(leader -> leader.run(clients::deleteRecords));
            case READ -> any.run(replica -> clients.readAny(any));
            case SCRUB -> any.run(replica -> replica.scrub(random.nextLong(history.end() + 1), 2));
            case MAINTAIN -> any.run(SimulatedReplica::maintain);
            case RETRY -> any.run(SimulatedReplica::retry);
            case SEEK_LEADER -> seekLeader(any);
            case CAMPAIGN -> any.run(SimulatedReplica::campaign);
            case START -> any.start();
            case HEAL -> network.heal();
            case CHANGE_BYTE -> faults.changeByte(any);
            case LOSE_SEGMENT -> faults.cut(any, Occurrence.LOST_SEGMENT);
            case SHORTEN_SEGMENT -> faults.cut(any, Occurrence.SHORTENED_SEGMENT);
            case DROP -> network.takeFirst(envelope -> envelope.to() == any.id);
            case CUT -> isolate(any);
            case KILL -> any.kill();
            case KILL_WHILE_WRITING -> any.disk.dieAfter(below(30));
            case KILL_WHILE_REPAIRING ->
                anyWith(SimulatedReplica::isRepairing).ifPresent(busy -> busy.disk.dieAfter(below(30)));
            case STOP_CLEANLY -> any.stopCleanly();
            case POWER_LOSS -> any.losePower();
            case WIPE -> any.wipe();
        }
    }

    Machine anyMachine() {
        return machines.get(below(machines.size()));
    }

    Optional<Machine> anyWith(Predicate<SimulatedReplica> which) {
        int first = below(machines.size());
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get((first + i) % machines.size());
            if (machine.isUp() && which.test(machine.replica)) {
                return Optional.of(machine);
            }
        }
        return Optional.empty();
    }

    void deliver(Network.Envelope<ByteBuffer> envelope) {
        if (envelope != null && !network.isCut(envelope.from(), envelope.to())) {
            note(envelope.from(), "->", envelope.to(), envelope.message());
            machines.get(envelope.to()).run(replica -> replica.receive(envelope));
        }
    }

    /** The leader of the highest epoch. */
    Optional<Machine> leader() {
        return machines.stream()
                .filter(machine -> machine.isUp() && machine.replica.leads)
                .max(Comparator.comparing(machine -> machine.replica.epoch));
    }

    /** What sharding does: it names the leader, or chooses one. */
    void seekLeader(Machine machine) {
        Machine leader = leader().orElse(null);
        if (leader != null) {
            machine.run(replica -> replica.perform(replica.core.follow(leader.id, leader.replica.epoch)));
        } else if (below(10) == 0 || anyWith(Simulation::campaigns).isEmpty()) {
            machine.run(SimulatedReplica::campaign);
        }
    }

    private static boolean campaigns(SimulatedReplica replica) {
        return replica.core.role() == ReplicaCore.Role.CANDIDATE || replica.core.role() == ReplicaCore.Role.CATCHING_UP;
    }

    /** If it leads, another one takes over without its knowing. */
    private void isolate(Machine machine) {
        note(machine.id, "is cut off");
        for (Machine other : machines) {
            network.cut(machine.id, other.id);
            network.cut(other.id, machine.id);
        }
        if (machine.isUp() && machine.replica.leads) {
            anyMachine().run(SimulatedReplica::campaign);
        }
    }

    /** Rises faster than the epochs do, as the seconds of a real clock. */
    int uncleanFloor() {
        uncleanFloor += 2;
        return uncleanFloor;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(nowMs);
    }

    void count(Occurrence occurrence) {
        counts.merge(occurrence, 1L, Long::sum);
    }

    void countIf(boolean happened, Occurrence occurrence) {
        if (happened) {
            count(occurrence);
        }
    }

    void note(Object... words) {
        if (trace != null) {
            trace.add(Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ")));
        }
    }
}
