/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.awaitility.Awaitility.await;

import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.testing.FaultyS3;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Begins and ends a fault of a cluster, whatever its load is. */
public final class FaultInjector {
    private static final int START_INTERRUPTED_MOST_MS = 2_000;
    private static final Duration MET_WITHIN = Duration.ofMinutes(2);

    private final TestCluster cluster;
    private final Random random;
    private final Runnable awaitWrites;

    /** @param awaitWrites returns when every partition has taken a new record */
    public FaultInjector(TestCluster cluster, Random random, Runnable awaitWrites) {
        this.cluster = cluster;
        this.random = random;
        this.awaitWrites = awaitWrites;
    }

    public void begin(FaultKind kind, TestNode victim, TestNode other) throws InterruptedException {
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
            case POWER_CUT -> {
                cluster.makeWhole(); // After an earlier fault, the node may have ended by itself.
                cluster.cutPower(List.of(victim));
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

    /** Returns when all nodes serve again, and damaged segments are repaired. */
    public void end(FaultKind kind, TestNode victim) {
        cluster.makeWhole();
        if (kind.needsRepair()) {
            SegmentFaults.awaitRepairs(victim);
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
        await("a request meets the fault").atMost(MET_WITHIN).until(() -> store.disturbed() > before);
        awaitWrites.run();
    }

    private List<TestNode> othersOf(TestNode victim) {
        return cluster.nodes().stream().filter(node -> node != victim).toList();
    }

    /** Trouble lasts a while. */
    public static void hold(int ms) throws InterruptedException {
        var unused = new CountDownLatch(1).await(ms, TimeUnit.MILLISECONDS);
    }
}
