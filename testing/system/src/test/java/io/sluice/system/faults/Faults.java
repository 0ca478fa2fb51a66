/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Makes trouble, one at a time, ends it, and waits until every partition acknowledges again and no transaction hangs. What it chooses depends on the seed. */
final class Faults {
    private static final int FEWEST_MS = 100;
    private static final int MOST_MS = Integer.getInteger("sluice.fault.ms", 4_000);
    private static final Duration BACK_WITHIN = Duration.ofMinutes(2);

    private final TestCluster cluster;
    private final Workload workload;
    private final Random random;
    private final Leaders leaders;
    private final FaultInjector injector;
    private final List<FaultKind> wanted;
    private final List<FaultKind> possible;
    private final List<FaultKind> coming = new ArrayList<>();
    private final List<Duration> stableAfter = new ArrayList<>();

    Faults(TestCluster cluster, Workload workload, String topic, long seed) {
        this.cluster = cluster;
        this.workload = workload;
        this.random = new Random(seed);
        this.leaders = new Leaders(cluster, topic, workload.groups());
        this.injector = new FaultInjector(cluster, random, () -> workload.awaitProgress(BACK_WITHIN));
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
        if (kind == FaultKind.CHANGE_BYTES) {
            workload.allowWrongCrcs();
        }
        injector.begin(kind, victim, other);
        FaultInjector.hold(holdMs);
        workload.note("fault %d ends".formatted(number));
        try {
            injector.end(kind, victim);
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
        FaultInjector.hold(random.nextInt(FEWEST_MS * 5));
    }

    /** The leader of a partition, the controller, the coordinator of a group or of a transaction, or just any node. */
    private TestNode victim(FaultKind kind) {
        TestNode any = pick(cluster.nodes().stream().filter(kind::canHit).toList());
        Optional<TestNode> leader = switch (random.nextInt(5)) {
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
}
