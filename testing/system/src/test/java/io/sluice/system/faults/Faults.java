/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.workload.Workload;
import io.sluice.testing.FaultyS3;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Makes trouble, one at a time, ends it, and waits until every partition acknowledges again and no transaction hangs. What it chooses depends on the seed. */
final class Faults {
    private static final int FEWEST_MS = 100;
    private static final int MOST_MS = Integer.getInteger("sluice.fault.ms", 4_000);
    private static final int START_INTERRUPTED_MOST_MS = 2_000;
    private static final Duration BACK_WITHIN = Duration.ofMinutes(2);

    private final TestCluster cluster;
    private final Workload workload;
    private final Random random;
    private final Leaders leaders;
    private final List<FaultKind> wanted;
    private final List<FaultKind> possible;
    private final List<FaultKind> coming = new ArrayList<>();
    private final List<Duration> stableAfter = new ArrayList<>();

    Faults(TestCluster cluster, Workload workload, String topic, long seed) {
        this.cluster = cluster;
        this.workload = workload;
        this.random = new Random(seed);
        this.leaders = new Leaders(cluster, topic, workload.groups());
        List<String> names =
                List.of(System.getProperty("sluice.fault.kinds", "").split(","));
        this.wanted = Arrays.stream(FaultKind.values())
                .filter(kind -> names.contains("") || names.contains(kind.name()))
                .filter(kind -> cluster.canCut() || !kind.cutsLinks())
                .filter(kind -> cluster.nodes().size() > 2 || !kind.damages()) // one of three may lose what it has
                .toList();
        this.possible = wanted.stream()
                .filter(kind -> cluster.nodes().stream().anyMatch(kind::canHit))
                .toList();
    }

    /** Kinds that this machine can't make. */
    List<FaultKind> impossible() {
        return wanted.stream().filter(kind -> !possible.contains(kind)).toList();
    }

    /** For each fault so far, how long the last stable offsets needed to catch up once all partitions acknowledged again. */
    List<Duration> stableAfter() {
        return List.copyOf(stableAfter);
    }

    /** The next fault, from beginning to end. Every kind comes once before one comes again. */
    void next(int number) throws InterruptedException {
        if (coming.isEmpty()) {
            coming.addAll(possible);
        }
        make(number, coming.remove(random.nextInt(coming.size())));
    }

    /** Lets the store lose answers, unless it has had a fault already. A short run seldom draws one. */
    void includeStore(int number) throws InterruptedException {
        if (cluster.store().disturbed() == 0 && possible.contains(FaultKind.STORE_LOSES_ANSWERS)) {
            make(number, FaultKind.STORE_LOSES_ANSWERS);
        }
    }

    private void make(int number, FaultKind kind) throws InterruptedException {
        TestNode victim = victim(kind);
        TestNode other = other(victim);
        int holdMs = FEWEST_MS + random.nextInt(MOST_MS - FEWEST_MS);
        String text = "fault %d: %s, %d ms".formatted(number, kind.describe(victim, other), holdMs);
        workload.note(text);
        workload.takeLongestGap();
        long began = System.nanoTime();
        begin(kind, victim, other);
        hold(holdMs);
        workload.note("fault %d ends".formatted(number));
        try {
            cluster.makeWhole();
            if (kind.needsRepair()) {
                SegmentFaults.awaitRepairs(victim);
            }
            workload.awaitProgress(BACK_WITHIN);
            stableAfter.add(workload.awaitStable());
            workload.awaitTransactions(BACK_WITHIN);
            if (kind.damages()) {
                cluster.awaitTrusted();
            }
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("after " + text, e);
        }
        System.out.printf(
                "%s: longest gap %s, stable after %d ms, whole again after %d ms%n",
                text,
                workload.takeLongestGap(),
                stableAfter.get(stableAfter.size() - 1).toMillis(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) - holdMs);
        hold(random.nextInt(FEWEST_MS * 5));
    }

