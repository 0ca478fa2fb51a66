/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse.Delays;
import io.sluice.actors.share.ShareResponse.Done;
import io.sluice.actors.share.ShareResponse.Redriven;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.share.core.Locks.Lock;
import io.sluice.actors.share.core.Runs.Run;
import io.sluice.log.ErrorCode;
import io.sluice.log.OffsetJumps;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The records of a share partition from its start offset on. Not thread-safe.
 *
 * <pre>
 *              acquire             accept, reject, release,            commit
 *  available ----------> acquired --------------------------> saving ----------> finished
 *     ^  ^                  |      lock expired, owner is gone | | ^
 *     |  +--- never sent ---+                                  | v | dead letter is written
 *     +--------------- commit, if it may be delivered again ---+ archiving
 * </pre>
 *
 * <p>A record with a due time is <em>delayed</em> between that commit and being available. Due times are times of day,
 * because other nodes read them. Locks use the steady time that the caller passes.
 */
public final class DeliveryWindow {
    /** No offset: above every real one. */
    public static final long NONE = Long.MAX_VALUE;

    private static final long LAST_OFFSET = Long.MAX_VALUE - 1;

    /** A record is a {@link Suspect} after so many lost locks, and after one if it has only one attempt left. */
    private static final int SUSPICIOUS_LOSSES = 2;

    private static final int RETRIES_NAMED = 20;

    /** The round of the deleted records, which share one range in this way. */
    private static final int DELETED = Integer.MAX_VALUE;

    /** The delivery counts of the available records. The last run covers all future offsets. */
    final Runs<Integer> available = new Runs<>();

    private final Runs<Integer> archiving = new Runs<>();

    /** How many locks of each unfinished record were lost. It is not stored: a new leader assumes one if it has failed. */
    private final Runs<Integer> losses = new Runs<>();

    /** How often each record was sent back, also by writes that are not committed yet. */
    private final Runs<Integer> redrives = new Runs<>();

    private final DelayedRecords delayed = new DelayedRecords();
    private final Locks locks = new Locks();
    private final StateWrites writes = new StateWrites(this::committed);
    private final Progress stored;
    private final ShareMetrics metrics;
    private final LongSupplier timeOfDayMs;
    private ShareConfig config;
    private int maxUnfinished;

    /** @param stored has a start offset, and belongs to the window from now on */
    public DeliveryWindow(
            Progress stored, ShareConfig config, int maxUnfinished, ShareMetrics metrics, LongSupplier timeOfDayMs) {
        this.stored = stored;
        this.config = config;
        this.maxUnfinished = maxUnfinished;
        this.metrics = metrics;
        this.timeOfDayMs = timeOfDayMs;
        available.put(stored.startOffset(), LAST_OFFSET, 0);
        for (StateRange range : stored.ranges(0, Integer.MAX_VALUE)) {
            available.remove(range.first(), range.last());
            place(range);
            if (range.redrives() > 0) {
                redrives.put(range.first(), range.last(), range.redrives());
            }
            if (range.state() == DeliveryState.AVAILABLE && range.deliveryCount() > 0) {
                losses.put(range.first(), range.last(), 1);
            }
        }
    }

    /** @param newMaxUnfinished how many unfinished records from the start offset on may be delivered */
    public void configure(ShareConfig newConfig, int newMaxUnfinished) {
        config = newConfig;
        maxUnfinished = newMaxUnfinished;
    }

    public ShareConfig config() {
        return config;
    }

    public StateWrites writes() {
        return writes;
    }

    /** The offset that is delivered next, as soon as the log has it; {@link #NONE} if the window is full. */
    public long nextOffset() {
        return freeLocks() > 0 ? firstAvailable(0) : NONE;
    }

    public long acquired() {
        return locks.records();
    }

    public Delays delays() {
        return stored.lastDueMs() == StateRange.NO_DELAY
                ? Delays.NONE
                : new Delays(
                        delayed.records(),
                        delayed.nextDueMs(),
                        firstAvailable(0) == NONE,
                        stored.finished(),
                        available.atOrAfter(0).first());
    }

