/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import io.sluice.log.TierMark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** What all roles of a replica share: its memory, its log, what it wants done. */
final class Replica {
    /** A state that is on its way to the disk, and what waits for it. */
    private record Pending(ReplicaState state, List<Runnable> then) {}

    final int self;
    final long session;
    final ReplicaRules rules;
    final ReplicaLog log;

    private final ReplicaOrigin origin;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private final List<Runnable> awaitingForce = new ArrayList<>();
    private List<ReplicaEffect> effects = new ArrayList<>();
    private ReplicaState state;
    private ReplicaRole role = new WaitingRole(this);
    private ReplicaSet set;
    private boolean suspect;
    private int heard;
    private int minInsyncReplicas;
    private long highWatermark;
    private long lastNumber;

    /** Whether unforced records count. The stored state names the boot then, before anything is acknowledged. */
    private boolean reliesOnBoot;

    private int flushChanges;

    Replica(ReplicaCore.Identity identity, ReplicaState remembered, ReplicaLog log, ReplicaRules rules) {
        this.self = identity.self();
        this.session = identity.session();
        this.lastNumber = identity.session();
        this.set = identity.set();
        this.minInsyncReplicas = identity.minInsyncReplicas();
        this.origin = identity.origin();
        this.rules = rules;
        this.log = log;
        this.suspect = !rules.trusts(origin, remembered, log.endOffset() == 0);
        // An epoch is only ever written behind all that the epoch's leader had before it.
        int written = log.epochAt(log.endOffset());
        this.state = remembered.withPromise(written, remembered.setVersion()).withSynced(written);
        this.heard = state.promised();
        this.highWatermark = log.localStartOffset();
        this.reliesOnBoot = !log.forcesEveryWrite();
    }

    // memory

    ReplicaState state() {
        return state;
    }

    boolean isSuspect() {
        return suspect;
    }

    /** Whether the log was found to have lost records, and has not been re-admitted since. */
    boolean hasLostLog() {
        return suspect && origin.logLost();
    }

    ReplicaMessage.Promise promise(int epoch, long number, int synced) {
        long end = log.endOffset();
        int vouched = end > 0 ? rules.promisedSynced(synced, log.epochAt(end), suspect) : synced;
        return new ReplicaMessage.Promise(epoch, number, session, vouched, end, suspect);
    }

    /** Takes effect with the next state that is persisted. */
    void trustAgain() {
        if (suspect) {
            suspect = false;
            emit(new ReplicaEffect.Admitted(state.promised()));
        }
    }

    /** Remembers {@code next}; {@code then} runs once it is on disk. */
    void persist(ReplicaState next, Runnable then) {
        ReplicaState marked = marked(next);
        if (!marked.equals(state)) {
            state = marked;
            heard = Math.max(heard, state.promised());
            pending.add(new Pending(marked, new ArrayList<>()));
            emit(new ReplicaEffect.Persist(marked));
        }
        whenDurable(then);
    }

    private ReplicaState marked(ReplicaState next) {
        if (!suspect) {
            return next.withMarks(origin.directory(), log.forcesEveryWrite() ? ReplicaState.NONE : origin.boot());
        }
        // At the next start, the log no longer tells that it has lost its end.
        return origin.logLost() ? next.withMarks(ReplicaState.NONE, ReplicaState.NONE) : next;
    }

    /** Runs {@code then} once everything that is remembered by now is on disk. */
    void whenDurable(Runnable then) {
        if (pending.isEmpty()) {
            then.run();
        } else {
            pending.getLast().then().add(then);
        }
    }

    /** Each state holds what the ones before it say, so that the last one on disk answers for all of them. */
    void persisted(ReplicaState durable) {
        if (pending.stream().noneMatch(each -> each.state().equals(durable))) {
            return;
        }
        boolean last;
        do {
            Pending done = pending.remove();
            last = done.state().equals(durable);
            done.then().forEach(Runnable::run);
        } while (!last);
    }

    boolean isDurable() {
        return pending.isEmpty();
    }

