/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Owns its epoch: answers fetches, commits what a quorum holds, re-admits suspect replicas, changes the replica set. */
final class LeaderRole extends ReplicaRole {
    private static final long NOTHING = -1;

    private final int epoch;
    private final long epochStart;
    private final Map<Integer, Follower> followers = new HashMap<>();
    private final Confirmations confirmations;
    private final Admissions admissions;
    private ReplicaSet set;
    private List<Integer> acknowledging = List.of();
    private long[] held;
    private long logEnd;
    private boolean synced;
    private boolean serving;
    private boolean inForce;
    private boolean setConfirmed = true;
    private long inForceFrom;
    private long epochAsked = NOTHING;

    /** @param faithful replicas that have promised this epoch and will not forget it, though they are suspect, and in which session */
    LeaderRole(Replica replica, int epoch, ReplicaSet set, Map<Integer, Long> faithful) {
        super(replica);
        this.epoch = epoch;
        this.set = set;
        this.held = new long[set.size()];
        this.logEnd = replica.log.endOffset();
        this.epochStart = logEnd;
        this.inForceFrom = epochStart;
        this.confirmations = new Confirmations(replica, epoch);
        faithful.forEach(confirmations::clear);
        this.admissions = new Admissions(replica, confirmations);
    }

    @Override
    ReplicaCore.Role name() {
        return ReplicaCore.Role.LEADER;
    }

    @Override
    boolean isActive() {
        return true;
    }

    @Override
    boolean awaitsAnswer() {
        return admissions.areOpen() || !setConfirmed || epochAsked != NOTHING || isOutlived() || !allVotersFollow();
    }

    /** Runs after every append, so it uses no stream. */
    private boolean allVotersFollow() {
        for (int voter : set.voters()) {
            if (voter != replica.self && !follows(voter)) {
                return false;
            }
        }
        return true;
    }

    @Override
    void enter() {
        replica.emit(new ReplicaEffect.BecomeLeader(epoch, epochStart));
        // Who promised stands by this epoch, was asked after this replica had started, and has no log that is ahead of
        // this one.
        replica.trustAgain();
        replica.persist(replica.state().withSynced(epoch), this::synced);
        announce();
    }

    /** Whoever waits for news from this leader must look for another. */
    @Override
    void leave() {
        followers.forEach((node, follower) -> {
            if (follower.unpark() != null) {
                replica.refuse(node);
            }
        });
    }

    private void synced() {
        if (replica.role() == this) {
            synced = true;
            advance();
            setChanged();
        }
    }

    private void announce() {
        for (int voter : set.voters()) {
            if (voter != replica.self && !follows(voter)) {
                announce(voter);
            }
        }
    }

    private void announce(int node) {
        replica.send(node, new ReplicaMessage.Leading(epoch, epochStart, set.version()));
    }

    private boolean follows(int node) {
        Follower follower = followers.get(node);
        return follower != null && follower.hasFetched();
    }

    /** The metadata has gone on to the next set without a word of this leader, who can't follow: replicas of the present one are missing. */
    private boolean isOutlived() {
        return !inForce && replica.set().version() > set.version();
    }

    @Override
    void retry() {
        if (isOutlived() || admissions.needElection()) {
            replica.stepDown(replica.heard());
            return;
        }
        announce();
        if (!setConfirmed || epochAsked != NOTHING || admissions.areOpen()) {
            confirmations.ask(set);
        }
    }

    @Override
    void onSeek(int from, ReplicaMessage.Seek seek) {
        if (seek.promised() > epoch) {
            replica.stepDown(seek.promised());
        } else {
            announce(from);
        }
    }

    @Override
    void onRefuse(int from, ReplicaMessage.Refuse refuse) {
        if (refuse.promised() > epoch) {
            replica.stepDown(refuse.promised());
        }
    }

    @Override
    void onFetch(int from, ReplicaMessage.Fetch fetch) {
        if (fetch.epoch() > epoch) {
            replica.stepDown(fetch.epoch());
            return;
        } else if (fetch.epoch() < epoch) {
            announce(from);
            return;
        }
        Follower follower = followers.computeIfAbsent(from, node -> new Follower());
        if (!follower.begins(fetch)) {
            return;
        }
        ReplicaMessage.Answer mismatch = FetchMatch.mismatch(replica.log, fetch);
        if (mismatch != null) {
            tellAcknowledging(from, false);
            replica.send(from, mismatch);
            return;
        }
        follower.matches(fetch, replica.rules.acknowledges(fetch, epochStart));
        tellAcknowledging(from, follower.acknowledges());
        if (fetch.suspect()) {
            admissions.request(from, follower, set);
        } else {
            admissions.done(from);
        }
        advance();
        answer(from, follower, fetch);
    }

    /** A broker has left the cluster. What it holds it holds. */
    @Override
    void gone(int broker) {
        tellAcknowledging(broker, false);
    }

    private void tellAcknowledging(int node, boolean acknowledges) {
        if (acknowledging.contains(node) != acknowledges) {
            List<Integer> now = new ArrayList<>(acknowledging);
            if (acknowledges) {
                now.add(node);
                Collections.sort(now);
            } else {
                now.remove(Integer.valueOf(node));
            }
            acknowledging = List.copyOf(now);
            replica.emit(new ReplicaEffect.Acknowledging(acknowledging));
        }
    }

    /** At once if there is something to tell, else when there is. */
    private void answer(int node, Follower follower, ReplicaMessage.Fetch fetch) {
        boolean admitted = admissions.admits(node, fetch);
        boolean tellsNothing = fetch.synced() && !admitted && fetch.offset() >= logEnd;
        if (tellsNothing) {
            follower.park(fetch);
        } else {
            sendRecords(node, follower, fetch, admitted);
        }
    }

