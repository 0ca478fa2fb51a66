/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import io.sluice.log.LogConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicas that elect and commit, as the metadata has them.
 *
 * @param version rises by one with every change; each change adds or removes one replica
 * @param voters broker ids, the preferred leader first. Whoever else follows has no vote
 * @param assigned how many replicas the partition should have. There are fewer voters while replicas are missing
 * @param nonVoters brokers that have a replica without a vote. Only an election without a trusted majority asks them
 */
public record ReplicaSet(int version, List<Integer> voters, int assigned, List<Integer> nonVoters) {
    public ReplicaSet {
        nonVoters = List.copyOf(nonVoters);
        voters = List.copyOf(voters);
        if (voters.isEmpty() || voters.stream().distinct().count() != voters.size()) {
            throw new IllegalArgumentException("not a valid replica set: " + voters);
        }
    }

    /** No replica without a vote is known. */
    public ReplicaSet(int version, List<Integer> voters, int assigned) {
        this(version, voters, assigned, List.of());
    }

    /** No replica is missing. */
    public ReplicaSet(int version, List<Integer> voters) {
        this(version, voters, voters.size());
    }

    /** The first set of a partition. */
    public static ReplicaSet first(List<Integer> voters) {
        return new ReplicaSet(0, voters);
    }

    public ReplicaSet withNonVoters(List<Integer> brokers) {
        return new ReplicaSet(version, voters, assigned, brokers);
    }

    /** The next version, in which the node has gained or lost its vote. A new voter comes last, so the preferred leader stays. */
    public ReplicaSet next(int node, boolean votes) {
        List<Integer> changed = new ArrayList<>(voters);
        changed.remove(Integer.valueOf(node));
        if (votes) {
            changed.add(node);
        }
        return new ReplicaSet(version + 1, changed);
    }

    public int size() {
        return voters.size();
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    /** Whether there are as many voters as {@code min.insync.replicas} wants, or as the partition can have. */
    public boolean isEnough(int minInsyncReplicas) {
        int wanted = minInsyncReplicas == LogConfig.MIN_INSYNC_UNSET ? defaultMinInsync(assigned) : minInsyncReplicas;
        return voters.size() >= Math.min(assigned, wanted);
    }

    /**
     * The value of {@code min.insync.replicas} where it is not set. It asks for a second copy only if one more replica may
     * fail, and never for more than a majority, so {@link #commitQuorum} does not depend on it.
     */
    public static int defaultMinInsync(int replicas) {
        return replicas >= 3 ? 2 : 1;
    }

    /** How many voters must hold a record before it is committed. */
    public int commitQuorum(int minInsyncReplicas) {
        return Math.min(size(), Math.max(majority(), minInsyncReplicas));
    }

    public boolean has(int node) {
        return voters.contains(node);
    }

    /** Whether majorities of both sets always share a replica and nothing lies between them. */
    boolean isNextOf(ReplicaSet before) {
        long added = voters.stream().filter(node -> !before.has(node)).count();
        long removed = before.voters.stream().filter(node -> !has(node)).count();
        return version == before.version + 1 && added + removed <= 1;
    }
}
