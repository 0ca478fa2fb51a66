/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Asks for promises. With a majority of trusted ones it takes the best log among them and leads. If too few voters are
 * trusted, it needs the promise of every replica, with a vote or without.
 */
final class CandidateRole extends ReplicaRole {
    private final int epoch;
    private final int uncleanFloor;
    private final ReplicaSet set;
    private final long number;
    private final Map<Integer, ReplicaMessage.Promise> promises = new HashMap<>();
    private final Set<Integer> confirmed = new HashSet<>();
    private long confirmNumber;
    private boolean unclean;

    /** @param uncleanFloor above all epochs that a majority may have forgotten */
    CandidateRole(Replica replica, int epoch, ReplicaSet set, int uncleanFloor) {
        super(replica);
        this.epoch = epoch;
        this.set = set;
        this.uncleanFloor = uncleanFloor;
        this.number = replica.nextNumber();
    }

    @Override
    ReplicaCore.Role name() {
        return ReplicaCore.Role.CANDIDATE;
    }

    @Override
    boolean isActive() {
        return true;
    }

    @Override
    boolean awaitsAnswer() {
        return true;
    }

    @Override
    void enter() {
        // Alone, the own promise decides: promise and sync are one write.
        boolean alone = set.size() == 1 && !replica.isSuspect() && replica.holdsLog();
        int syncedBefore = replica.state().synced();
        ReplicaState promised = replica.state().withPromise(epoch, set.version());
        replica.persist(alone ? promised.withSynced(epoch) : promised, () -> {
            if (replica.role() == this) {
                replica.whenHeld(() -> promisedItself(syncedBefore));
            }
        });
    }

    private void promisedItself(int synced) {
        if (replica.role() == this) {
            promises.put(replica.self, replica.promise(epoch, number, synced));
            ask();
            decide();
        }
    }

    @Override
    void retry() {
        if (promises.containsKey(replica.self)) {
            ask();
            if (!confirmed.isEmpty()) {
                // With the same number, so that an answer which takes longer than a retry still counts.
                askUnconfirmed();
                confirmedByAll();
            } else if (unclean && isAnsweredByAll()) {
                // The metadata has given up the replica that did not answer.
                decide();
            }
        }
    }

    private List<Integer> otherCopies() {
        return replica.rules.otherCopies(replica.set().version() == set.version() ? replica.set() : set);
    }

    private void ask() {
        ask(set.voters());
        if (unclean && promises.keySet().containsAll(set.voters())) {
            ask(otherCopies());
        }
    }

    private void ask(List<Integer> brokers) {
        for (int broker : brokers) {
            if (!promises.containsKey(broker)) {
                replica.send(broker, new ReplicaMessage.Prepare(epoch, number, set.version()));
            }
        }
    }

    @Override
    void onPromise(int from, ReplicaMessage.Promise promise) {
        boolean mine = promise.epoch() == epoch && promise.number() == number;
        if (mine && (set.has(from) || otherCopies().contains(from)) && !promise.equals(promises.put(from, promise))) {
            decide();
        }
    }

    @Override
    void onRefuse(int from, ReplicaMessage.Refuse refuse) {
        super.onRefuse(from, refuse);
        if (refuse.setVersion() > set.version()) {
            replica.stepDown(refuse.promised());
            replica.emit(new ReplicaEffect.SetBehind(refuse.setVersion()));
        } else if (refuse.promised() >= epoch) {
            replica.stepDown(refuse.promised());
        }
    }

    /** Nobody else repeats a candidacy that sharding has not asked for, and one in an outdated set may never end. */
    @Override
    void onTakeOver(int from, ReplicaMessage.TakeOver takeOver) {
        if (replica.set().version() > set.version()) {
            replica.stepDown(epoch);
            replica.role().onTakeOver(from, takeOver);
        }
    }

    /** What it has promised binds it still, but its log can't be had. */
    @Override
    void gone(int broker) {
        promises.remove(broker);
        confirmed.remove(broker);
    }

    @Override
    ReplicaCore.Standing standing() {
        return new ReplicaCore.Standing(
                set.version(),
                false,
                set.voters().stream()
                        .filter(voter ->
                                promises.containsKey(voter) && replica.rules.promiseCounts(promises.get(voter)))
                        .toList());
    }

    private void decide() {
        unclean = trusted(promises.keySet()) < set.majority();
        if (!unclean && !replica.rules.confirmsPromises(set.size())) {
            elect();
        } else if (!unclean || (isAnsweredByAll() && epoch >= uncleanFloor)) {
            askToConfirm();
            confirmedByAll();
        } else if (isAnsweredByAll()) {
            replica.become(new CandidateRole(replica, uncleanFloor, set, uncleanFloor));
        } else if (promises.keySet().containsAll(set.voters())) {
            ask(otherCopies());
        }
    }

    private boolean isAnsweredByAll() {
        return areAll(promises.keySet());
    }

    private boolean areAll(Set<Integer> brokers) {
        return brokers.containsAll(set.voters()) && brokers.containsAll(otherCopies());
    }