    /** The leader of a partition, the controller, the coordinator of a group or of a transaction, or just any node. */
    private TestNode victim(FaultKind kind) {
        TestNode any = pick(cluster.nodes().stream().filter(kind::canHit).toList());
        Optional<TestNode> leader =
                switch (random.nextInt(5)) {
                    case 0 -> leaders.ofPartition(random.nextInt(leaders.partitions()));
                    case 1 -> leaders.ofMetadata();
                    case 2 -> leaders.ofGroup(pick(workload.groups()));
                    case 3 -> leaders.ofTransaction(pick(workload.transactionalIds()));
                    default -> Optional.empty();
                };
        return leader.filter(kind::canHit).orElse(any);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private TestNode other(TestNode victim) {
        List<TestNode> others =
                cluster.nodes().stream().filter(node -> node != victim).toList();
        return others.isEmpty() ? victim : others.get(random.nextInt(others.size()));
    }

    private void begin(FaultKind kind, TestNode victim, TestNode other) throws InterruptedException {
        switch (kind) {
            case KILL -> victim.kill();
            case KILL_TWICE -> {
                victim.kill();
                victim.launch();
                hold(random.nextInt(START_INTERRUPTED_MOST_MS));
                victim.kill();
            }
            case KILL_TWO -> {
                victim.kill();
                other.kill();
            }
            case KILL_ALL -> cluster.nodes().forEach(TestNode::kill);
            case STOP -> stop(victim);
            case PAUSE -> victim.pause();
            case PAUSE_AND_KILL -> {
                victim.pause();
                other.kill();
            }
            case PULSES -> victim.slowDown();
            case SLOW_DISK -> victim.slowDownDisk();
            case DISK_FULL -> victim.fillDisk();
            case ISOLATE -> cluster.isolate(victim);
            case ISOLATE_FROM_ALL -> {
                cluster.isolate(victim);
                cluster.isolateFromClients(victim);
            }
            case ISOLATE_AND_KILL -> {
                cluster.isolate(victim);
                other.kill();
            }
            case CUT_LINK -> cluster.cutBoth(victim, other);
            case MUTE -> othersOf(victim).forEach(node -> cluster.cut(victim, node));
            case DEAF -> othersOf(victim).forEach(node -> cluster.cut(node, victim));
            case WIPE -> {
                victim.kill();
                victim.wipe();
            }
            case LOSE_TAIL -> {
                victim.kill();
                victim.loseTail(random);
            }
            case CHANGE_BYTES, LOSE_SEGMENTS, SHORTEN_SEGMENTS, KILL_DURING_REPAIR -> damage(kind, victim);
            case STORE_DOWN -> disturbStore(FaultyS3.Condition.DOWN);
            case STORE_SLOW -> disturbStore(FaultyS3.Condition.SLOW);
            case STORE_LOSES_ANSWERS -> disturbStore(FaultyS3.Condition.LOSES_ANSWERS);
            case STORE_SLOW_AND_KILL -> {
                disturbStore(FaultyS3.Condition.SLOW);
                victim.kill(); // its requests take effect after its death
            }
        }
    }

    private void stop(TestNode victim) {
        // After an earlier fault it may be starting again, and only a node that serves stops cleanly.
        cluster.makeWhole();
        int code = victim.stop();
        if (code != 0) {
            throw new AssertionError(victim + " ended with exit code " + code + " after SIGTERM");
        }
    }

    private void damage(FaultKind kind, TestNode victim) {
        SegmentFaults segments = new SegmentFaults(victim, random);
        if (kind == FaultKind.CHANGE_BYTES) {
            workload.allowWrongCrcs();
            segments.changeBytes();
            return;
        }
        stop(victim);
        if (kind == FaultKind.LOSE_SEGMENTS) {
            segments.lose();
        } else if (kind == FaultKind.SHORTEN_SEGMENTS) {
            segments.shorten();
        } else {
            segments.shortenAndInterruptRepair();
        }
    }

    /** Returns when the fault has hit a request, and producers have gone on in spite of it. */
    private void disturbStore(FaultyS3.Condition condition) {
        FaultyS3 store = cluster.store();
        long before = store.disturbed();
        store.become(condition);
        await("a request meets the fault").atMost(BACK_WITHIN).until(() -> store.disturbed() > before);
        workload.awaitProgress(BACK_WITHIN);
    }

    private List<TestNode> othersOf(TestNode victim) {
        return cluster.nodes().stream().filter(node -> node != victim).toList();
    }

    /** Trouble lasts a while. */
    private static void hold(int ms) throws InterruptedException {
        var unused = new CountDownLatch(1).await(ms, TimeUnit.MILLISECONDS);
    }
}