    /** The first offsets that wait for another delivery, due or not. */
    public List<Long> retries() {
        LongStream due = Stream.iterate(
                        available.atOrAfter(0),
                        run -> run.last() < LAST_OFFSET,
                        run -> available.atOrAfter(run.last() + 1))
                .filter(run -> run.value() > 0)
                .flatMapToLong(run -> LongStream.rangeClosed(run.first(), run.last()));
        return LongStream.concat(due.limit(RETRIES_NAMED), delayed.offsets().limit(RETRIES_NAMED))
                .sorted()
                .limit(RETRIES_NAMED)
                .boxed()
                .toList();
    }

    /** How long it is until the next delayed record is due. */
    public long untilDueMs() {
        return delayed.nextDueMs() - timeOfDayMs.getAsLong();
    }

    /** The committed progress. A record that is in delivery again does not count as failed. */
    public Progress.Summary summary(long logStartOffset) {
        Progress.Summary all = stored.summary(logStartOffset);
        return new Progress.Summary(
                all.startOffset(),
                all.finished(),
                Math.max(0, all.failed() - locks.redeliveries()),
                all.redriven(),
                all.firstUnfinished());
    }

    /** Whether no record is acquired, being saved, delayed or waiting for the dead-letter topic. */
    public boolean isIdle() {
        return locks.records() + writes.records() + delayed.records() + archiving.offsets() == 0;
    }

    public long memoryBytes() {
        return available.memoryBytes()
                + archiving.memoryBytes()
                + losses.memoryBytes()
                + redrives.memoryBytes()
                + delayed.memoryBytes()
                + locks.memoryBytes()
                + stored.memoryBytes();
    }

    /** When the next lock expires. */
    public long nextDeadlineMs() {
        return locks.nextDeadlineMs();
    }

    /** Ends expired locks and delays, and finishes the available records that the log has deleted. Returns how many those are. */
    public long advance(long nowMs, long logStartOffset) {
        for (Run<Lock> run : locks.unlockExpired(nowMs)) {
            metrics.expired.add(run.size());
            lose(run);
        }
        delayed.removeDue(timeOfDayMs.getAsLong(), this::makeAvailable);
        long missed = 0;
        if (logStartOffset > stored.firstUnfinished()) {
            delayed.removeBefore(logStartOffset, this::makeAvailable);
            missed = available.within(0, logStartOffset - 1).stream()
                    .mapToLong(run -> OffsetJumps.between(run.first(), run.last() + 1))
                    .sum();
            skip(0, logStartOffset - 1);
        }
        forgetRedrives(Math.min(logStartOffset, stored.firstUnfinished()) - 1);
        writes.failUntil(nowMs, ErrorCode.REQUEST_TIMED_OUT);
        return missed;
    }

    /** Applies all acknowledgements or none, and replies when they are committed. Finished offsets below the start offset are ignored. */
    public void acknowledge(UUID owner, List<Acknowledgement> acknowledgements, long nowMs, Consumer<Done> reply) {
        Done verdict = check(owner, acknowledgements);
        if (verdict.error() != ErrorCode.NONE) {
            reply.accept(verdict);
            return;
        }
        for (Acknowledgement acknowledgement : acknowledgements) {
            for (Run<Lock> run : locks.unlockRange(acknowledgement.first(), acknowledgement.last())) {
                apply(acknowledgement, run, nowMs);
            }
        }
        writes.whenCommitted(nowMs, error -> reply.accept(new Done(error, null)));
    }

    /** Ends the locks of an owner that is gone; see {@link ShareRequest.Release}. */
    public void release(UUID owner, boolean unused) {
        for (Run<Lock> run : locks.unlockAll(owner)) {
            if (unused) {
                takeBack(run);
            } else {
                metrics.released.add(run.size());
                lose(run);
            }
        }
    }

    /** Serves a {@link ShareRequest.Redrive}. */
    public void redrive(ShareRequest.Redrive request, long nowMs, Consumer<Redriven> reply) {
        long offset = request.offset();
        boolean duplicate = redrivesOf(offset) > request.redrives();
        DeliveryState state = stored.stateOf(offset);
        if (!duplicate && !state.isFinished()) {
            reply.accept(
                    state == DeliveryState.ARCHIVING
                            ? request.failed(ErrorCode.REQUEST_TIMED_OUT, "The dead letter is not confirmed yet.")
                            : request.failed(ErrorCode.INVALID_RECORD_STATE, "The record is in the queue already."));
            return;
        }
        if (!duplicate && !request.validateOnly()) {
            metrics.redriven.increment();
            redrives.put(offset, offset, request.redrives() + 1);
            write(offset, offset, DeliveryState.AVAILABLE, 0);
        }
        writes.whenCommitted(nowMs, error -> reply.accept(new Redriven(error, null, duplicate)));
    }

