/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.journal;

import io.sluice.log.file.LogFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Real logs and a real journal on a {@link PowerDisk}. The process dies before any file operation, several times in a run. */
final class Simulation {
    private static final int LIVES = 6;
    private static final int STEPS = 120;

    private final Random random;
    private final Map<String, Long> census;
    private final PowerDisk disk = new PowerDisk();
    private final List<SimulatedPartition> partitions = new ArrayList<>();
    private final Journal.Sizes sizes;
    private final Consumer<Supplier<String>> trace;
    private SimulatedNode node;
    private String activity = "";
    private boolean interleaves;
    private int lastId;

    /** @param census counts the activities that a power loss has interrupted */
    Simulation(long seed, Mistake mistake, Map<String, Long> census, Consumer<Supplier<String>> trace) {
        this.trace = trace;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.census = census;
        this.sizes = new Journal.Sizes(Group.BLOCK_BYTES * (2L + random.nextInt(12)), 300 + random.nextInt(1_000));
        disk.mistake = mistake;
        disk.whileForcing = this::interleave;
        while (lastId < 3) {
            partitions.add(new SimulatedPartition(lastId++, random));
        }
    }

    void run() throws IOException {
        for (int life = 0; life < LIVES; life++) {
            disk.crashAfter(random.nextInt(random.nextInt(3) == 0 ? 60 : 500));
            disk.failForceAfter(random.nextInt(4) == 0 ? random.nextInt(100) : Integer.MAX_VALUE);
            int failedBefore = disk.failedForces;
            try {
                live();
            } catch (PowerDisk.Crash crash) {
                // The next life checks what is left.
            } catch (IOException | UncheckedIOException failure) {
                if (disk.failedForces == failedBefore) {
                    throw failure;
                }
                activity = "a failed force";
            }
            trace.accept(() -> "the process ends during " + activity + ": " + partitions);
            if (disk.failedForces > failedBefore) {
                partitions.forEach(SimulatedPartition::forceHasFailed);
            }
            interleaves = false;
            if (random.nextInt(4) > 0 && !(disk.failedForces > failedBefore && random.nextBoolean())) {
                census.merge(activity, 1L, Long::sum);
                trace.accept(() -> "the power fails");
                disk.losePower(random);
            }
        }
        disk.crashAfter(Integer.MAX_VALUE);
        disk.failForceAfter(Integer.MAX_VALUE);
        start();
        for (SimulatedPartition partition : partitions) {
            if (!partition.deleted) {
                partition.open(node);
            }
        }
    }

    private void start() throws IOException {
        activity = "a start";
        partitions.forEach(partition -> partition.log = null);
        node = new SimulatedNode(disk, sizes, disk.mistake == Mistake.REUSES_THE_SALT ? () -> 1 : random::nextLong);
    }

    private void live() throws IOException {
        start();
        for (int step = 0; step < STEPS; step++) {
            node.nowMs += random.nextInt(30);
            int index = random.nextInt(partitions.size());
            SimulatedPartition partition = partitions.get(index);
            if (partition.deleted) {
                removeOrphan(partition.folder);
                partitions.set(index, new SimulatedPartition(lastId++, random));
            } else if (partition.log == null) {
                activity = "a replay";
                trace.accept(() -> "opening " + partition + " with " + disk.list(partition.folder));
                partition.open(node);
            } else if (partition.isReady() && random.nextBoolean()) {
                act(partition);
            } else {
                runThread();
            }
        }
        if (random.nextBoolean()) {
            activity = "a stop";
            for (SimulatedPartition partition : partitions) {
                if (partition.log != null) {
                    partition.close();
                }
            }
            node.context.journal().close();
        }
    }

    private void removeOrphan(Path folder) throws IOException {
        for (LogFiles.Entry entry : disk.list(folder)) {
            disk.delete(folder.resolve(entry.name()));
        }
        disk.deleteFolder(folder);
    }

    private void act(SimulatedPartition partition) throws IOException {
        int dice = random.nextInt(100);
        activity = dice < 6 ? "a truncation" : dice < 10 ? "a purge" : dice < 18 ? "other upkeep" : "an append";
        trace.accept(() -> activity + " (" + dice + "): " + partition);
        if (dice < 6) {
            partition.truncate();
        } else if (dice < 10) {
            partition.purge();
        } else if (dice < 12) {
            partition.log.maintain();
        } else if (dice < 14) {
            partition.changeFlush();
        } else if (dice < 16) {
            partition.close();
        } else if (dice == 16) {
            partition.restart();
        } else if (dice == 17) {
            partition.delete();
        } else {
            partition.append();
        }
    }

    private void runThread() {
        int dice = random.nextInt(10);
        activity = dice < 4 ? "a commit" : dice < 8 ? "a checkpoint or a large append" : "other upkeep";
        interleaves = true;
        SimulatedNode.runNext(
                dice < 4 ? node.commits : dice < 8 ? node.forces : dice == 8 ? node.later : node.background);
        interleaves = false;
    }

    /** Partitions append while another thread waits for a force, and the journal commits while a segment is forced. */
    private void interleave(Path forced) {
        String name = forced.toString();
        if (!interleaves || !(name.endsWith(".log") || name.endsWith(".journal")) || random.nextInt(3) > 0) {
            return;
        }
        interleaves = false;
        try {
            SimulatedPartition partition = partitions.get(random.nextInt(partitions.size()));
            if (partition.isReady()) {
                partition.append();
            }
            if (name.endsWith(".log")) {
                SimulatedNode.runNext(node.commits);
            }
        } catch (IOException failed) {
            throw new PowerDisk.Crash();
        }
        interleaves = true;
    }
}