    private long trusted(Set<Integer> brokers) {
        return brokers.stream()
                .filter(voter -> set.has(voter) && replica.rules.promiseCounts(promises.get(voter)))
                .count();
    }

    /** Promises count for good once they are confirmed after there were enough of them. */
    private void askToConfirm() {
        confirmNumber = replica.nextNumber();
        confirmed.clear();
        confirmed.add(replica.self);
        askUnconfirmed();
    }

    private void askUnconfirmed() {
        for (Map.Entry<Integer, ReplicaMessage.Promise> entry : promises.entrySet()) {
            if (!confirmed.contains(entry.getKey()) && (unclean || replica.rules.promiseCounts(entry.getValue()))) {
                replica.send(entry.getKey(), new ReplicaMessage.Confirm(epoch, confirmNumber, set.version()));
            }
        }
    }

    @Override
    void onConfirmed(int from, ReplicaMessage.Confirmed answer) {
        ReplicaMessage.Promise promise = promises.get(from);
        if (answer.epoch() != epoch || answer.number() != confirmNumber || promise == null) {
            return;
        }
        if (promise.session() != answer.session()) {
            // It has restarted and can never confirm. It refuses to promise again, which leads to a new candidacy.
            replica.send(from, new ReplicaMessage.Prepare(epoch, number, set.version()));
            return;
        }
        confirmed.add(from);
        confirmedByAll();
        if (!unclean && trusted(confirmed) >= set.majority()) {
            promises.keySet().retainAll(confirmed);
            elect();
        }
    }

    private void confirmedByAll() {
        if (unclean && areAll(confirmed)) {
            replica.emit(new ReplicaEffect.ConfirmSet(epoch, set.version(), loss()));
        }
    }

    private Loss loss() {
        boolean blank =
                set.voters().stream().map(promises::get).anyMatch(promise -> promise.suspect() && promise.synced() < 0);
        if (replica.hasLostLog() || promises.values().stream().anyMatch(promise -> promise.logEnd() > 0)) {
            return Loss.POSSIBLE;
        }
        return blank ? Loss.IF_DISK_REPLACED : Loss.NONE;
    }

    /** All replicas of the set have answered, and the metadata has no newer set, whose replicas might have lost nothing. */
    void setConfirmed(int confirmedEpoch, long tieredEnd, int tieredEpoch) {
        if (awaitsSetConfirmation(confirmedEpoch)) {
            // The driver has made the own log reach the tiered end. No log without those records may win.
            ReplicaMessage.Promise own = promises.get(replica.self);
            promises.put(
                    replica.self,
                    new ReplicaMessage.Promise(
                            epoch, number, own.session(), own.synced(), replica.log.endOffset(), own.suspect()));
            elect(promise -> promise.logEnd() >= tieredEnd && promise.synced() >= tieredEpoch);
        }
    }

    boolean awaitsSetConfirmation(int confirmedEpoch) {
        return unclean && confirmedEpoch == epoch && areAll(confirmed);
    }

    private void elect() {
        promises.keySet().retainAll(set.voters());
        elect(replica.rules::promiseCounts);
    }

    private void elect(Predicate<ReplicaMessage.Promise> eligible) {
        int best = -1;
        for (Map.Entry<Integer, ReplicaMessage.Promise> entry : promises.entrySet()) {
            boolean counts = (unclean && entry.getKey() == replica.self) || eligible.test(entry.getValue());
            if (counts && (best < 0 || isBetter(entry.getKey(), best))) {
                best = entry.getKey();
            }
        }
        long logEnd = promises.get(best).logEnd();
        if (unclean) {
            boolean blank = promises.values().stream().allMatch(promise -> promise.synced() < 0);
            replica.emit(
                    blank
                            ? new ReplicaEffect.Bootstrap(epoch)
                            : new ReplicaEffect.UncleanElection(epoch, best, logEnd));
        }
        Map<Integer, Long> faithful = unclean ? sessions() : Map.of();
        replica.become(
                best == replica.self
                        ? new LeaderRole(replica, epoch, set, faithful)
                        : new CatchUpRole(replica, epoch, set, faithful, best, promises.get(best)));
    }

    /** All replicas have promised an epoch above those that may be forgotten: as long as they run none forgets it. */
    private Map<Integer, Long> sessions() {
        Map<Integer, Long> sessions = new HashMap<>();
        promises.forEach((node, promise) -> sessions.put(node, promise.session()));
        return sessions;
    }

    /** Of equal logs the own one, which needs no catching up, then that of the lowest id. */
    private boolean isBetter(int one, int other) {
        ReplicaMessage.Promise promise = promises.get(one);
        ReplicaMessage.Promise otherPromise = promises.get(other);
        if (replica.rules.isAhead(promise, otherPromise) || replica.rules.isAhead(otherPromise, promise)) {
            return replica.rules.isAhead(promise, otherPromise);
        }
        return one == replica.self || (other != replica.self && one < other);
    }
}