    void persistAgain() {
        if (!pending.isEmpty()) {
            emit(new ReplicaEffect.Persist(pending.getLast().state()));
        }
    }

    /** The state of a replica that stops with its log forced to disk. */
    void persistStopped() {
        if (!suspect && !state.isBlank()) {
            ReplicaState stopped = state.withMarks(origin.directory(), ReplicaState.NONE);
            emit(new ReplicaEffect.Persist(stopped));
        }
    }

    /** The largest epoch that this replica knows of. */
    int heard() {
        return heard;
    }

    void hear(int epoch) {
        heard = Math.max(heard, epoch);
    }

    ReplicaSet set() {
        return set;
    }

    void know(ReplicaSet next) {
        set = next;
    }

    int minInsyncReplicas() {
        return minInsyncReplicas;
    }

    void requireInsync(int replicas) {
        minInsyncReplicas = replicas;
    }

    // log

    /** Records below this offset may count towards a commit. */
    long heldOffset() {
        return reliesOnBoot ? Long.MAX_VALUE : rules.held(log);
    }

    boolean holdsLog() {
        return heldOffset() >= log.endOffset();
    }

    /** Runs {@code then} once the whole log counts. Nothing is appended meanwhile. */
    void whenHeld(Runnable then) {
        if (awaitingForce.isEmpty() && holdsLog()) {
            then.run();
        } else {
            awaitingForce.add(then);
        }
    }

    void forced() {
        if (!awaitingForce.isEmpty() && holdsLog()) {
            List<Runnable> due = List.copyOf(awaitingForce);
            awaitingForce.clear();
            due.forEach(Runnable::run);
        }
        if (role instanceof LeaderRole leader) {
            leader.advance();
        }
    }

    void flushChanged() {
        int change = ++flushChanges;
        reliesOnBoot = false;
        persist(state, () -> {
            reliesOnBoot = change == flushChanges ? !log.forcesEveryWrite() : reliesOnBoot;
            forced();
        });
        forced();
    }

    /** Epoch of the last record; -1 without any. */
    int lastEpoch() {
        long end = log.endOffset();
        return end > log.startOffset() ? log.epochAt(end - 1) : -1;
    }

    long highWatermark() {
        return highWatermark;
    }

    void raiseHighWatermark(long offset) {
        if (offset > highWatermark) {
            highWatermark = offset;
            emit(new ReplicaEffect.HighWatermark(offset));
        }
    }

    /** A leader's first: told even if it is the one known before. */
    void beginServing(long offset) {
        highWatermark = Math.max(highWatermark, offset);
        emit(new ReplicaEffect.HighWatermark(highWatermark));
    }

    void truncateTo(long offset) {
        log.truncateTo(offset);
        highWatermark = Math.min(highWatermark, log.endOffset());
    }

    void restartAt(long logStart, TierMark tier) {
        if (tier.isTiered()) {
            log.restartAt(logStart, tier);
        } else {
            log.restartAt(logStart);
        }
        highWatermark = log.localStartOffset();
    }

    // role

    ReplicaRole role() {
        return role;
    }

    void become(ReplicaRole next) {
        role.leave();
        awaitingForce.clear();
        role = next;
        next.enter();
    }

    /** Stops leading, campaigning or following for an epoch that was heard of. */
    void stepDown(int epoch) {
        hear(epoch);
        if (role.isActive()) {
            emit(new ReplicaEffect.StepDown(epoch));
        }
        become(new WaitingRole(this));
    }

    // what it wants done

    long nextNumber() {
        return ++lastNumber;
    }

    void send(int to, ReplicaMessage message) {
        emit(new ReplicaEffect.Send(to, message));
    }

    void refuse(int to) {
        send(to, new ReplicaMessage.Refuse(state.promised(), state.setVersion()));
    }

    void emit(ReplicaEffect effect) {
        effects.add(effect);
    }

    List<ReplicaEffect> takeEffects() {
        if (effects.isEmpty()) {
            return List.of();
        }
        List<ReplicaEffect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }
}
