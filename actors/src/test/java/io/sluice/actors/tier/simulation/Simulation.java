/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.simulation.Network;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** One run: some hundred steps of trouble, and then {@link Peace}. */
final class Simulation {
    private static final int NESTING_MAX = 2;

    final World world;
    final History history;
    final Bucket bucket;
    final Clients clients;
    final Network<ByteBuffer> network;
    final List<Machine> machines = new ArrayList<>();
    final List<StoreClient.Late> late = new ArrayList<>();
    final Deque<Runnable> timers = new ArrayDeque<>();
    private final Weather weather;
    private int step;
    private int nesting;
    private int uncleanFloor = 1_000;

    Simulation(World world) {
        this.world = world;
        this.weather = world.weather;
        this.history = new History(world);
        this.bucket = new Bucket(world, history);
        this.clients = new Clients(world, history, bucket);
        this.network = new Network<>(weather.replicas);
        for (int id = 0; id < weather.replicas; id++) {
            machines.add(new Machine(this, id));
        }
    }

    void run() throws IOException {
        world.note(weather);
        machines.forEach(Machine::start);
        while (step < weather.steps) {
            step();
        }
        new Peace(this).mustCatchUp();
    }

    LogConfig config() {
        return step >= weather.tieredFrom ? weather.config : weather.config.withTier(TierConfig.NEVER);
    }

    /** Rises faster than the epochs do, as the seconds of a real clock. */
    int uncleanFloor() {
        uncleanFloor += 2;
        return uncleanFloor;
    }

    /** A request is on its way to the store, or its answer on the way back. Now and then that outlasts an election. */
    void meanwhile() throws IOException {
        if (nesting < NESTING_MAX && world.goesWrong(weather.slow)) {
            nesting++;
            boolean stalls = world.below(10) == 0;
            if (stalls && leader() != null) {
                isolate(leader());
            }
            for (int left = world.below(stalls ? 150 * machines.size() : 8); left > 0 && step < weather.steps; left--) {
                step();
            }
            nesting--;
        }
    }

    private void step() throws IOException {
        world.pass(world.below(40));
        if (++step == weather.tieredFrom) {
            world.count(Occurrence.TIERING_ENABLED_LATER);
            machines.forEach(machine -> machine.run(replica -> replica.configure(config())));
        }
        Machine any = machines.get(world.below(machines.size()));
        Weather.Event event = weather.next(world.random);
        switch (event) {
            case DELIVER -> deliver(network.isEmpty() ? null : network.take(world.random, 0));
            case PERSIST -> anyWith(replica -> !replica.persisting.isEmpty()).run(SimulatedReplica::persist);
            case TRANSFER -> transfer(anyWith(replica -> !replica.transfers.isEmpty()));
            case COMPLETE -> complete(anyWith(replica -> !replica.mailbox.isEmpty()));
            case APPEND -> atLeader(clients::append);
            case DELETE_RECORDS -> atLeader(clients::deleteRecords);
            case SPREAD -> atLeader(leader -> leader.perform(leader.core.spreadHighWatermark()));
            case READ -> any.run(clients::readAny);
            case MAINTAIN -> any.run(SimulatedReplica::maintain);
            case FREE_DISK ->
                any.run(replica -> replica.apply(() -> replica.tiering.freeDisk(Long.MAX_VALUE, world.below(2) == 0)));
            case RETRY -> retry(any);
            case SEEK_LEADER -> seekLeader(any);
            case CAMPAIGN -> any.run(SimulatedReplica::campaign);
            case START -> any.start();
            case NEXT_DAY -> world.pass(Duration.ofDays(1).toMillis());
            case HEAL -> heal();
            case TAKE_EFFECT -> takeEffect();
            default -> fault(event, any);
        }
    }

    private void fault(Weather.Event event, Machine any) {
        switch (event) {
            case GONE -> gone(any, world.below(machines.size()));
            case DROP -> network.takeFirst(envelope -> envelope.to() == any.id);
            case DUPLICATE -> deliver(network.isEmpty() ? null : network.peek(world.random));
            case CUT -> isolate(any);
            case KILL -> any.kill();
            case KILL_WHILE_WRITING -> any.disk.dieAfter(world.below(30));
            case STOP_CLEANLY -> any.stopCleanly();
            case POWER_LOSS -> damage(any, Machine::losePower);
            case WIPE -> damage(any, Machine::wipe);
            case WIPE_ALL ->
                machines.stream().filter(each -> weather.catastrophic).forEach(Machine::wipe);
            default -> throw new IllegalArgumentException(event.toString());
        }
    }

