/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.core;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.ShareResponse.Done;
import io.sluice.actors.share.core.Locks.Lock;
import io.sluice.actors.share.core.Runs.Run;
import io.sluice.log.ErrorCode;
import io.sluice.log.OffsetJumps;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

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
 */
public final class DeliveryWindow {
    /** No offset: above every real one. */
    public static final long NONE = Long.MAX_VALUE;

    private static final long LAST_OFFSET = Long.MAX_VALUE - 1;

    /** The delivery counts of the available records. The last run covers all future offsets. */
    final Runs<Integer> available = new Runs<>();

    private final Runs<Integer> archiving = new Runs<>();
    private final Locks locks = new Locks();
    private final StateWrites writes = new StateWrites(this::committed);
    private final Progress stored;
    private final ShareMetrics metrics;
    private ShareConfig config;
    private int maxSpan;

    /** @param stored has a start offset, and belongs to the window from now on */
    public DeliveryWindow(Progress stored, ShareConfig config, int maxSpan, ShareMetrics metrics) {
        this.stored = stored;
        this.config = config;
        this.maxSpan = maxSpan;
        this.metrics = metrics;
        available.put(stored.startOffset(), LAST_OFFSET, 0);
        for (StateRange range : stored.ranges(0, Integer.MAX_VALUE)) {
            available.remove(range.first(), range.last());
            place(range);
        }
    }

    /** @param newMaxSpan how many offsets from the start offset on may be delivered */
    public void configure(ShareConfig newConfig, int newMaxSpan) {
        config = newConfig;
        maxSpan = newMaxSpan;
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

    /** The committed progress. A record that is in delivery again does not count as failed. */
    public Progress.Summary summary(long logStartOffset) {
        Progress.Summary all = stored.summary(logStartOffset);
        return new Progress.Summary(
                all.startOffset(), all.finished(), Math.max(0, all.failed() - locks.redeliveries()));
    }

    /** Whether no record is acquired, being saved or waiting for the dead-letter topic. */
    public boolean isIdle() {
        return locks.records() + writes.records() + archiving.offsets() == 0;
    }

    public long memoryBytes() {
        return available.memoryBytes() + archiving.memoryBytes() + locks.memoryBytes() + stored.memoryBytes();
    }

    /** When the next lock expires. */
    public long nextDeadlineMs() {
        return locks.nextDeadlineMs();
    }

    /** Ends expired locks, and finishes the available records that the log has deleted. */
    public void advance(long nowMs, long logStartOffset) {
        for (Run<Lock> run : locks.unlockExpired(nowMs)) {
            metrics.expired.add(run.size());
            retry(run.first(), run.last(), run.value().range.deliveryCount());
        }
        if (logStartOffset > stored.startOffset()) {
            skip(0, logStartOffset - 1);
        }
        writes.failUntil(nowMs, ErrorCode.REQUEST_TIMED_OUT);
    }

    /** Applies all acknowledgements or none, and replies when they are committed. Offsets below the start offset are ignored. */
    public void acknowledge(UUID owner, List<Acknowledgement> acknowledgements, long nowMs, Consumer<Done> reply) {
        Done verdict = check(owner, acknowledgements);
        if (verdict.error() != ErrorCode.NONE) {
            reply.accept(verdict);
            return;
        }
        for (Acknowledgement acknowledgement : acknowledgements) {
            for (Run<Lock> run : locks.unlockRange(acknowledgement.first(), acknowledgement.last())) {
                apply(acknowledgement.type(), run, nowMs);
            }
        }
        writes.whenCommitted(nowMs, error -> reply.accept(new Done(error, null)));
    }

    /** Ends the locks of an owner that is gone. Each counts as a failed delivery. */
    public void release(UUID owner) {
        for (Run<Lock> run : locks.unlockAll(owner)) {
            metrics.released.add(run.size());
            retry(run.first(), run.last(), run.value().range.deliveryCount());
        }
    }

    /** Takes back deliveries that were never sent. Nothing is written, because the stored state never knew of them. */
    public void undo(UUID owner, List<AcquiredRange> ranges) {
        for (AcquiredRange range : ranges) {
            for (Run<Lock> run : locks.unlockDelivery(owner, range)) {
                available.put(run.first(), run.last(), range.deliveryCount() - 1);
            }
        }
    }

    public boolean hasDeadLetters() {
        return archiving.count() > 0;
    }

    /** The first of the records that wait for the dead-letter topic. */
    public List<AcquiredRange> deadLetters() {
        return archiving.within(0, LAST_OFFSET, StateRange.MAX_PER_MESSAGE).stream()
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

    /** The jump of a restore does not count, or one unfinished record before it would hold back all new ones. */
    long lastOffset() {
        long jumped = stored.finished() - OffsetJumps.without(stored.finished());
        return stored.startOffset() + Math.min(jumped + maxSpan - 1L, LAST_OFFSET - stored.startOffset());
    }

    long firstAvailable(long from) {
        Run<Integer> run = available.atOrAfter(from);
        long offset = run == null ? NONE : Math.max(from, run.first());
        return offset <= lastOffset() ? offset : NONE;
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
        boolean exhausted = count >= config.deliveryLimit();
        if (exhausted) {
            metrics.exhausted.add(last - first + 1);
        }
        writes.add(new StateRange(first, last, exhausted ? failedState() : DeliveryState.AVAILABLE, count));
    }

    private void archiveFrom(Runs<Integer> counts, long first, long last) {
        for (Run<Integer> run : counts.within(first, last)) {
            writes.add(new StateRange(run.first(), run.last(), DeliveryState.ARCHIVED, run.value()));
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
            long foreign = locks.firstNotHeld(owner, Math.max(each.first(), stored.startOffset()), each.last());
            if (foreign <= each.last()) {
                return new Done(
                        ErrorCode.INVALID_RECORD_STATE,
                        "Offset " + foreign + " is not acquired by this consumer. Its lock may have expired.");
            }
            previous = each.last();
        }
        return Done.OK;
    }

    private void apply(Acknowledgement.Type type, Run<Lock> run, long nowMs) {
        Lock lock = run.value();
        int count = lock.range.deliveryCount();
        switch (type) {
            case ACCEPT -> {
                metrics.accepted.add(run.size());
                writes.add(new StateRange(run.first(), run.last(), DeliveryState.ACKNOWLEDGED, count));
            }
            case RELEASE -> {
                metrics.released.add(run.size());
                retry(run.first(), run.last(), count);
            }
            case REJECT -> {
                metrics.rejected.add(run.size());
                writes.add(new StateRange(run.first(), run.last(), failedState(), count));
            }
            case GAP -> writes.add(new StateRange(run.first(), run.last(), DeliveryState.ARCHIVED, count));
            case RENEW ->
                locks.lock(lock.owner, new AcquiredRange(run.first(), run.last(), count), lock.durationMs, nowMs);
        }
    }

    private DeliveryState failedState() {
        return config.hasDeadLetterTopic() ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED;
    }

    private void committed(List<StateRange> changes) {
        stored.merge(stored.startOffset(), changes);
        changes.forEach(this::place);
    }

    private void place(StateRange range) {
        if (range.state() == DeliveryState.AVAILABLE) {
            available.put(range.first(), range.last(), range.deliveryCount());
        } else if (range.state() == DeliveryState.ARCHIVING) {
            archiving.put(range.first(), range.last(), range.deliveryCount());
        }
    }
}
