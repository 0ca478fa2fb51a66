/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.membership.GoneVotes.Process;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Five nodes whose voters change during kills, cut links, lost messages, a lost disk and restarts with any flag. The metadata is a list
 * of committed sets. Only its leader is told a new one, so the nodes must spread it themselves.
 */
final class MembershipSimulation {
    private static final int NODES = 5;
    private static final String CLUSTER_ID = "cluster";
    private static final long STEP_MS = 500;
    private static final long SILENCE_MS = 2_000;
    private static final long FAULTS_MS = 40_000;
    private static final long HEALING_MS = 240_000;

    /** Support may be so old when it is counted. */
    private static final long STALE_SUPPORT_MS = 3_000;

    /** A node notices within this time that its majority has gone to another cluster. */
    private static final long OVERLAP_MS = 6_000;

    private record Message(SimulatedProcess to, Runnable arrival) {}

    private final long seed;
    private final MembershipMistake mistake;
    private final boolean prints;
    private final SplittableRandom random;
    private final List<SimulatedProcess> runs = new ArrayList<>();
    private final List<SimulatedProcess> nodes = new ArrayList<>();
    private final List<ReplicaSet> committed = new ArrayList<>();
    private final List<Long> inForceAtMs = new ArrayList<>(List.of(0L));
    private final long[][] cutAtMs = new long[NODES + 1][NODES + 1];
    private final Queue<Message> messages = new ArrayDeque<>();
    private final List<Message> delayed = new ArrayList<>();
    private long nowMs = STEP_MS;
    private long oneClusterAtMs;
    private int lossPercent;
    private boolean hasMetadata;
    private boolean diskWasLost;

    MembershipSimulation(long seed, MembershipMistake mistake, boolean prints) {
        this.seed = seed;
        this.mistake = mistake;
        this.prints = prints;
        this.random = new SplittableRandom(seed);
    }

    /** Returns how often the voters have changed. */
    int run() {
        startAll();
        lossPercent = random.nextInt(3) * 10;
        int faultPercent = 5 + random.nextInt(25);
        while (nowMs < FAULTS_MS) {
            if (chance(faultPercent)) {
                fault();
            }
            restartDead(10);
            step(true);
        }
        lossPercent = 0;
        split(0);
        await("do not become one cluster with the newest voters", () -> {
            restartDead(50);
            return areOneCluster(nodes);
        });
        killHalfAndReturnOne();
        return newest().version();
    }

    /** A single node may have data already. The others may then have a flag that names the voters to come. */
    private void startAll() {
        List<Integer> founders =
                IntStream.rangeClosed(1, 1 + 2 * random.nextInt(3)).boxed().toList();
        committed.add(ReplicaSet.first(founders));
        hasMetadata = founders.size() == 1 && chance(70);
        for (int broker = 1; broker <= NODES; broker++) {
            boolean hasData = broker == 1 && hasMetadata;
            MemoryVoterStore store = MemoryVoterStore.ofFlag(flagWithoutData(broker));
            if (hasData) {
                store.write(newest());
            }
            nodes.add(start(broker, 0, store, hasData ? CLUSTER_ID : null));
        }
    }

    private List<Integer> flagWithoutData(int broker) {
        List<Integer> founders = committed.get(0).voters();
        if (!hasMetadata) {
            return broker == 1 || chance(70) ? founders : List.of();
        }
        // An only voter that has lost its disk and reaches nobody can't know that there is a cluster.
        return pick(List.of(List.of(), List.of(1, 2, 3), founders.equals(List.of(broker)) ? List.of() : founders));
    }

    private SimulatedProcess start(int broker, int address, MemoryVoterStore store, String clusterId) {
        SimulatedProcess run = new SimulatedProcess(this, new Process(broker, runs.size()), address, store, clusterId);
        runs.add(run);
        note("starts", run);
        return run;
    }

    private void restartDead(int percent) {
        for (int i = 0; i < NODES; i++) {
            if (!nodes.get(i).alive && chance(percent)) {
                restart(nodes.get(i));
            }
        }
    }

    private void restart(SimulatedProcess dead) {
        boolean hasData = dead.clusterId != null;
        List<Integer> flag = hasData
                ? pick(List.of(List.of(), List.of(dead.broker), committed.get(0).voters()))
                : flagWithoutData(dead.broker);
        MemoryVoterStore store = MemoryVoterStore.ofFlag(flag);
        if (hasData && (flag.isEmpty() || !makes(MembershipMistake.THE_FLAG_BEATS_THE_STORED_SET))) {
            store.write(makes(MembershipMistake.CHANGES_ARE_NOT_STORED) ? committed.get(0) : dead.set());
        }
        nodes.set(dead.broker - 1, start(dead.broker, dead.address + (chance(30) ? 1 : 0), store, dead.clusterId));
    }