    private void sendRecords(int node, Follower follower, ReplicaMessage.Fetch fetch, boolean admitted) {
        follower.startMoved(false);
        replica.send(node, FetchMatch.records(replica, fetch, admitted));
    }

    void startMoved() {
        followers.values().forEach(follower -> follower.startMoved(true));
    }

    @Override
    void appended(long newLogEnd) {
        logEnd = newLogEnd;
        advance();
        answerParked(false);
    }

    void spreadHighWatermark() {
        answerParked(true);
    }

    private void answerParked(boolean forHighWatermark) {
        followers.forEach((node, follower) -> {
            ReplicaMessage.Fetch parked = follower.parked();
            if (parked != null) {
                boolean news = parked.offset() < logEnd
                        || admissions.admits(node, parked)
                        || (forHighWatermark && follower.waitsUninformed(replica.highWatermark()));
                if (news) {
                    ReplicaMessage.Fetch fetch = follower.unpark();
                    sendRecords(node, follower, fetch, admissions.admits(node, fetch));
                }
            }
        });
    }

    @Override
    void onConfirmed(int from, ReplicaMessage.Confirmed confirmed) {
        if (confirmed.epoch() == epoch) {
            confirmations.add(from, confirmed);
            admissions.confirm(set);
            answerParked(false);
            tellIfEpochStands();
            putInForce();
        }
    }

    void confirmEpoch() {
        epochAsked = confirmations.ask(set);
        tellIfEpochStands();
    }

    private void tellIfEpochStands() {
        if (epochAsked != NOTHING && confirmations.stands(set, epochAsked, replica.self)) {
            epochAsked = NOTHING;
            replica.emit(new ReplicaEffect.EpochStands(epoch));
        }
    }

    // commit

    void advance() {
        // What this replica shows to readers is on its own disk too, so that it can be deleted, compacted or uploaded.
        long own = replica.heldOffset();
        long committed = own < epochStart ? NOTHING : Math.min(heldByQuorum(), own);
        if (committed != NOTHING) {
            if (serving) {
                replica.raiseHighWatermark(committed);
            } else {
                serving = true;
                replica.beginServing(committed);
            }
            putInForce();
        }
    }

    private long heldByQuorum() {
        int count = 0;
        for (int voter : set.voters()) {
            held[count++] = heldBy(voter);
        }
        Arrays.sort(held);
        return held[held.length - replica.rules.commitQuorum(set, replica.minInsyncReplicas())];
    }

    private long heldBy(int voter) {
        if (voter == replica.self) {
            return synced ? logEnd : NOTHING;
        }
        Follower follower = followers.get(voter);
        return follower != null && follower.acknowledges() ? follower.offset() : NOTHING;
    }

    // replica set

    /** Acts on the next set, once the present one is in force in this epoch. */
    @Override
    void setChanged() {
        ReplicaSet next = replica.set();
        if (next.version() > set.version() + 1) {
            // Somebody has put the one between in force: there is a leader after this one.
            replica.stepDown(replica.heard());
        } else if (next.version() > set.version() && replica.rules.mayChangeSet(inForce)) {
            if (!next.isNextOf(set)) {
                throw new IllegalArgumentException(
                        "a change from " + set + " to " + next + " affects more than one replica");
            }
            inForce = false;
            setConfirmed = false;
            set = next;
            held = new long[set.size()];
            inForceFrom = replica.highWatermark();
            replica.persist(replica.state().withPromise(epoch, set.version()), this::adopted);
        }
    }

    private void adopted() {
        if (replica.role() == this) {
            announce();
            confirmations.ask(set);
            // Alone, nobody is left who would answer.
            if (set.size() == 1 && set.has(replica.self)) {
                admissions.confirm(set);
                answerParked(false);
            }
            tellIfEpochStands();
            advance();
            putInForce();
        }
    }

    /** No older set can elect or commit any more, and everything that it has committed is held by a quorum of this one. */
    private void putInForce() {
        setConfirmed = setConfirmed || confirmations.areFor(set);
        if (inForce
                || !setConfirmed
                || !serving
                || !replica.rules.holdsCommitted(heldByQuorum(), inForceFrom)
                || !replica.isDurable()) {
            return;
        }
        inForce = true;
        replica.emit(new ReplicaEffect.SetInForce(epoch, set));
        if (!set.has(replica.self)) {
            replica.stepDown(epoch);
        } else {
            setChanged();
        }
    }

    @Override
    void handOver(List<Integer> order) {
        for (int node : order) {
            Follower follower = followers.get(node);
            if (set.has(node)
                    && follower != null
                    && follower.acknowledges()
                    && follower.offset() >= replica.highWatermark()) {
                replica.send(node, new ReplicaMessage.TakeOver(epoch));
                return;
            }
        }
    }

    // what others may know

    boolean hasHighWatermarkToSpread() {
        for (Follower follower : followers.values()) {
            if (follower.waitsUninformed(replica.highWatermark())) {
                return true;
            }
        }
        return false;
    }

    @Override
    ReplicaCore.Standing standing() {
        return new ReplicaCore.Standing(
                set.version(),
                inForce,
                set.voters().stream()
                        .filter(voter -> voter == replica.self || acknowledging.contains(voter))
                        .toList());
    }

    List<ReplicaCore.Progress> progress() {
        return followers.entrySet().stream()
                .map(entry -> entry.getValue().progress(entry.getKey()))
                .toList();
    }
}
