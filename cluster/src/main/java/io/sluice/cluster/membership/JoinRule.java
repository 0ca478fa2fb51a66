/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.membership;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.membership.DoorMessage.Waits;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Which voters a node takes from others, and when it joins a cluster, founds one, or lets another node in.
 *
 * <ul>
 *   <li>A stored set replaces an older one, and any flag. It is on disk before the node acts on it.
 *   <li>Support counts only between nodes with the same set. Once the next set is in force, each majority of the old one has a node
 *       that has stored a newer one, so the old one founds nothing.
 *   <li>A node without data may have been that node. Its support counts only after all voters were heard.
 * </ul>
 *
 * <p>Pure: time is given. This class is not thread-safe.
 */
final class JoinRule {
    /** A join that has not worked for so long is tried again. */
    private static final long JOIN_MS = 1_000;

    /** For so long after a cluster was heard of nobody begins another. */
    private static final long A_CLUSTER_MS = 10_000;

    /** Akka never repeats a join that a member has accepted, although that member may die before it tells the others. */
    private static final long ADMISSION_MS = 60_000;

    private final int self;
    private final VoterStore store;
    private final Supplier<String> ownClusterId;
    private final boolean hasMetadata;
    private final FormationRule formation;
    private final Set<Integer> withMetadata = new HashSet<>();
    private ReplicaSet used;
    private String learnedClusterId;
    private ReplicaSet storing;
    private boolean allWereHeard;
    private long acceptedAtMs = Long.MAX_VALUE;
    private long joinedAtMs = -A_CLUSTER_MS;
    private long clusterHeardAtMs = -A_CLUSTER_MS;

    /**
     * @param ownClusterId of this node's data; null while it has none
     * @param hasMetadata whether its data folder has any of the metadata log
     */
    JoinRule(int self, VoterStore store, Supplier<String> ownClusterId, boolean hasMetadata) {
        this.self = self;
        this.store = store;
        this.ownClusterId = ownClusterId;
        this.hasMetadata = hasMetadata;
        this.formation = new FormationRule(self, List.of());
    }

    /** What this node tells others. */
    VoterView view(long nowMs) {
        // In this order, a flag that another thread replaces just now is never called stored.
        boolean stored = store.isStored();
        ReplicaSet set = store.current().orElse(null);
        String clusterId = Optional.ofNullable(ownClusterId.get()).orElse(learnedClusterId);
        if (set == null) {
            return new VoterView(clusterId, List.of(), 0, stored, false, hasMetadata);
        } else if (!set.equals(used)) {
            used = set;
            formation.use(set.voters());
            allWereHeard = false;
        }
        boolean hearsAll = formation.hearsAll(nowMs);
        allWereHeard |= hearsAll;
        return new VoterView(clusterId, set.voters(), set.version(), stored, hearsAll, hasMetadata);
    }

    /** Another node asks this one, which waits too. Returns the {@link Waits#supports} of the answer. */
    int onKnock(int from, VoterView theirs, long nowMs) {
        boolean agrees = hear(from, theirs, false, nowMs);
        if (agrees) {
            formation.isThere(from, nowMs);
        }
        if (joins(nowMs)) {
            return Waits.A_CLUSTER;
        }
        return agrees && supportCounts() ? formation.supports(nowMs) : Waits.NOBODY;
    }

    void onWaits(int from, int supports, VoterView theirs, long nowMs) {
        boolean agrees = hear(from, theirs, false, nowMs);
        if (supports == Waits.A_CLUSTER && !theirs.isForeignTo(view(nowMs))) {
            clusterHeardAtMs = nowMs;
        } else if (agrees) {
            formation.waits(from, supports, nowMs);
        }
    }

    /** A member lets this node in. Returns whether to join it now. */
    boolean onOpened(int from, VoterView theirs, long nowMs) {
        boolean agrees = hear(from, theirs, true, nowMs);
        VoterView own = view(nowMs);
        clusterHeardAtMs = nowMs;
        boolean isAhead = !theirs.isForeignTo(own) && own.version() > theirs.version();
        if (!(agrees || isAhead)
                || isStoring()
                || (isOnlyVoter() && votersLackMetadata())
                || nowMs - joinedAtMs < JOIN_MS) {
            return false;
        }
        joinedAtMs = nowMs;
        return true;
    }

