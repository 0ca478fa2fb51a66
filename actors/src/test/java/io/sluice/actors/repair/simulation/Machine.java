/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair.simulation;

import io.sluice.actors.repair.RepairMistake;
import io.sluice.actors.replication.ReplicaOrigin;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.actors.tier.simulation.SimulatedDisk;
import io.sluice.log.segment.SegmentList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.UUID;

/** What outlives the process of a replica: its disk and its stored state. */
final class Machine {
    static final Path FOLDER = Path.of("log");

    /** What a thread of a replica does in one step. */
    @FunctionalInterface
    interface Action {
        void run(SimulatedReplica replica) throws IOException;
    }

    final int id;
    SimulatedDisk disk;
    ReplicaState state = ReplicaState.BLANK;

    /** Null while it is down. */
    SimulatedReplica replica;

    boolean wasDamaged;
    boolean stoppedCleanly;

    private final Simulation simulation;
    private int directory;
    private int boot;
    private int starts;

    Machine(Simulation simulation, int id) {
        this.simulation = simulation;
        this.id = id;
        this.disk = new SimulatedDisk(simulation);
    }

    boolean isUp() {
        return replica != null;
    }

    /** Replication needs a majority that knows where its logs end. Damage before the end may hit every replica. */
    boolean mayForget() {
        return id < (simulation.weather.replicas - 1) / 2;
    }

    void start() {
        if (!isUp()) {
            simulation.note(id, "starts with", disk);
            starts++;
            stoppedCleanly = false;
            ReplicaOrigin origin = new ReplicaOrigin(
                    new UUID(id + 1, directory + 1), new UUID(-id - 1, boot + 1), directory == 0, false);
            replica = new SimulatedReplica(simulation, this);
            run(started -> started.start((starts * 10L + id) << 20, origin));
        }
    }

    /** Does nothing while the process is down. */
    void run(Action action) {
        try {
            if (isUp()) {
                action.run(replica);
            }
        } catch (SimulatedDisk.Death death) {
            simulation.countIf(replica.isRepairing(), Occurrence.CRASH_DURING_A_REPAIR);
            kill();
            if (simulation.below(2) == 0) {
                losePower();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** What the process wrote stays in the page cache. */
    void kill() {
        if (isUp()) {
            simulation.note(id, "dies");
            replica.die();
            replica = null;
        }
        disk.dieAfter(Integer.MAX_VALUE);
    }

    void stopCleanly() {
        run(running -> {
            simulation.note(id, "stops");
            running.stop();
            stoppedCleanly = true;
            kill();
        });
    }

    /** It starts again at once, because all that recovery cuts after a torn write is part of the loss. */
    void losePower() {
        if (mayForget()) {
            kill();
            simulation.note("FAULT", id, "loses power");
            boot++;
            simulation.faults.during(() -> {
                disk.losePower(simulation.random);
                if (simulation.mistake == RepairMistake.DOES_NOT_FORCE_THE_LIST && !wasDamaged) {
                    disk.lose(Path.of(SegmentList.FILE));
                }
                start();
            });
        }
    }

    void wipe() {
        if (mayForget()) {
            kill();
            simulation.note("FAULT", id, "loses its disk");
            simulation.faults.during(() -> disk = new SimulatedDisk(simulation));
            state = ReplicaState.BLANK;
            directory++;
        }
    }

    @Override
    public String toString() {
        return isUp() ? replica.toString() : id + " is down";
    }
}