    /** How often a record was sent back. */
    public int redrivesOf(long offset) {
        Run<Integer> run = redrives.atOrAfter(offset);
        return run == null || run.first() > offset ? 0 : run.value();
    }

    /** Takes back deliveries that were never sent. Nothing is written, because the stored state never knew of them. */
    public void undo(UUID owner, List<AcquiredRange> ranges) {
        for (AcquiredRange range : ranges) {
            locks.unlockDelivery(owner, range).forEach(this::takeBack);
        }
    }

    public boolean hasDeadLetters() {
        return archiving.count() > 0;
    }

    /** The first of the records that wait for the dead-letter topic. All were sent back equally often. */
    public List<AcquiredRange> deadLetters() {
        Run<Integer> first = archiving.atOrAfter(0);
        return archiving.within(0, first == null ? -1 : endOfRound(first.first()), StateRange.MAX_PER_MESSAGE).stream()
                .map(run -> new AcquiredRange(run.first(), run.last(), run.value()))
                .toList();
    }

    /** Finishes the records of a result of {@link #deadLetters} that are below an offset. */
    public void archive(List<AcquiredRange> deadLetters, long beforeOffset) {
        for (AcquiredRange range : deadLetters) {
            archiveFrom(archiving, range.first(), Math.min(range.last(), beforeOffset - 1));
        }
    }

    long freeLocks() {
        return config.maxLocks() - locks.records() - writes.records();
    }

    /** Finished offsets do not count, or one delayed record would hold back all that are far behind it. */
    long lastOffset() {
        return stored.startOffset()
                + Math.min(stored.finished() + maxUnfinished - 1L, LAST_OFFSET - stored.startOffset());
    }

    long firstAvailable(long from) {
        Run<Integer> run = available.atOrAfter(from);
        long offset = run == null ? NONE : Math.max(from, run.first());
        return offset <= lastOffset() ? offset : NONE;
    }

    /** The first suspect among records with so many deliveries; {@link #NONE} if there is none. */
    long firstSuspect(long first, long last, int count) {
        for (Run<Integer> run = losses.atOrAfter(first);
                run != null && run.first() <= last;
                run = losses.atOrAfter(run.last() + 1)) {
            if (run.value() >= SUSPICIOUS_LOSSES || count == config.deliveryLimit() - 1) {
                return Math.max(first, run.first());
            }
        }
        return NONE;
    }

    void lock(Demand demand, AcquiredRange range, long nowMs) {
        locks.lock(demand.owner(), range, demand.lockMs(), nowMs);
        metrics.delivered.add(range.size());
    }

    /** Finishes the available offsets of a range in which the log has nothing to deliver. */
    void skip(long first, long last) {
        archiveFrom(available, first, last);
    }

    /** A delivery has failed. */
    void retry(long first, long last, int count) {
        retry(first, last, count, Acknowledgement.GROUP_BACKOFF);
    }

    private void retry(long first, long last, int count, long requestedDelayMs) {
        if (count >= config.deliveryLimit()) {
            metrics.exhausted.add(last - first + 1);
            write(first, last, failedState(), count);
            return;
        }
        long delayMs = requestedDelayMs == Acknowledgement.GROUP_BACKOFF
                ? config.backoff().delayMs(count)
                : requestedDelayMs;
        long dueMs = delayMs == 0 ? StateRange.NO_DELAY : timeOfDayMs.getAsLong() + delayMs;
        write(first, last, DeliveryState.AVAILABLE, count, dueMs);
    }

    /** Another record may be why a lock is lost, so that ends the last attempt only of a record that was alone. */
    private void lose(Run<Lock> run) {
        int count = run.value().range.deliveryCount();
        if (count >= config.deliveryLimit()
                && losses.within(run.first(), run.last(), 1).isEmpty()) {
            losses.put(run.first(), run.last(), 1);
            takeBack(run);
            return;
        }
        List<Run<Integer>> before = losses.within(run.first(), run.last());
        losses.put(run.first(), run.last(), 1);
        before.forEach(earlier -> losses.put(earlier.first(), earlier.last(), SUSPICIOUS_LOSSES));
        retry(run.first(), run.last(), count);
    }