    /** Returns whether to found a cluster now. */
    boolean founds(long nowMs) {
        if (isStoring()
                || view(nowMs).ids().isEmpty()
                || joins(nowMs)
                || nowMs - clusterHeardAtMs < A_CLUSTER_MS
                || votersLackMetadata()
                || !(supportCounts() ? formation.mayForm(nowMs) : formation.mayFormWithoutOwnSupport(nowMs))) {
            return false;
        }
        joinedAtMs = nowMs;
        return true;
    }

    /** A member has accepted this node, but it is not up yet. Returns whether it must start again. */
    boolean givesUp(long nowMs) {
        acceptedAtMs = Math.min(acceptedAtMs, nowMs);
        return nowMs - acceptedAtMs >= ADMISSION_MS;
    }

    /** Whether nothing but a flag says that this node may found a cluster alone. */
    boolean isOnlyVoterByFlag() {
        return !store.isStored() && isOnlyVoter();
    }

    /** Voters without data would replace the metadata of the other nodes with an empty one. */
    boolean votersLackMetadata() {
        return !hasMetadata
                && !withMetadata.isEmpty()
                && store.current()
                        .filter(set -> set.has(self) && withMetadata.stream().noneMatch(set::has))
                        .isPresent();
    }

    /** Whether a set was heard of that is not on disk yet. A write that has failed is repeated. */
    boolean isStoring() {
        if (storing != null && store.isStored() && store.current().orElseThrow().version() >= storing.version()) {
            storing = null;
        } else if (storing != null) {
            store.learn(storing);
        }
        return storing != null;
    }

    /**
     * This node is a member, and hears from another node. Its replica runs, so it never changes the voters of a version.
     *
     * @return false if it can't tell yet whether both belong to one cluster
     */
    boolean hearAsMember(VoterView theirs, long nowMs) {
        VoterView own = view(nowMs);
        if (own.clusterId() == null) {
            return theirs.clusterId() == null || theirs.agreesWith(own);
        }
        boolean news = theirs.version() > own.version() || (!own.isStored() && theirs.agreesWith(own));
        if (news && theirs.isStored() && own.clusterId().equals(theirs.clusterId())) {
            store.learn(theirs.set());
        }
        return true;
    }

    /** Whether a node has other voters than this member, and neither will take those of the other. */
    boolean conflictsWith(VoterView theirs, long nowMs) {
        VoterView own = view(nowMs);
        if (theirs.ids().isEmpty() || theirs.agreesWith(own)) {
            return false;
        }
        boolean keepsThem = theirs.isStored() || (theirs.clusterId() != null && !own.isStored());
        return theirs.version() == own.version() && keepsThem;
    }

    /** Returns whether both have the same voters afterwards. */
    private boolean hear(int from, VoterView theirs, boolean member, long nowMs) {
        VoterView own = view(nowMs);
        if (theirs.isForeignTo(own)) {
            return false;
        }
        if (from != self && (theirs.hasMetadata() || (member && theirs.clusterId() != null))) {
            withMetadata.add(from);
        }
        if (theirs.isStored() && theirs.clusterId() != null) {
            learnedClusterId = theirs.clusterId();
            if (storing == null || theirs.version() > storing.version()) {
                storing = theirs.set();
            }
        } else if (storing == null && takesFlag(own, theirs, member)) {
            store.assume(theirs.ids());
        }
        boolean agrees = !isStoring() && theirs.agreesWith(view(nowMs));
        allWereHeard |= agrees && theirs.hearsAll();
        return agrees;
    }

    private static boolean takesFlag(VoterView own, VoterView theirs, boolean member) {
        if (own.isStored() || theirs.ids().isEmpty() || theirs.version() > 0) {
            return false;
        }
        return own.clusterId() == null
                ? member || own.ids().isEmpty()
                : theirs.clusterId() != null && own.ids().isEmpty();
    }

    private boolean supportCounts() {
        return ownClusterId.get() != null || allWereHeard;
    }

    private boolean isOnlyVoter() {
        return store.current().filter(set -> set.size() == 1 && set.has(self)).isPresent();
    }

    /** It has begun a cluster, or was asked into one: there will be no other, unless that one is gone before it has let this node in. */
    private boolean joins(long nowMs) {
        return nowMs - joinedAtMs < A_CLUSTER_MS;
    }
}
