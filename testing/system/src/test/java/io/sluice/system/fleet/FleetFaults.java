/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Postgres;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.faults.FaultInjector;
import io.sluice.system.faults.FaultKind;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;

/** Draws the faults of a cluster and those of its pipeline. Every kind comes once before one comes again. */
final class FleetFaults {
    private static final int MOST_MS = Integer.getInteger("sluice.fault.ms", 15_000);

    private enum PipelineFault {
        KILL_SQL,
        KILL_WORKERS,
        KILL_DATABASE,
        STOP_DATABASE,
        CHANGE_VOTERS,
        BACK_UP
    }

    private final TestCluster cluster;
    private final Postgres postgres;
    private final Fleet fleet;
    private final Random random;
    private final FaultInjector injector;
    private final List<Enum<?>> kinds = new ArrayList<>();
    private final List<Enum<?>> coming = new ArrayList<>();
    private int number;

    FleetFaults(TestCluster cluster, Postgres postgres, Fleet fleet, long seed) {
        this.cluster = cluster;
        this.postgres = postgres;
        this.fleet = fleet;
        this.random = new Random(seed);
        this.injector = new FaultInjector(cluster, random, fleet::awaitMap);
        kinds.addAll(EnumSet.complementOf(EnumSet.of(FaultKind.DISK_FULL)));
        kinds.addAll(List.of(PipelineFault.values()));
        List<String> wanted =
                List.of(System.getProperty("sluice.fault.kinds", "").split(","));
        kinds.removeIf(kind -> !wanted.contains("") && !wanted.contains(kind.name()));
        if (!wanted.contains("")) {
            assertThat(kinds).as("sluice.fault.kinds").map(Enum::name).containsAll(wanted);
        }
        Requirement.check(
                "cgroup v1 for a slow disk",
                !kinds.contains(FaultKind.SLOW_DISK) || cluster.node(1).canSlowDisk());
        Requirement.check(
                "loop devices for a power cut",
                !kinds.contains(FaultKind.POWER_CUT) || cluster.node(1).canLosePower());
    }

    boolean hasMadeEveryKind() {
        return number >= kinds.size();
    }

    /** Makes a fault, ends it, and waits until all outputs move again. */
    void next() throws IOException, InterruptedException {
        if (coming.isEmpty()) {
            coming.addAll(kinds);
            Collections.shuffle(coming, random);
        }
        Enum<?> kind = coming.remove(0);
        List<TestNode> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, random);
        int holdMs = random.nextInt(MOST_MS);
        String what = kind instanceof FaultKind known ? known.describe(nodes.get(0), nodes.get(1)) : kind.name();
        String text = "fault %d: %s, %d ms".formatted(++number, what, holdMs);
        System.out.println(Instant.now() + " " + text);
        try {
            if (kind instanceof FaultKind known) {
                make(known, nodes.get(0), nodes.get(1), holdMs);
            } else {
                make((PipelineFault) kind, nodes.subList(0, 1 + random.nextInt(2)), holdMs);
            }
            System.out.println("    " + fleet.awaitOutputs());
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("after " + text, e);
        }
    }

    private void make(FaultKind kind, TestNode victim, TestNode other, int holdMs) throws InterruptedException {
        injector.begin(kind, victim, other);
        FaultInjector.hold(holdMs);
        injector.end(kind, victim);
        if (kind.damages()) {
            cluster.awaitTrusted();
        }
    }

    private void make(PipelineFault kind, List<TestNode> some, int holdMs) throws IOException, InterruptedException {
        cluster.makeWhole();
        switch (kind) {
            case KILL_SQL -> killChildren("sluice-sql.jar");
            case KILL_WORKERS -> killChildren("sluice-connect-worker.jar");
            case KILL_DATABASE -> postgres.killAndRestart();
            case STOP_DATABASE -> {
                postgres.close();
                FaultInjector.hold(holdMs);
                postgres.start();
            }
            case CHANGE_VOTERS -> {
                List<String> ids = some.stream().map(node -> "" + node.id()).toList();
                fleet.sluice("cluster voters " + String.join(",", ids));
                fleet.awaitMap();
                fleet.sluice("cluster voters 1,2,3");
            }
            case BACK_UP -> fleet.backUp("fault-" + number);
        }
    }

    private void killChildren(String jar) {
        List<ProcessHandle> children = await("a process of " + jar)
                .until(
                        () -> cluster.nodes().stream()
                                .flatMap(TestNode::children)
                                .filter(child ->
                                        child.info().commandLine().orElse("").contains(jar))
                                .toList(),
                        found -> !found.isEmpty());
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