    private void takeBack(Run<Lock> run) {
        available.put(run.first(), run.last(), run.value().range.deliveryCount() - 1);
    }

    private void write(long first, long last, DeliveryState state, int count) {
        write(first, last, state, count, StateRange.NO_DELAY);
    }

    private void write(long first, long last, DeliveryState state, int count, long dueMs) {
        if (state != DeliveryState.AVAILABLE) {
            losses.remove(first, last);
        }
        for (long from = first; from <= last; ) {
            long to = Math.min(last, endOfRound(from));
            writes.add(new StateRange(from, to, state, count, dueMs, redrivesOf(from)));
            from = to + 1;
        }
    }

    /** The last of the offsets from this one on that were sent back equally often. */
    private long endOfRound(long offset) {
        Run<Integer> run = redrives.atOrAfter(offset);
        if (run == null) {
            return LAST_OFFSET;
        }
        return run.first() > offset ? run.first() - 1 : run.last();
    }

    /** Deleted records can't be sent back, so the state does not grow with their redrives. */
    private void forgetRedrives(long lastDeleted) {
        if (redrives.within(0, lastDeleted, 2).stream().anyMatch(run -> run.value() != DELETED)) {
            redrives.put(0, lastDeleted, DELETED);
            write(0, lastDeleted, DeliveryState.ARCHIVED, 0);
        }
    }

    private void archiveFrom(Runs<Integer> counts, long first, long last) {
        for (Run<Integer> run : counts.within(first, last)) {
            write(run.first(), run.last(), DeliveryState.ARCHIVED, run.value());
        }
        counts.remove(first, last);
    }

    private Done check(UUID owner, List<Acknowledgement> acknowledgements) {
        long previous = -1;
        for (Acknowledgement each : acknowledgements) {
            if (each.first() <= previous || each.last() < each.first()) {
                return new Done(
                        ErrorCode.INVALID_REQUEST, "Acknowledged offsets must be ascending and must not overlap.");
            }
            if (each.type() == Acknowledgement.Type.RENEW && !config.renewal()) {
                return new Done(
                        ErrorCode.INVALID_RECORD_STATE,
                        "This group can't renew locks (share.renew.acknowledge.enable).");
            }
            for (Run<?> part : stored.unfinishedWithin(each.first(), each.last())) {
                long foreign = locks.firstNotHeld(owner, part.first(), part.last());
                if (foreign <= part.last()) {
                    return new Done(
                            ErrorCode.INVALID_RECORD_STATE,
                            "Offset " + foreign + " is not acquired by this consumer. Its lock may have expired.");
                }
            }
            previous = each.last();
        }
        return Done.OK;
    }

    private void apply(Acknowledgement acknowledgement, Run<Lock> run, long nowMs) {
        Lock lock = run.value();
        int count = lock.range.deliveryCount();
        switch (acknowledgement.type()) {
            case ACCEPT -> {
                metrics.accepted.add(run.size());
                write(run.first(), run.last(), DeliveryState.ACKNOWLEDGED, count);
            }
            case RELEASE -> {
                metrics.released.add(run.size());
                retry(run.first(), run.last(), count, acknowledgement.delayMs());
            }
            case REJECT -> {
                metrics.rejected.add(run.size());
                write(run.first(), run.last(), failedState(), count);
            }
            case GAP -> write(run.first(), run.last(), DeliveryState.ARCHIVED, count);
            case UNUSED -> takeBack(run);
            case ABANDON -> {
                metrics.released.add(run.size());
                lose(run);
            }
            case RENEW ->
                locks.lock(lock.owner, new AcquiredRange(run.first(), run.last(), count), lock.durationMs, nowMs);
        }
    }

    private DeliveryState failedState() {
        return config.keepsDeadLetters() ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED;
    }

    private void committed(List<StateRange> changes) {
        stored.merge(stored.startOffset(), changes);
        changes.forEach(this::place);
    }

    private void makeAvailable(StateRange range) {
        available.put(range.first(), range.last(), range.deliveryCount());
    }

    private void place(StateRange range) {
        if (range.hasDueTime()) {
            delayed.add(range);
        } else if (range.state() == DeliveryState.AVAILABLE) {
            makeAvailable(range);
        } else if (range.state() == DeliveryState.ARCHIVING) {
            archiving.put(range.first(), range.last(), range.deliveryCount());
        }
    }
}