    private void fault() {
        SimulatedProcess node = pick(nodes);
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> stop(node, "is killed");
            case 3 -> {
                if (node.alive) {
                    node.leave();
                }
                stop(node, "leaves");
            }
            case 4 -> nodes.stream().filter(each -> chance(70)).forEach(each -> stop(each, "is killed"));
            case 5 -> loseDisk(node);
            case 6 -> setLink(node.broker, pick(nodes).broker, true);
            case 7, 8 -> split(random.nextInt(1 << NODES) << 1);
            default -> split(0);
        }
    }

    /** A set of one or two does not survive the loss of a disk, so no node may still have one that names this node. */
    private void loseDisk(SimulatedProcess node) {
        if (diskWasLost || nodes.stream().anyMatch(each -> each.clusterId == null)) {
            return;
        }
        int oldest = nodes.stream().mapToInt(each -> each.set().version()).min().orElseThrow();
        if (committed.stream().skip(oldest).noneMatch(set -> set.size() < 3 && set.has(node.broker))) {
            diskWasLost = true;
            stop(node, "is killed");
            node.clusterId = null;
            note("loses its disk", node);
        }
    }

    /** @param side has a bit for each broker on one side */
    private void split(int side) {
        for (int one = 1; one <= NODES; one++) {
            for (int other = 1; other < one; other++) {
                setLink(one, other, ((side >> one) & 1) != ((side >> other) & 1));
            }
        }
    }

    private void setLink(int one, int other, boolean cut) {
        if (one != other && cut != (cutAtMs[one][other] > 0)) {
            cutAtMs[one][other] = cut ? nowMs : 0;
            cutAtMs[other][one] = cutAtMs[one][other];
            note(cut ? "is cut" : "works", List.of(one, other));
        }
    }

    private void step(boolean changesVoters) {
        nowMs += STEP_MS;
        messages.addAll(delayed);
        delayed.clear();
        for (SimulatedProcess node : nodes) {
            if (node.alive) {
                if (!chance(lossPercent)) {
                    node.store.finishWrite();
                }
                node.tick();
            }
        }
        for (Message message = messages.poll(); message != null; message = messages.poll()) {
            if (message.to().alive) {
                message.arrival().run();
            }
        }
        lead(pick(nodes), changesVoters);
        checkOneCluster();
    }

    /** What the metadata does if this node can lead it. Nodes with other voters ignore a leader. */
    private void lead(SimulatedProcess leader, boolean changesVoters) {
        ReplicaSet set = leader.set();
        if (!leader.isMember() || !set.has(leader.broker) || set.version() < inForceAtMs.size() - 1) {
            return;
        }
        Predicate<SimulatedProcess> follows =
                node -> reaches(leader, node) && leader.has(node) && node.has(leader) && set.equals(node.set());
        Predicate<SimulatedProcess> acknowledges = follows.and(node -> node.clusterId != null);
        if (count(set, acknowledges) < set.majority() && count(set, follows) < set.size()) {
            return;
        }
        hasMetadata = true;
        for (SimulatedProcess node : nodes) {
            if (follows.test(node)) {
                node.clusterId = CLUSTER_ID;
                node.store.write(set);
            }
        }
        while (inForceAtMs.size() <= set.version()) {
            inForceAtMs.add(nowMs);
        }
        if (changesVoters && set.equals(newest()) && chance(60)) {
            change(acknowledges);
            if (makes(MembershipMistake.A_CHANGE_STARTS_BEFORE_THE_LAST_IS_IN_FORCE)) {
                change(acknowledges);
            }
        }
        leader.store.write(newest());
    }

    private void change(Predicate<SimulatedProcess> acknowledges) {
        SimulatedProcess node = pick(nodes);
        List<Integer> ids = new ArrayList<>(newest().voters());
        if (!ids.remove(Integer.valueOf(node.broker)) && acknowledges.test(node)) {
            ids.add(node.broker);
        }
        if (!ids.isEmpty() && ids.size() != newest().size()) {
            ReplicaSet next = new ReplicaSet(committed.size(), ids);
            if (count(next, acknowledges) >= next.majority()) {
                committed.add(next);
                note("is committed", next);
            }
        }
    }

    /** Nobody restarts the survivors here. */
    private void killHalfAndReturnOne() {
        List<SimulatedProcess> killed = newest().voters().stream()
                .limit(newest().size() / 2)
                .map(voter -> nodes.get(voter - 1))
                .toList();
        if (killed.isEmpty()) {
            return;
        }
        killed.forEach(node -> stop(node, "is killed"));
        for (int steps = random.nextInt(10); steps > 0; steps--) {
            step(false);
        }
        restart(killed.get(0));
        List<SimulatedProcess> expected =
                nodes.stream().filter(node -> !killed.contains(node)).toList();
        await("do not heal when a killed voter returns", () -> areOneCluster(expected));
    }

    private void await(String failure, BooleanSupplier condition) {
        long deadlineMs = nowMs + HEALING_MS;
        for (long failedAtMs = nowMs; nowMs - failedAtMs < SILENCE_MS; step(false)) {
            if (!condition.getAsBoolean()) {
                failedAtMs = nowMs;
                check(nowMs < deadlineMs, failure, nodes);
            }
        }
    }

    private boolean areOneCluster(List<SimulatedProcess> expected) {
        return expected.stream()
                .allMatch(node -> node.seesMajority()
                        && node.clusterId != null
                        && newest().equals(node.set())
                        && node.memberCount() == expected.size()
                        && expected.stream().allMatch(node::has));
    }

    private void checkOneCluster() {
        SimulatedProcess first = null;
        boolean two = false;
        for (SimulatedProcess node : nodes) {
            if (node.store.isStored()) {
                check(
                        node.set().equals(committed.get(node.set().version())),
                        "stores voters that were never committed",
                        node);
            }
            if (node.seesMajority()) {
                first = first == null ? node : first;
                two |= first.cluster != node.cluster || !(first.has(node) || node.has(first));
            }
        }
        oneClusterAtMs = two ? oneClusterAtMs : nowMs;
        check(nowMs - oneClusterAtMs < OVERLAP_MS, "are two clusters, each with a majority", nodes);
    }

    void founded(SimulatedProcess founder) {
        int next = founder.set().version() + 1;
        check(committed.contains(founder.set()), "founds a cluster with voters that were never committed", founder);
        check(
                next >= inForceAtMs.size() || nowMs - inForceAtMs.get(next) < STALE_SUPPORT_MS,
                "founds a cluster with outdated voters",
                founder);
    }

    void stop(SimulatedProcess node, String why) {
        if (node.alive) {
            node.alive = false;
            note(why, node);
        }
    }

    void send(SimulatedProcess from, SimulatedProcess to, Runnable arrival) {
        if (reaches(from, to) && !to.dropsMessagesOf(from) && !from.dropsMessagesOf(to) && !chance(lossPercent)) {
            (chance(lossPercent) ? delayed : messages).add(new Message(to, arrival));
        }
    }

    boolean reaches(SimulatedProcess from, SimulatedProcess to) {
        return to.alive && cutAtMs[from.broker][to.broker] == 0;
    }

    /** A closed port is noticed at once, and a cut link after a while. */
    boolean misses(SimulatedProcess from, SimulatedProcess to) {
        long cutMs = cutAtMs[from.broker][to.broker];
        return !to.alive || (cutMs > 0 && nowMs - cutMs >= SILENCE_MS);
    }

    void check(boolean holds, String failure, Object subject) {
        if (!holds) {
            throw new AssertionError("seed " + seed + ", at " + nowMs + " ms: " + subject + " " + failure);
        }
    }

    void note(String event, Object subject) {
        if (prints) {
            System.out.println(nowMs + " " + subject + " " + event);
        }
    }

    boolean makes(MembershipMistake planted) {
        return mistake == planted;
    }

    long nowMs() {
        return nowMs;
    }

    List<SimulatedProcess> nodes() {
        return nodes;
    }

    SimulatedProcess process(int uid) {
        return runs.get(uid);
    }

    SimulatedProcess process(Process id) {
        return runs.get((int) id.uid());
    }

    private ReplicaSet newest() {
        return committed.get(committed.size() - 1);
    }

    private int count(ReplicaSet set, Predicate<SimulatedProcess> condition) {
        int count = 0;
        for (int voter : set.voters()) {
            count += condition.test(nodes.get(voter - 1)) ? 1 : 0;
        }
        return count;
    }

    private boolean chance(int percent) {
        return percent > 0 && random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
