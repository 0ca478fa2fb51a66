/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import io.sluice.log.Damage;
import io.sluice.log.LogCorruptException;
import io.sluice.log.repair.SegmentCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds and repairs the damage of one replica, whatever its role, and serves the repairs of the others. It runs rounds
 * until no damage is left. docs/internals/repair.md has the protocol. Only {@link #status} and {@link #suspect} are
 * thread-safe. The partition's actor calls the rest, while no appends are prepared.
 */
public final class Repairs {
    private static final long RETRY_MIN_MS = 200;
    private static final long RETRY_MAX_MS = 30_000;

    /** A damaged replica asks again within this time. */
    private static final long ASKS_AGAIN_MS = 10 * RETRY_MAX_MS;

    private static final String UNFIT = "another replica has a copy, but is compacted too differently; if this lasts,"
            + " reassign the partition away from this broker and back";

    private final RepairHost host;
    private final Object name;
    private final RepairableLog log;
    private final RepairRules rules;
    private final Suspicions suspicions;
    private volatile RepairStatus status = RepairStatus.HEALTHY;

    /** Null between rounds. */
    private RepairRound round;

    /** An order waits for a round of its own, so that it acts on fresh answers. */
    private GivingUp nextOrder;

    private int attempts;
    private long retryMs = RETRY_MIN_MS;
    private long othersDamagedUntilMs = Long.MIN_VALUE;
    private String lastProblem;

    /** @param name of the partition, for the log */
    public Repairs(RepairHost host, Object name, RepairableLog log) {
        this(host, name, log, new RepairRules());
    }

    Repairs(RepairHost host, Object name, RepairableLog log, RepairRules rules) {
        this.host = host;
        this.name = name;
        this.log = log;
        this.rules = rules;
        this.suspicions = new Suspicions(host, name, log, this);
    }

    /** The offset that a failed read names, or else the one at which it began. */
    public static long placeOf(Throwable failure, long readOffset) {
        return failure instanceof LogCorruptException corrupt && corrupt.offset() >= 0 ? corrupt.offset() : readOffset;
    }

    public RepairStatus status() {
        return status;
    }

    public boolean isDamaged() {
        return status.state() != RepairStatus.State.HEALTHY;
    }

    /** Whether another replica has asked for copies lately. It may need markers that compaction would remove. */
    public boolean isAnotherDamaged() {
        return host.nowMs() < othersDamagedUntilMs;
    }

    /** Has the segment at this offset checked, unless the offset is known to be damaged. */
    public void suspect(long offset) {
        if (Ranges.overlapping(status.damage(), offset, offset + 1).isEmpty()) {
            check(offset);
        }
    }

    void check(long offset) {
        suspicions.add(offset);
    }

    /** Returns false if the segment must be checked again. */
    public boolean record(SegmentCheck check) throws IOException {
        logChanged();
        boolean recorded = log.recordCheck(check);
        changed(RepairEvent.Kind.REPAIRED);
        return recorded;
    }

    public void serve(RepairRequest request, Consumer<RepairAnswer> reply) {
        if (request instanceof RepairRequest.Read read) {
            othersDamagedUntilMs = host.nowMs() + ASKS_AGAIN_MS;
            new ReplicaCopies(host, log, rules, this::suspect).read(read, reply);
        } else {
            suspect(((RepairRequest.Check) request).offset());
            reply.accept(RepairAnswer.Unknown.BUSY);
        }
    }

    /** Asks all sources once more, and gives up what none of them has in [from, to). */
    public void giveUp(long from, long to, Consumer<GiveUpResult> reply) {
        GivingUp order = new GivingUp(from, to, reply, new ArrayList<>());
        if (Ranges.overlapping(status.damage(), from, to).isEmpty()) {
            order.answer(null);
        } else if (nextOrder != null) {
            order.answer("another range is being given up: try again");
        } else {
            nextOrder = order;
            retryNow();
        }
    }

    /** A source may have come back. */
    public void retryNow() {
        retryMs = RETRY_MIN_MS;
        if (isDamaged()) {
            host.tell(this::beginRound);
        }
    }

    /** Call this when the log is open, and whenever a damaged log may have lost records. */
    public void logChanged() {
        changed(RepairEvent.Kind.DELETED);
    }

    /** The owner applies no completion after this. */
    public void end() {
        suspicions.end();
        String refusal = "the replica has stopped: try again";
        if (round != null) {
            host.capacity().rounds().release();
            if (round.order() != null) {
                round.order().answer(refusal);
            }
            round = null;
        }
        if (nextOrder != null) {
            nextOrder.answer(refusal);
            nextOrder = null;
        }
    }

    /** @param kind what has happened to the damage that is gone */
    void changed(RepairEvent.Kind kind) {
        List<Damage> damage = log.view().damage();
        if (damage.equals(status.damage())) {
            return;
        }
        List<Damage> found = Ranges.without(damage, status.damage());
        List<Damage> gone = Ranges.without(status.damage(), damage);
        List<RepairEvent> events = new ArrayList<>();
        found.forEach(range -> events.add(new RepairEvent(RepairEvent.Kind.FOUND, range)));
        gone.forEach(range -> events.add(new RepairEvent(kind, range)));
        if (kind == RepairEvent.Kind.GIVEN_UP && !gone.isEmpty()) {
            round.order().givenUp().addAll(gone);
            host.logger().warn("{}: gave up {}; their records are lost", name, Ranges.describe(gone));
        } else if (kind == RepairEvent.Kind.REPAIRED && !gone.isEmpty()) {
            host.logger().info("{}: repaired {}", name, Ranges.describe(gone));
        }
        if (damage.isEmpty()) {
            lastProblem = null;
            publish(RepairStatus.HEALTHY, events);
        } else if (found.isEmpty()) {
            publish(new RepairStatus(status.state(), damage, status.awaited()), events);
        } else {
            publish(new RepairStatus(RepairStatus.State.REPAIRING, damage, List.of()), events);
            retryNow();
        }
    }

    private void beginRound() throws IOException {
        if (round != null || (!isDamaged() && nextOrder == null)) {
            return;
        }
        attempts++;
        if (!host.capacity().rounds().tryAcquire()) {
            retryLater();
            return;
        }
        List<Integer> sources = new ArrayList<>(host.otherReplicas());
        // Each replica is the first at times, so a leader that can't write its copies finds a healthy successor.
        Collections.rotate(sources, attempts);
        if (log.view().tier().isTiered()) {
            sources.add(RepairCore.STORE);
        }
        round = new RepairRound(host, log, rules, this, new RepairCore(sources, rules), nextOrder);
        nextOrder = null;
        round.proceed();
    }

    void copying() {
        enter(RepairStatus.State.REPAIRING, List.of());
    }

    void refused(int source, LogCorruptException bad) {
        host.logger().warn("{}: refused a copy from {}: {}", name, describe(List.of(source)), bad.getMessage());
    }

    /** @param failure of the own disk; null if the round has passed all damage */
    void roundEnded(Throwable failure) {
        logChanged();
        RepairRound ended = round;
        round = null;
        host.capacity().rounds().release();
        if (isDamaged()) {
            conclude(ended, failure);
            retryLater();
        }
        if (ended.order() != null) {
            ended.order().answer(refusal(ended, failure));
        }
        if (nextOrder != null) {
            host.tell(this::beginRound);
        }
    }

    private void conclude(RepairRound ended, Throwable failure) {
        String ranges = Ranges.describe(status.damage());
        List<Integer> awaited = ended.core().awaited();
        if (failure instanceof LogCorruptException) {
            copying();
            report("the repair of " + ranges + " has met more damage: " + failure.getMessage());
        } else if (failure != null) {
            enter(RepairStatus.State.WAITING, List.of(host.self()));
            report("could not write the repair of " + ranges + ", retrying: " + failure);
        } else if (ended.hasSkipped()) {
            copying();
        } else if (awaited.isEmpty()) {
            enter(RepairStatus.State.NO_GOOD_COPY, awaited);
            report("no good copy of " + ranges + " exists; readers get an error there: see sluice cluster scrub");
        } else {
            enter(RepairStatus.State.WAITING, awaited);
            report("the repair of " + ranges + " waits for " + describe(awaited)
                    + (ended.core().hasUnfitSource() ? ": " + UNFIT : ""));
        }
    }

    private String refusal(RepairRound ended, Throwable failure) {
        List<Damage> left = Ranges.overlapping(
                status.damage(), ended.order().from(), ended.order().to());
        List<Integer> preventing = ended.core().preventingGivingUp();
        if (left.isEmpty()) {
            return null;
        } else if (failure != null) {
            return failure.getMessage() == null ? failure.toString() : failure.getMessage();
        } else if (ended.core().hasUnfitSource()) {
            return UNFIT;
        } else if (!preventing.isEmpty()) {
            return describe(preventing) + " may have a copy, but did not answer: try again";
        }
        return ended.hasSkipped()
                ? "the log has changed meanwhile: try again"
                : "a damaged range can only be given up as a whole: " + Ranges.describe(left);
    }

    private void retryLater() {
        int attempt = attempts;
        host.tellLater(retryMs, () -> {
            if (attempt == attempts) {
                beginRound();
            }
        });
        retryMs = Math.min(RETRY_MAX_MS, 2 * retryMs);
    }

    private void enter(RepairStatus.State state, List<Integer> awaited) {
        if (isDamaged() && (state != status.state() || !awaited.equals(status.awaited()))) {
            publish(new RepairStatus(state, status.damage(), awaited), List.of());
        }
    }

    private void publish(RepairStatus next, List<RepairEvent> events) {
        status = next;
        host.publish(next, events);
    }

    private void report(String problem) {
        if (problem.equals(lastProblem)) {
            return;
        }
        lastProblem = problem;
        if (status.state() == RepairStatus.State.NO_GOOD_COPY) {
            host.logger().error("{}: {}", name, problem);
        } else {
            host.logger().warn("{}: {}", name, problem);
        }
    }

    private static String describe(List<Integer> sources) {
        return sources.stream()
                .map(source -> source == RepairCore.STORE ? "the object store" : "broker " + source)
                .collect(Collectors.joining(" and "));
    }
}
