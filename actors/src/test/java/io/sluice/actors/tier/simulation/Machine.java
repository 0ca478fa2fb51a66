/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tier.simulation;

import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaOrigin;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.actors.replication.ReplicaState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.stream.IntStream;

/** What outlives the process of a replica: its disk and its stored state. */
final class Machine {
    final int id;
    SimulatedDisk disk;
    ReplicaState state = ReplicaState.BLANK;

    /** Null while it is down. */
    SimulatedReplica replica;

    private final Simulation simulation;
    private final World world;
    private int directory;
    private int boot;
    private int starts;

    /** It has lost nothing since it was last known to have everything. */
    private boolean whole = true;

    Machine(Simulation simulation, int id) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.id = id;
        this.disk = new SimulatedDisk(world);
    }

    boolean isUp() {
        return replica != null;
    }

    boolean isWhole() {
        return whole;
    }

    private ReplicaOrigin origin() {
        return new ReplicaOrigin(new UUID(id + 1, directory + 1), new UUID(-id - 1, boot + 1), directory == 0, false);
    }

    void start() {
        if (!isUp()) {
            world.note(id, "starts with", state, disk);
            starts++;
            ReplicaSet set = ReplicaSet.first(
                    IntStream.range(0, world.weather.replicas).boxed().toList());
            replica = new SimulatedReplica(simulation, this);
            run(started -> started.start(new ReplicaCore.Identity(id, (starts * 10L + id) << 20, set, 1, origin())));
        }
    }

    /** What the actor of a replica does with one message. */
    @FunctionalInterface
    interface Action {
        void run(SimulatedReplica replica) throws IOException;
    }

    /** Does nothing while the process is down. */
    void run(Action action) {
        try {
            if (isUp()) {
                action.run(replica);
            }
            while (isUp() && !replica.background.isEmpty() && !world.goesWrong(70)) {
                replica.background
                        .remove(world.below(replica.background.size()))
                        .run();
            }
            if (isUp()) {
                replica.check();
            }
        } catch (SimulatedDisk.Death death) {
            world.count(Occurrence.DEATH_BETWEEN_FILE_OPERATIONS);
            if (world.below(3) == 0 && simulation.mayDamage(this)) {
                losePower();
            } else {
                kill();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    void stored(ReplicaState next) {
        state = next;
        ReplicaOrigin origin = origin();
        whole |= next.directory().equals(origin.directory())
                && (next.boot().equals(origin.boot()) || next.boot().equals(ReplicaState.NONE));
    }

    /** What the process wrote stays in the page cache. */
    void kill() {
        if (isUp()) {
            world.note(id, "dies");
            replica.die();
            replica = null;
        }
        disk.dieAfter(Integer.MAX_VALUE);
    }

    void stopCleanly() {
        run(running -> {
            world.note(id, "stops");
            running.stop();
            kill();
        });
    }

    void losePower() {
        kill();
        world.note(id, "loses power");
        disk.losePower(world.random);
        boot++;
        whole = false;
    }

    void wipe() {
        kill();
        world.note(id, "loses its disk");
        disk = new SimulatedDisk(world);
        state = ReplicaState.BLANK;
        directory++;
        whole = false;
    }

    @Override
    public String toString() {
        return isUp() ? replica.toString() : id + " is down";
    }
}