    /** Any machine if no replica fits. */
    private Machine anyWith(Predicate<SimulatedReplica> which) {
        int first = world.below(machines.size());
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get((first + i) % machines.size());
            if (machine.isUp() && which.test(machine.replica)) {
                return machine;
            }
        }
        return machines.get(first);
    }

    private void atLeader(Machine.Action action) {
        anyWith(SimulatedReplica::serves).run(replica -> {
            if (replica.serves()) {
                action.run(replica);
            }
        });
    }

    void deliver(Network.Envelope<ByteBuffer> envelope) {
        if (envelope != null && !network.isCut(envelope.from(), envelope.to())) {
            world.note(envelope.from(), "->", envelope.to(), envelope.message());
            machines.get(envelope.to()).run(replica -> replica.receive(envelope));
        }
    }

    /** This runs beside the actor, which goes on while the transfer waits for the store. */
    void transfer(Machine machine) {
        if (machine.isUp() && !machine.replica.transfers.isEmpty()) {
            List<Runnable> transfers = machine.replica.transfers;
            transfers.remove(world.below(transfers.size())).run();
        }
    }

    void complete(Machine machine) {
        machine.run(replica -> {
            if (!replica.mailbox.isEmpty()) {
                replica.apply(replica.mailbox.remove());
            }
        });
    }

    void takeEffect() throws IOException {
        if (!late.isEmpty()) {
            late.remove(world.below(late.size())).takeEffect();
        }
    }

    void retry(Machine machine) {
        while (!timers.isEmpty()) {
            timers.remove().run();
        }
        machine.run(replica -> replica.perform(replica.core.retry()));
    }

    /** The leader of the highest epoch; null without any. */
    Machine leader() {
        return machines.stream()
                .filter(machine -> machine.isUp() && machine.replica.leads())
                .max(Comparator.comparing(machine -> machine.replica.epoch))
                .orElse(null);
    }

    /** What sharding does: it names the leader, or chooses one. */
    void seekLeader(Machine machine) {
        Machine leader = leader();
        if (leader != null) {
            machine.run(replica -> replica.perform(replica.core.follow(leader.id, leader.replica.epoch)));
        } else if (world.goesWrong(10) || machines.stream().noneMatch(Simulation::campaigns)) {
            machine.run(SimulatedReplica::campaign);
        }
    }

    private static boolean campaigns(Machine machine) {
        return machine.isUp()
                && (machine.replica.core.role() == ReplicaCore.Role.CANDIDATE
                        || machine.replica.core.role() == ReplicaCore.Role.CATCHING_UP);
    }

    /** A leader that is cut off must get its answer from the store before it hears of its successor. */
    private void heal() {
        if (nesting == 0) {
            network.heal();
        }
    }

    private void gone(Machine machine, int other) {
        if (machine.id != other) {
            machine.run(replica -> replica.perform(replica.core.gone(other)));
        }
    }

    /** It still reaches the store. If it leads, another one takes over without its knowing. */
    private void isolate(Machine machine) {
        world.note(machine.id, "is cut off");
        for (Machine other : machines) {
            network.cut(machine.id, other.id);
            network.cut(other.id, machine.id);
        }
        if (machine.equals(leader())) {
            machines.get((machine.id + 1) % machines.size()).run(SimulatedReplica::campaign);
        }
    }

    private void damage(Machine machine, Consumer<Machine> damage) {
        if (mayDamage(machine)) {
            damage.accept(machine);
        }
    }

    boolean mayDamage(Machine damaged) {
        return weather.catastrophic
                || machines.stream()
                                .filter(other -> !other.equals(damaged) && other.isWhole())
                                .count()
                        > machines.size() / 2;
    }

    @Override
    public String toString() {
        return machines + ", " + bucket + ", committed " + history.end();
    }
}
