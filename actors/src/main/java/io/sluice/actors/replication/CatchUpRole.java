/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.Map;

/** Has won an epoch, and takes over the best log of those who promised before it leads. */
final class CatchUpRole extends ReplicaRole {
    private final int epoch;
    private final ReplicaSet set;
    /** Fetches that have no answer before the log of another replica will do. */
    private static final int UNANSWERED_MAX = 10;

    private final Map<Integer, Long> faithful;
    private final long targetEnd;
    private final Puller puller;
    private int unanswered;
    private boolean caughtUp;

    /** @param faithful see {@link LeaderRole} */
    CatchUpRole(
            Replica replica,
            int epoch,
            ReplicaSet set,
            Map<Integer, Long> faithful,
            int source,
            ReplicaMessage.Promise promise) {
        super(replica);
        this.faithful = faithful;
        this.epoch = epoch;
        this.set = set;
        this.targetEnd = promise.logEnd();
        this.puller = new Puller(replica, source, epoch, promise.session());
    }

    @Override
    ReplicaCore.Role name() {
        return ReplicaCore.Role.CATCHING_UP;
    }

    @Override
    boolean isActive() {
        return true;
    }

    @Override
    boolean awaitsAnswer() {
        return puller.isOutstanding();
    }

    @Override
    void enter() {
        puller.begin(replica.log.endOffset());
        puller.fetch(false);
    }

    /** A source that does not answer may never come back: with a new candidacy the best log of those who are there is found. */
    @Override
    void retry() {
        if (caughtUp) {
            return;
        }
        unanswered++;
        if (unanswered > UNANSWERED_MAX) {
            replica.stepDown(epoch);
        } else {
            puller.fetch(false);
        }
    }

    /** A node that stops closes its port seconds before it leaves the cluster, and nobody leads meanwhile. */
    @Override
    void interrupted(int broker) {
        if (broker == puller.source() && !caughtUp) {
            replica.stepDown(epoch);
        }
    }

    @Override
    void gone(int broker) {
        if (broker == puller.source()) {
            replica.stepDown(epoch);
        }
    }

    @Override
    void onAnswer(int from, ReplicaMessage.Answer answer) {
        unanswered = 0;
        if (answer instanceof ReplicaMessage.Restart restart && restart.tier().isTiered()) {
            // An election never waits for the object store, so the replica with the best log leads instead.
            if (puller.awaits(from, answer)) {
                replica.send(from, new ReplicaMessage.TakeOver(epoch));
                replica.stepDown(epoch);
            }
        } else if (puller.take(from, answer)) {
            puller.fetch(false);
        }
    }

    @Override
    void appended(long logEnd) {
        if (puller.written() == null) {
            return;
        }
        if (logEnd >= targetEnd) {
            caughtUp = true;
            replica.whenHeld(() -> replica.become(new LeaderRole(replica, epoch, set, faithful)));
        } else {
            puller.fetch(false);
        }
    }

    /** A source that does not remember its promise may have lost more than that: a new candidacy finds out. */
    @Override
    void onRefuse(int from, ReplicaMessage.Refuse refuse) {
        super.onRefuse(from, refuse);
        if (refuse.promised() > epoch || from == puller.source()) {
            replica.stepDown(refuse.promised());
        }
    }
}
