/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.List;

/**
 * Knows no leader. If it has promised somebody it serves that candidate's catch-up: until it hears of another epoch its log stays as it
 * was promised.
 */
final class WaitingRole extends ReplicaRole {
    private static final int NOBODY = -1;

    private final int candidate;
    private final ReplicaMessage.Prepare promised;
    private int sought = NOBODY;

    WaitingRole(Replica replica) {
        this(replica, NOBODY, null);
    }

    /** Has promised {@code candidate} what it asked for. */
    WaitingRole(Replica replica, int candidate, ReplicaMessage.Prepare promised) {
        super(replica);
        this.candidate = candidate;
        this.promised = promised;
    }

    @Override
    ReplicaCore.Role name() {
        return ReplicaCore.Role.WAITING;
    }

    boolean hasPromised(int node, ReplicaMessage.Prepare prepare) {
        return candidate == node && prepare.equals(promised);
    }

    void seek(int leader) {
        sought = leader;
        replica.send(leader, new ReplicaMessage.Seek(replica.state().promised()));
    }

    /** Nobody is left to answer, or to win: somebody else has to be found. */
    @Override
    void gone(int broker) {
        if (sought == broker || candidate == broker) {
            replica.become(new WaitingRole(replica));
            replica.emit(new ReplicaEffect.LeaderLost(broker));
        }
    }

    @Override
    boolean awaitsAnswer() {
        return sought != NOBODY;
    }

    @Override
    void retry() {
        if (sought != NOBODY) {
            seek(sought);
        }
    }

    /** The candidate may have given up. It ignores the request while it campaigns or leads, but another voter would depose it. */
    @Override
    void handOver(List<Integer> order) {
        if (order.contains(candidate)) {
            replica.send(candidate, new ReplicaMessage.TakeOver(replica.heard()));
        }
    }

    /** Nobody leads, and the replica that sharding has chosen passes the lead on. */
    @Override
    void onTakeOver(int from, ReplicaMessage.TakeOver takeOver) {
        replica.hear(takeOver.epoch());
        if (candidate != NOBODY && takeOver.epoch() < promised.epoch()) {
            // The sender had not heard of the election that is under way, and another one would depose its winner.
            replica.refuse(from);
        } else if (replica.set().has(replica.self) && (!replica.isSuspect() || isLastResort(from))) {
            replica.emit(new ReplicaEffect.TakesOver(takeOver.epoch()));
        }
    }

    /** All voters may be suspect while the sender can't campaign. Their election needs them all, so one candidate is enough. */
    private boolean isLastResort(int sender) {
        return !replica.set().has(sender) && replica.set().voters().stream().allMatch(voter -> voter >= replica.self);
    }

    /** A replica that has started anew since its promise may have lost what the candidate counts on. */
    @Override
    void onFetch(int from, ReplicaMessage.Fetch fetch) {
        if (from != candidate || fetch.epoch() != promised.epoch() || fetch.source() != replica.session) {
            super.onFetch(from, fetch);
            return;
        }
        ReplicaMessage.Answer mismatch = FetchMatch.mismatch(replica.log, fetch);
        replica.send(from, mismatch != null ? mismatch : FetchMatch.records(replica, fetch, false));
    }
}
